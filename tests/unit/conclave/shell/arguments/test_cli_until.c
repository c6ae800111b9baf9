/* Tests the options of `poll open`: days, times of day and durations for --until, and questions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "common/base/numbers.h"
#include "tools/conclave/shell/arguments/until.h"
#include "tools/conclave/commands/voting/question.h"

#define BERLIN "CET-1CEST,M3.5.0,M10.5.0/3"
#define HAVANA "CST5CDT,M3.2.0/0,M11.1.0/0" /* clocks are set back from 00:00 to 23:00 */

/* Thursday 2026-12-17T15:00:00Z, 16:00 in Berlin */
#define NOW_MS 1797519600000ull

static void use_zone(const char *zone)
{
    assert_int_equal(setenv("TZ", zone, 1), 0);
    tzset();
}

/* The expected times are from `TZ=ZONE date -d 'DAY TIME' +%s`. If clocks show a time twice, the
 * later one is expected. */
static void days_last_until_their_end(void **state)
{
    (void)state;
    static const struct {
        const char *zone, *text;
        uint64_t ms;
    } cases[] = {
        {"UTC0", "2026-12-31", 1798761599999},
        {BERLIN, "2026-12-31", 1798757999999},
        {BERLIN, "2026-08-01", 1785621599999},
        {BERLIN, "2026-03-29", 1774821599999},
        {HAVANA, "2026-10-31", 1793509199999},
        {BERLIN, "2026-12-31Z", 1798761599999},
        {BERLIN, "today", 1797548399999},
        {BERLIN, "17:00", 1797523200000},
        {BERLIN, "15:30", 1797604200000},
        {BERLIN, "tomorrow", 1797634799999},
        {BERLIN, "thursday", 1797548399999},
        {BERLIN, "Fri", 1797634799999},
        {BERLIN, "wednesday", 1798066799999},
        {BERLIN, "friday 17:00", 1797609600000},
        {BERLIN, "thursday 16:30", 1797521400000},
        {BERLIN, "thursday 15:30", 1798122600000},
        {BERLIN, "next monday 4pm", 1797865200000},
        {BERLIN, "next thursday 16:30", 1798126200000},
        {BERLIN, "31.12.2026", 1798757999999},
        {BERLIN, "31.12.2026 17:00", 1798732800000},
        {BERLIN, "2026-12-31 17:00", 1798732800000},
        {BERLIN, "2026-08-01T14:00:00.250", 1785585600250},
        {BERLIN, "Fri 5pm", 1797609600000},
        {BERLIN, "friday 5:30 PM", 1797611400000},
        {BERLIN, "5pm", 1797523200000},
        {BERLIN, "12 am", 1797548400000},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct until until;
        use_zone(cases[i].zone);
        assert_true(until_parse(cases[i].text, NOW_MS, &until));
        assert_int_equal(until.kind, UNTIL_LOCAL_TIME);
        assert_int_equal(until.ms, cases[i].ms);
    }
}

static void an_offset_overrules_the_zone(void **state)
{
    (void)state;
    static const char *const texts[] = {"2026-08-01T12:00:00Z", "2026-08-01 12:00Z",
                                        "2026-08-01T14:00:00+02:00"};
    use_zone(BERLIN);
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        struct until until;
        assert_true(until_parse(texts[i], NOW_MS, &until));
        assert_int_equal(until.kind, UNTIL_TIME);
        assert_int_equal(until.ms, 1785585600000);
    }
}

static void durations_are_read_in_words(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        uint64_t ms;
    } cases[] = {{"2 days", 172800000},          {"2d", 172800000},   {"1 week", 604800000},
                 {"1 hour 30 minutes", 5400000}, {"90 min", 5400000}, {"1h30m", 5400000}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct until until;
        assert_true(until_parse(cases[i].text, NOW_MS, &until));
        assert_int_equal(until.kind, UNTIL_DURATION);
        assert_int_equal(until.ms, cases[i].ms);
    }
}

static void deadlines_count_months_by_the_calendar(void **state)
{
    (void)state;
    static const uint64_t last_of_august_ms = 1788177600000u; /* 2026-08-31 12:00Z */
    static const struct {
        const char *text;
        uint64_t days;
    } cases[] = {{"in 2 months", 61}, {"1 month", 30},  {"in 6 months", 181},
                 {"In 1 Year", 365},  {"2 years", 731}, {"in 2 weeks", 14}};
    static const char *const bad[] = {"in months", "in -1 months", "1201 years", "in friday"};
    struct until until;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_true(until_parse_deadline(cases[i].text, last_of_august_ms, &until));
        assert_int_equal(until.kind, UNTIL_DURATION);
        assert_int_equal(until.ms, cases[i].days * 86400000u);
    }
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_false(until_parse_deadline(bad[i], last_of_august_ms, &until));
    }
}

static void other_words_are_refused(void **state)
{
    (void)state;
    static const char *const bad[] = {"",
                                      "2026-02-30",
                                      "someday",
                                      "next friday", /* ambiguous: tomorrow or in 8 days */
                                      "next tomorrow",
                                      "friday 25:00",
                                      "friday ",
                                      "friday 17:00x",
                                      "2 months",
                                      "days",
                                      "2026-12-31x",
                                      "25:00",
                                      "2026-12-31 x",
                                      "1969-12-30",
                                      "17pm",
                                      "31.02.2026",
                                      "31.12.26",
                                      "31.12.2026 25:00",
                                      "31.12.2026x",
                                      "12.31.2026"};
    use_zone(BERLIN);
    for (size_t i = 0; i < COUNT_OF(bad); i++) {
        struct until until;
        assert_false(until_parse(bad[i], NOW_MS, &until));
    }
}

static void the_time_zone_is_shown(void **state)
{
    (void)state;
    struct scope scope = {.parent = NULL};
    use_zone(BERLIN);
    assert_string_equal(until_local_time(&scope, 1785585600000),
                        "2026-08-01 14:00:00 +0200 (CEST)");
    use_zone("UTC0");
    assert_string_equal(until_local_time(&scope, 1785585600000), "");
    scope_clear(&scope);
}

static void an_unknown_time_zone_is_reported(void **state)
{
    (void)state;
    static const char *const known[] = {BERLIN, HAVANA, "UTC0", "UTC", "GMT", ""};
    for (size_t i = 0; i < COUNT_OF(known); i++) {
        use_zone(known[i]);
        assert_null(until_unknown_zone());
    }
    use_zone("Europe/Berln");
    assert_string_equal(until_unknown_zone(), "Europe/Berln");
    struct scope scope = {.parent = NULL};
    assert_string_equal(until_local_time(&scope, 1785585600000), "");
    use_zone(":Berlin");
    assert_string_equal(until_unknown_zone(), "Berlin");
    scope_clear(&scope);
}

static void a_title_has_no_other_part(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        const char *title; /* NULL: the question is refused */
    } cases[] = {
        {"a,policy=p,title=Pizza, or pasta?", "Pizza, or pasta?"},
        {"a,title=Is x=1, or 2?", "Is x=1, or 2?"},
        {"a,title=Pizza?,policy=p", NULL},
        {"a,title=Pizza?, supersedes=p/q", NULL},
        {"a,title=Pizza?,Policy = p", NULL},
        {"a, Policy=p, Title=Pizza?", "Pizza?"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const char *problem = NULL;
        json_t *question = question_parse(cases[i].text, "simple-majority", &problem);
        assert_int_equal(question == NULL, cases[i].title == NULL);
        if (question == NULL) {
            assert_non_null(strstr(problem, "before title="));
        } else {
            assert_string_equal(json_string_value(json_object_get(question, "title")),
                                cases[i].title);
        }
        json_decref(question);
    }
}

static void a_question_has_one_policy(void **state)
{
    (void)state;
    const char *problem = NULL;
    assert_null(question_parse("a,policy=p,policy=q,title=Pizza?", "simple-majority", &problem));
    assert_non_null(strstr(problem, "twice"));
    json_t *named = question_parse("a,policy=p", "simple-majority", &problem);
    assert_string_equal(json_string_value(json_object_get(named, "policy")), "p");
    json_decref(named);
    json_t *other = question_parse("a,title=Pizza?", "simple-majority", &problem);
    assert_string_equal(json_string_value(json_object_get(other, "policy")), "simple-majority");
    json_decref(other);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(days_last_until_their_end),
        cmocka_unit_test(an_offset_overrules_the_zone),
        cmocka_unit_test(durations_are_read_in_words),
        cmocka_unit_test(deadlines_count_months_by_the_calendar),
        cmocka_unit_test(other_words_are_refused),
        cmocka_unit_test(the_time_zone_is_shown),
        cmocka_unit_test(an_unknown_time_zone_is_reported),
        cmocka_unit_test(a_title_has_no_other_part),
        cmocka_unit_test(a_question_has_one_policy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
