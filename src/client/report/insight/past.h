/* Reads a poll and the polls that closed before it, with their ballots. */
#ifndef REPORT_INSIGHT_PAST_H
#define REPORT_INSIGHT_PAST_H

#include "client/report/report.h"

/* Reading earlier polls stops when either limit is reached. */
#define PAST_POLLS_MAX   20u    /* earlier polls */
#define PAST_BALLOTS_MAX 20000u /* their ballots */

struct past_poll {
    json_t *poll;     /* the answer to poll.get, which has the questions */
    json_t *ballots;  /* from poll_ballots_read */
    bool is_archived; /* the node cannot read the archived ballots, so `ballots` is empty */
};

struct past {
    struct past_poll
        polls[PAST_POLLS_MAX + 1]; /* the poll itself, then earlier polls, latest first */
    size_t count;
};

/* Reads the poll `id` and the polls that closed before it. Leaves out cancelled polls. Compares
 * imported polls only with imported ones, and other polls only with polls that were not imported.
 * Returns false after an error. The caller must call past_close in any case. */
bool past_read(struct past *past, const struct report_source *source, const char *id) MUST_USE;

/* Does the same as past_read, but leaves out polls that closed before `since_ms`. */
bool past_read_since(struct past *past, const struct report_source *source, const char *id,
                     uint64_t since_ms) MUST_USE;

/* Replaces the first poll, which must be open, by another open poll. Keeps the earlier polls,
 * because they are the same for all open polls. */
bool past_replace_open(struct past *past, const struct report_source *source, const char *id)
    MUST_USE;
void past_close(struct past *past);

#endif
