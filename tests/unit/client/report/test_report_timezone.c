/* Tests reports in time zones. The expected times are from `TZ=ZONE date -d DAY +%s`. */
#include <pthread.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "client/report/facts/facts.h"
#include "client/report/period.h"
#include "client/report/timezone.h"
#include "client/report/label.h"
#include "common/base/numbers.h"

static void expect_title(const struct report_period *period, const char *title, const char *range)
{
    struct scope scope = {0};
    json_t *object = json_pack("{s:s, s:I, s:I, s:s}", "name", period->name, "since",
                               (json_int_t)period->since_ms, "until", (json_int_t)period->until_ms,
                               "zone", period->zone);
    assert_string_equal(label_period(answer_borrow(&scope, object)), title);
    assert_string_equal(label_range(answer_borrow(&scope, object)), range);
    scope_clear(&scope);
    json_decref(object);
}

/* In Santiago summer time begins at midnight, and in Havana it ended with a second midnight. Use
 * only past days, because governments change the rules of future ones. */
static void periods_are_days_of_the_zone(void **state)
{
    (void)state;
    static const struct {
        const char *zone, *text;
        uint64_t since_s, until_s;
        const char *title, *range;
    } cases[] = {
        {"Europe/Berlin", "2026-03-29", 1774738800, 1774821600, "Sunday, 29 March 2026",
         "29 Mar 2026"},
        {"Europe/Berlin", "2026-W43", 1792360800, 1792969200, "Week 43 of 2026",
         "19 Oct 2026 to 25 Oct 2026"},
        {"America/Santiago", "2026-09-06", 1788667200, 1788750000, "Sunday, 6 September 2026",
         "6 Sep 2026"},
        {"America/Havana", "2024-11-03", 1730606400, 1730696400, "Sunday, 3 November 2024",
         "3 Nov 2024"},
        {"Pacific/Auckland", "2026-12", 1796036400, 1798714800, "December 2026",
         "1 Dec 2026 to 31 Dec 2026"},
        {"+05:30", "2026-12-24", 1798050600, 1798137000, "Thursday, 24 December 2026",
         "24 Dec 2026"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct report_period period;
        bool is_length;
        assert_true(period_parse(cases[i].text, cases[i].zone, 1, &period, &is_length));
        assert_int_equal(period.since_ms, cases[i].since_s * 1000u);
        assert_int_equal(period.until_ms, cases[i].until_s * 1000u);
        expect_title(&period, cases[i].title, cases[i].range);
    }
}

static void a_period_without_a_beginning_has_no_first_day(void **state)
{
    (void)state;
    const uint64_t end_ms = 1798169400000u;
    expect_title(&(struct report_period){"all", 0, end_ms, "America/New_York", 0},
                 "Everything up to 24 Dec 2026", "Up to 24 Dec 2026, 22:30 EST");
    expect_title(&(struct report_period){"week", 0, 1, "America/New_York", 0},
                 "Before the log began", "Before the log began");
}

/* From Friday noon to Monday noon. Sunday has 25 hours. */
static void activity_is_divided_at_midnights(void **state)
{
    (void)state;
    static const uint64_t starts_s[] = {1792749600, 1792792800, 1792879200, 1792969200};
    struct scope scope = {0};
    struct counts counts;
    counts_open(&counts, &scope, "Europe/Berlin", starts_s[0] * 1000u,
                starts_s[3] * 1000u + 12 * HOUR_MS);
    assert_false(scope.failed);
    assert_int_equal(counts.part_count, COUNT_OF(starts_s));
    for (size_t i = 0; i < COUNT_OF(starts_s); i++) {
        assert_int_equal(counts.parts[i].since_ms, starts_s[i] * 1000u);
    }
    counts_close(&counts);
    scope_clear(&scope);
    for (uint64_t days = 2; days < 4000; days += 1 + days / 16) {
        counts_open(&counts, &scope, "Europe/Berlin", starts_s[0] * 1000u,
                    starts_s[0] * 1000u + days * DAY_MS);
        assert_false(scope.failed);
        for (size_t i = 1; i < counts.part_count; i++) {
            assert_int_equal(timezone_clock("Europe/Berlin", counts.parts[i].since_ms).tm_hour, 0);
            assert_in_range(counts.parts[i].since_ms, counts.parts[i - 1].since_ms + 1,
                            counts.until_ms - 1);
        }
        counts_close(&counts);
        scope_clear(&scope);
    }
}

static void only_zones_are_known(void **state)
{
    (void)state;
    static const char *const good[] = {
        "UTC", "Europe/Berlin", "Etc/GMT+3", "America/Port-au-Prince", "+05:30", "-03:00"};
    static const char *const bad[] = {
        "",          "Europe", "Europe/Berln", "Europe//Berlin", "Europe/../UTC", "/etc/localtime",
        "right/UTC", "+5:30",  "+05:60",       "+24:00",         "CET-1"};
    for (size_t i = 0; i < COUNT_OF(good); i++) {
        assert_true(timezone_known(good[i]));
    }
    for (size_t i = 0; i < COUNT_OF(bad); i++) {
        assert_false(timezone_known(bad[i]));
    }
}

/* As on Debian 13, the database has the file of Asia/Kolkata, but none for its former name. */
static void former_names_need_no_file(void **state)
{
    (void)state;
    struct scope scope = {0};
    char directory[] = "/tmp/conclave-zones-XXXXXX";
    assert_non_null(mkdtemp(directory));
    const char *asia = scope_format(&scope, "%s/Asia", directory);
    const char *kolkata = scope_format(&scope, "%s/Kolkata", asia);
    const char *source = scope_format(&scope, "%s/tzdata.zi", directory);
    assert_int_equal(mkdir(asia, 0700), 0);
    assert_int_equal(symlink("/usr/share/zoneinfo/Asia/Kolkata", kolkata), 0);
    assert_int_equal(symlink("/usr/share/zoneinfo/tzdata.zi", source), 0);
    assert_int_equal(setenv("TZDIR", directory, 1), 0);

    assert_true(timezone_installed("Asia/Calcutta"));
    assert_string_equal(label_time(&scope, "Asia/Calcutta", 1798155000000u),
                        "25 Dec 2026, 05:00 IST");
    assert_false(timezone_installed("Europe/Kiev")); /* Europe/Kyiv has no file here */
    assert_false(timezone_installed("Asia/Calcut"));

    assert_int_equal(unsetenv("TZDIR"), 0);
    assert_int_equal(unlink(source) | unlink(kolkata) | rmdir(asia) | rmdir(directory), 0);
    scope_clear(&scope);
}

struct reader {
    const char *zone, *expected;
    unsigned wrong;
    pthread_t thread;
};

static void *read_times(void *context)
{
    struct reader *reader = context;
    for (unsigned i = 0; i < 200; i++) {
        struct scope scope = {0};
        const char *text = label_time(&scope, reader->zone, 1798155000000u);
        reader->wrong += strcmp(text, reader->expected) != 0;
        scope_clear(&scope);
    }
    return NULL;
}

static void threads_have_their_own_zones(void **state)
{
    (void)state;
    struct reader readers[] = {{.zone = "Europe/Berlin", .expected = "25 Dec 2026, 00:30 CET"},
                               {.zone = "-03:30", .expected = "24 Dec 2026, 20:00 -0330"},
                               {.zone = NULL, .expected = "24 Dec 2026, 23:30 UTC"}};
    assert_int_equal(setenv("TZ", "Asia/Tokyo", 1), 0);
    assert_true(timezone_prepare());
    for (size_t i = 0; i < COUNT_OF(readers); i++) {
        assert_int_equal(pthread_create(&readers[i].thread, NULL, read_times, &readers[i]), 0);
    }
    for (size_t i = 0; i < COUNT_OF(readers); i++) {
        assert_int_equal(pthread_join(readers[i].thread, NULL), 0);
        assert_int_equal(readers[i].wrong, 0);
    }
    char own[TIMEZONE_BYTES];
    timezone_own(own);
    assert_string_equal(own, "Asia/Tokyo");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(periods_are_days_of_the_zone),
        cmocka_unit_test(a_period_without_a_beginning_has_no_first_day),
        cmocka_unit_test(activity_is_divided_at_midnights),
        cmocka_unit_test(former_names_need_no_file),
        cmocka_unit_test(only_zones_are_known),
        cmocka_unit_test(threads_have_their_own_zones),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
