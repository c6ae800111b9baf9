/* Tests meetings: their occurrences, the rules of their commands, their lists, and their items in
 * to-do lists. The rules are in docs/guides/MEETINGS.md. The expected dates are from a calendar. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <time.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "governance/meeting/meeting_times.h"
#include "unit/support/machine_fixture.h"

static struct machine_fixture fixture;

/* Returns a time such as "2028-02-29 16:00" (UTC) in milliseconds since 1970. */
static uint64_t at(const char *text)
{
    struct tm parts = {0};
    assert_non_null(strptime(text, "%Y-%m-%d %H:%M", &parts));
    return (uint64_t)timegm(&parts) * 1000u;
}

/* --- Occurrences --- */

static void the_next_occurrence(void **state)
{
    (void)state;
    static const struct {
        enum meeting_repeat repeat;
        unsigned minutes;
        const char *first, *now, *next; /* NULL if the meeting is over */
    } cases[] = {
        {MEETING_ONCE, 60, "2026-01-05 16:00", "2025-11-01 00:00", "2026-01-05 16:00"},
        {MEETING_ONCE, 60, "2026-01-05 16:00", "2026-01-05 16:59", "2026-01-05 16:00"},
        {MEETING_ONCE, 60, "2026-01-05 16:00", "2026-01-05 17:00", NULL},
        /* every Monday */
        {MEETING_WEEKLY, 60, "2026-01-05 16:00", "2026-01-05 16:59", "2026-01-05 16:00"},
        {MEETING_WEEKLY, 60, "2026-01-05 16:00", "2026-01-05 17:00", "2026-01-12 16:00"},
        {MEETING_WEEKLY, 60, "2026-01-05 16:00", "2026-03-04 12:00", "2026-03-09 16:00"},
        {MEETING_WEEKLY, 60, "2028-02-28 16:00", "2028-02-29 00:00", "2028-03-06 16:00"},
        {MEETING_WEEKLY, 60, "2026-01-05 16:00", "2036-01-05 12:00", "2036-01-07 16:00"},
        /* Each occurrence lasts a week, so one is always running. */
        {MEETING_WEEKLY, 10080, "2026-01-05 16:00", "2026-01-12 15:59", "2026-01-05 16:00"},
        {MEETING_WEEKLY, 10080, "2026-01-05 16:00", "2026-01-12 16:00", "2026-01-12 16:00"},
        /* The 28th is the last day that every month has. The cases include leap years and
         * others. */
        {MEETING_MONTHLY, 120, "2027-12-28 10:00", "2027-12-28 12:00", "2028-01-28 10:00"},
        {MEETING_MONTHLY, 120, "2027-12-28 10:00", "2028-02-28 11:59", "2028-02-28 10:00"},
        {MEETING_MONTHLY, 120, "2027-12-28 10:00", "2028-02-29 23:59", "2028-03-28 10:00"},
        {MEETING_MONTHLY, 120, "2027-12-28 10:00", "2100-02-28 12:00", "2100-03-28 10:00"},
        {MEETING_MONTHLY, 120, "2027-12-28 10:00", "2400-02-29 00:00", "2400-03-28 10:00"},
        /* The occurrences last past the end of a month, of a year, and of February. */
        {MEETING_MONTHLY, 300, "2026-01-28 22:00", "2026-03-01 02:59", "2026-02-28 22:00"},
        {MEETING_MONTHLY, 300, "2026-01-28 22:00", "2026-03-01 03:00", "2026-03-28 22:00"},
        {MEETING_MONTHLY, 6000, "2026-01-28 22:00", "2026-03-01 00:00", "2026-02-28 22:00"},
        {MEETING_MONTHLY, 6000, "2026-01-28 22:00", "2027-01-02 01:59", "2026-12-28 22:00"},
        {MEETING_MONTHLY, 6000, "2026-01-28 22:00", "2027-01-02 02:00", "2027-01-28 22:00"},
        {MEETING_MONTHLY, 30, "2026-01-01 00:00", "2026-01-31 23:59", "2026-02-01 00:00"},
        {MEETING_MONTHLY, 30, "2026-01-01 00:00", "2026-12-01 00:30", "2027-01-01 00:00"},
        {MEETING_QUARTERLY, 60, "2027-01-15 14:00", "2027-01-15 15:00", "2027-04-15 14:00"},
        {MEETING_QUARTERLY, 60, "2027-01-15 14:00", "2027-03-20 00:00", "2027-04-15 14:00"},
        {MEETING_QUARTERLY, 60, "2027-01-15 14:00", "2027-04-15 14:59", "2027-04-15 14:00"},
        {MEETING_QUARTERLY, 60, "2027-11-28 14:00", "2027-12-01 00:00", "2028-02-28 14:00"},
        {MEETING_QUARTERLY, 60, "2027-01-15 14:00", "2040-10-16 00:00", "2041-01-15 14:00"},
        {MEETING_YEARLY, 60, "2027-01-31 14:00", "2027-02-28 00:00", "2028-01-31 14:00"},
        {MEETING_YEARLY, 60, "2027-12-31 23:30", "2029-01-01 00:29", "2028-12-31 23:30"},
        {MEETING_YEARLY, 60, "2027-03-01 10:00", "2028-02-29 10:00", "2028-03-01 10:00"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct meeting_times times = {.at_ms = at(cases[i].first),
                                            .for_ms = cases[i].minutes * MINUTE_MS,
                                            .repeat = (uint8_t)cases[i].repeat};
        uint64_t next_ms;
        bool comes = meeting_next(&times, at(cases[i].now), &next_ms);
        assert_int_equal(comes, cases[i].next != NULL);
        if (comes && next_ms != at(cases[i].next)) {
            fail_msg("case %zu: first %s, now %s: not %s", i, cases[i].first, cases[i].now,
                     cases[i].next);
        }
    }
}

static void the_day_of_the_month(void **state)
{
    (void)state;
    /* Compare each day of 400 years with the C library. The calendar repeats after that time. */
    for (time_t day = 0; day < 146097; day++) {
        struct tm parts;
        time_t seconds = day * 86400;
        assert_non_null(gmtime_r(&seconds, &parts));
        assert_int_equal(meeting_day_of_month((uint64_t)seconds * 1000u), parts.tm_mday);
    }
}

/* --- Commands --- */

/* Calls a meeting that lasts an hour. */
static void call(const char *id, const char *time, const char *repeat)
{
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id': '%s', 'title': 'Meeting %s', 'at': %llu, 'for_ms': 3600000, 'repeat': '%s'}",
               id, id, (unsigned long long)at(time), repeat);
}

static void expect_next(const char *id, const char *time)
{
    json_t *meeting = machine_ask(&fixture, "meeting.get", "{'id': '%s'}", id);
    if (time == NULL) {
        assert_true(json_is_null(json_object_get(meeting, "next")));
    } else {
        assert_int_equal(json_integer_value(json_object_get(meeting, "next")), at(time));
    }
    json_decref(meeting);
}

static void a_meeting_from_call_to_cancellation(void **state)
{
    (void)state;
    fixture.time_ms = at("2028-02-01 12:00"); /* a Tuesday */
    machine_ok(&fixture, "chair", "proposal.submit", "{'id': 'P', 'title': 'Bake', 'body': 'b'}");
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id': 'weekly', 'title': 'Weekly', 'at': %llu, 'for_ms': 3600000, 'repeat': "
               "'weekly', 'place': 'Room 4', 'agenda': ['proposal/P', 'Holidays']}",
               (unsigned long long)at("2028-02-07 16:00"));
    machine_expect(
        json_array_get(fixture.events, 0),
        "{'type': 'meeting.called', 'index': %llu, 'time': %llu, 'meeting': 'weekly', "
        "'title': 'Weekly', 'at': %llu, 'for_ms': 3600000, 'repeat': 'weekly', 'author': "
        "'chair'}",
        (unsigned long long)fixture.index, (unsigned long long)at("2028-02-01 12:00"),
        (unsigned long long)at("2028-02-07 16:00"));
    expect_next("weekly", "2028-02-07 16:00");
    /* Log time advances by some weeks without any command. */
    fixture.time_ms = at("2028-02-29 12:00");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'weekly', 'place': '', 'agenda': []}");
    expect_next("weekly", "2028-03-06 16:00");
    json_t *meeting = machine_ask(&fixture, "meeting.get", "{'id': 'weekly'}");
    machine_expect_at(meeting, "agenda", "[]");
    machine_expect_at(meeting, "place", "null");
    machine_expect_at(meeting, "repeat", "'weekly'");
    machine_expect_at(meeting, "sequence", "1");
    machine_expect_at(meeting, "status", "'called'");
    json_decref(meeting);
    machine_ok(&fixture, "chair", "meeting.cancel", "{'id': 'weekly', 'reason': 'Summer'}");
    expect_next("weekly", NULL);
    meeting = machine_ask(&fixture, "meeting.get", "{'id': 'weekly'}");
    machine_expect_at(meeting, "sequence", "2");
    machine_expect_at(meeting, "status", "'cancelled'");
    machine_expect_at(meeting, "reason", "'Summer'");
    json_decref(meeting);
}

static void another_repetition_counts_from_the_next_occurrence(void **state)
{
    (void)state;
    fixture.time_ms = at("2026-01-01 12:00");
    call("w", "2026-01-05 16:00", "weekly");
    fixture.time_ms = at("2026-01-20 12:00");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'w', 'repeat': 'monthly'}");
    expect_next("w", "2026-01-26 16:00");
    fixture.time_ms = at("2026-02-01 12:00");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'w', 'repeat': 'never'}");
    expect_next("w", "2026-02-26 16:00");
    fixture.time_ms = at("2026-02-26 17:00");
    machine_refused(&fixture, "wrong_stage", "chair", "meeting.cancel", "{'id': 'w'}");
    expect_next("w", NULL);
}

static void refusals_say_what_to_do(void **state)
{
    (void)state;
    static const struct {
        const char *code, *time, *more, *message;
    } cases[] = {
        {"bad_value", "2026-01-02 12:00", "",
         "the meeting cannot begin at 2026-01-02 12:00:00Z, because log time is 2026-01-02 "
         "12:00:00Z: choose a later time"},
        {"bad_value", "2126-01-04 12:00", "",
         "the meeting cannot begin at 2126-01-04 12:00:00Z, which is more than 100 years ahead"},
        {"bad_value", "2026-01-29 12:00", ", 'repeat': 'monthly'",
         "a monthly or quarterly meeting cannot begin on day 29, which some months do not have: "
         "choose a day "
         "from 1 to 28"},
        {"bad_value", "2026-01-03 12:00", ", 'repeat': 'daily'",
         "repeat \"daily\" is not weekly, monthly or never"},
        {"unknown_proposal", "2026-01-03 12:00", ", 'agenda': ['Tea', 'proposal/Q']",
         "there is no proposal \"Q\""},
        {"not_found", "2026-01-03 12:00", ", 'agenda': ['meeting/new']",
         "there is no meeting \"new\""},
        {"bad_value", "2026-01-03 12:00", ", 'agenda': ['poll/a b']",
         "agenda \"poll/a b\" is not proposal/ID, poll/ID, decision/POLL/QUESTION or meeting/ID"},
        {"bad_value", "2026-01-03 12:00", ", 'agenda': ['']",
         "agenda has 0 bytes, 1 to 256 are allowed"},
        {"bad_request", "2026-01-03 12:00", ", 'agenda': [1]",
         "field \"agenda\": expected a string of valid UTF-8"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        fixture.time_ms = at("2026-01-02 12:00");
        const char *message =
            machine_refused(&fixture, cases[i].code, "chair", "meeting.call",
                            "{'id': 'new', 'title': 'T', 'at': %llu, 'for_ms': 60000%s}",
                            (unsigned long long)at(cases[i].time), cases[i].more);
        assert_string_equal(message, cases[i].message);
    }
    call("old", "2026-01-29 12:00", "weekly");
    static const struct {
        const char *code, *kind, *body;
    } others[] = {
        {"duplicate_id", "meeting.call", "{'id': 'old', 'title': 'T', 'at': 1, 'for_ms': 1}"},
        {"bad_value", "meeting.update", "{'id': 'old'}"},
        {"bad_value", "meeting.update", "{'id': 'old', 'at': 5}"},
        {"bad_value", "meeting.update", "{'id': 'old', 'repeat': 'monthly'}"},
        {"bad_value", "meeting.update", "{'id': 'old', 'for_ms': 604800001}"},
        {"not_found", "meeting.update", "{'id': 'new', 'title': 'T'}"},
        {"not_found", "meeting.cancel", "{'id': 'new'}"},
    };
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        machine_refused(&fixture, others[i].code, "chair", others[i].kind, "%s", others[i].body);
    }
    machine_ok(&fixture, "chair", "meeting.cancel", "{'id': 'old'}");
    assert_string_equal(machine_refused(&fixture, "wrong_stage", "chair", "meeting.update",
                                        "{'id': 'old', 'title': 'T'}"),
                        "meeting \"old\" is cancelled: call a new one");
}

static void an_agenda_has_a_limit(void **state)
{
    (void)state;
    for (unsigned more = 0; more < 2; more++) {
        json_t *topics = json_array();
        for (unsigned i = 0; i < LIMIT_AGENDA + more; i++) {
            json_array_append_new(topics, json_string("T"));
        }
        char *list = json_dumps(topics, 0);
        const char *code = json_string_value(json_object_get(
            machine_submit(
                &fixture, "chair", "meeting.call",
                "{'id': 'm%u', 'title': 'T', 'at': 2000000000, 'for_ms': 1, 'agenda': %s}", more,
                list),
            "code"));
        assert_string_equal(code, more == 0 ? "ok" : "bad_request");
        free(list);
        json_decref(topics);
    }
}

static void only_coming_meetings_count_towards_the_limit(void **state)
{
    (void)state;
    static const char body[] = "{'id': '%s%u', 'title': 'T', 'at': %llu, 'for_ms': 60000}";
    unsigned long long soon = fixture.time_ms + 1000;
    for (unsigned i = 0; i < LIMIT_MEETINGS; i++) {
        machine_add(&fixture, "chair", "meeting.call", body, "m", i, soon);
    }
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "999.code", "'ok'");
    assert_string_equal(machine_refused(&fixture, "limit_reached", "chair", "meeting.call", body,
                                        "n", 0, soon + 5000),
                        "there are 1000 coming meetings, the most that are possible: cancel one "
                        "first");
    fixture.time_ms = soon + 60000;
    machine_ok(&fixture, "chair", "meeting.call", body, "n", 1, soon + 70000);
}

static void only_chairs_decide_about_meetings(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_refused(&fixture, "not_chair", "ann", "meeting.call",
                    "{'id': 'm', 'title': 'T', 'at': 2000000000, 'for_ms': 1}");
    fixture.time_ms = at("2026-01-01 00:00");
    call("m", "2026-01-29 12:00", "never");
    machine_refused(&fixture, "not_chair", "ann", "meeting.update", "{'id': 'm', 'title': 'T'}");
    machine_refused(&fixture, "not_chair", "ann", "meeting.cancel", "{'id': 'm'}");
}

static void earlier_versions_have_no_meetings(void **state)
{
    (void)state;
    machine_refused(&fixture, "unknown_kind", "chair", "meeting.call",
                    "{'id': 'm', 'title': 'T', 'at': 2000000000, 'for_ms': 1}");
}

/* --- Lists --- */

/* Expects the list to have these ids in this order. Frees the list. */
static void expect_ids(json_t *list, const char *ids)
{
    json_t *found = json_array();
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        json_array_append(found, json_object_get(item, "id"));
    }
    machine_expect(found, "%s", ids);
    json_decref(found);
    json_decref(list);
}

static void coming_meetings_are_listed_by_time(void **state)
{
    (void)state;
    fixture.time_ms = at("2026-01-01 00:00");
    call("a", "2026-01-20 10:00", "never");
    call("b", "2026-01-02 10:00", "weekly");
    call("c", "2026-01-05 10:00", "monthly");
    call("d", "2026-01-03 10:00", "never");
    call("e", "2026-01-04 10:00", "never");
    call("f", "2026-01-20 10:00", "never");
    machine_ok(&fixture, "chair", "meeting.cancel", "{'id': 'e'}");
    expect_ids(machine_ask(&fixture, "meeting.list", "{'coming': true}"),
               "['b', 'd', 'c', 'a', 'f']");
    expect_ids(machine_ask(&fixture, "meeting.list", "{'coming': true, 'after': 'd', 'limit': 2}"),
               "['c', 'a']");
    expect_ids(machine_ask(&fixture, "meeting.list", "{'coming': true, 'after': 'a'}"), "['f']");
    fixture.time_ms = at("2026-01-04 00:00");
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'f', 'title': 'F'}");
    /* "d" is over now, and the next occurrence of "b" is on January 9. */
    expect_ids(machine_ask(&fixture, "meeting.list", "{'coming': true}"), "['c', 'b', 'a', 'f']");
    expect_ids(machine_ask(&fixture, "meeting.list", "{'coming': true, 'after': 'd'}"),
               "['c', 'b', 'a', 'f']");
    expect_ids(machine_ask(&fixture, "meeting.list", "{}"), "['a', 'b', 'c', 'd', 'e', 'f']");
    expect_ids(machine_ask(&fixture, "meeting.list", "{'after': 'd', 'limit': 1}"), "['e']");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "meeting.list",
                        "{'coming': true, 'after': 'z'}");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "meeting.get", "{'id': 'z'}");
}

/* Expects the member's to-do list to have these meetings at this log time. */
static void expect_todo(const char *member, const char *now, const char *ids)
{
    fixture.time_ms = at(now);
    /* Any command advances log time. */
    machine_ok(&fixture, "chair", "meeting.update", "{'id': 'far', 'title': 'Far'}");
    expect_ids(machine_ask(&fixture, "todo", "{'member': '%s'}", member), ids);
}

static void meetings_wait_from_a_week_before(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'dan', 'key': '%s', 'status': 'suspended'}", machine_key("dan"));
    fixture.time_ms = at("2026-01-01 00:00");
    call("far", "2030-01-01 00:00", "never");
    call("once", "2026-01-12 10:00", "never");
    call("monthly", "2026-01-10 10:00", "monthly");
    expect_todo("ann", "2026-01-03 09:59", "[]");
    expect_todo("ann", "2026-01-03 10:00", "['monthly']");
    expect_todo("ann", "2026-01-10 10:59", "['monthly', 'once']");
    expect_todo("dan", "2026-01-10 10:59", "[]");
    json_t *list = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    machine_expect_at(list, "items.0",
                      "{'kind': 'meeting', 'id': 'monthly', 'on': 'meeting/monthly', 'title': "
                      "'Meeting monthly', 'detail': 'has begun', 'since': %llu, 'due': %llu}",
                      (unsigned long long)at("2026-01-03 10:00"),
                      (unsigned long long)at("2026-01-10 10:00"));
    json_decref(list);
    expect_todo("ann", "2026-01-10 11:00", "['once']");
    expect_todo("ann", "2026-01-12 11:00", "[]");
    expect_todo("ann", "2026-02-03 10:00", "['monthly']");
}

/* --- Subjects --- */

static void a_meeting_has_a_thread_and_tasks(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    fixture.time_ms = at("2026-01-01 00:00");
    call("m", "2026-01-12 10:00", "never");
    machine_ok(&fixture, "ann", "comment.add",
               "{'on': 'meeting/m', 'kind': 'question', 'body': 'Who brings tea?'}");
    machine_refused(&fixture, "not_found", "ann", "comment.add",
                    "{'on': 'meeting/n', 'body': 'a'}");
    json_t *list = machine_ask(&fixture, "comment.threads", "{}");
    machine_expect_at(list, "items",
                      "[{'on': 'meeting/m', 'questions': 1, 'concerns': 0, 'title': 'Meeting m'}]");
    json_decref(list);
    list = machine_ask(&fixture, "todo", "{'member': 'chair'}");
    machine_expect_at(list, "items.0.kind", "'question'");
    machine_expect_at(list, "items.0.title", "'Meeting m'");
    json_decref(list);
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'meeting/m', 'title': 'Buy tea', 'owner': 'ann', 'due': %llu}",
               (unsigned long long)fixture.time_ms + 1000);
    machine_ok(&fixture, "ann", "task.add", "{'on': 'meeting/m', 'title': 'T', 'owner': 'ann'}");
    machine_refused(&fixture, "not_author", "ann", "task.add",
                    "{'on': 'meeting/m', 'title': 'T', 'owner': 'chair'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 1, 'status': 'done'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 1, 'status': 'open'}");
    /* An overdue task on a meeting does not make a decision overdue. */
    list = machine_ask(&fixture, "decision.overdue", "{'due_before': %llu}",
                       (unsigned long long)at("2027-01-01 00:00"));
    machine_expect_at(list, "items", "[]");
    json_decref(list);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_next_occurrence),
        cmocka_unit_test(the_day_of_the_month),
        MACHINE_TEST(a_meeting_from_call_to_cancellation, &fixture, 4),
        MACHINE_TEST(another_repetition_counts_from_the_next_occurrence, &fixture, 4),
        MACHINE_TEST(refusals_say_what_to_do, &fixture, 4),
        MACHINE_TEST(an_agenda_has_a_limit, &fixture, 4),
        MACHINE_TEST(only_coming_meetings_count_towards_the_limit, &fixture, 4),
        MACHINE_TEST(only_chairs_decide_about_meetings, &fixture, 4),
        MACHINE_TEST(earlier_versions_have_no_meetings, &fixture, 3),
        MACHINE_TEST(coming_meetings_are_listed_by_time, &fixture, 4),
        MACHINE_TEST(meetings_wait_from_a_week_before, &fixture, 4),
        MACHINE_TEST(a_meeting_has_a_thread_and_tasks, &fixture, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
