/* Counts a single transferable vote: The Scottish Local Government Elections Order 2007, rules 45
 * to 52 (a weighted inclusive Gregory count). docs/reference/SEMANTICS.md, "STV", has the steps.
 *
 * A vote is STV_UNITS units. The only division rounds down, and `lost` shows what it drops. So at
 * every stage votes + spent + lost = valid x STV_UNITS.
 */
#ifndef TALLY_STV_H
#define TALLY_STV_H

#include <conclave/codes.h>

#include "governance/tally/contest.h"

#define STV_UNITS 100000u

/* The ballots of a contest, each with its weight. Ballots that abstain are not among them. */
struct stv_papers {
    uint32_t options; /* number of options in the contest */
    uint32_t count, capacity;
    contest_index *orders; /* `options` slots for each paper: its ranking, then STV_END */
    uint64_t *weights;
};
#define STV_END ((contest_index)-1)

void stv_papers_open(struct stv_papers *papers, uint32_t options);
void stv_papers_close(struct stv_papers *papers);

/* Adds a ballot, whose ranks all differ. Returns NO_MEMORY on failure. */
enum conclave_code stv_papers_add(struct stv_papers *papers, const struct contest_answer *answer,
                                  uint64_t weight) MUST_USE;

/* Counts the papers. `result` must be all zeros. The count sets its fields passes, of, quota,
 * leaders, ties and stages. The time is proportional to the papers and their transfers.
 * Returns NO_MEMORY on failure. */
enum conclave_code stv_count(const struct contest *contest, const struct stv_papers *papers,
                             struct contest_result *result) MUST_USE;

#endif
