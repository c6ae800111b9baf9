/* Tests until when the auditor lets a command be valid, also in an entry that sets log time back.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "proof/audit/times.h"

static const char *objection(const struct audit_times *times, uint64_t not_after_ms)
{
    static const uint8_t nonce[16] = {0};
    const struct envelope envelope = {.nonce = slice_of(nonce, sizeof nonce),
                                      .not_after_ms = not_after_ms};
    return audit_times_object(times, &envelope);
}

static void a_command_is_valid_for_a_day_at_most(void **state)
{
    struct audit_times times = {0};
    (void)state;
    audit_times_enter(&times, 100 * HOUR_MS);
    assert_non_null(objection(&times, 100 * HOUR_MS - 1));
    assert_null(objection(&times, 100 * HOUR_MS));
    assert_null(objection(&times, 124 * HOUR_MS));
    assert_non_null(objection(&times, 124 * HOUR_MS + 1));
}

static void the_day_counts_from_the_time_that_was_set(void **state)
{
    const struct audit_times times = {
        .now_ms = 100 * HOUR_MS, .next_ms = 90 * HOUR_MS, .was_set = true};
    (void)state;
    assert_null(objection(&times, 114 * HOUR_MS));
    assert_non_null(objection(&times, 114 * HOUR_MS + 1));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_command_is_valid_for_a_day_at_most),
        cmocka_unit_test(the_day_counts_from_the_time_that_was_set),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
