/* Tests times in the past: `log --since`, `--until`. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <time.h>

#include "common/base/numbers.h"
#include "tools/conclave/shared/session/past.h"

#define BERLIN "CET-1CEST,M3.5.0,M10.5.0/3"

/* Thursday 2026-12-17T15:00:00Z, 16:00 in Berlin */
#define NOW_MS 1797519600000ull

static void use_zone(const char *zone)
{
    assert_int_equal(setenv("TZ", zone, 1), 0);
    tzset();
}

/* The expected times are from `TZ=ZONE date -d 'DAY TIME' +%s`. For the end of a day, they are the
 * last millisecond before midnight. */
static void the_past_is_read_backwards(void **state)
{
    (void)state;
    static const struct {
        const char *zone, *text;
        bool starts;
        uint64_t ms;
    } cases[] = {
        {"UTC0", "yesterday", true, 1797379200000},
        {"UTC0", "yesterday", false, 1797465599999},
        {BERLIN, "yesterday", true, 1797375600000},
        {BERLIN, "yesterday 17:00", true, 1797436800000},
        {BERLIN, "today", true, 1797462000000},
        {BERLIN, "Thursday", true, 1797462000000},
        {BERLIN, "friday", true, 1796943600000},
        {BERLIN, "thursday 15:30", true, 1797517800000},
        {BERLIN, "thursday 16:30", true, 1796916600000},
        {BERLIN, "2026-12-01", true, 1796079600000},
        {BERLIN, "2026-12-01Z", true, 1796083200000},
        {"UTC0", "2026-12-01", false, 1796169599999},
        {BERLIN, "2026-10-25", true, 1792879200000}, /* a day of 25 hours */
        {BERLIN, "2026-10-26", true, 1792969200000},
        {BERLIN, "1970-01-01", true, 0},
        {"UTC0", "1970-01-01", true, 0},
        {BERLIN, "2 hours", true, 1797512400000},
        {BERLIN, "1.12.2026", true, 1796079600000},
        {BERLIN, "thursday 4:30 pm", true, 1796916600000},
        {BERLIN, "3:30 pm", true, 1797517800000},
        {BERLIN, "2026-08-01T12:00", false, 1785578400000},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        uint64_t time_ms;
        use_zone(cases[i].zone);
        assert_true(past_parse(cases[i].text, NOW_MS, cases[i].starts, &time_ms));
        assert_int_equal(time_ms, cases[i].ms);
    }
    uint64_t time_ms;
    assert_false(past_parse("someday", NOW_MS, true, &time_ms));
    assert_false(past_parse("yesterdays", NOW_MS, true, &time_ms));
}

/* Tests the week after daylight saving time begins or ends: its seven days are not 168 hours. */
static void days_have_23_to_25_hours(void **state)
{
    (void)state;
    static const struct {
        uint64_t now_ms;
        const char *text;
        uint64_t ms;
    } cases[] = {
        {1774823400000, "monday", 1774821600000},       /* Monday 2026-03-30 00:30 */
        {1774857600000, "monday 09:30", 1774855800000}, /* Monday 2026-03-30 10:00 */
        {1774800000000, "17:30", 1774798200000},        /* Sunday 2026-03-29 18:00 */
        {1793053800000, "tuesday", 1792447200000},      /* Monday 2026-10-26 23:30 */
        {1792947600000, "18:30", 1792859400000},        /* Sunday 2026-10-25 18:00 */
    };
    use_zone(BERLIN);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        uint64_t time_ms;
        assert_true(past_parse(cases[i].text, cases[i].now_ms, true, &time_ms));
        assert_int_equal(time_ms, cases[i].ms);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_past_is_read_backwards),
        cmocka_unit_test(days_have_23_to_25_hours),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
