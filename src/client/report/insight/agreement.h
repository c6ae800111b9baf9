/* Compares how the voters of several polls answered the same questions. docs/reference/IMPORTS.md
 * and chance.h describe the methods. */
#ifndef REPORT_INSIGHT_AGREEMENT_H
#define REPORT_INSIGHT_AGREEMENT_H

#include "client/report/insight/votes.h"

/* The number of questions on which a pair agrees, or on which a member gave the most frequent
 * answer, with the mean and variance of this number if chance alone decided (see chance.h). */
struct agreement {
    uint64_t questions; /* questions that were compared */
    uint64_t same;      /* those with the same answer */
    uint64_t average;   /* mean of `same`: the sum of p over the questions, times AGREEMENT_ONE */
    uint64_t variance;  /* variance of `same`: the sum of p(1 - p), times AGREEMENT_ONE */
};

#define AGREEMENT_ONE UINT64_C(1000000000)

/* Adds a question with p = `have` / `of`. `is_same` says whether the answers are the same. */
void agreement_add(struct agreement *agreement, bool is_same, uint64_t have, uint64_t of);

/* Returns the mean in tenths, rounded to the nearest one. */
uint64_t agreement_average(const struct agreement *agreement);

/* Limits for comparing all pairs. Beyond them, only the members with the most answers are
 * compared. */
#define AGREEMENT_MEMBERS_MAX 1000u      /* most members that are compared with each other */
#define AGREEMENT_STEPS_MAX   200000000u /* limit of the number of pairs times questions */
#define AGREEMENT_PAIRS_SHOWN 20u
#define AGREEMENT_GROUP_MIN   3u

/* Returns the pairs of members whose agreement is the least likely by chance, and groups of at
 * least AGREEMENT_GROUP_MIN members with the same answers to all questions. Returns NULL if memory
 * runs out. Considers only the first `members` members of `votes`. */
json_t *agreement_pairs(const struct votes *votes, size_t members) MUST_USE;

/* Returns the members who gave the most frequent answer to every question on which the voters
 * differed, if this is unlikely by chance. Returns NULL if memory runs out. Considers only the
 * first `members` members of `votes`. Its `items` are a long list in the scope of `votes`. */
json_t *agreement_majority(const struct votes *votes, size_t members) MUST_USE;

/* Returns the effective number of independent voters. It is lower than the number of voters if
 * their answers are correlated. independence.c has the formula and its source. Considers only
 * questions with the same kind of answers as most questions of `poll`, and needs
 * AGREEMENT_QUESTIONS_MIN of them. Leaves out questions with several options. If `poll` has only
 * such questions, considers the most frequent kind of answers in all polls. Returns NULL if memory
 * runs out. */
#define AGREEMENT_QUESTIONS_MIN 10u
json_t *agreement_independence(const struct votes *votes, const char *poll) MUST_USE;

#endif
