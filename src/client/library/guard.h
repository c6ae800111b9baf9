/* A check that a node must pass before a command is sent on a connection to it. Conclave's own
 * programs use it to notice forks (client/history/history.h). It is not part of the public
 * interface.
 *
 * The check runs once for each connection to a node, and more often through a gateway. It runs
 * within the timeout of the command. If a node fails it,
 * the client tries the other endpoints. `cluster.set-aside` is never checked, because it must reach
 * a halted cluster.
 */
#ifndef CLIENT_GUARD_H
#define CLIENT_GUARD_H

#include <conclave/client.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

/* The connection that is being checked. */
struct client_probe;

struct client_guard {
    /* Returns OK to send the command, FORK after client_probe_refuse, NO_MEMORY, or the last error
     * of client_probe_ask if it is temporary. NULL: commands are not checked. */
    enum conclave_code (*check)(void *context, struct client_probe *probe);
    void (*close)(void *context); /* called by conclave_close; may be NULL */
    void *context;
};

void client_guard_set(struct conclave_client *client, struct client_guard guard);

/* Runs the check now, without a command. Fails with FORK, or as conclave_query does. */
enum conclave_code client_guard_run(struct conclave_client *client) MUST_USE;

/* Sends one query on the connection. `answer` is valid until the next one. */
enum conclave_code client_probe_ask(struct client_probe *probe, const char *method,
                                    struct slice params, struct slice *answer) MUST_USE;

/* Returns whether the last query failed temporarily, so that a retry or another node may succeed.
 * Otherwise the node has refused the query permanently, for example because it answers only
 * members. */
bool client_probe_may_retry(const struct client_probe *probe);

/* Returns whether all answers come from one node. A gateway may ask another node each time. */
bool client_probe_is_node(const struct client_probe *probe);

const char *client_probe_endpoint(const struct client_probe *probe);

/* Sets the message of the failure, and returns FORK. */
enum conclave_code client_probe_refuse(struct client_probe *probe, const char *message);

#endif
