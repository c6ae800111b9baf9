/* Tests how a backup slows down while the log grows. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <conclave/limits.h>

#include "tools/conclave/commands/proof/export_pace.h"

static void never_pauses_while_nobody_votes(void **state)
{
    struct export_pace pace;
    (void)state;
    export_pace_init(&pace);
    for (uint64_t now_ms = 0; now_ms < 5000; now_ms += 20) {
        assert_int_equal(export_pace_page(&pace, now_ms, 900, 100, 400000), 0);
        assert_int_equal(pace.page_entries, LIMIT_PAGE_ITEMS);
    }
}

static void is_slow_until_a_second_after_the_last_vote(void **state)
{
    struct export_pace pace;
    (void)state;
    export_pace_init(&pace);
    assert_int_equal(export_pace_page(&pace, 7000, 900, 100, 400000), 0);
    assert_int_equal(export_pace_page(&pace, 7020, 901, 100, 400000), 100); /* 4 MB a second */
    assert_int_equal(pace.page_entries, 8);
    assert_int_equal(export_pace_page(&pace, 8019, 901, 8, 16000), 4);
    assert_int_equal(pace.page_entries, 16);
    assert_int_equal(export_pace_page(&pace, 8020, 901, 16, 32000), 0);
    assert_int_equal(pace.page_entries, LIMIT_PAGE_ITEMS);
}

static void asks_for_an_entry_that_is_larger_than_a_page(void **state)
{
    struct export_pace pace;
    (void)state;
    export_pace_init(&pace);
    assert_int_equal(export_pace_page(&pace, 0, 900, 1, 1000000), 0);
    assert_int_equal(export_pace_page(&pace, 20, 950, 1, 1000000), 250);
    assert_int_equal(pace.page_entries, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(never_pauses_while_nobody_votes),
        cmocka_unit_test(is_slow_until_a_second_after_the_last_vote),
        cmocka_unit_test(asks_for_an_entry_that_is_larger_than_a_page),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
