/* Tests whether two members agree more often than chance explains.
 *
 * Null hypothesis: the given answers to each question were assigned to its voters at random. Then a
 * pair agrees on a question with the probability p, which is the share of all pairs that agree on
 * it. The number of questions on which the pair agrees has a Poisson binomial distribution, because
 * p differs between questions (Y. H. Wang, On the number of successes in independent trials,
 * Statistica Sinica 3, 1993).
 *
 * A member is compared with the most frequent answers in the same way. There, p is the share of the
 * voters who gave the most frequent answer. */
#ifndef REPORT_INSIGHT_CHANCE_H
#define REPORT_INSIGHT_CHANCE_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"

/* Fixed-point numbers: results have 60 fractional bits, and the p of a question has 32. */
#define CHANCE_ONE       (UINT64_C(1) << 60)
#define CHANCE_SHARE_ONE (UINT64_C(1) << 32)

/* Returns `have` / `of` with 32 fractional bits. */
uint64_t chance_share(uint64_t have, uint64_t of);

/* Returns the probability of agreement on at least `same` of `count` questions, with 60 fractional
 * bits. `shares` has the p of each question. `work` is scratch space for `count` + 1 numbers. */
uint64_t chance_of(const uint64_t *shares, size_t count, uint64_t same, uint64_t *work);

/* Returns whether a probability is significant at the level 1/CHANCE_ASSEMBLIES when `cases` pairs
 * or members are tested (Bonferroni correction): it must be at most 1/CHANCE_ASSEMBLIES, divided by
 * `cases`. So at most one of CHANCE_ASSEMBLIES assemblies with independent voters has any
 * significant case. */
#define CHANCE_ASSEMBLIES 20u
bool chance_is_rare(uint64_t chance, uint64_t cases);

#endif
