/* Measures the rationales of all ballots in a period. quality.h measures single texts. */
#ifndef REPORT_RATIONALES_H
#define REPORT_RATIONALES_H

#include "client/report/facts/facts.h"
#include "client/report/facts/poll_ballots.h"

/* Numbers of ballots by the quality of their rationales. A ballot with several rationales is
 * complete if all of them are. It is short, padded, vague or copied if one of them is. */
struct rationales {
    uint64_t complete;
    uint64_t is_short;
    uint64_t padded;
    uint64_t vague;
    uint64_t copied;
    uint64_t unknown_texts; /* questions whose proposal cannot be read from the archive */
    struct answer copies;   /* a long list, which the caller makes */
};

/* Returns the rationale for a question in a ballot of ballot.list, or "". */
const char *rationales_find(const json_t *ballot, const char *question);

/* Adds the ballots of a poll, in the order in which they arrived. `decisions` are those of the
 * poll. Returns false if a query failed or memory ran out. */
bool rationales_add(struct rationales *rationales, struct source *source, struct answer decisions,
                    const struct poll_ballots *ballots) MUST_USE;

/* Returns the object `rationales` of the report. */
struct answer rationales_write(const struct rationales *rationales, const struct counts *counts)
    MUST_USE;

#endif
