/* Measures the rationales of all ballots in a period. quality.h measures single texts. */
#ifndef REPORT_RATIONALES_H
#define REPORT_RATIONALES_H

#include "client/report/facts.h"

/* Numbers of ballots by the quality of their rationales. A ballot with several rationales is
 * complete if all of them are. It is short, padded, vague or copied if one of them is. */
struct rationales {
    uint64_t complete;
    uint64_t is_short;
    uint64_t padded;
    uint64_t vague;
    uint64_t copied;
    uint64_t unknown_texts; /* questions whose proposal cannot be read from the archive */
    json_t *copies;
};

bool rationales_open(struct rationales *rationales) MUST_USE;
void rationales_close(struct rationales *rationales);

/* Returns a ballot's rationale for its answer to a question, or "". */
const char *rationales_find(const json_t *ballot, const char *question);

/* Adds the ballots of a poll, in the order in which they arrived. Returns false after an error. */
bool rationales_add(struct rationales *rationales, const struct facts *facts, const json_t *poll,
                    const json_t *ballots) MUST_USE;

/* Returns the object `rationales` of the report, or NULL if memory runs out. */
json_t *rationales_write(const struct rationales *rationales, const struct counts *counts) MUST_USE;

#endif
