/* Follows the log, and notifies members of the items on their to-do lists. */
#ifndef NOTIFY_SERVICE_H
#define NOTIFY_SERVICE_H

#include "notify/config.h"
#include "notify/state.h"

/* Serves the recipients until SIGTERM or SIGINT, or only once if `once` is true. The state must be
 * open. Returns the exit status. */
int service_run(struct cli *cli, const struct state *state, const struct config *config, bool once);

#endif
