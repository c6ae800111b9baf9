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
    uint32_t other_contests; /* further stv contests of the poll, which share the work of a close */
    contest_index *orders;   /* `options` slots for each paper: its ranking, then STV_END */
    uint64_t *weights;
};
#define STV_END ((contest_index)-1)

void stv_papers_open(struct stv_papers *papers, uint32_t options);
void stv_papers_close(struct stv_papers *papers);

/* Adds a ballot, whose ranks all differ. Returns NO_MEMORY on failure. */
enum conclave_code stv_papers_add(struct stv_papers *papers, const struct contest_answer *answer,
                                  uint64_t weight) MUST_USE;

/* One way to break the ties that no earlier stage resolves. Both arrays have an item for each of
 * the result's `ties`. */
struct stv_path {
    contest_index choices[CONTEST_TIES_MAX]; /* from 0, which is the choice of the listed order */
    contest_index widths[CONTEST_TIES_MAX];  /* set by the count: how many choices there were */
};

/* Counts the papers once, and sets the fields passes, of, quota, leaders, ties and stages of
 * `result`. The time is proportional to the papers and their transfers. Returns NO_MEMORY on
 * failure. */
[[nodiscard]] enum conclave_code stv_count_path(const struct contest *contest,
                                                const struct stv_papers *papers,
                                                struct stv_path *path,
                                                struct contest_result *result);

/* Counts the papers by the contest's rule for ties (contest_ties.c). Unless that is the listed
 * order, the papers are counted for each path. If their winners differ, the result has the leaders
 * that are common to all, the stages before the paths part, and an unresolved tie. */
enum conclave_code stv_count(const struct contest *contest, const struct stv_papers *papers,
                             struct contest_result *result) MUST_USE;

#endif
