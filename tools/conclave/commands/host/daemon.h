/* Runs a host's conclaved as a child process. Its errors go to standard error.
 *
 * Functions that return `int` return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_DAEMON_H
#define CONCLAVE_HOST_DAEMON_H

#include <sys/types.h>

#include "shared/hosts/host.h"

/* Makes the data directory with `conclaved --prepare`. `option` is "--bootstrap" or "--join", and
 * `path` its file. `backup` is the file of --restore, or NULL. */
int host_daemon_prepare(struct cli *cli, const struct host *host, const char *option,
                        const char *path, const char *backup) MUST_USE;

/* Makes the file `backup` from the data of the stopped node. Returns false on failure. */
bool host_daemon_recover(struct cli *cli, const struct host *host, const char *backup) MUST_USE;

/* Starts the node, and waits until cli->client reaches it. The node ends with this process. Call
 * host_daemon_stop also after an error. */
int host_daemon_start(struct cli *cli, const struct host *host, pid_t *child) MUST_USE;

/* Stops the node and waits for its end. Does nothing if `child` is 0. */
void host_daemon_stop(pid_t child);

#endif
