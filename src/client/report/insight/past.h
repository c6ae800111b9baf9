/* Reads a poll and the polls that closed before it, with their ballots. */
#ifndef REPORT_INSIGHT_PAST_H
#define REPORT_INSIGHT_PAST_H

#include "client/report/facts/poll_ballots.h"

/* Reading earlier polls stops when either limit is reached. */
#define PAST_POLLS_MAX   20u    /* most earlier polls */
#define PAST_BALLOTS_MAX 20000u /* most ballots in all earlier polls together */

struct past_poll {
    struct answer poll; /* the answer to poll.get, which has the questions */
    struct poll_ballots ballots;
    bool is_archived; /* the node cannot read the archived ballots, so `ballots` is empty */
};

struct past {
    /* The poll itself, and then the earlier polls, the latest first. */
    struct past_poll polls[PAST_POLLS_MAX + 1];
    size_t count;
};

/* Reads a poll with its ballots. Returns false if a query failed. */
bool past_read_poll(struct past_poll *poll, struct source *source, struct scope *scope,
                    const char *id) MUST_USE;

/* Reads the poll `id` and the polls that closed before it, at `since_ms` or later. Leaves out
 * cancelled polls, and those whose ballots are not public. Compares imported polls only with
 * imported ones, and other polls only with polls that were not imported. Returns false if a query
 * failed. */
bool past_read(struct past *past, struct source *source, struct scope *scope, const char *id,
               uint64_t since_ms) MUST_USE;

/* Like past_read, for a `past` whose first poll was read already. */
bool past_read_earlier(struct past *past, struct source *source, struct scope *scope,
                       uint64_t since_ms) MUST_USE;

#endif
