/* Tests the time zones of meetings and their single occurrences (docs/guides/MEETINGS.md). The
 * auditor checks every command too. Expected times are from Python's zoneinfo, or from the C
 * library, which gets the zones as POSIX rules and so needs no time zone files. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "unit/support/machine_audit.h"

#define HOUR_S          3600
#define WEEK_MS         (7 * 24 * 3600000LL)
#define BERLIN          "CET-1CEST,M3.5.0,M10.5.0/3"
#define DUBLIN          "IST-1GMT0,M10.5.0,M3.5.0/1"
#define LORD_HOWE       "<+1030>-10:30<+11>-11,M10.1.0,M4.1.0"
#define NUUK            "<-02>2<-01>,M3.5.0/-1,M10.5.0/0"
#define SANTIAGO        "<-04>4<-03>,M9.1.6/24,M4.1.6/24"
#define CASABLANCA_2027 "<+01>-1<+00>0,J38/3,J73/2"
#define TOKYO           "JST-9"

static struct machine_fixture fixture;

/* Returns a time such as "2028-02-29 16:00" in milliseconds since 1970, as if it were in UTC. */
static long long at(const char *text)
{
    struct tm parts = {0};
    assert_non_null(strptime(text, "%Y-%m-%d %H:%M", &parts));
    return (long long)timegm(&parts) * 1000;
}

static long offset_at(time_t seconds)
{
    struct tm parts;
    assert_non_null(localtime_r(&seconds, &parts));
    return parts.tm_gmtoff;
}

/* Makes `rule` the zone of this process. Returns it as the field `zone`, for the years 2026 to
 * 2031. The text is valid until the next call. */
static const char *zone_of(const char *name, const char *rule)
{
    static char text[1024];
    time_t time = (time_t)(at("2026-01-01 00:00") / 1000);
    const char *comma = "";
    assert_int_equal(setenv("TZ", rule, 1), 0);
    tzset();
    int size = snprintf(text, sizeof text, "{'name': '%s', 'offset': %ld, 'changes': [", name,
                        offset_at(time));
    for (int day = 0; day < 6 * 365; day++, time += DAY_S) {
        time_t change = time;
        if (offset_at(time + DAY_S) == offset_at(time)) {
            continue;
        }
        while (offset_at(change) == offset_at(time)) {
            change += HOUR_S / 4;
        }
        size += snprintf(text + size, sizeof text - (size_t)size, "%s[%lld, %ld]", comma,
                         (long long)change * 1000, offset_at(change));
        comma = ", ";
    }
    (void)snprintf(text + size, sizeof text - (size_t)size, "]}");
    return text;
}

static void call(const char *id, const char *utc, const char *repeat, const char *rule)
{
    machine_ok(
        &fixture, "chair", "meeting.call",
        "{'id': '%s', 'title': 'T', 'at': %lld, 'for_ms': 3600000, 'repeat': '%s', 'zone': %s}", id,
        at(utc), repeat, zone_of("Here", rule));
}

static void set(const char *day, const char *status)
{
    machine_ok(&fixture, "chair", "meeting.set-occurrence",
               "{'id': 'm', 'day': '%s', 'status': '%s'}", day, status);
}

static void move(const char *day, const char *utc)
{
    machine_ok(&fixture, "chair", "meeting.set-occurrence",
               "{'id': 'm', 'day': '%s', 'status': 'moved', 'at': %lld}", day, at(utc));
}

/* Lets log time advance. */
static void go_to(long long time_ms)
{
    fixture.time_ms = (uint64_t)time_ms;
    machine_ok(&fixture, "chair", "cluster.set", "{'reads': 'members'}");
}

static long long time_of(const char *id, const char *field)
{
    json_t *meeting = machine_ask(&fixture, "meeting.get", "{'id': '%s'}", id);
    long long time_ms = json_integer_value(json_object_get(meeting, field));
    json_decref(meeting);
    return time_ms;
}

/* Expects the days of the exceptions of meeting "m", each followed by a space. */
static void expect_exceptions(const char *expected)
{
    char days[1024] = "";
    size_t i;
    const json_t *exception;
    json_t *meeting = machine_ask(&fixture, "meeting.get", "{'id': 'm'}");
    json_array_foreach(json_object_get(meeting, "exceptions"), i, exception)
    {
        (void)snprintf(days + 11 * i, 12, "%s ",
                       json_string_value(json_object_get(exception, "day")));
    }
    json_decref(meeting);
    assert_string_equal(days, expected);
}

static void expect_reason(const char *reason)
{
    machine_expect_at(fixture.replies, "0.reason", "'%s'", reason);
}

static int set_up(void **state)
{
    (void)state;
    machine_audit_open(&fixture, NULL, 5);
    fixture.time_ms = (uint64_t)at("2027-01-01 00:00");
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    machine_audit_finish(&fixture);
    machine_close(&fixture);
    return 0;
}

/* --- Zones --- */

static void clocks_skip_or_repeat_the_time_of_a_meeting(void **state)
{
    (void)state;
    /* The second occurrence is at a local time that does not exist, or exists twice. */
    static const char *const cases[][4] = {
        {BERLIN, "2027-03-21 01:30", "2027-03-28 01:30", "2027-04-04 00:30"},
        {BERLIN, "2027-10-24 00:30", "2027-10-31 00:30", "2027-11-07 01:30"},
        {DUBLIN, "2027-03-21 01:30", "2027-03-28 01:30", "2027-04-04 00:30"},
        {DUBLIN, "2027-10-24 00:30", "2027-10-31 00:30", "2027-11-07 01:30"},
        {LORD_HOWE, "2027-03-27 14:45", "2027-04-03 14:45", "2027-04-10 15:15"},
        {LORD_HOWE, "2027-09-25 15:45", "2027-10-02 15:45", "2027-10-09 15:15"},
        {NUUK, "2027-03-21 01:30", "2027-03-28 01:30", "2027-04-04 00:30"},
        {NUUK, "2027-10-24 00:30", "2027-10-31 00:30", "2027-11-07 01:30"},
        {SANTIAGO, "2027-08-29 04:00", "2027-09-05 04:00", "2027-09-12 03:00"},
        {CASABLANCA_2027, "2027-01-31 01:30", "2027-02-07 01:30", "2027-02-14 02:30"},
        {CASABLANCA_2027, "2027-03-07 02:30", "2027-03-14 02:30", "2027-03-21 01:30"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char id[] = {(char)('a' + i), '\0'};
        call(id, cases[i][1], "weekly", cases[i][0]);
        json_t *list = machine_ask(&fixture, "meeting.occurrences", "{'id': '%s', 'limit': 3}", id);
        machine_expect_at(list, "items.0.at", "%lld", at(cases[i][1]));
        machine_expect_at(list, "items.1.at", "%lld", at(cases[i][2]));
        machine_expect_at(list, "items.2.at", "%lld", at(cases[i][3]));
        json_decref(list);
    }
}

static void the_day_of_the_month_is_local(void **state)
{
    (void)state;
    call("m", "2027-01-31 23:00", "monthly", TOKYO); /* 1 February, 08:00 */
    machine_refused(&fixture, "bad_value", "chair", "meeting.update", "{'id': 'm', 'at': %lld}",
                    at("2027-01-28 23:00"));
    expect_reason("meeting_day");
    go_to(at("2027-03-02 00:00"));
    assert_int_equal(time_of("m", "previous"), at("2027-02-28 23:00"));
    assert_int_equal(time_of("m", "next"), at("2027-03-31 23:00"));
}

static void the_first_occurrence_is_skipped_or_repeated_by_clocks(void **state)
{
    (void)state;
    call("m", "2027-10-31 01:30", "never", BERLIN); /* the second 02:30 */
    machine_refused(&fixture, "bad_value", "chair", "meeting.update",
                    "{'id': 'm', 'repeat': 'weekly'}");
    expect_reason("meeting_clock");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
               zone_of("Here", BERLIN));
    assert_int_equal(time_of("m", "next"), at("2027-10-31 01:30"));
    machine_refused(&fixture, "bad_value", "chair", "meeting.update",
                    "{'id': 'm', 'at': %lld, 'local': %lld}", at("2027-03-28 01:30"),
                    at("2027-03-28 04:30"));
    machine_ok(&fixture, "chair", "meeting.update",
               "{'id': 'm', 'repeat': 'weekly', 'at': %lld, 'local': %lld}", at("2027-03-28 01:30"),
               at("2027-03-28 02:30"));
    go_to(at("2027-03-29 00:00"));
    assert_int_equal(time_of("m", "next"), at("2027-04-04 00:30"));
}

static void a_country_changes_its_law(void **state)
{
    (void)state;
    call("m", "2027-01-04 16:00", "weekly", BERLIN); /* Mondays, 17:00 */
    set("2027-07-12", "cancelled");
    go_to(at("2027-07-01 00:00"));
    assert_int_equal(time_of("m", "next"), at("2027-07-05 15:00"));
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
               zone_of("Here", "CET-1"));
    assert_int_equal(time_of("m", "next"), at("2027-07-05 16:00"));
    assert_int_equal(time_of("m", "at"), at("2027-01-04 16:00"));
    expect_exceptions("2027-07-12 ");
    /* In another zone the next occurrence stays, and it is on a Tuesday there. */
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
               zone_of("There", TOKYO));
    assert_int_equal(time_of("m", "at"), at("2027-07-05 16:00"));
    assert_int_equal(time_of("m", "local"), at("2027-07-06 01:00"));
    expect_exceptions("2027-07-13 ");
}

static void renewed_rules_cannot_end_a_single_meeting(void **state)
{
    (void)state;
    call("m", "2027-01-01 02:00", "never", BERLIN); /* 03:00, in two hours */
    machine_refused(&fixture, "bad_value", "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
                    zone_of("Here", TOKYO));
    expect_reason("meeting_past");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
               zone_of("Here", "EET-2"));
    assert_int_equal(time_of("m", "next"), at("2027-01-01 01:00"));
}

static void zones_are_checked(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"'name': '', 'offset': 0", "zone_name"},
        {"'name': 'A b', 'offset': 0", "zone_name"},
        {"'name': 'A\\u001b', 'offset': 0", "zone_name"},
        {"'name': 'A', 'offset': 86400", "zone_offset"},
        {"'name': 'A', 'offset': 0, 'changes': [[1800000000000, -86400]]", "zone_offset"},
        {"'name': 'A', 'offset': 0, 'changes': [[1800000000001, 0]]", "zone_change"},
        {"'name': 'A', 'offset': 0, 'changes': [[1800000000000]]", "zone_change"},
        {"'name': 'A', 'offset': 0, 'changes': [[253402300800000, 0]]", "zone_change"},
        {"'name': 'A', 'offset': 0, 'changes': [[1800000000000, 1], [1800172799000, 0]]",
         "zone_change"},
    };
    call("m", "2027-01-04 16:00", "weekly", BERLIN);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, "bad_value", "chair", "meeting.update",
                        "{'id': 'm', 'zone': {%s}}", cases[i][0]);
        expect_reason(cases[i][1]);
    }
    machine_refused(&fixture, "bad_value", "chair", "meeting.update",
                    "{'id': 'm', 'title': 'T', 'local': 5}");
    expect_reason("meeting_local");
}

static void version_4_knows_neither_zones_nor_exceptions(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id': 'm', 'title': 'T', 'at': 2000000, 'for_ms': 1, 'repeat': 'weekly'}");
    machine_refused(&fixture, "bad_request", "chair", "meeting.update", "{'id': 'm', 'zone': 5}");
    expect_reason("field_unknown");
    machine_refused(&fixture, "bad_request", "chair", "meeting.call",
                    "{'id': 'n', 'title': 'T', 'at': 2000000, 'for_ms': 1, 'local': 2000000}");
    expect_reason("field_unknown");
    machine_refused(&fixture, "unknown_kind", "chair", "meeting.set-occurrence",
                    "{'id': 'm', 'day': '1970-01-08', 'status': 'cancelled'}");
}

/* --- Single occurrences --- */

static void one_occurrence_is_cancelled_moved_and_restored(void **state)
{
    (void)state;
    call("m", "2027-01-04 16:00", "weekly", BERLIN);
    machine_ok(&fixture, "chair", "meeting.set-occurrence",
               "{'id': 'm', 'day': '2027-01-04', 'status': 'cancelled', 'reason': 'Snow'}");
    machine_expect(
        json_array_get(fixture.events, 0),
        "{'type': 'meeting.occurrence', 'index': %llu, 'time': %lld, 'meeting': 'm', "
        "'title': 'T', 'day': '2027-01-04', 'status': 'cancelled', 'at': %lld, 'reason': "
        "'Snow', 'author': 'chair', 'sequence': 1}",
        (unsigned long long)fixture.index, at("2027-01-01 00:00"), at("2027-01-04 16:00"));
    assert_int_equal(time_of("m", "next"), at("2027-01-11 16:00"));
    json_t *todo = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    machine_expect_at(todo, "items",
                      "[{'kind': 'cancelled', 'id': 'm', 'on': 'meeting/m', 'title': 'T', "
                      "'detail': '', 'since': %lld, 'due': %lld}]",
                      at("2027-01-01 00:00"), at("2027-01-04 16:00"));
    json_decref(todo);
    move("2027-01-18", "2027-01-06 09:00");
    todo = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    machine_expect_at(todo, "items.0.due", "%lld", at("2027-01-06 09:00"));
    json_decref(todo);
    set("2027-01-04", "regular");
    assert_int_equal(time_of("m", "next"), at("2027-01-04 16:00"));
    expect_exceptions("2027-01-18 ");
    go_to(at("2027-01-12 00:00"));
    assert_int_equal(time_of("m", "next"), at("2027-01-25 16:00"));
    /* It has taken place, so it cannot come again at its regular time. */
    machine_refused(&fixture, "wrong_stage", "chair", "meeting.set-occurrence",
                    "{'id': 'm', 'day': '2027-01-18', 'status': 'regular'}");
}

static void occurrences_are_checked(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"'day': '2027-02-30', 'status': 'cancelled'", "bad_value", "occurrence_day"},
        {"'day': '2027-1-11', 'status': 'cancelled'", "bad_value", "occurrence_day"},
        {"'day': '2027-01-12', 'status': 'cancelled'", "not_found", "occurrence_unknown"},
        {"'day': '2026-12-28', 'status': 'cancelled'", "not_found", "occurrence_unknown"},
        {"'day': '2027-01-04', 'status': 'cancelled'", "wrong_stage", "occurrence_over"},
        {"'day': '2027-01-11', 'status': 'gone'", "bad_value", "occurrence_status"},
        {"'day': '2027-01-11', 'status': 'moved'", "bad_value", "occurrence_status"},
        {"'day': '2027-01-11', 'status': 'regular', 'at': 5", "bad_value", "occurrence_status"},
        {"'day': '2027-01-11', 'status': 'moved', 'at': 5", "bad_value", "meeting_past"},
    };
    call("m", "2027-01-04 16:00", "weekly", BERLIN);
    call("once", "2027-01-11 16:00", "never", BERLIN);
    go_to(at("2027-01-04 17:00"));
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i][1], "chair", "meeting.set-occurrence", "{'id': 'm', %s}",
                        cases[i][0]);
        expect_reason(cases[i][2]);
    }
    machine_refused(&fixture, "wrong_stage", "chair", "meeting.set-occurrence",
                    "{'id': 'once', 'day': '2027-01-11', 'status': 'cancelled'}");
}

static void exceptions_stay_if_their_days_do(void **state)
{
    (void)state;
    call("m", "2027-01-04 16:00", "weekly", BERLIN);
    set("2027-01-04", "cancelled");
    move("2027-01-11", "2027-01-12 16:00");
    set("2027-01-18", "cancelled");
    set("2027-10-11", "cancelled");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'at': %lld}",
               at("2027-01-04 18:00"));
    expect_exceptions("2027-01-11 2027-01-18 2027-10-11 ");
    go_to(at("2027-01-12 00:00"));
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'repeat': 'monthly'}");
    expect_exceptions("2027-01-11 2027-10-11 ");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'repeat': 'never'}");
    expect_exceptions("");
    assert_int_equal(time_of("m", "at"), at("2027-01-12 16:00"));
}

static void exceptions_follow_into_another_zone(void **state)
{
    (void)state;
    call("m", "2027-01-04 23:00", "weekly", "UTC0");
    move("2027-01-04", "2027-01-06 23:00");
    set("2027-01-11", "cancelled");
    go_to(at("2027-01-05 12:00"));
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
               zone_of("East", BERLIN));
    expect_exceptions("2027-01-05 2027-01-12 ");
    assert_int_equal(time_of("m", "next"), at("2027-01-06 23:00"));
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'zone': %s}",
               zone_of("West", SANTIAGO));
    expect_exceptions("2027-01-04 2027-01-11 ");
    go_to(at("2027-01-08 00:00"));
    assert_int_equal(time_of("m", "next"), at("2027-01-18 23:00"));
    /* With `at`: the same moment on a Tuesday, and then another moment on that Tuesday. */
    set("2027-01-25", "cancelled");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'at': %lld, 'zone': %s}",
               at("2027-01-18 23:00"), zone_of("East", BERLIN));
    expect_exceptions("2027-01-26 ");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'at': %lld, 'zone': %s}",
               at("2027-01-20 01:00"), zone_of("West", SANTIAGO));
    expect_exceptions("2027-01-26 ");
}

static void a_moved_occurrence_is_not_dropped(void **state)
{
    (void)state;
    call("m", "2027-01-04 16:00", "weekly", BERLIN);
    move("2027-01-04", "2027-01-06 16:00");
    go_to(at("2027-01-05 12:00"));
    machine_refused(&fixture, "wrong_stage", "chair", "meeting.update", "{'id': 'm', 'at': %lld}",
                    at("2027-01-11 17:00"));
    expect_reason("occurrence_lost");
    go_to(at("2027-01-06 17:00"));
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'm', 'at': %lld}",
               at("2027-01-11 17:00"));
    expect_exceptions("");
}

static void another_repetition_counts_from_the_next_beginning(void **state)
{
    (void)state;
    static const char monthly[] = "{'id': 'm', 'repeat': 'monthly'}";
    static const char weekly[] = "{'id': 'm', 'repeat': 'weekly'}";
    call("m", "2027-01-04 16:00", "weekly", BERLIN);
    move("2027-01-04", "2027-03-02 16:00");
    machine_refused(&fixture, "wrong_stage", "chair", "meeting.update", "%s", monthly);
    expect_reason("occurrence_lost");
    set("2027-01-04", "cancelled");
    machine_ok(&fixture, "chair", "meeting.update", "%s", monthly);
    assert_int_equal(time_of("m", "next"), at("2027-01-11 16:00"));
    move("2027-02-11", "2027-01-08 16:00");
    machine_refused(&fixture, "wrong_stage", "chair", "meeting.update", "%s", weekly);
    expect_reason("occurrence_lost"); /* a start in February would skip 11 January */
    set("2027-01-11", "cancelled");
    machine_ok(&fixture, "chair", "meeting.update", "%s", weekly);
    assert_int_equal(time_of("m", "at"), at("2027-02-11 16:00"));
    assert_int_equal(time_of("m", "next"), at("2027-01-08 16:00"));
    set("2027-02-18", "cancelled"); /* the auditor has the same days */
}

static const char *day_of(long long local_ms)
{
    static char text[16];
    time_t seconds = (time_t)(local_ms / 1000);
    struct tm parts;
    assert_true(strftime(text, sizeof text, "%F", gmtime_r(&seconds, &parts)) > 0);
    return text;
}

static void past_exceptions_make_way(void **state)
{
    (void)state;
    long long first_ms = at("2027-01-04 16:00");
    call("m", "2027-01-04 16:00", "weekly", TOKYO);
    first_ms += WEEK_MS / 7; /* 01:00 on the next day */
    for (unsigned week = 0; week < LIMIT_MEETING_EXCEPTIONS; week++) {
        set(day_of(first_ms + week * WEEK_MS), "cancelled");
    }
    for (unsigned week = LIMIT_MEETING_EXCEPTIONS; week < 3 * LIMIT_MEETING_EXCEPTIONS; week++) {
        machine_refused(&fixture, "limit_reached", "chair", "meeting.set-occurrence",
                        "{'id': 'm', 'day': '%s', 'status': 'cancelled'}",
                        day_of(first_ms + week * WEEK_MS));
        go_to(first_ms + (week - LIMIT_MEETING_EXCEPTIONS) * WEEK_MS);
        set(day_of(first_ms + week * WEEK_MS), "cancelled");
        assert_int_equal(time_of("m", "next"), at("2027-01-11 16:00") + week * WEEK_MS);
    }
}

/* --- Random histories, compared with the C library --- */

static uint64_t random_state;

static long long draw(long long bound)
{
    random_state = random_state * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (long long)(random_state >> 33) % bound;
}

/* Returns the local time of an occurrence, counted from 0. */
static long long local_of(const json_t *meeting, int number)
{
    time_t seconds = (time_t)(json_integer_value(json_object_get(meeting, "local")) / 1000);
    struct tm parts;
    assert_non_null(gmtime_r(&seconds, &parts));
    if (strcmp(json_string_value(json_object_get(meeting, "repeat")), "weekly") == 0) {
        parts.tm_mday += 7 * number;
    } else {
        parts.tm_mon += number;
    }
    return (long long)timegm(&parts) * 1000;
}

/* Returns the beginning of an occurrence, or 0 if it is cancelled. */
static long long begin_of(const json_t *meeting, int number)
{
    size_t i;
    const json_t *exception;
    long long local_ms = local_of(meeting, number);
    json_array_foreach(json_object_get(meeting, "exceptions"), i, exception)
    {
        if (strcmp(json_string_value(json_object_get(exception, "day")), day_of(local_ms)) == 0) {
            bool is_moved =
                strcmp(json_string_value(json_object_get(exception, "status")), "moved") == 0;
            return is_moved ? json_integer_value(json_object_get(exception, "at")) : 0;
        }
    }
    /* Finds the first time at which clocks show this time or a later one. */
    time_t local = (time_t)(local_ms / 1000);
    time_t time = local - offset_at(local) - 2 * HOUR_S;
    while (time + offset_at(time) < local) {
        time += HOUR_S / 4;
    }
    return (time + offset_at(time) == local ? time : local - offset_at(time - 1)) * 1000LL;
}

static void compare_with_all_occurrences(const json_t *meeting)
{
    long long for_ms = json_integer_value(json_object_get(meeting, "for_ms"));
    long long now_ms = (long long)fixture.time_ms;
    long long next_ms = json_integer_value(json_object_get(meeting, "next"));
    long long expected_ms = INT64_MAX;
    long long previous_ms = 0;
    for (int i = 0; local_of(meeting, i) < now_ms + 60 * WEEK_MS; i++) {
        long long begin_ms = begin_of(meeting, i);
        expected_ms = begin_ms + for_ms > now_ms && begin_ms < expected_ms ? begin_ms : expected_ms;
        previous_ms = begin_ms < next_ms && begin_ms > previous_ms ? begin_ms : previous_ms;
    }
    assert_int_equal(next_ms, expected_ms);
    assert_int_equal(json_integer_value(json_object_get(meeting, "previous")), previous_ms);
}

static void change_at_random(const char *id, const json_t *meeting)
{
    int number = 0;
    long long soon_ms = (long long)fixture.time_ms + draw(4 * 24 * 30) * 900000;
    while (local_of(meeting, number + 1) < (long long)fixture.time_ms) {
        number++;
    }
    const char *day = day_of(local_of(meeting, number + (int)draw(5)));
    long long choice = draw(20);
    if (choice == 0) {
        (void)machine_submit(&fixture, "chair", "meeting.update", "{'id': '%s', 'at': %lld}", id,
                             soon_ms);
    } else if (choice < 3) {
        (void)machine_submit(&fixture, "chair", "meeting.update",
                             "{'id': '%s', 'repeat': '%s', 'for_ms': %lld}", id,
                             draw(3) == 0 ? "monthly" : "weekly", WEEK_MS >> draw(8));
    } else if (choice < 10) {
        (void)machine_submit(&fixture, "chair", "meeting.set-occurrence",
                             "{'id': '%s', 'day': '%s', 'status': 'moved', 'at': %lld}", id, day,
                             soon_ms);
    } else {
        (void)machine_submit(&fixture, "chair", "meeting.set-occurrence",
                             "{'id': '%s', 'day': '%s', 'status': '%s'}", id, day,
                             choice < 15 ? "cancelled" : "regular");
    }
}

static void random_histories_agree_with_the_c_library(void **state)
{
    static const char *const rules[] = {BERLIN,   DUBLIN,     LORD_HOWE, NUUK,
                                        SANTIAGO, "<+14>-14", "<-12>12"};
    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        random_state = i;
        assert_int_equal(set_up(state), 0);
        call("m", "2027-01-03 01:30", "weekly", rules[i]);
        for (int step = 0; step < 200; step++) {
            json_t *meeting = machine_ask(&fixture, "meeting.get", "{'id': 'm'}");
            compare_with_all_occurrences(meeting);
            fixture.time_ms += (uint64_t)draw(4 * 24 * 8) * 900000u;
            change_at_random("m", meeting);
            json_decref(meeting);
        }
        assert_true(time_of("m", "sequence") > 100);
        assert_int_equal(tear_down(state), 0);
    }
}

/* Returns the sum of the beginnings of the moved occurrences that have not ended. */
static long long sum_of_moved(const json_t *meeting)
{
    size_t i;
    const json_t *exception;
    long long sum_ms = 0;
    long long for_ms = json_integer_value(json_object_get(meeting, "for_ms"));
    json_array_foreach(json_object_get(meeting, "exceptions"), i, exception)
    {
        long long at_ms = json_integer_value(json_object_get(exception, "at"));
        bool is_moved = strcmp(json_string_value(json_object_get(exception, "status")), "moved") ==
                        0;
        sum_ms += is_moved && at_ms + for_ms > (long long)fixture.time_ms ? at_ms : 0;
    }
    return sum_ms;
}

static void random_zones_lose_no_moved_occurrence(void **state)
{
    (void)state;
    random_state = 1;
    call("m", "2027-01-03 01:30", "weekly", BERLIN);
    for (int step = 0; step < 1000; step++) {
        long long offset_s = (draw(7) - 3) * 7 * HOUR_S;
        fixture.time_ms += (uint64_t)draw(4 * 24 * 4) * 900000u;
        json_t *before = machine_ask(&fixture, "meeting.get", "{'id': 'm'}");
        (void)machine_submit(&fixture, "chair", "meeting.update",
                             "{'id': 'm', %s'zone': {'name': 'Z%lld', 'offset': %lld}}",
                             draw(8) == 0 ? "'repeat': 'weekly', " : "", offset_s, offset_s);
        json_t *after = machine_ask(&fixture, "meeting.get", "{'id': 'm'}");
        assert_int_equal(sum_of_moved(after), sum_of_moved(before));
        change_at_random("m", after);
        json_decref(before);
        json_decref(after);
    }
    assert_true(time_of("m", "sequence") > 1000);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(clocks_skip_or_repeat_the_time_of_a_meeting),
        TEST(the_day_of_the_month_is_local),
        TEST(the_first_occurrence_is_skipped_or_repeated_by_clocks),
        TEST(a_country_changes_its_law),
        TEST(renewed_rules_cannot_end_a_single_meeting),
        TEST(zones_are_checked),
        MACHINE_TEST(version_4_knows_neither_zones_nor_exceptions, &fixture, 4),
        TEST(one_occurrence_is_cancelled_moved_and_restored),
        TEST(occurrences_are_checked),
        TEST(exceptions_stay_if_their_days_do),
        TEST(exceptions_follow_into_another_zone),
        TEST(a_moved_occurrence_is_not_dropped),
        TEST(another_repetition_counts_from_the_next_beginning),
        TEST(past_exceptions_make_way),
        TEST(random_zones_lose_no_moved_occurrence),
        cmocka_unit_test(random_histories_agree_with_the_c_library),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
