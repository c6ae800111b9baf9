/* Rushing or blocking a meeting by the rules of the room, under the unchanged templates `club` and
 * `association`. Both have 20 members, so five are a quorum of the club, and four of the
 * association. room_elections.c has the attacks on an election at the meeting. */
#include "attacks/room.h"

#define RESOLUTION CATEGORY("resolution")

static void submit_seconded(const char *id, const char *fields)
{
    propose("m1", id, "%s", fields);
    approve("m2", id);
}

static void attach_seconded(const char *who, const char *id, const char *track)
{
    attach(who, id, "a", track);
    approve("m2", id);
    wait_for(MOMENT);
}

/* Opens the vote on the resolution `a` at the club's annual meeting, which these members attend. */
static void put_resolution(const char *who)
{
    room_found_club();
    submit_seconded("a", RESOLUTION);
    room_meet("annual", who);
    take_up("ada", "annual", "a");
    put_to_vote("ada", "annual", "a");
}

static void go_home(const char *who)
{
    act(who, "meeting.attend", "{'id':'annual','leave':true}");
}

/* --- An early end --- */

ATTACK(end_a_vote_before_an_opponent_in_the_room_has_voted)
{
    put_resolution("ada m1..m5");
    vote("ada m1..m4", "yes", "a");
    wait_for(4 * MINUTE);
    expect_status("a", "voting at vote");
    vote("m5", "no", "a");
    wait_for(MOMENT);
    expect_result("a", "passed 5/6");
}

ATTACK(end_a_vote_in_its_first_second)
{
    put_resolution("ada m1..m4");
    vote("ada m1..m4", "yes", "a");
    wait_for(MINUTE - 3 * MOMENT);
    act("m5..m10", "meeting.attend", "{'id':'annual'}");
    wait_for(3 * MINUTE);
    vote("m5..m10", "no", "a");
    wait_for(MOMENT);
    expect_result("a", "failed 5/11");
}

ATTACK(end_a_vote_early_by_walking_out)
{
    put_resolution("ada m1..m4");
    vote("ada m1", "yes", "a");
    go_home("m2..m4");
    wait_for(4 * MINUTE);
    vote("m5..m7", "no", "a");
    wait_for(MOMENT);
    expect_result("a", "failed 2/5");
}

ATTACK(keep_a_vote_open_by_coming_and_going)
{
    put_resolution("ada m1..m5");
    vote("ada m1..m4", "yes", "a");
    const uint64_t closes_ms = room_deadline("a");
    for (int i = 0; i < 31; i++) {
        go_home("m5");
        act("m5", "meeting.attend", "{'id':'annual'}");
    }
    assert_int_equal(room_deadline("a"), closes_ms);
    go_home("m5");
    REFUSED("attend_day_full", act("m5", "meeting.attend", "{'id':'annual'}"));
    wait_for(MINUTE);
    expect_status("a", "accepted");
}

ATTACK(keep_a_vote_open_by_voting_ten_thousand_times)
{
    put_resolution("ada m1..m4");
    vote("ada m1..m3", "yes", "a");
    for (int i = 0; i < 10000; i++) {
        vote("m4", i % 2 == 0 ? "yes" : "no", "a");
    }
    wait_for(MINUTE);
    expect_result("a", "passed 4/5");
}

ATTACK(let_an_outage_use_up_the_first_minute_of_a_vote)
{
    put_resolution("ada m1..m4");
    vote("ada m1..m4", "yes", "a");
    room_outage(8 * MINUTE);
    wait_for(MINUTE / 2);
    vote("m5..m10", "no", "a");
    wait_for(5 * MINUTE);
    expect_result("a", "failed 5/11");
}

ATTACK(end_a_vote_early_by_a_restore)
{
    put_resolution("ada m1..m4");
    vote("ada m1..m4", "yes", "a");
    restore("ada");
    wait_for(23 * HOUR);
    vote("m5..m10", "no", "a");
    wait_for(2 * HOUR);
    expect_result("a", "failed 5/11");
}

/* --- More time --- */

ATTACK(extend_a_vote_without_presiding_or_without_end)
{
    put_resolution("ada m1..m5");
    REFUSED("preside_other", room_extend("m1", "a", 5 * MINUTE));
    REFUSED("preside_absent", room_extend("bob", "a", 5 * MINUTE));
    REFUSED("extend_too_far", room_extend("ada", "a", 5 * MINUTE + 1));
    room_extend("ada", "a", 5 * MINUTE);
    act("bob", "meeting.attend", "{'id':'annual'}");
    REFUSED("extend_too_often", room_extend("bob", "a", 5 * MINUTE));
    vote("m1..m5", "yes", "a");
    wait_for(10 * MINUTE);
    expect_status("a", "accepted");
}

ATTACK(extend_a_lost_vote_after_the_room_has_voted)
{
    put_resolution("ada m1..m4");
    vote("m1..m4", "no", "a");
    vote("ada", "yes", "a");
    room_extend("ada", "a", 5 * MINUTE);
    wait_for(MINUTE);
    expect_result("a", "failed 1/5");
}

ATTACK(extend_a_vote_after_closing_the_meeting)
{
    put_resolution("ada m1..m4");
    act("ada", "meeting.close", "{'id':'annual'}");
    REFUSED("extend_not_on_floor", room_extend("ada", "a", 5 * MINUTE));
    vote("ada m1..m4", "yes", "a");
    wait_for(MINUTE);
    expect_status("a", "accepted");
}

/* --- Overtime --- */

/* Calls `a` in the last minute of the meeting, and waits until that has ended. `b` waits. */
static void run_over(const char *meeting, uint64_t for_ms, const char *fields)
{
    submit_seconded("a", fields);
    submit_seconded("b", fields);
    room_meet(meeting, "ada m1..m5");
    wait_for(for_ms - MINUTE);
    take_up("ada", meeting, "a");
    wait_for(2 * MINUTE);
}

ATTACK(decide_a_further_item_in_overtime)
{
    room_found_club();
    run_over("annual", 4 * HOUR, RESOLUTION);
    REFUSED("floor_not_waiting", take_up("ada", "annual", "b"));
    attach_seconded("m3", "change", "amend-motion");
    settle("change", "m1..m5", "ada");
    put_to_vote("ada", "annual", "a");
    settle("a", "m1..m5", "ada");
    expect_status("a", "accepted");
    REFUSED("meeting_not_begun", take_up("ada", "annual", "b"));
    wait_for(HOUR);
    expect_proposal("b", "step.meeting.carried", "true");
}

ATTACK(keep_the_floor_until_the_night)
{
    room_found_club();
    run_over("annual", 4 * HOUR, RESOLUTION);
    wait_for(HOUR);
    REFUSED("meeting_not_begun", act("ada", "meeting.open-vote", "{'id':'annual','proposal':'a'}"));
    expect_status("a", "submitted at debate");
    expect_proposal("a", "step.meeting.carried", "true");
}

ATTACK(repeat_a_vote_in_overtime_until_it_has_a_quorum)
{
    room_found_club();
    run_over("annual", 4 * HOUR, RESOLUTION);
    go_home("m2..m5");
    put_to_vote("ada", "annual", "a");
    settle("a", "ada m1", "");
    REFUSED("meeting_not_begun", take_up("ada", "annual", "a"));
    expect_status("a", "submitted at debate");
}

ATTACK(adjourn_in_overtime_to_a_sudden_continuation)
{
    room_found_club();
    run_over("annual", 4 * HOUR, RESOLUTION);
    REFUSED("adjourn_early",
            act("ada", "meeting.close", "{'id':'annual','resume_at':%llu}", time_in(HOUR)));
    put_to_vote("ada", "annual", "a");
    /* `b` still waits, and a continuation without notice could not take it. */
    REFUSED("adjourn_early",
            act("ada", "meeting.close", "{'id':'annual','resume_at':%llu}", time_in(HOUR)));
    act("ada", "meeting.close", "{'id':'annual','resume_at':%llu}", time_in(11 * DAY));
    settle("a", "m1..m5", "ada");
    expect_status("a", "accepted");
}

ATTACK(cancel_a_meeting_in_overtime_without_closing_it)
{
    room_found_club();
    act("ada", "meeting.call",
        "{'id':'monthly','title':'T','at':%llu,'for_ms':3600000,'repeat':'monthly'}",
        time_in(11 * DAY));
    run_over("monthly", HOUR, RESOLUTION);
    REFUSED("meeting_in_session", act("bob", "meeting.cancel", "{'id':'monthly'}"));
    REFUSED("meeting_in_session",
            act("bob", "meeting.update", "{'id':'monthly','for_ms':3600001}"));
    put_to_vote("ada", "monthly", "a");
    settle("a", "m1..m5", "ada");
    act("bob", "meeting.cancel", "{'id':'monthly'}");
}

ATTACK(change_the_place_in_the_minutes_during_overtime)
{
    room_found_association();
    act("bob", "meeting.update", "{'id':'regular','place':'Hall'}");
    run_over("regular", 3 * HOUR, TEXT_ONLY);
    act("bob", "meeting.update", "{'id':'regular','place':'Pub'}"); /* of the next occurrence */
    act("m6", "meeting.attend", "{'id':'regular'}");
    expect_answer("meeting.sitting", "{'id':'regular'}", "place", "'Hall'");
}

/* --- Notice and urgency --- */

/* Submits the resolution `a` during the annual meeting, and moves to treat it as urgent. */
static void plead_urgency(const char *who)
{
    room_found_club();
    room_meet("annual", who);
    submit_seconded("a", RESOLUTION);
    attach_seconded("m1", "hurry", "urgent");
}

static void put_urgency(const char *id)
{
    take_up("ada", "annual", id);
    put_to_vote("ada", "annual", id);
}

ATTACK(pass_a_sudden_resolution_in_a_thin_room)
{
    plead_urgency("ada m1..m4");
    REFUSED("floor_not_waiting", take_up("ada", "annual", "a"));
    put_urgency("hurry");
    settle("hurry", "ada m1..m3", ""); /* four of 20 */
    expect_status("a", "submitted at notice");
    attach_seconded("m1", "hurry-2", "urgent");
    put_urgency("hurry-2");
    settle("hurry-2", "ada m1..m4", "m5..m7"); /* five of eight */
    REFUSED("floor_not_waiting", take_up("ada", "annual", "a"));
}

ATTACK(swap_the_text_of_an_urgent_resolution)
{
    plead_urgency("ada m1..m4");
    put_urgency("hurry");
    REFUSED("attached_locks", act("m1", "proposal.revise", "{'id':'a','body':'Another'}"));
    settle("hurry", "ada m1..m4", "");
    expect_status("a", "submitted at debate");
    act("m1", "proposal.revise", "{'id':'a','body':'Another'}");
    expect_status("a", "submitted at notice");
    REFUSED("floor_not_waiting", take_up("ada", "annual", "a"));
}

ATTACK(swap_the_text_of_a_resolution_on_the_eve_of_its_meeting)
{
    room_found_club();
    submit_seconded("a", RESOLUTION);
    stage_run_until(ROOM_ANNUAL_MS - 2 * DAY);
    for (int i = 0; i < 10; i++) {
        act("m1", "proposal.revise", "{'id':'a','body':'Text %d'}", i);
    }
    room_meet("annual", "ada m1..m4");
    REFUSED("floor_not_waiting", take_up("ada", "annual", "a"));
    wait_for(8 * DAY);
    expect_status("a", "submitted at debate");
}

ATTACK(hold_back_a_resolution_with_motions_of_urgency)
{
    room_found_club();
    stage_run_until(ROOM_ANNUAL_MS - 10 * DAY - HOUR);
    submit_seconded("a", RESOLUTION);
    for (int i = 3; i <= 17; i++) {
        attach_seconded(TEXT("m%d", i), TEXT("hurry-%d", i), "urgent");
    }
    room_meet("annual", "ada m1..m4");
    expect_status("hurry-3", "withdrawn");
    take_up("ada", "annual", "a");
}

ATTACK(hold_the_floor_with_an_urgency_after_its_notice_has_ended)
{
    room_found_club();
    submit_seconded("b", RESOLUTION);
    stage_run_until(ROOM_ANNUAL_MS - 10 * DAY + 10 * MINUTE);
    submit_seconded("a", RESOLUTION);
    attach_seconded("m3", "hurry", "urgent");
    room_meet("annual", "ada m1..m4");
    take_up("ada", "annual", "hurry");
    wait_for(11 * MINUTE);
    take_up("ada", "annual", "b");
}

ATTACK(reject_a_resolution_by_a_vote_on_its_urgency_as_its_notice_ends)
{
    room_found_club();
    stage_run_until(ROOM_ANNUAL_MS - 10 * DAY + 4 * MINUTE);
    submit_seconded("a", RESOLUTION);
    attach_seconded("m3", "hurry", "urgent");
    room_meet("annual", "ada m1..m5");
    put_urgency("hurry");
    settle("hurry", "", "ada m1..m4");
    take_up("ada", "annual", "a");
    attach_seconded("m3", "change", "amend-motion");
    settle("change", "m1..m5", "ada");
    expect_status("a", "submitted at debate"); /* and its notice does not begin again */
}

ATTACK(tie_an_author_to_a_text_by_a_motion_of_urgency)
{
    room_found_club();
    submit_seconded("a", RESOLUTION);
    attach_seconded("m3", "hurry", "urgent");
    REFUSED("attached_locks", act("m1", "proposal.revise", "{'id':'a','body':'A comma'}"));
    wait_for(10 * DAY);
    act("m1", "proposal.revise", "{'id':'a','body':'A comma'}");
}

ATTACK(carry_an_urgency_beyond_the_notice_of_its_resolution)
{
    plead_urgency("ada m1");
    put_urgency("hurry");
    settle("hurry", "ada m1", "");
    wait_for(10 * DAY);
    expect_status("hurry", "withdrawn");
    expect_status("a", "submitted at debate");
}

/* The cluster cannot judge a text. So this succeeds, and the guide to meetings says so. */
ATTACK(amend_a_resolution_into_another_subject)
{
    room_found_club();
    submit_seconded("a", RESOLUTION);
    room_meet("annual", "ada m1..m4");
    take_up("ada", "annual", "a");
    act("m3", "proposal.submit",
        "{'id':'sell','title':'Sell the hall','body':'Sell it'" MAIN("a")
            TRACK("amend-motion") "}");
    approve("m2", "sell");
    wait_for(MOMENT);
    settle("sell", "m2 m3", "ada");
    expect_proposal("a", "body", "'Sell it'");
    expect_proposal("a", "title", "'Title'"); /* the subject of which members had notice */
}

ATTACK(repeal_a_resolution_by_the_accounts)
{
    put_resolution("ada m1..m4");
    settle("a", "m1..m4", "ada");
    REFUSED("replaces_needs_category",
            propose("ada", "accounts", CATEGORY("accounts") REPLACES("a")));
}

/* --- Petitions --- */

#define CALL(id_, more_) "{'meeting.call':{'id':'" id_ "','title':'T','at':%llu" more_ "}}"
#define AN_HOUR          ",'for_ms':3600000"

ATTACK(petition_for_a_meeting_that_never_ends)
{
    room_found_club();
    const unsigned long long at = time_in(11 * DAY);
    REFUSED("special_meeting_long",
            propose("m1", "p", EFFECTS(CALL("x", ",'for_ms':21600001")), at));
    REFUSED("special_meeting_long",
            propose("m1", "p", EFFECTS(CALL("x", AN_HOUR ",'repeat':'weekly'")), at));
    REFUSED("effect_twice",
            propose("m1", "p", EFFECTS(CALL("x", AN_HOUR) "," CALL("y", AN_HOUR)), at, at));
    REFUSED("special_meeting_early", propose("m1", "p", EFFECTS(CALL("x", AN_HOUR)), at - 2 * DAY));
    REFUSED("meeting_exists", propose("m1", "p", EFFECTS(CALL("annual", AN_HOUR)), at));
}

ATTACK(void_a_petition_as_an_officer)
{
    room_found_club();
    submit_seconded("a", RESOLUTION);
    propose("m1", "p", EFFECTS(CALL("special", AN_HOUR)), time_in(11 * DAY));
    act("ada", "meeting.call", "{'id':'special','title':'T','at':%llu" AN_HOUR "}", time_in(HOUR));
    approve("m1..m5", "p");
    wait_for(MOMENT);
    act("ada", "meeting.update", "{'id':'special','place':'Hall'}");
    REFUSED("meeting_of_effect", act("ada", "meeting.update", "{'id':'special','for_ms':60000}"));
    room_meet("special", "ada m1..m4");
    REFUSED("meeting_place_fixed", act("ada", "meeting.update", "{'id':'special','place':'Pub'}"));
    wait_for(30 * MINUTE);
    take_up("m1", "special", "a");
    wait_for(32 * MINUTE);
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    wait_for(27 * MINUTE); /* ada does not open the vote, so anybody can after the hour of debate */
    put_to_vote("m1", "special", "a");
    settle("a", "m1..m4", "ada");
    expect_status("a", "accepted");
}

ATTACK(sign_a_petition_too_late_for_its_meeting)
{
    room_found_club();
    propose("m1", "p", EFFECTS(CALL("special", AN_HOUR)), time_in(11 * DAY));
    approve("m1..m4", "p");
    wait_for(2 * DAY);
    approve("m5", "p");
    wait_for(MOMENT);
    expect_status("p", "revision");
}

/* --- Proxies --- */

static void put_motion(const char *who)
{
    submit_seconded("a", TEXT_ONLY);
    room_meet("regular", who);
    take_up("ada", "regular", "a");
    put_to_vote("ada", "regular", "a");
}

ATTACK(outvote_the_room_with_proxies)
{
    room_found_association();
    act("m5..m17", "delegation.set", "{'to':'m1'}");
    put_motion("ada bob m1..m3");
    vote("m1", "yes", "a");
    vote("ada bob m2 m3", "no", "a");
    wait_for(MINUTE);
    expect_result("a", "failed 3/7");
    expect_answer("poll.get", "{'id':'a-vote'}", "delegation.lost.too_many", "11");
}

ATTACK(pass_on_proxies_beyond_the_cap)
{
    room_found_association();
    act("m5 m6", "delegation.set", "{'to':'m1'}");
    act("m7 m8", "delegation.set", "{'to':'m5'}");
    put_motion("ada bob m1..m3");
    settle("a", "m1", "ada bob m2 m3");
    expect_result("a", "failed 3/7");
}

ATTACK(make_a_quorum_or_an_urgency_out_of_proxies)
{
    room_found_association();
    act("m5 m6", "delegation.set", "{'to':'m1'}");
    act("m7 m8", "delegation.set", "{'to':'ada'}");
    put_motion("ada m1");
    vote("ada m1", "yes", "a");
    wait_for(4 * MINUTE);
    expect_status("a", "voting at vote");
    wait_for(MINUTE);
    expect_status("a", "submitted at debate");
    submit_seconded("b", TEXT_ONLY);
    attach("m1", "hurry", "b", "urgent");
    approve("m2", "hurry");
    wait_for(MOMENT);
    take_up("ada", "regular", "hurry");
    put_to_vote("ada", "regular", "hurry");
    settle("hurry", "ada m1..m3", "");
    expect_status("b", "submitted at notice");
}
