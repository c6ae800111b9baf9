/* See daemon.h. */
#include "commands/host/daemon.h"

#include <errno.h>
#include <libgen.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "common/base/bundle.h"
#include "common/base/portable.h"
#include "commands/host/reach.h"
#include "shell/frame/program.h"

#define ATTEMPT_MS 1000u

/* Prefers the conclaved beside this program, so that both have the same version. */
static const char *find_program(struct cli *cli)
{
    if (bundle_programs() != NULL) {
        return host_path(cli, bundle_programs(), "conclaved");
    }
    char *own = realpath("/proc/self/exe", NULL);
    const char *beside = own == NULL ? "" : host_path(cli, dirname(own), "conclaved");
    free(own);
    return access(beside, X_OK) == 0 ? beside : "conclaved";
}

/* Returns the environment without the variables of Conclave, which would override the settings. */
static char **clean_environment(struct cli *cli)
{
    size_t count = 0;
    while (environ[count] != NULL) {
        count++;
    }
    char **kept = scope_allocate(&cli->scope, count + 1, sizeof *kept);
    for (size_t i = 0, used = 0; kept != NULL && i < count; i++) {
        if (strncmp(environ[i], "CONCLAVE_", strlen("CONCLAVE_")) != 0 &&
            strncmp(environ[i], "NOTIFY_SOCKET=", strlen("NOTIFY_SOCKET=")) != 0) {
            kept[used++] = environ[i];
        }
    }
    return kept;
}

/* A change of user clears the signal for the parent's death (prctl(2)), so that is set last. */
[[noreturn]] static void execute(const struct host *host, const char *const *words,
                                 char **environment, bool reads_all, pid_t parent)
{
    if ((host->layout->become_node == NULL || host->layout->become_node(reads_all)) &&
        portable_end_with_parent() && getppid() == parent &&
        dup2(STDERR_FILENO, STDOUT_FILENO) >= 0) {
        environ = environment;
        (void)execvp(words[0], (char *const *)(uintptr_t)words);
    }
    (void)fprintf(stderr, "conclave: %s cannot be started: %s\n", words[0], strerror(errno));
    _exit(1);
}

/* Starts conclaved with up to five further arguments, which end with NULL. */
static int spawn(struct cli *cli, const struct host *host, const char *const more[5],
                 bool reads_all, pid_t *child)
{
    const char *const words[] = {find_program(cli),
                                 "--config",
                                 host_path(cli, host->places.node, "conclaved.ini"),
                                 "--log-level=error",
                                 more[0],
                                 more[1],
                                 more[2],
                                 more[3],
                                 more[4],
                                 NULL};
    char **environment = clean_environment(cli);
    pid_t parent = getpid();
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    pid_t forked = fork();
    if (forked == 0) {
        execute(host, words, environment, reads_all, parent);
    }
    *child = forked < 0 ? 0 : forked;
    return forked > 0 ? 0
                      : cli_error(cli, CONCLAVE_IO, "", "conclaved cannot be started: %s",
                                  strerror(errno));
}

/* Waits for the child's end. Returns whether it has succeeded. */
static bool wait_for(pid_t child)
{
    int status = 0;
    pid_t ended;
    do {
        ended = waitpid(child, &status, 0);
    } while (ended < 0 && errno == EINTR);
    return ended == child && WIFEXITED(status) && WEXITSTATUS(status) == 0;
}

static int fail(struct cli *cli, const char *what)
{
    return cli_error(cli, CONCLAVE_CONFIG, "correct the cause above, and repeat the command",
                     "conclaved has failed to %s", what);
}

int host_daemon_prepare(struct cli *cli, const struct host *host, const char *option,
                        const char *path, const char *backup)
{
    const char *const more[5] = {"--prepare", option, path, backup == NULL ? NULL : "--restore",
                                 backup};
    pid_t child = 0;
    TRY(spawn(cli, host, more, backup != NULL, &child));
    return wait_for(child) ? 0 : fail(cli, "prepare its data directory");
}

bool host_daemon_recover(struct cli *cli, const struct host *host, const char *backup)
{
    const char *const words[] = {find_program(cli), "recover", "--accept-loss", "--out", backup,
                                 host->places.data, NULL};
    const char *output;
    return program_ask(&cli->scope, words, slice_of_text(""), &output) == NULL;
}

int host_daemon_start(struct cli *cli, const struct host *host, pid_t *child)
{
    static const char *const none[5];
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    uint64_t deadline_ms = host_deadline(cli);
    int status = spawn(cli, host, none, false, child);
    conclave_set_timeout(cli->client, ATTEMPT_MS);
    while (status == 0 && conclave_cluster_id(cli->client, cluster) != CONCLAVE_OK) {
        if (waitpid(*child, NULL, WNOHANG) != 0) {
            *child = 0;
            status = fail(cli, "start");
        } else if (!host_wait(cli, deadline_ms, NULL, NULL)) {
            status = cli_failure(cli, NULL);
        }
    }
    conclave_set_timeout(cli->client, cli->timeout_ms);
    return status;
}

void host_daemon_stop(pid_t child)
{
    if (child != 0 && kill(child, SIGTERM) == 0) {
        (void)wait_for(child);
    }
}
