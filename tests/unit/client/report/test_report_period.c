/* Tests the periods of `conclave report --period`. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/report/period.h"
#include "common/base/numbers.h"

/* The times were calculated with `date -u -d DAY +%s`. The first days of weeks are from a
 * calendar. */
static void calendar_periods(void **state)
{
    (void)state;
    static const struct {
        const char *text, *name;
        uint64_t since_s, until_s;
    } cases[] = {
        {"2026-12-24", "day", 1798070400, 1798156800},
        {"2028-02-29", "day", 1835395200, 1835481600},
        {"2026-12-31", "day", 1798675200, 1798761600},
        {"2026-W52", "week", 1797811200, 1798416000}, /* 21 to 27 December */
        {"2026-W53", "week", 1798416000, 1799020800}, /* 28 December to 3 January */
        {"2026-W01", "week", 1766966400, 1767571200}, /* 29 December 2025 to 4 January */
        {"2027-W01", "week", 1799020800, 1799625600}, /* 4 to 10 January */
        {"2026-12", "month", 1796083200, 1798761600},
        {"2028-02", "month", 1832976000, 1835481600}, /* 29 days */
        {"2026-Q1", "quarter", 1767225600, 1775001600},
        {"2026-Q4", "quarter", 1790812800, 1798761600},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct report_period period;
        bool is_length;
        assert_true(period_parse(cases[i].text, NULL, 1, &period, &is_length));
        assert_false(is_length);
        assert_string_equal(period.name, cases[i].name);
        assert_int_equal(period.since_ms, cases[i].since_s * 1000u);
        assert_int_equal(period.until_ms, cases[i].until_s * 1000u);
    }
}

static void lengths_end_with_the_log(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        uint64_t days;
    } cases[] = {{"day", 1}, {"week", 7}, {"month", 30}, {"quarter", 91}};
    const uint64_t end_ms = 1798761600123u;
    struct report_period period;
    bool is_length;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        assert_true(period_parse(cases[i].text, NULL, end_ms, &period, &is_length));
        assert_true(is_length);
        assert_string_equal(period.name, cases[i].text);
        assert_int_equal(period.until_ms, end_ms);
        assert_int_equal(end_ms - period.since_ms, cases[i].days * 86400000u);
    }
    assert_true(period_parse("week", NULL, 5, &period, &is_length));
    assert_int_equal(period.since_ms, 0);
}

static void other_texts_are_no_periods(void **state)
{
    (void)state;
    static const char *const texts[] = {
        "",         "year",       "Week",       "2026",       "2026-",      "2026-13",
        "2026-00",  "2026-02-29", "2026-04-31", "2026-12-00", "2026-12-1",  "2026-12-24T00",
        "2026-W00", "2027-W53",   "2026-W54",   "2026-W5",    "2026-Q0",    "2026-Q5",
        "2026-Q",   "2026-Q44",   "26-12-24",   "1970-01",    "2026/12/24", "2026-12-",
        " 2026-12", "2026-w52",   "2026-1224",  "-2026-12",   "2026-W52 "};
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        struct report_period period;
        bool is_length;
        assert_false(period_parse(texts[i], NULL, 1798761600000u, &period, &is_length));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(calendar_periods),
        cmocka_unit_test(lengths_end_with_the_log),
        cmocka_unit_test(other_texts_are_no_periods),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
