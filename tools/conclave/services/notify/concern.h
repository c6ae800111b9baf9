/* Finds the members whose to-do lists may have new items after an event, so that only their lists
 * are read again. Removed items do not matter, because a list is always read before a message is
 * sent. */
#ifndef NOTIFY_CONCERN_H
#define NOTIFY_CONCERN_H

#include "shell/frame/cli.h"

/* The authors of recent subjects and comments, so that a comment rarely costs a query. A struct of
 * zeros is empty. */
struct concern_memory {
    json_t *authors; /* by the subject, or by "comment/NUMBER" */
    /* The least time between two queries. In between, an event that would need one concerns
     * everybody. This bounds the queries that a flood of events causes. */
    uint64_t gap_ms;
    uint64_t next_ms; /* the monotonic time from which a query is allowed */
};

/* Empties the memory. Call it at the end, and if events were missed. */
void concern_forget(struct concern_memory *memory);

/* Returns an array with the ids of these members, in the event's scope. It may contain an id twice.
 * The result is missing if the event may concern everybody. For a comment, needs the author of the
 * thread's subject and of the comment that it replies to, and asks the cluster for those that
 * `memory` lacks. For a request to join, asks the cluster for the oldest one. */
struct answer concern_members(struct cli *cli, struct concern_memory *memory, struct answer event)
    MUST_USE;

#endif
