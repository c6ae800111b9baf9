/* A meter has the counters with which the conditions of one question are tested (condition.h).
 * Pure functions on integers, like tally.h.
 *
 * The counters are kept for each circle and each option. Circle 0 is the whole electorate, and each
 * further circle is the part of it in one group that the conditions name. A question without
 * options counts as having one. Questions without conditions have no meter. */
#ifndef TALLY_METER_H
#define TALLY_METER_H

#include "governance/tally/condition.h"
#include "governance/tally/contest.h"

#define METER_GROUPS  4u /* groups that the conditions of one policy can name */
#define METER_CIRCLES (1u + METER_GROUPS)
#define METER_UNITS   (CONDITION_AFFILIATIONS + 1u)
#define METER_CELLS   (METER_CIRCLES * CONTEST_OPTIONS_MAX)

/* The index of a counter is its measure, from MEASURE_YES to MEASURE_MISSING. The last counter
 * holds the voters who have answered, and `missing` is computed as the rest of the roll. */
#define METER_ANSWERED MEASURE_MISSING
#define METER_COUNTERS (METER_ANSWERED + 1u)

/* The marks of an answer: how much one voter of weight 1 adds to each counter of an option. */
struct meter_marks {
    uint32_t of[METER_COUNTERS];
};

/* The counters of one option in one circle. */
struct meter_cell {
    uint64_t of[METER_COUNTERS][METER_UNITS];
};

/* The totals of a circle, which are frozen when the poll opens. */
struct meter_circle {
    struct slice group; /* empty for circle 0 */
    uint64_t mask;      /* the bit by which the roll marks its voters; 0 for circle 0 */
    uint64_t roll[METER_UNITS];
    uint64_t seats; /* at least as many as the heads of the roll */
};

struct meter {
    uint32_t circle_count;
    uint32_t option_count;       /* at least 1 */
    bool counts_affiliations;    /* otherwise all counters in that unit stay 0 */
    uint64_t affiliation_moment; /* governance/member/affiliation.h */
    struct meter_circle circles[METER_CIRCLES];
    /* The voters' own ballots, and the votes that delegates carried. Only the first
     * meter_cell_count cells are set. */
    struct meter_cell cast[METER_CELLS];
    struct meter_cell carried[METER_CELLS];
};

static inline uint32_t meter_cell_count(const struct meter *meter)
{
    return meter->circle_count * meter->option_count;
}

static inline uint32_t meter_cell_at(const struct meter *meter, uint32_t circle, uint32_t option)
{
    return circle * meter->option_count + option;
}

/* Returns whether a voter with this mask on the roll belongs to the circle. */
static inline bool meter_includes(const struct meter *meter, uint32_t circle, uint64_t mask)
{
    return circle == 0 || (meter->circles[circle].mask & mask) != 0;
}

/* Returns the marks of an answer, without `present`. For a question without options,
 * `options` is NULL and only contest->rule is read. */
struct meter_marks meter_marks_of(const struct contest *contest, uint32_t option,
                                  const struct tally_answer *answer,
                                  const struct contest_answer *options);

/* Adds `heads` voters with the same marks and this total weight to a cell, or removes them. */
void meter_change(struct meter_cell *cell, const struct meter_marks *marks, uint64_t heads,
                  uint64_t weight, bool adds);

/* The meter and the option for which conditions are tested, and which votes count. */
struct meter_reading {
    const struct meter *meter;
    const struct tally_rule *rule;
    uint32_t option;
    uint32_t absent_halvings; /* as in struct tally_roll; also applies to vacant seats */
    uint32_t overruled;       /* as in struct tally_roll; waives conditions on vetoes and groups */
    bool carried_in_quorum;   /* conditions with `else no_quorum` count carried votes too */
    bool missing_say_no;      /* all missing voters count as a no, or as the lowest score */
};

/* Tests a condition whose groups are circles of the meter. In a further call, every condition is
 * met if all voters who still count are in favour, because otherwise a condition could block
 * amendments permanently. */
void meter_test(const struct meter_reading *reading, const struct condition *condition,
                struct condition_figures *figures);

#endif
