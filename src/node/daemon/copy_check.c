/* See the header. */
#include "node/daemon/copy_check.h"

#include <fcntl.h>
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "common/auth/auth.h"
#include "common/base/logger.h"
#include "node/daemon/checksum_file.h"
#include "node/daemon/log_replace.h"
#include "node/daemon/mirrored_file.h"
#include "node/daemon/offline.h"

#define HEADING "conclave-place-v1"

enum copy_check_status {
    COPY_CHECK_DONE = 0,
    COPY_CHECK_FAILED = 1,
    COPY_CHECK_USAGE = 2
};

struct place {
    bool running;
    int64_t created_s; /* 0: unknown to the file system */
    uint32_t created_ns;
};

static void place_path(char path[MIRRORED_FILE_PATH_BYTES], const char *log)
{
    (void)snprintf(path, MIRRORED_FILE_PATH_BYTES, "%s/place", log);
}

static void look_up_creation(const char *log, struct place *place)
{
    char data[MIRRORED_FILE_PATH_BYTES];
    struct statx status;
    (void)snprintf(data, sizeof data, "%s/data.mdb", log);
    if (statx(AT_FDCWD, data, 0, STATX_BTIME, &status) == 0 &&
        (status.stx_mask & STATX_BTIME) != 0) {
        place->created_s = status.stx_btime.tv_sec;
        place->created_ns = status.stx_btime.tv_nsec;
    }
}

static bool parse(const char *text, struct place *place)
{
    char state[8];
    int end = 0;
    if (sscanf(text, HEADING "\n%7s %" SCNd64 " %" SCNu32 "%n", state, &place->created_s,
               &place->created_ns, &end) != 3 ||
        strcmp(text + end, "\n") != 0) {
        return false;
    }
    place->running = strcmp(state, "running") == 0;
    return place->running || strcmp(state, "stopped") == 0;
}

enum conclave_code copy_check_start(const char *log, struct settings_error *error)
{
    ASSERT(log != NULL && error != NULL);
    char path[MIRRORED_FILE_PATH_BYTES];
    char text[CHECKSUM_FILE_BYTES_MAX];
    struct place noted = {0};
    struct place found = {0};
    int why = 0;
    place_path(path, log);
    enum conclave_code code = checksum_file_read(path, text, &why);
    if (code != CONCLAVE_OK || !parse(text, &noted)) {
        /* The file is missing at the first start, and after an upgrade from an older release. */
        if (code != CONCLAVE_NOT_FOUND) {
            LOG_WARN("cannot check whether the data directory is a copy", FIELD_TEXT("file", path),
                     FIELD_TEXT("reason", why != 0 ? strerror(why) : "it is damaged"));
        }
        return CONCLAVE_OK;
    }
    look_up_creation(log, &found);
    if (!noted.running || noted.created_s == 0 || found.created_s == 0 ||
        (noted.created_s == found.created_s && noted.created_ns == found.created_ns)) {
        return CONCLAVE_OK;
    }
    int directory_size = (int)(strrchr(log, '/') - log);
    settings_error_set(
        error,
        "%.*s is a copy of the data directory of a node that ran, or that was killed: what the "
        "node acknowledged after the copy was made would be lost. Say when it was made: `conclaved "
        "copied running %.*s` if the node went on after it (it then fetches everything from the "
        "others), `conclaved copied stopped %.*s` if it had ended for good. On one of several "
        "hosts that `conclave host` runs, if the others have a quorum, move this directory away "
        "instead and start the node, which joins anew",
        directory_size, log, directory_size, log, directory_size, log);
    return CONCLAVE_CONFIG;
}

static enum conclave_code write_place(const char *log, bool running, int *why)
{
    char path[MIRRORED_FILE_PATH_BYTES];
    char text[128];
    struct place place = {0};
    place_path(path, log);
    look_up_creation(log, &place);
    int size = snprintf(text, sizeof text, HEADING "\n%s %" PRId64 " %" PRIu32 "\n",
                        running ? "running" : "stopped", place.created_s, place.created_ns);
    return checksum_file_write(path, slice_of(text, (size_t)size), why);
}

void copy_check_note(const char *log, bool running)
{
    int why = 0;
    enum conclave_code code = write_place(log, running, &why);
    if (code != CONCLAVE_OK) {
        LOG_WARN(
            "cannot write the file `place`: copies of this data directory would not be detected",
            FIELD_TEXT("log", log),
            FIELD_TEXT("reason", why != 0 ? strerror(why) : conclave_code_text(code)));
    }
}

/* --- The command --- */

static void help(void)
{
    (void)fputs(
        "usage: conclaved copied running|stopped NODE\n"
        "States when the data directory of a node was copied, or a snapshot of its disk taken. "
        "NODE\n"
        "is the data directory or the configuration file. The node must be stopped.\n"
        "\n"
        "  running  the node was running at that time or later, so this copy lacks entries that "
        "it\n"
        "           has acknowledged. Discards the log: after its start the node takes no part "
        "until\n"
        "           the others have removed it from the configuration, and then fetches the log "
        "from\n"
        "           them. If the node was started since the copy was made, they refuse the copy:\n"
        "           replace the node\n"
        "  stopped  the node was stopped, and has not run since. The copy is complete\n"
        "\n"
        "exit status: 0 done, 1 a disk that failed or is full, 2 wrong usage, no data directory of "
        "a\n"
        "node, or one in use\n",
        stdout);
}

static int usage(const char *what)
{
    (void)fprintf(stderr, "conclaved: copied: %s; conclaved copied --help\n", what);
    return COPY_CHECK_USAGE;
}

static enum conclave_code mark_log_lost(const struct offline *offline, struct settings_error *error)
{
    struct node_file node_file;
    enum conclave_code code = node_file_read(offline->path, &node_file, error);
    if (code == CONCLAVE_OK && node_file.log != NODE_FILE_LOG_WHOLE) {
        return CONCLAVE_OK; /* the log is already recorded as lost */
    }
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && !log_replace_possible(&node_file))) {
        settings_error_set(error,
                           "%s: this node knows no other nodes from which it could fetch the log: "
                           "restore a backup, or keep this log with `conclaved copied stopped`",
                           offline->path);
        return CONCLAVE_CONFIG;
    }
    return code != CONCLAVE_OK
               ? code
               : log_replace_declare_lost(offline->path, &node_file,
                                          "it was restored from a copy of a running node", error);
}

static enum conclave_code note_stopped(const struct offline *offline, struct settings_error *error)
{
    int why = 0;
    struct node_file node_file;
    struct settings_error ignored;
    if (node_file_read(offline->path, &node_file, &ignored) == CONCLAVE_OK &&
        node_file.log != NODE_FILE_LOG_WHOLE) {
        settings_error_set(error,
                           "%s: its log was already discarded: start the node, which fetches the "
                           "log from the others",
                           offline->path);
        return CONCLAVE_CONFIG;
    }
    enum conclave_code code = write_place(offline->directory.log, false, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", offline->directory.log,
                           why != 0 ? strerror(why) : conclave_code_text(code));
    }
    return code;
}

int copy_check_run(int argc, char **argv)
{
    static const struct option options[] = {{"help", no_argument, NULL, 'h'}, {NULL, 0, NULL, 0}};
    struct offline offline;
    struct settings_error error;
    int option = getopt_long(argc, argv, "h", options, NULL);
    if (option == 'h') {
        help();
        return COPY_CHECK_DONE;
    }
    if (option != -1 || argc - optind != 2) {
        return usage("say running or stopped, and name one node");
    }
    bool running = strcmp(argv[optind], "running") == 0;
    if (!running && strcmp(argv[optind], "stopped") != 0) {
        return usage("the first word is running or stopped");
    }
    if (auth_init() != CONCLAVE_OK) {
        return COPY_CHECK_FAILED;
    }
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    enum conclave_code code = offline_open(&offline, argv[optind + 1], &error);
    if (code == CONCLAVE_OK) {
        code = running ? mark_log_lost(&offline, &error) : note_stopped(&offline, &error);
        offline_close(&offline);
    }
    if (code != CONCLAVE_OK) {
        (void)fprintf(stderr, "conclaved: %s\n", error.text);
        return code == CONCLAVE_CONFIG || code == CONCLAVE_BUSY ? COPY_CHECK_USAGE
                                                                : COPY_CHECK_FAILED;
    }
    (void)puts(
        running ? "its log is discarded: start the node, which fetches the log from the others\n"
                  "they refuse it if it was started after the copy was made: on a host, then stop "
                  "it, move its data directory away, and start it"
                : "nothing is missing: start the node");
    return COPY_CHECK_DONE;
}
