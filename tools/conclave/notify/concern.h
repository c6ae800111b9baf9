/* Finds the members whose to-do lists may have new items after an event, so that only their lists
 * are read again. Removed items do not matter, because a list is always read before a message is
 * sent. */
#ifndef NOTIFY_CONCERN_H
#define NOTIFY_CONCERN_H

#include "frame/cli.h"

/* Returns an array with the ids of these members, in the event's scope. It may contain an id twice.
 * The result is missing if the event may concern everybody. For a comment, queries the cluster for
 * the author of the thread's subject, and for the author of the comment that it replies to. */
struct answer concern_members(struct cli *cli, struct answer event) MUST_USE;

#endif
