/* Reads the length of a test from the environment. */
#include "support/tier.h"

#include <stdlib.h>

static uint64_t number_from_environment(const char *name, uint64_t otherwise)
{
    const char *text = getenv(name);
    return text != NULL ? strtoull(text, NULL, 10) : otherwise;
}

uint64_t tier_count(uint64_t by_default, uint64_t in_long_run)
{
    return number_from_environment("CONCLAVE_LONG_TESTS", 0) != 0 ? in_long_run : by_default;
}

uint64_t tier_seeds(uint64_t by_default, uint64_t in_long_run)
{
    return number_from_environment("CONCLAVE_SOAK_SEEDS", tier_count(by_default, in_long_run));
}

uint64_t tier_first_seed(void)
{
    return number_from_environment("CONCLAVE_SOAK_FIRST", 1);
}
