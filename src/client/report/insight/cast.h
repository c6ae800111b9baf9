/* Reads all ballots that were cast in a poll, including those that a later ballot of the same
 * member replaced. The valid ballots come from ballot.list, and the replaced ones from the log.
 *
 * In a sealed poll nobody could read a ballot before it was replaced, so those are left out. Only
 * the first ballots of members who revised theirs in a second round are added. */
#ifndef REPORT_INSIGHT_CAST_H
#define REPORT_INSIGHT_CAST_H

#include "client/report/insight/past.h"
#include "client/report/tables/tables.h"

/* These limits bound the time of a search in the log. */
#define CAST_REPLACED_MAX 200u    /* most replaced ballots that are read */
#define CAST_EVENTS_MAX   100000u /* most events that are read to find them */

struct cast {
    struct poll_ballots ballots; /* in the order of the log */
    /* The members who have cast several ballots, and as uint64_t the row of each one's valid
     * ballot. */
    struct names *revisers;
    struct spill *valid_rows;
    uint64_t replaced;   /* number of replaced ballots */
    const char *missing; /* why replaced ballots are missing: "archived", "many" or "not_stored";
                            NULL if none are */
};

/* Reads the ballots of a poll, into the scope of the poll. If not all replaced ballots can be read,
 * `ballots` has only the valid ones. Returns false if a query failed. */
bool cast_read(struct cast *cast, struct source *source, const struct past_poll *poll) MUST_USE;

/* Returns the row of a member's valid ballot if the member has cast several, and otherwise 0. */
uint64_t cast_valid_row(const struct cast *cast, const char *member);

#endif
