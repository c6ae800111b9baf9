/* Tests steps that need a meeting, attendance, and the measure `present`. The auditor follows each
 * log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/bound_votes.h"
#include "unit/support/sittings.h"

/* The beginning of the first meeting in most tests: noon on 21 January 1970. */
#define FIRST       (20 * DAY + 12 * HOUR)
#define FIRST_TEXT  "1771200000"
#define WEEKLY      ",'repeat':'weekly'"
#define TEST(name_) cmocka_unit_test_setup_teardown(name_, audited_set_up, finish)

static int finish(void **state)
{
    machine_audit_finish(&audited);
    return audited_tear_down(state);
}

static void move(const char *id)
{
    machine_ok(&audited, "cy", "proposal.submit", "{'id':'%s','title':'T','body':'B'}", id);
}

static void expect_sitting(const char *path, const char *expected)
{
    bound_expect(&audited, "meeting.sitting", "{'id':'m'}", path, expected);
}

static void expect_time(const char *id, const char *path, uint64_t time_ms)
{
    char expected[24];
    (void)snprintf(expected, sizeof expected, "%llu", (unsigned long long)time_ms);
    tracks_expect_field(&audited, id, path, expected);
}

static void expect_waits_until(const char *id, uint64_t at_ms)
{
    expect_time(id, "meeting.next.at", at_ms);
    expect_time(id, "due", 0);
}

/* Expects the step to wait until just before this time, and to have begun at it. */
static void expect_debate_begins(const char *id, uint64_t at_ms)
{
    sittings_run_until(at_ms - 1);
    expect_waits_until(id, at_ms);
    sittings_run_until(at_ms);
    expect_time(id, "since", at_ms);
    expect_time(id, "due", at_ms + 2 * HOUR);
}

static void set_occurrence(const char *day, const char *status, uint64_t at_ms)
{
    if (at_ms == 0) {
        machine_ok(&audited, "chair", "meeting.set-occurrence",
                   "{'id':'m','day':'%s','status':'%s'}", day, status);
    } else {
        machine_ok(&audited, "chair", "meeting.set-occurrence",
                   "{'id':'m','day':'%s','status':'%s','at':%llu}", day, status,
                   (unsigned long long)at_ms);
    }
}

/* Founds a club with a weekly meeting, and a motion `a` that waits for it. */
static void found(void)
{
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    sittings_call("m", FIRST, WEEKLY);
    move("a");
}

/* --- Waiting and beginning --- */

static void a_motion_is_debated_and_decided_at_the_meeting(void **state)
{
    (void)state;
    found();
    tracks_expect(&audited, "a", "submitted: debate 1 active");
    tracks_expect_todo(&audited, "dee", "meeting m");
    expect_sitting("waiting.0",
                   "{'proposal':'a','title':'T','author':'cy','step':'debate','kind':'discussion',"
                   "'notice_ms':864000000,'has_notice':true}");
    expect_debate_begins("a", FIRST);
    expect_sitting("waiting", "[]");
    sittings_run_until(FIRST + 20 * MINUTE + 5);
    tracks_expect(&audited, "a", "voting: vote 2 active");
    tracks_cast(&audited, "a", "ann bob cy", "'a':'yes'");
    sittings_run_until(FIRST + HOUR);
    tracks_expect_steps(&audited, "a", "debate done, vote done, enact done");
    bound_expect(&audited, "meeting.business", "{'id':'m'}", "items.0",
                 "{'id':'1','time':" FIRST_TEXT ",'proposal':'a','revision':1,'step':1,'poll':'',"
                 "'title':'T'}");
    bound_expect(&audited, "meeting.business", "{'id':'m','after':'1'}", "items.0.poll",
                 "'a-vote'");
}

static void a_step_begins_at_once_during_the_meeting(void **state)
{
    (void)state;
    found();
    sittings_run_until(FIRST + 3 * HOUR - 1);
    move("last");
    expect_time("last", "due", FIRST + 5 * HOUR - 1);
    sittings_run_until(FIRST + 3 * HOUR);
    move("late");
    expect_waits_until("late", FIRST + 7 * DAY);

    sittings_run_until(FIRST + DAY); /* the debate has ended after the meeting */
    tracks_expect(&audited, "last", "submitted: vote 2 active");
    expect_waits_until("last", FIRST + 7 * DAY);
    sittings_run_until(FIRST + 7 * DAY + 5);
    tracks_expect(&audited, "last", "voting: vote 2 active");
}

static void a_motion_waits_until_somebody_calls_a_meeting(void **state)
{
    (void)state;
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    move("a");
    move("b");
    tracks_expect_field(&audited, "a", "meeting",
                        "{'group':null,'notice_ms':864000000,'next':null}");
    sittings_run_until(400 * DAY);
    machine_ok(&audited, "cy", "proposal.revise", "{'id':'a','body':'C'}");
    machine_ok(&audited, "cy", "proposal.withdraw", "{'id':'b'}");
    sittings_call("short", 410 * DAY - 1, "");
    sittings_call("m", 410 * DAY, "");
    bound_expect(&audited, "meeting.sitting", "{'id':'short'}", "waiting.0.has_notice", "false");
    expect_debate_begins("a", 410 * DAY);
    expect_sitting("business", "1");
}

static void only_a_meeting_of_the_voters_counts(void **state)
{
    (void)state;
    sittings_adopt("'tracks':{'motion':{'steps':[" DEBATE("") "," MEETING_VOTE(
        "") "]},"
            "'own':{'categories':['own'],'steps':[" DEBATE("") "," MEETING_VOTE(
                ",'by':['board']") "]}}");
    sittings_call("board", FIRST, WEEKLY ",'group':'board'");
    sittings_call("m", FIRST + DAY, "");
    move("a");
    sittings_run_until(FIRST + HOUR);
    machine_refused(&audited, "not_active", "cy", "meeting.attend", "{'id':'board'}");
    sittings_arrive("ann", "board");
    expect_debate_begins("a", FIRST + DAY);
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("b", ",'category':'own'"));
    expect_debate_begins("b", FIRST + 7 * DAY);
}

static void many_motions_begin_in_several_entries(void **state)
{
    (void)state;
    sittings_adopt(
        "'tracks':{'motion':{'max_open':200,'steps':[" DEBATE("") "," MEETING_VOTE("") "]}}");
    sittings_call("m", FIRST, "");
    for (unsigned i = 0; i < 101; i++) {
        machine_ok(&audited, "cy", "proposal.submit", "{'id':'p%u','title':'T','body':''}", i);
    }
    expect_sitting("more_waiting", "true");
    sittings_run_until(FIRST);
    /* Each step costs 16 of the 1,000 units of work of an entry's timers. */
    expect_sitting("business", "63");
    sittings_run_until(FIRST + 1);
    expect_sitting("business", "101");
}

/* --- Notice --- */

static void a_cancelled_occurrence_is_skipped(void **state)
{
    (void)state;
    found();
    set_occurrence("1970-01-21", "cancelled", 0);
    expect_debate_begins("a", FIRST + 7 * DAY);
}

static void a_moved_occurrence_needs_its_own_notice(void **state)
{
    (void)state;
    found();
    sittings_run_until(FIRST - 9 * DAY);
    set_occurrence("1970-01-21", "moved", FIRST + DAY - 1);
    set_occurrence("1970-01-28", "moved", FIRST + 2 * DAY);
    sittings_run_until(FIRST + DAY);
    set_occurrence("1970-02-04", "moved", FIRST + 3 * DAY); /* the others keep their notice */
    expect_debate_begins("a", FIRST + 2 * DAY);
}

static void a_restored_occurrence_needs_new_notice(void **state)
{
    (void)state;
    found();
    set_occurrence("1970-01-21", "cancelled", 0);
    set_occurrence("1970-01-28", "cancelled", 0);
    sittings_run_until(FIRST - HOUR);
    set_occurrence("1970-01-21", "regular", 0);
    sittings_run_until(FIRST + 4 * HOUR);
    expect_debate_begins("a", FIRST + 14 * DAY);
}

static void repeating_the_first_time_restores_no_occurrence_with_notice(void **state)
{
    (void)state;
    found();
    set_occurrence("1970-01-21", "cancelled", 0);
    sittings_run_until(FIRST - HOUR);
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','at':" FIRST_TEXT "}");
    expect_debate_begins("a", FIRST + 14 * DAY);
}

static void other_changes_and_a_shorter_meeting_keep_the_notice(void **state)
{
    (void)state;
    found();
    sittings_run_until(FIRST - HOUR);
    machine_ok(&audited, "chair", "meeting.update",
               "{'id':'m','title':'New','place':'Hall','agenda':['Tea'],'for_ms':7200000}");
    expect_debate_begins("a", FIRST);
}

static void a_longer_meeting_loses_its_notice(void **state)
{
    (void)state;
    found();
    sittings_run_until(FIRST + HOUR);
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','for_ms':86400000}");
    move("b");
    expect_waits_until("b", FIRST + 14 * DAY);
}

/* Clocks go forward by an hour on day 25, so noon comes an hour sooner from then on. */
static void a_meeting_follows_its_time_zone(void **state)
{
    (void)state;
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    sittings_call("m", FIRST,
                  WEEKLY ",'zone':{'name':'X','offset':0,'changes':[[2160000000,3600]]}");
    sittings_run_until(FIRST + DAY);
    move("a");
    expect_debate_begins("a", FIRST + 7 * DAY - HOUR);
}

static void an_amendment_keeps_the_notice_of_the_files_meeting(void **state)
{
    (void)state;
#define WITH_MEETING(title_)                  \
    MOTION(DEBATE("") "," MEETING_VOTE(""))   \
    ",'meetings':{'m':{'title':'" title_ "'," \
    "'at':" FIRST_TEXT ",'for_ms':10800000}}"
    sittings_adopt(WITH_MEETING("Old"));
    move("a");
    sittings_run_until(FIRST - HOUR);
    sittings_adopt(WITH_MEETING("New"));
    expect_debate_begins("a", FIRST);
}

/* --- Attendance --- */

static void members_arrive_and_leave(void **state)
{
    (void)state;
    sittings_call("m", FIRST, WEEKLY);
    machine_refused(&audited, "wrong_stage", "ann", "meeting.attend", "{'id':'m'}");
    tracks_expect_reason(&audited, "attend_unbound");
    sittings_adopt(MOTION(MEETING_VOTE("")));
    sittings_run_until(FIRST - 30 * MINUTE - 1);
    machine_refused(&audited, "wrong_stage", "ann", "meeting.attend", "{'id':'m'}");
    tracks_expect_reason(&audited, "attend_early");
    sittings_run_until(FIRST - 30 * MINUTE);
    sittings_arrive("bob ann ann", "m");
    expect_sitting("quorum.0.met", "false");
    sittings_run_until(FIRST);
    sittings_arrive("cy", "m");
    expect_sitting("quorum.0.met", "true");
    machine_ok(&audited, "bob", "meeting.attend", "{'id':'m','leave':true}");
    machine_ok(&audited, "dee", "meeting.attend", "{'id':'m','leave':true}");
    expect_sitting("present", "2");
    expect_sitting("attended", "3");
    bound_expect(&audited, "meeting.attendance", "{'id':'m','member':'bob'}", "items",
                 "[{'id':'bob','name':'bob','arrived':1769400000,'left':" FIRST_TEXT "}]");
    bound_expect(&audited, "meeting.attendance", "{'id':'m','member':'dee'}", "items", "[]");
    bound_expect(&audited, "meeting.attendance", "{'id':'m','after':'bob'}", "items.0.id", "'cy'");

    sittings_run_until(FIRST + 7 * DAY); /* attendance is for one occurrence */
    expect_sitting("present", "0");
    sittings_arrive("dee", "m");
    bound_expect(&audited, "meeting.sitting", "{'id':'m','at':" FIRST_TEXT "}", "attended", "3");
    bound_expect(&audited, "meeting.sittings", "{'id':'m'}", "items.0.attended", "1");
    bound_expect(&audited, "meeting.sittings", "{'id':'m','after':'2376000000'}", "items",
                 "[{'id':'" FIRST_TEXT "','at':" FIRST_TEXT ",'attended':3,'business':0}]");
}

static void nobody_arrives_without_end(void **state)
{
    (void)state;
    found();
    sittings_run_until(FIRST);
    for (unsigned i = 0; i < 32; i++) {
        sittings_arrive("ann", "m");
        machine_ok(&audited, "ann", "meeting.attend", "{'id':'m','leave':true}");
    }
    machine_refused(&audited, "limit_reached", "ann", "meeting.attend", "{'id':'m'}");
    expect_sitting("attended", "1");
}

static void a_sitting_keeps_its_agenda(void **state)
{
    (void)state;
    found();
    sittings_run_until(FIRST);
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','agenda':['Tea']}");
    sittings_run_until(FIRST + HOUR);
    set_occurrence("1970-01-21", "cancelled", 0);
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','agenda':['Coffee']}");
    bound_expect(&audited, "meeting.sitting", "{'id':'m','at':" FIRST_TEXT "}", "agenda",
                 "['Tea']");
    bound_expect(&audited, "meeting.sitting", "{'id':'m','at':" FIRST_TEXT "}", "until",
                 "1774800000");
}

/* --- The measure `present` --- */

static void expect_present(const char *poll_params, const char *count)
{
    bound_expect(&audited, "poll.get", poll_params, "questions.0.conditions.0.have", count);
}

static void those_who_attend_or_vote_are_present(void **state)
{
    (void)state;
    const char *poll = "{'id':'a-vote'}";
    sittings_adopt(MOTION(MEETING_VOTE("")));
    sittings_call("m", FIRST, "");
    move("a");
    sittings_run_until(FIRST - MINUTE);
    sittings_arrive("ann bob dee", "m");
    machine_ok(&audited, "dee", "meeting.attend", "{'id':'m','leave':true}");
    sittings_run_until(FIRST + MINUTE);
    expect_present(poll, "2");
    tracks_cast(&audited, "a", "ann", "'a':'yes'"); /* she counts once */
    expect_present(poll, "2");
    tracks_cast(&audited, "a", "cy", "'a':'abstain'"); /* he has not said that he is there */
    expect_present(poll, "3");
    machine_ok(&audited, "ann", "meeting.attend", "{'id':'m','leave':true}"); /* she has voted */
    expect_present(poll, "3");
    machine_ok(&audited, "bob", "meeting.attend", "{'id':'m','leave':true}");
    expect_present(poll, "2");
    sittings_arrive("dee cy", "m");
    expect_present(poll, "3");
    sittings_run_until(FIRST + HOUR);
    sittings_arrive("bob", "m");
    expect_present(poll, "3");
    bound_expect(&audited, "poll.get", poll, "questions.0.verdict.outcome", "'passed'");
}

static void members_who_leave_break_the_quorum(void **state)
{
    (void)state;
    sittings_adopt(MOTION(MEETING_VOTE("")));
    sittings_call("m", FIRST, "");
    sittings_call("other", FIRST + 1, "");
    sittings_run_until(FIRST + 1);
    sittings_arrive("ann bob cy dee", "m");
    sittings_arrive("chair", "other");
    machine_ok(&audited, "dee", "meeting.attend", "{'id':'m','leave':true}");
    move("a");
    tracks_cast(&audited, "a", "ann", "'a':'yes'");
    machine_ok(&audited, "bob", "meeting.attend", "{'id':'m','leave':true}");
    audited.time_ms += 5 * MINUTE + 1; /* the poll is past its deadline, but has not closed */
    sittings_arrive("dee", "m");
    sittings_run_until(FIRST + HOUR);
    expect_present("{'id':'a-vote'}", "2");
    tracks_expect(&audited, "a", "submitted: vote 1 active no_quorum");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_motion_is_debated_and_decided_at_the_meeting),
        TEST(a_step_begins_at_once_during_the_meeting),
        TEST(a_motion_waits_until_somebody_calls_a_meeting),
        TEST(only_a_meeting_of_the_voters_counts),
        TEST(many_motions_begin_in_several_entries),
        TEST(a_cancelled_occurrence_is_skipped),
        TEST(a_moved_occurrence_needs_its_own_notice),
        TEST(a_restored_occurrence_needs_new_notice),
        TEST(repeating_the_first_time_restores_no_occurrence_with_notice),
        TEST(other_changes_and_a_shorter_meeting_keep_the_notice),
        TEST(a_longer_meeting_loses_its_notice),
        TEST(a_meeting_follows_its_time_zone),
        TEST(an_amendment_keeps_the_notice_of_the_files_meeting),
        TEST(members_arrive_and_leave),
        TEST(nobody_arrives_without_end),
        TEST(a_sitting_keeps_its_agenda),
        TEST(those_who_attend_or_vote_are_present),
        TEST(members_who_leave_break_the_quorum),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
