/* How long a test runs. `tests/run --long` sets CONCLAVE_LONG_TESTS=1. */
#ifndef TESTS_SUPPORT_TIER_H
#define TESTS_SUPPORT_TIER_H

#include <stdint.h>

/* Returns `in_long_run` in the long tier, else `by_default`. */
uint64_t tier_count(uint64_t by_default, uint64_t in_long_run);

/* Returns the number of seeds of a random test: CONCLAVE_SOAK_SEEDS if set, else tier_count. */
uint64_t tier_seeds(uint64_t by_default, uint64_t in_long_run);

/* Returns the first seed of a random test: CONCLAVE_SOAK_FIRST if set, else 1. */
uint64_t tier_first_seed(void);

#endif
