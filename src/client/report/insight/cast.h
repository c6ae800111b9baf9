/* Reads all ballots that were cast in a poll, including those that a later ballot of the same
 * member replaced. The valid ballots come from ballot.list, and the replaced ones from the log. */
#ifndef REPORT_INSIGHT_CAST_H
#define REPORT_INSIGHT_CAST_H

#include "client/report/insight/past.h"

/* Limits the time of a search in the log. */
#define CAST_REPLACED_MAX 200u    /* replaced ballots that are read */
#define CAST_EVENTS_MAX   100000u /* events that are read to find them */

struct cast {
    /* Ballots as in poll_ballots.h, in the order of the log. `ballot` counts the ballots of a
     * member from 1. */
    json_t *ballots;
    uint64_t replaced;   /* number of replaced ballots */
    const char *missing; /* why replaced ballots are missing: "archived", "many" or "not_stored";
                            NULL if none are */
};

/* Reads the ballots of a poll. If not all replaced ballots can be read, `ballots` has only the
 * valid ones. Returns false after an error. The caller must call cast_close in any case. */
bool cast_read(struct cast *cast, const struct report_source *source, const struct past_poll *poll)
    MUST_USE;
void cast_close(struct cast *cast);

#endif
