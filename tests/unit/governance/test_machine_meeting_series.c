/* Tests meetings on a weekday of the month, and the changes that a file leaves to officers. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <time.h>

#include <cmocka.h>

#include "governance/meeting/meeting_times.h"
#include "proof/audit/meeting_series.h"
#include "unit/support/bound_votes.h"
#include "unit/support/sittings.h"

#define ANNUAL (78 * DAY + 14 * HOUR) /* 20 March 1970 */

static struct tm date_of(uint64_t day)
{
    struct tm date;
    assert_non_null(gmtime_r(&(time_t){(time_t)day * 86400}, &date));
    return date;
}

static bool is_meeting_day(enum meeting_repeat repeat, uint64_t first, uint64_t day)
{
    return date_of(day).tm_wday == date_of(first).tm_wday &&
           (repeat == MEETING_FORTNIGHTLY ? (day - first) % 14 == 0
            : repeat == MEETING_WEEKDAY
                ? (date_of(day).tm_mday - 1) / 7 == (date_of(first).tm_mday - 1) / 7
                : date_of(day + 7).tm_mon != date_of(day).tm_mon);
}

static void compare_days(enum meeting_repeat repeat, enum audit_meeting_repeat audited_repeat,
                         uint64_t first)
{
    const struct meeting_times times = {
        .at_ms = first * DAY, .for_ms = HOUR, .repeat = (uint8_t)repeat};
    const struct audit_series series = {.local_ms = (int64_t)times.at_ms, .repeat = audited_repeat};
    uint64_t before_ms = 0;
    assert_true(audit_series_can_repeat(&series));
    for (uint64_t day = first; day < first + 2000; day++) {
        bool meets = is_meeting_day(repeat, first, day);
        assert_int_equal(meeting_has_day(&times, day), meets);
        assert_int_equal(audit_series_begins(&series, (int64_t)(day * DAY)), meets);
        assert_int_equal(meeting_before(&times, day * DAY), before_ms);
        before_ms = meets ? day * DAY : before_ms;
    }
}

static void both_calendars_agree_with_the_c_library(void **state)
{
    (void)state;
    for (uint64_t first = 21184; first < 21184 + 91; first++) { /* January to March 2028 */
        compare_days(MEETING_FORTNIGHTLY, AUDIT_MEETING_FORTNIGHTLY, first);
        if (date_of(first).tm_mday <= 28) {
            compare_days(MEETING_WEEKDAY, AUDIT_MEETING_WEEKDAY, first);
        }
        if (is_meeting_day(MEETING_LAST_WEEKDAY, first, first)) {
            compare_days(MEETING_LAST_WEEKDAY, AUDIT_MEETING_LAST_WEEKDAY, first);
        }
    }
}

static void call_in_january(unsigned day, const char *repeat)
{
    machine_submit(&audited, "chair", "meeting.call",
                   "{'id':'m','title':'M','at':%llu,'for_ms':1,'repeat':'%s'}",
                   (unsigned long long)((day - 1) * DAY), repeat);
    tracks_expect_reason(&audited, "meeting_weekday");
}

static void the_first_day_must_fit(void **state)
{
    (void)state;
    FORGE("do not have its day", call_in_january(29, "monthly-weekday"));
    FORGE("do not have its day", call_in_january(24, "monthly-last-weekday"));
}

/* Motions need 10 days' notice. The board's need 50, which does not concern this meeting. */
static void adopt(unsigned movable_days)
{
    char file[2048];
    (void)snprintf(
        file, sizeof file,
        "'powers':{'rules':['clerk'],'meetings':['clerk']},'tracks':{"
        "'motion':{'steps':[" DEBATE(
            "") "," CONSTITUTION_VOTE "]},"
                "'own':{'categories':['own'],'steps':[{'name':'vote','kind':'vote','by':['board'],'"
                "policy':'majority',"
                "'open_for':300000,'meeting':{'notice':4320000000}}]}},"
                "'meetings':{'m':{'title':'M','at':%llu,'for_ms':3600000,'repeat':'yearly','"
                "movable':%llu}}",
        (unsigned long long)ANNUAL, (unsigned long long)(movable_days * DAY));
    audited_adopt(file);
}

/* Expects this reason of a refusal, or with NULL success. */
static void move(const char *reason, const char *who, uint64_t at_ms)
{
    machine_submit(&audited, who, "meeting.set-occurrence",
                   "{'id':'m','day':'1970-03-20','status':'moved','at':%llu}",
                   (unsigned long long)at_ms);
    if (reason == NULL) {
        machine_expect_at(audited.replies, "0.code", "'ok'");
    } else {
        tracks_expect_reason(&audited, reason);
    }
}

static void refuse_status(const char *reason, const char *status)
{
    machine_submit(&audited, "chair", "meeting.set-occurrence",
                   "{'id':'m','day':'1970-03-20','status':'%s'}", status);
    tracks_expect_reason(&audited, reason);
}

static void a_fixed_meeting_moves_only_within_its_limits(void **state)
{
    (void)state;
    adopt(30);
    move("power_missing", "cy", ANNUAL + DAY);
    move("move_far", "chair", ANNUAL - 31 * DAY);
    move(NULL, "chair", ANNUAL - 30 * DAY - HOUR);
    move(NULL, "chair", ANNUAL + 30 * DAY + HOUR);
    move("move_far", "chair", ANNUAL + 31 * DAY);
    refuse_status("meeting_of_constitution", "cancelled");
    machine_ok(&audited, "cy", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'motion'}");
    sittings_run_until(ANNUAL - 9 * DAY);
    refuse_status("move_sudden", "regular");
    move("move_sudden", "chair", ANNUAL + DAY - 1);
    move(NULL, "chair", ANNUAL + DAY);
    sittings_run_until(ANNUAL + DAY - 30 * MINUTE);
    move("move_late", "chair", ANNUAL + 20 * DAY);
    sittings_run_until(ANNUAL + DAY);
    bound_expect(&audited, "meeting.business", "{'id':'m'}", "items.0.proposal", "'a'");
    bound_expect(&audited, "meeting.get", "{'id':'m'}", "origin", "'constitution'");
}

static void an_amendment_keeps_the_room_and_a_day_that_it_allows(void **state)
{
    (void)state;
    adopt(30);
    machine_refused(&audited, "not_chair", "cy", "meeting.update", "{'id':'m','place':'Moon'}");
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','place':'Hall','agenda':[]}");
    move(NULL, "chair", ANNUAL + 20 * DAY);
    adopt(40);
    bound_expect(&audited, "meeting.get", "{'id':'m'}", "exceptions.0.status", "'moved'");
    adopt(0);
    bound_expect(&audited, "meeting.get", "{'id':'m'}", "exceptions", "[]");
    bound_expect(&audited, "meeting.get", "{'id':'m'}", "place", "'Hall'");
    move("meeting_of_constitution", "chair", ANNUAL + HOUR);
}

static void forged_moves_are_disputed(void **state)
{
    (void)state;
    adopt(30);
    FORGE("had set the meeting", move("move_far", "chair", ANNUAL + 31 * DAY));
    adopt(30);
    sittings_run_until(ANNUAL - DAY);
    FORGE("had set the meeting", move("move_sudden", "chair", ANNUAL + DAY));
    adopt(30);
    sittings_run_until(ANNUAL);
    FORGE("had set the meeting", move("move_late", "chair", ANNUAL + 20 * DAY));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(both_calendars_agree_with_the_c_library),
        AUDITED_TEST(the_first_day_must_fit),
        AUDITED_TEST(a_fixed_meeting_moves_only_within_its_limits),
        AUDITED_TEST(an_amendment_keeps_the_room_and_a_day_that_it_allows),
        AUDITED_TEST(forged_moves_are_disputed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
