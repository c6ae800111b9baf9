/* See count.h. */
#include "budget/count.h"

#include <stdio.h>
#include <stdlib.h>

#if __has_include(<valgrind/callgrind.h>)
#include <valgrind/callgrind.h>
#else /* without valgrind, `bench/run budget` is skipped */
#define CALLGRIND_START_INSTRUMENTATION
#define CALLGRIND_STOP_INSTRUMENTATION
#define CALLGRIND_TOGGLE_COLLECT
#define CALLGRIND_ZERO_STATS
#define CALLGRIND_DUMP_STATS
#endif

static bool counting, counting_client, skips_set_up;

void count_skip_set_up(bool skips)
{
    skips_set_up = skips;
}

void count_begin(void)
{
    CALLGRIND_START_INSTRUMENTATION;
    CALLGRIND_ZERO_STATS;
    counting = true;
}

bool count_is_on(void)
{
    return counting;
}

void count_client(bool is_on)
{
    if (counting && is_on != counting_client) {
        counting_client = is_on;
        CALLGRIND_TOGGLE_COLLECT;
    }
}

static void end(const char *operation, unsigned repetitions, const char *growth)
{
    count_client(false);
    counting = false;
    CALLGRIND_DUMP_STATS;
    if (skips_set_up) {
        CALLGRIND_STOP_INSTRUMENTATION;
    }
    (void)printf("%s %u %s\n", operation, repetitions, growth);
    (void)fflush(stdout);
}

void count_end_constant(const char *operation, unsigned repetitions)
{
    end(operation, repetitions, "constant");
}

void count_end_linear(const char *operation)
{
    end(operation, 1, "linear");
}

void must(bool good, const char *what)
{
    if (!good) {
        (void)fprintf(stderr, "conclave-budget: %s\n", what);
        exit(1);
    }
}
