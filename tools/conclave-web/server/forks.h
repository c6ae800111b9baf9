/* Keeps the gateway from forwarding commands to a cluster that has lost or changed its history.
 * client/history/history.h checks each new connection. Connections of the gateway last long, so
 * this file also fetches the cluster's checkpoint shortly after commands. Runs on the event loop.
 */
#ifndef WEB_FORKS_H
#define WEB_FORKS_H

#include "server/gateway.h"

/* Sets gateway->forks. `state_dir` is "" to remember the checkpoint only in memory. Fails as
 * history_open does. */
enum conclave_code forks_open(struct gateway *gateway, const char *state_dir) MUST_USE;

/* Frees `forks`. Call it after upstream_close. */
void forks_close(struct forks *forks);

struct history *forks_history(const struct forks *forks);

/* Arranges to remember a checkpoint that covers the commands accepted so far. */
void forks_refresh_soon(struct forks *forks);

/* Logs a failure whose code is FORK, and replaces its message by one that members understand. */
void forks_report(struct conclave_failure *failure);

#endif
