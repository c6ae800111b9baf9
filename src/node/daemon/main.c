/* conclaved: one node of a Conclave cluster. docs/man/conclaved.8 is its manual. */
#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/auth/auth.h"
#include "common/auth/fast_verify.h"
#include "common/auth/process.h"
#include "common/auth/signature_probes.h"
#include "common/base/file_owner.h"
#include "common/base/version.h"
#include "common/kv/kv_libraries.h"
#include "node/consensus/raft/core_check.h"
#include "node/daemon/archive.h"
#include "node/daemon/copy_check.h"
#include "node/daemon/node.h"
#include "node/daemon/prepare.h"
#include "node/daemon/readdress.h"
#include "node/daemon/recover.h"
#include "node/daemon/signals.h"
#include "node/daemon/signing_store.h"
#include "common/tls/tls.h"

/* Opens /dev/null in place of closed standard files (`2>&-`). Otherwise a data file could get the
 * number of standard error, and error messages would be written into it. */
static bool open_standard_files(void)
{
    for (int file = STDIN_FILENO; file <= STDERR_FILENO; file++) {
        /* open() returns the lowest free number, which is `file`. No O_CLOEXEC, because child
         * processes inherit standard files. */
        if (fcntl(file, F_GETFD) < 0 && open("/dev/null", O_RDWR) != file) {
            return false;
        }
    }
    return true;
}

/* Returns false, with a message, if a library would make the node misread its data or disagree with
 * its peers. The system may have replaced a library since the build. */
static bool check_libraries(void)
{
    char problem[LIBRARY_PROBLEM_BYTES];
    if (kv_libraries_check(problem) && signature_probes_check_libsodium(problem) &&
        core_check(problem)) {
        return true;
    }
    (void)fprintf(stderr, "conclaved: %s. No data was read or changed.\n", problem);
    return false;
}

static bool only_asks_for_text(int argc, char **argv)
{
    return argc == 2 && (strcmp(argv[1], "--version") == 0 || strcmp(argv[1], "--help") == 0);
}

static enum node_status prepare(const struct config *config)
{
    static struct settings_error error;
    enum conclave_code code = prepare_run(config, &error);
    if (code == CONCLAVE_OK) {
        return NODE_STOPPED;
    }
    (void)fprintf(stderr, "conclaved: %s\n", error.text);
    return code == CONCLAVE_CONFIG || code == CONCLAVE_WRONG_CLUSTER ? NODE_CONFIG : NODE_FAILED;
}

/* Starts the node. libuv's thread pool mostly verifies signatures, so it gets one thread for each
 * verification worker. */
static int start(const struct config *config)
{
    char workers[16];
    const char *log_file = settings_text(&config->settings, SETTING_LOG_FILE);
    (void)snprintf(workers, sizeof workers, "%u", config->workers);
    if (setenv("UV_THREADPOOL_SIZE", workers, 1) != 0 || signal(SIGPIPE, SIG_IGN) == SIG_ERR ||
        auth_init() != CONCLAVE_OK || auth_process_protect() != CONCLAVE_OK) {
        (void)fputs("conclaved: the process could not be set up\n", stderr);
        return NODE_FAILED;
    }
    (void)fast_verify_choose(config->lib25519 ? "auto" : "off"); /* for the replay at the start */
    logger_configure(config->log_level, config->log_format, config->node_id);
    bool is_new = log_file[0] != '\0' && access(log_file, F_OK) != 0;
    if (log_file[0] != '\0' && logger_open(log_file) != CONCLAVE_OK) {
        char why[FILE_OWNER_TEXT_BYTES];
        int error = errno;
        (void)fprintf(stderr, "conclaved: %s: \"%s\" cannot be opened: %s\n",
                      settings_where(&config->settings, SETTING_LOG_FILE), log_file,
                      file_owner_why(log_file, error, why));
        return file_owner_code(error) == CONCLAVE_CONFIG ? NODE_CONFIG : NODE_FAILED;
    }
    /* Root may have started the node once, for a service that runs it as another user. A new log
     * file is given to that user. An existing one stays as it is, because others may need to read
     * it. */
    if (is_new &&
        !file_owner_follow(AT_FDCWD, log_file,
                           settings_text(&config->settings, SETTING_DATA_DIR)) &&
        errno != ENOENT) {
        LOG_WARN("the log file cannot be given to the owner of the data directory",
                 FIELD_TEXT("reason", strerror(errno)));
    }
    enum node_status status = config->prepare ? prepare(config) : node_run(config);
    logger_close();
    return (int)status;
}

int main(int argc, char **argv)
{
    static struct config config;
    static struct settings_error error;
    if (!open_standard_files()) {
        (void)fputs("conclaved: /dev/null cannot be opened in place of a closed file\n", stderr);
        return NODE_FAILED;
    }
    tls_pool_buffers();
    if (!only_asks_for_text(argc, argv) && !check_libraries()) {
        return NODE_CONFIG;
    }
    if (argc > 1 && strcmp(argv[1], "recover") == 0) {
        return recover_run(argc - 1, argv + 1);
    }
    if (argc > 1 && strcmp(argv[1], "archive") == 0) {
        return archive_run(argc - 1, argv + 1);
    }
    if (argc > 1 && strcmp(argv[1], "copied") == 0) {
        return copy_check_run(argc - 1, argv + 1);
    }
    if (argc > 1 && strcmp(argv[1], "readdress") == 0) {
        return readdress_run(argc - 1, argv + 1);
    }
    signals_delay_hangup();
    enum conclave_code code = config_load(&config, argc, argv, environ, &error);
    if (code == CONCLAVE_OK && config.action == SETTINGS_HELP) {
        config_help();
        return 0;
    }
    if (code == CONCLAVE_OK && config.action == SETTINGS_VERSION) {
        (void)printf("conclaved %s (commit %s)\n", version_number, version_commit);
        return 0;
    }
    if (code == CONCLAVE_OK) {
        code = config_check(&config, &error);
    }
    if (code == CONCLAVE_OK && config.action == SETTINGS_CHECK) {
        /* a normal start reads the key later, with the data directory */
        code = signing_store_check_key(&config, &error);
    }
    if (code != CONCLAVE_OK) {
        (void)fprintf(stderr, "conclaved: %s\n", error.text);
        return code == CONCLAVE_IO || code == CONCLAVE_NO_MEMORY ? NODE_FAILED : NODE_CONFIG;
    }
    return config.action == SETTINGS_CHECK ? 0 : start(&config);
}
