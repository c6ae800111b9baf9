/* Tests how outages are found from samples. The durations are counted by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "client/report/operations/outages.h"

#define STEP 15u

/* Adds samples in which the node is down, from `from` to `to` (both included). */
static void down(struct outages *outages, const char *node, uint64_t from, uint64_t to)
{
    for (uint64_t time = from; time <= to; time += STEP) {
        outages_add(outages, node, time);
    }
}

static void the_longest_outage_counts(void **state)
{
    (void)state;
    struct outages outages = {.since_ms = 1000, .step_ms = STEP};
    down(&outages, "a", 1005, 1035); /* 3 samples */
    down(&outages, "b", 1050, 1050);
    down(&outages, "a", 1065, 1110); /* 4 samples */
    down(&outages, "a", 1200, 1200);
    const struct outage *outage = outages_find(&outages, "a");
    assert_non_null(outage);
    assert_int_equal(outage->longest_ms, 60);
    assert_int_equal(outage->longest_from_ms, 1065);
    outage = outages_find(&outages, "b");
    assert_non_null(outage);
    assert_int_equal(outage->longest_ms, 15);
    assert_null(outages_find(&outages, "c"));
    outages_close(&outages);
}

/* An outage that ended before the period does not count. An outage that lasts into the period
 * counts with its whole duration. */
static void outages_around_the_beginning(void **state)
{
    (void)state;
    struct outages outages = {.since_ms = 1000, .step_ms = STEP};
    down(&outages, "early", 900, 990);
    down(&outages, "late", 945, 1005); /* 5 samples */
    assert_null(outages_find(&outages, "early"));
    const struct outage *outage = outages_find(&outages, "late");
    assert_non_null(outage);
    assert_int_equal(outage->longest_ms, 75);
    assert_int_equal(outage->longest_from_ms, 945);
    outages_close(&outages);
}

static void no_memory_is_reported(void **state)
{
    (void)state;
    struct outages outages = {.since_ms = 1000, .step_ms = STEP};
    memory_fault_arm(1);
    outages_add(&outages, "a", 1005);
    memory_fault_arm(0);
    assert_true(outages.no_memory);
    assert_null(outages_find(&outages, "a"));
    outages_close(&outages);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_longest_outage_counts),
        cmocka_unit_test(outages_around_the_beginning),
        cmocka_unit_test(no_memory_is_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
