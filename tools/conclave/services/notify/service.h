/* Follows the log, and notifies members of the items on their to-do lists. */
#ifndef NOTIFY_SERVICE_H
#define NOTIFY_SERVICE_H

#include "services/notify/config.h"
#include "services/notify/queue.h"
#include "services/notify/state.h"

/* Serves the recipients until SIGTERM or SIGINT, or only once if `once` is true. The state and
 * the queue must be open. Returns the exit status. */
int service_run(struct cli *cli, const struct state *state, const struct config *config,
                struct queue *queue, bool once);

/* --- For the mailer, whose recipients change while the service runs, and for `conclave agent` ---
 */

struct service;

/* The functions that return an int return 0 or the exit status. All but `begin` may be NULL. */
struct service_hooks {
    void *context;
    /* Is called when the cluster is known. `cluster` is its id in hexadecimal digits. After a
     * restore the service begins again without recipients, or returns 0 if it has `goes_on`. */
    int (*begin)(void *context, struct service *service, const char *cluster);
    /* Handles an event. `after` is the place that follows it. After a crash, events may come again
     * from the last place at which `is_stored` was true. */
    int (*event)(void *context, struct answer event, const struct conclave_place *after);
    void (*outage)(void *context); /* is called after each failure to reach the cluster */
    bool (*is_stored)(void *context);
    /* Does other work, and waits for it up to `wait_ms`. */
    int (*work)(void *context, uint64_t wait_ms);
    /* Ends the service by returning false. With this hook, `work` is also called before `begin`
     * while the cluster does not answer, and the caller must have called service_catch_signals. */
    bool (*goes_on)(void *context);
    /* One of these two is set; see struct delivery. */
    int (*take_list)(void *context, struct answer list, uint64_t now_ms, uint64_t *wake_ms);
    int (*hand_over)(void *context, const char *member, const struct plan *plan, uint64_t notice);
    uint64_t refresh_ms; /* a list is read after this time even without an event; 0: a minute */
    /* While events keep coming, the service pauses up to this long between two batches of them. At
     * a gateway each batch costs a request. 0: no pause. */
    uint64_t events_gap_ms;
    bool once; /* as for service_run */
};

/* Like service_run, but begins without recipients. With the hook `take_list`, `state` is NULL,
 * and the service starts with the next event. */
int service_run_hooked(struct cli *cli, const struct state *state,
                       const struct service_hooks *hooks);

/* Begin and end serving a recipient, which must stay valid in between. service_remove also deletes
 * what the member was told. Only the hooks `begin`, `event` and `work` may call them.
 * `told`, unless it is NULL, replaces the stored record of notified items (struct plan_told). */
int service_add(struct service *service, const struct recipient *recipient, json_t *told) MUST_USE;
int service_remove(struct service *service, const char *member) MUST_USE;

/* The first signal ends the service after the attempts under way, which may take a minute. The
 * second one ends the program at once, which is as safe as a crash. */
void service_catch_signals(void);

/* Returns whether SIGTERM or SIGINT has asked the service to end. */
bool service_is_stopping(void);

/* Returns whether a query that has failed with this code may succeed later. */
bool service_is_outage(enum conclave_code code);

#endif
