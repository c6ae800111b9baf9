/* Tests from when a node counts the time that its cluster is behind. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <time.h>

#include <cmocka.h>

#include "node/daemon/behind_file.h"
#include "support/scratch.h"

constexpr uint64_t DAY_MS = 86400000;

static void only_a_time_with_the_old_release_begins_the_count_anew(void **)
{
    char directory[SCRATCH_PATH_BYTES];
    scratch_make(directory);
    const uint64_t first_ms = (uint64_t)time(nullptr) * 1000;
    const uint64_t later_ms = first_ms + (60 * DAY_MS);
    assert_int_equal(behind_file_since_ms(directory, first_ms, first_ms - DAY_MS), first_ms);

    /* The node was stopped for long, and the log has hardly gone on. */
    assert_int_equal(behind_file_since_ms(directory, later_ms, first_ms + 60000), first_ms);

    /* Another program has written the log meanwhile. */
    assert_int_equal(behind_file_since_ms(directory, later_ms, later_ms - DAY_MS), later_ms);
    scratch_remove(directory);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_a_time_with_the_old_release_begins_the_count_anew),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
