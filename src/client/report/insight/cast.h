/* Reads all ballots that were cast in a poll, including those that a later ballot of the same
 * member replaced. The valid ballots come from ballot.list, and the replaced ones from the log.
 *
 * In a sealed poll nobody could read a ballot before it was replaced, so those are left out. Only
 * the first ballots of members who revised theirs in a second round are added. */
#ifndef REPORT_INSIGHT_CAST_H
#define REPORT_INSIGHT_CAST_H

#include "client/report/insight/past.h"

/* These limits bound the time of a search in the log. */
#define CAST_REPLACED_MAX 200u    /* most replaced ballots that are read */
#define CAST_EVENTS_MAX   100000u /* most events that are read to find them */

struct cast {
    /* Ballots as in poll_ballots.h, in the order of the log. `ballot` counts the ballots of a
     * member from 1. */
    struct answer ballots;
    uint64_t replaced;   /* number of replaced ballots */
    const char *missing; /* why replaced ballots are missing: "archived", "many" or "not_stored";
                            NULL if none are */
};

/* Reads the ballots of a poll, into the scope of the poll. If not all replaced ballots can be read,
 * `ballots` has only the valid ones. Returns false if a query failed. */
bool cast_read(struct cast *cast, struct source *source, const struct past_poll *poll) MUST_USE;

#endif
