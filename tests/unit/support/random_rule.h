/* Random tally rules, including some under which no question can pass. The same seed gives the same
 * rules on every machine. */
#ifndef TESTS_UNIT_SUPPORT_RANDOM_RULE_H
#define TESTS_UNIT_SUPPORT_RANDOM_RULE_H

#include "governance/tally/tally.h"

void random_seed(uint64_t seed);
uint64_t random_next(void);

/* Returns a number from `least` to `greatest`, both inclusive. */
uint32_t random_in(uint32_t least, uint32_t greatest);
bool random_one_in(uint32_t n);

/* Returns a well-formed rule whose scores are at most `score_max`. */
struct tally_rule random_rule(uint32_t score_max);

#endif
