/* Follows the log, and notifies members of the items on their to-do lists. */
#ifndef NOTIFY_SERVICE_H
#define NOTIFY_SERVICE_H

#include "notify/config.h"
#include "notify/state.h"

/* Serves the recipients until SIGTERM or SIGINT, or only once if `once` is true. The state must be
 * open. Returns the exit status. */
int service_run(struct cli *cli, const struct state *state, const struct config *config, bool once);

/* --- For the mailer, whose recipients change while the service runs --- */

struct service;

/* The functions that return an int return 0 or the exit status. */
struct service_hooks {
    void *context;
    /* Is called once, when the cluster is known. `cluster` is its id in hexadecimal digits. */
    int (*begin)(void *context, struct service *service, const char *cluster);
    /* Handles an event. `after` is the place that follows it. After a crash, events may come again
     * from the last place at which `is_stored` was true. */
    int (*event)(void *context, struct answer event, const struct conclave_place *after);
    bool (*is_stored)(void *context);
    /* Does other work, and waits for it up to `wait_ms`. */
    int (*work)(void *context, uint64_t wait_ms);
    /* See struct delivery. */
    int (*hand_over)(void *context, const char *member, struct answer items, uint64_t notice);
};

/* Like service_run, but begins without recipients. */
int service_run_hooked(struct cli *cli, const struct state *state,
                       const struct service_hooks *hooks);

/* Begin and end serving a recipient, which must stay valid in between. service_remove also deletes
 * what the member was told. Only the hooks `begin`, `event` and `work` may call them. */
int service_add(struct service *service, const struct recipient *recipient) MUST_USE;
int service_remove(struct service *service, const char *member) MUST_USE;

#endif
