/* Forges histories in which a step ignores its meeting, and expects the auditor to object. The
 * nodes follow a file that the auditor has not seen. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/sittings.h"

#define FIRST (20 * DAY)
#define FILE_WITH(steps_)                                                                  \
    "'powers':{'meetings':['clerk']},'policies':{'floor':{'method':'yesno','conditions':[" \
    "'present >= 3 else no_quorum','yes > no']}}," MOTION(steps_)
#define SUDDEN "'meeting':{'notice':1}"

static void a_vote_at_a_sudden_meeting_is_disputed(void **state)
{
    (void)state;
    sittings_adopt(MOTION(MEETING_VOTE("")));
    audited_amend_secretly(
        FILE_WITH("{'name':'vote','kind':'vote','policy':'floor','open_for':300000," SUDDEN "}"));
    sittings_call("m", 2 * DAY, "");
    sittings_run_until(2 * DAY);
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    audited_expect_broken(NULL, "steps", "opened without a meeting that had notice");
}

static void a_debate_at_a_sudden_meeting_is_disputed(void **state)
{
    (void)state;
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    audited_amend_secretly(FILE_WITH("{'name':'debate','kind':'discussion','at_least':1200000,"
                                     "'at_most':7200000,'late':'next'," SUDDEN
                                     "}," MEETING_VOTE("")));
    sittings_call("m", 2 * DAY, "");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    sittings_run_until(2 * DAY - 1);
    audited_hold_back();
    tracks_pass(&audited, 1);
    audited_expect_broken(NULL, "steps", "began without a meeting that had notice");
}

static void a_debate_that_misses_its_meeting_is_disputed(void **state)
{
    (void)state;
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    audited_amend_secretly(FILE_WITH("{'name':'debate','kind':'discussion','at_least':1200000,"
                                     "'at_most':7200000,'late':'next',"
                                     "'meeting':{'notice':8640000000}}," MEETING_VOTE("")));
    sittings_call("m", FIRST, "");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    sittings_run_until(FIRST - 1);
    audited_hold_back();
    tracks_pass(&audited, 1);
    audited_expect_broken(NULL, "progress", "did not begin at its meeting");
}

static void a_debate_that_waits_for_no_meeting_is_disputed_at_once(void **state)
{
    (void)state;
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    audited_amend_secretly(FILE_WITH("{'name':'debate','kind':'discussion','at_least':1200000,"
                                     "'at_most':7200000,'late':'next'}," MEETING_VOTE("")));
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    audited_expect_broken(NULL, "steps", "began without a meeting that had notice");
}

static void a_debate_at_the_meeting_of_another_group_is_disputed(void **state)
{
    (void)state;
    sittings_adopt(MOTION(DEBATE("") "," MEETING_VOTE("")));
    audited_amend_secretly(FILE_WITH(DEBATE("") "," MEETING_VOTE(",'by':['board']")));
    sittings_call("m", FIRST, ",'group':'board'");
    tracks_run_until(&audited, FIRST);
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    audited_expect_broken(NULL, "steps", "began without a meeting that had notice");
}

static void a_vote_that_misses_its_meeting_is_disputed(void **state)
{
    (void)state;
    sittings_adopt(MOTION(MEETING_VOTE("")));
    audited_amend_secretly(FILE_WITH("{'name':'vote','kind':'vote','policy':'floor',"
                                     "'open_for':300000,'meeting':{'notice':8640000000}}"));
    sittings_call("m", FIRST, "");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    tracks_run_until(&audited, FIRST - 1);
    audited_hold_back();
    tracks_pass(&audited, 1);
    audited_expect_broken(NULL, "progress", "did not begin at its meeting");
}

static void attendance_that_was_impossible_is_disputed(void **state)
{
    (void)state;
    sittings_adopt(MOTION(MEETING_VOTE("")));
    sittings_call("m", FIRST, "");
    FORGE("recorded no attendance then",
          machine_submit(&audited, "cy", "meeting.attend", "{'id':'m'}"));
    sittings_adopt(MOTION(MEETING_VOTE("")));
    sittings_call("m", FIRST, ",'group':'board'");
    sittings_run_until(FIRST);
    FORGE("not in the group that met",
          machine_submit(&audited, "cy", "meeting.attend", "{'id':'m'}"));
}

/* The seat is vacant, so the election does not wait for a meeting. No timer runs between the start
 * of the step `floor` and the meeting, which is running when the election gives it up. */
static void an_election_may_give_up_a_meeting_that_has_just_begun(void **state)
{
    (void)state;
    audited_adopt(
        "'powers':{'meetings':['clerk']},'groups':{'jury':{'seats':1,'term':31536000000}},"
        "'policies':{'pick':{'method':'approval','pass':[0,1,'>=']}},'tracks':{"
        "'nominate':{'effects':[{'option.add':{'member':'$member'}}],'steps':[]},"
        "'election':{'elects':{'group':'jury','before':864000000},'steps':["
        "{'name':'talk','kind':'discussion','at_least':86400000,'at_most':86400000,"
        "'late':'next','takes':['nominate']},"
        "{'name':'floor','kind':'vote','policy':'pick','open_for':300000," AT_MEETING ","
        "'routes':{'passed':'enact','no_meeting':'vote'}},"
        "{'name':'vote','kind':'vote','policy':'pick','open_for':86400000}]}}");
    sittings_call("m", FIRST, "");
    tracks_run_until(&audited, audited.time_ms + HOUR);
    const char *election = audit_first_proposal(auditor)->id;
    tracks_pass(&audited, DAY);
    tracks_expect_steps(&audited, election, "talk done, floor");
    tracks_pass(&audited, FIRST + 1 - audited.time_ms);
    tracks_run_until(&audited, FIRST + HOUR);
    tracks_expect_steps(&audited, election, "talk done, floor no_meeting, vote rejected");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_vote_at_a_sudden_meeting_is_disputed),
        AUDITED_TEST(a_debate_at_a_sudden_meeting_is_disputed),
        AUDITED_TEST(a_debate_that_misses_its_meeting_is_disputed),
        AUDITED_TEST(a_debate_that_waits_for_no_meeting_is_disputed_at_once),
        AUDITED_TEST(a_debate_at_the_meeting_of_another_group_is_disputed),
        AUDITED_TEST(a_vote_that_misses_its_meeting_is_disputed),
        AUDITED_TEST(attendance_that_was_impossible_is_disputed),
        AUDITED_TEST(an_election_may_give_up_a_meeting_that_has_just_begun),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
