/* The rules of the room, under the template `club`. The expected times follow from "The rules of
 * the room" in docs/guides/MEETINGS.md. The club has 16 members, so four are a quorum. Its annual
 * meeting is on 20 March 2027, from 14:00 to 18:00. */
#include "clauses/room.h"

#define RESOLUTION CATEGORY("resolution")
#define EXTEND     "poll.extend", "{'id':'%s','closes_at':%llu}"

static void found(void)
{
    stage_run_until(ANNUAL_MS - 60 * DAY);
    admit("bob cy m1..m13");
    seat("board", "ada bob cy");
    adopt("club");
}

static void move(const char *ids)
{
    answer_foreach (id, stage_names(ids), "") {
        propose("m1", answer_text(id, ""), RESOLUTION);
        approve("m2", answer_text(id, ""));
    }
    wait_for(MOMENT);
}

static void attach_seconded(const char *who, const char *id, const char *track)
{
    attach(who, id, "roof", track);
    approve("m2", id);
    wait_for(MOMENT);
}

/* These members attend, and the vote on the roof opens. */
static void open_vote(const char *who)
{
    found();
    move("roof");
    meet_annually(who);
    take_up("ada", "annual", "roof");
    put_to_vote("ada", "annual", "roof");
}

static uint64_t closes_ms(const char *id)
{
    return answer_u64(stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(id)), "closes_at");
}

static void expect_carried_over(const char *id)
{
    struct answer sitting =
        stage_ask("meeting.sitting", "{'id':'annual','at':%llu}", (unsigned long long)ANNUAL_MS);
    assert_string_equal(answer_text(sitting, "state"), "over");
    assert_string_equal(answer_text(sitting, "carried_over.0.proposal"), id);
}

/* --- An early end --- */

STORY(room_takes_three_minutes_for_an_uncontested_item)
{
    open_vote("ada m1..m4");
    vote("ada m1..m4", "yes", "roof");
    wait_for(MINUTE - 1000);
    expect_status("roof", "voting at vote");
    stage_run_until(ANNUAL_MS + 3 * MINUTE + 1000);
    expect_status("roof", "accepted");
}

STORY(room_waits_for_the_last_member_who_is_present)
{
    open_vote("ada m1..m4");
    vote("ada m1..m3", "yes", "roof");
    wait_for(4 * MINUTE);
    expect_status("roof", "voting at vote");
    vote("m4", "no", "roof");
    wait_for(MOMENT);
    expect_result("roof", "passed 4/5");
}

STORY(room_waits_for_a_latecomer_but_not_for_one_who_goes_home)
{
    open_vote("ada m1..m3");
    vote("ada m1..m3", "yes", "roof");
    act("m4", "meeting.attend", "{'id':'annual'}");
    wait_for(2 * MINUTE);
    expect_status("roof", "voting at vote");
    act("m4", "meeting.attend", "{'id':'annual','leave':true}");
    wait_for(MOMENT);
    expect_result("roof", "passed 4/4");
}

STORY(room_ends_no_vote_early_without_its_quorum)
{
    open_vote("ada m1 m2");
    vote("ada m1 m2", "yes", "roof");
    wait_for(4 * MINUTE);
    expect_status("roof", "voting at vote");
    vote("m3", "no", "roof");
    wait_for(MOMENT);
    expect_result("roof", "passed 3/4");
}

STORY(room_gives_a_hidden_vote_its_full_time)
{
    hide("tracks.resolution.steps.3", "secret");
    open_vote("ada m1..m4");
    vote_hidden("ada m1..m4", "yes", "roof");
    wait_for(5 * MINUTE - 1000);
    expect_answer("poll.get", "{'id':'roof-vote'}", "state", "'open'");
    wait_for_opening("roof");
    expect_result("roof", "passed 5/5");
}

STORY(room_without_such_rules_waits_for_its_timers)
{
    write_in("", "room", "{}");
    open_vote("ada m1..m4");
    vote("ada m1..m4", "yes", "roof");
    wait_for(4 * MINUTE);
    expect_status("roof", "voting at vote");
}

/* --- More time --- */

STORY(room_lets_the_presiding_member_add_five_minutes_once)
{
    open_vote("ada m1..m4");
    const unsigned long long end_ms = closes_ms("roof");
    REFUSED("preside_other", act("m1", EXTEND, "roof-vote", end_ms + MINUTE));
    REFUSED("preside_absent", act("bob", EXTEND, "roof-vote", end_ms + MINUTE));
    REFUSED("extend_too_far", act("ada", EXTEND, "roof-vote", end_ms + 5 * MINUTE + 1));
    act("ada", EXTEND, "roof-vote", end_ms + 5 * MINUTE);
    REFUSED("extend_too_often", act("ada", EXTEND, "roof-vote", end_ms + 6 * MINUTE));
    wait_for(9 * MINUTE);
    decide("roof", "ada m1..m3", "");
    expect_result("roof", "passed 4/4");
}

STORY(room_adds_time_to_the_vote_on_an_amendment_too)
{
    found();
    move("roof");
    meet_annually("ada m1..m4");
    take_up("ada", "annual", "roof");
    attach_seconded("m3", "slate", "amend-motion");
    const unsigned long long end_ms = closes_ms("slate");
    REFUSED("preside_other", act("m3", EXTEND, stage_poll_of("slate"), end_ms + MINUTE));
    act("ada", EXTEND, stage_poll_of("slate"), end_ms + 5 * MINUTE);
    stage_run_until(end_ms + 4 * MINUTE);
    decide("slate", "ada m1..m3", "");
    expect_result("slate", "passed 4/4");
}

STORY(room_finishes_the_item_on_the_floor_after_the_end)
{
    found();
    move("roof gate");
    meet_annually("ada m1..m4");
    stage_run_until(ANNUAL_MS + 4 * HOUR - MINUTE);
    take_up("ada", "annual", "roof");
    wait_for(10 * MINUTE);
    attach_seconded("m3", "slate", "amend-motion");
    settle("slate", "m1..m4", "ada");
    put_to_vote("ada", "annual", "roof");
    settle("roof", "m1..m3", "ada m4");
    expect_status("roof", "accepted");
    expect_proposal("roof", "body", "'slate'");
    expect_carried_over("gate");
}

STORY(room_carries_an_item_over_after_an_hour_of_overtime)
{
    found();
    move("roof");
    meet_annually("ada m1..m4");
    stage_run_until(ANNUAL_MS + 4 * HOUR - MINUTE);
    take_up("ada", "annual", "roof");
    wait_for(HOUR + MINUTE + MOMENT);
    expect_carried_over("roof");
}

STORY(room_waits_no_longer_for_an_amendment_that_was_withdrawn)
{
    found();
    move("roof");
    meet_annually("ada m1..m4");
    take_up("ada", "annual", "roof");
    attach_seconded("m3", "slate", "amend-motion");
    attach_seconded("m4", "straw", "amend-motion");
    vote("ada m1..m4", "yes", "slate");
    wait_for(4 * MINUTE);
    REFUSED("floor_early", act("ada", "meeting.open-vote", "{'id':'annual','proposal':'roof'}"));
    act("m4", "proposal.withdraw", "{'id':'straw'}");
    act("ada", "meeting.open-vote", "{'id':'annual','proposal':'roof'}");
    settle("roof", "ada m1..m4", "");
    expect_status("roof", "accepted");
}

STORY(room_names_the_amendment_for_which_it_waits_until_that_is_decided)
{
    found();
    move("roof");
    meet_annually("ada m1..m4");
    take_up("ada", "annual", "roof");
    attach_seconded("m3", "slate", "amend-motion");
    attach_seconded("m4", "straw", "amend-motion");
    vote("ada m1..m4", "yes", "slate");
    wait_for(2 * MINUTE);
    expect_answer("meeting.sitting", "{'id':'annual'}", "floor.rewriting.proposal", "'straw'");
    act("m4", "proposal.revise", "{'id':'straw','body':'Both'}");
    expect_answer("meeting.sitting", "{'id':'annual'}", "floor.rewriting.proposal", "'straw'");
    approve("m2", "straw");
    wait_for(MOMENT);
    vote("ada m1..m4", "yes", "straw");
    wait_for(2 * MINUTE);
    REFUSED("floor_early", act("ada", "meeting.open-vote", "{'id':'annual','proposal':'roof'}"));
    attach("m3", "later", "roof", "postpone"); /* nobody seconds it */
    wait_for(MINUTE + 1000);
    act("ada", "meeting.open-vote", "{'id':'annual','proposal':'roof'}");
}

/* --- Those present --- */

STORY(room_lists_a_voter_as_present_unless_the_voter_has_left)
{
    open_vote("ada m1..m4");
    act("m4", "meeting.attend", "{'id':'annual','leave':true}");
    vote("m4 m5", "no", "roof");
    vote("m5", "yes", "roof");
    expect_answer("meeting.sitting", "{'id':'annual'}", "attended", "6");
    expect_answer("meeting.sitting", "{'id':'annual'}", "present", "5");
    act("ada", "meeting.close", "{'id':'annual'}");
    vote("m6", "yes", "roof");
    expect_answer("meeting.sitting", "{'id':'annual'}", "attended", "7");
}

STORY(room_keeps_a_closed_meeting_where_it_was)
{
    found();
    act("ada", "meeting.call", "{'id':'night','title':'Night','at':%llu,'for_ms':7200000}",
        time_in(12 * DAY));
    wait_for(12 * DAY + MINUTE);
    act("ada", "meeting.attend", "{'id':'night'}");
    act("ada", "meeting.close", "{'id':'night'}");
    REFUSED("meeting_ended",
            act("ada", "meeting.update", "{'id':'night','at':%llu}", time_in(30 * DAY)));
    REFUSED("meeting_ended", act("ada", "meeting.cancel", "{'id':'night'}"));
}

STORY(room_keeps_a_closed_occurrence_of_a_series)
{
    found();
    act("ada", "meeting.call",
        "{'id':'night','title':'Night','at':%llu,'for_ms':7200000,'repeat':'weekly'}",
        (unsigned long long)(ANNUAL_MS - 7 * DAY));
    stage_run_until(ANNUAL_MS - 7 * DAY + MINUTE);
    act("ada", "meeting.attend", "{'id':'night'}");
    act("ada", "meeting.close", "{'id':'night'}");
    REFUSED("occurrence_over", act("ada", "meeting.set-occurrence",
                                   "{'id':'night','day':'2027-03-13','status':'cancelled'}"));
    act("ada", "meeting.set-occurrence", "{'id':'night','day':'2027-03-27','status':'cancelled'}");
}

STORY(club_recalls_only_members_of_the_board)
{
    found();
    REFUSED("group_not_held", propose("m1", "idle", TRACK("recall") ABOUT("m2")));
    propose("m1", "recall", TRACK("recall") ABOUT("bob"));
    resign("bob", "board");
    decide("recall", "ada cy m1..m13", "");
    expect_status("recall", "accepted");
}

/* --- Notice --- */

/* The roof is seconded a week before the meeting, and m3 moves to treat it as urgent. */
static void vote_on_urgency(const char *yes, const char *no)
{
    found();
    stage_run_until(ANNUAL_MS - 7 * DAY);
    move("roof");
    attach_seconded("m3", "hurry", "urgent");
    meet_annually("ada m1..m6");
    REFUSED("floor_not_waiting", take_up("ada", "annual", "roof"));
    take_up("ada", "annual", "hurry");
    put_to_vote("ada", "annual", "hurry");
    settle("hurry", yes, no);
}

STORY(room_decides_an_urgent_resolution_without_its_notice)
{
    vote_on_urgency("m1..m4", "m5 m6"); /* two thirds, and a quarter of all */
    take_up("ada", "annual", "roof");
    put_to_vote("ada", "annual", "roof");
    settle("roof", "m1..m4", "m5 m6");
    expect_status("roof", "accepted");
}

STORY(room_needs_two_thirds_for_urgency)
{
    vote_on_urgency("m1..m4", "ada m5 m6");
    expect_status("roof", "submitted at notice");
}

STORY(room_needs_a_quarter_of_all_members_for_urgency)
{
    vote_on_urgency("m1..m3", "");
    expect_status("roof", "submitted at notice");
}

STORY(room_gets_a_new_notice_of_a_revised_resolution)
{
    found();
    move("roof");
    meet_annually("ada m1..m4");
    act("m1", "proposal.revise", "{'id':'roof','body':'And sell the house'}");
    expect_status("roof", "submitted at notice");
    REFUSED("floor_not_waiting", take_up("ada", "annual", "roof"));
}

STORY(room_keeps_its_place_once_it_has_begun)
{
    found();
    act("ada", "meeting.update", "{'id':'annual','place':'Hall'}");
    meet_annually("ada m1..m4");
    REFUSED("meeting_place_fixed", act("ada", "meeting.update", "{'id':'annual','place':'Pub'}"));
}

/* --- A petition --- */

#define CALL(id_) "{'meeting.call':{'id':'" id_ "','title':'Roof','at':%llu,'for_ms':%llu%s}}"

STORY(room_by_petition_is_one_short_meeting)
{
    const unsigned long long hours = 6 * HOUR;
    found();
    const unsigned long long at_ms = time_in(20 * DAY);
    REFUSED("special_meeting_long", propose("m1", "p", EFFECTS(CALL("a")), at_ms, hours + 1, ""));
    REFUSED("special_meeting_long",
            propose("m1", "p", EFFECTS(CALL("a")), at_ms, hours, ",'repeat':'weekly'"));
    REFUSED("effect_twice", propose("m1", "p", EFFECTS(CALL("a") "," CALL("b")), at_ms, hours, "",
                                    at_ms + DAY, hours, ""));
    REFUSED("special_meeting_early",
            propose("m1", "p", EFFECTS(CALL("a")), time_in(9 * DAY), hours, ""));
    propose("m1", "p", EFFECTS(CALL("a")), at_ms, hours, "");
    move("roof");
    approve("m1..m4", "p");
    wait_for(MOMENT);
    act("ada", "meeting.update", "{'id':'a','place':'Hall'}");
    stage_run_until(at_ms + MOMENT);
    act("m1..m4", "meeting.attend", "{'id':'a'}");
    take_up("m1", "a", "roof");
    put_to_vote("m1", "a", "roof");
    settle("roof", "m1..m4", "");
    expect_status("roof", "accepted");
}

STORY(room_is_not_called_by_signatures_that_come_too_late)
{
    found();
    propose("m1", "p", EFFECTS(CALL("a")), time_in(20 * DAY), (unsigned long long)HOUR, "");
    wait_for(11 * DAY);
    approve("m1..m4", "p");
    wait_for(MOMENT);
    expect_proposal("p", "step.state", "'returned'");
    expect_proposal("p", "step.reason", "'special_meeting_early'");
}

/* --- Who counts --- */

STORY(room_counts_weights)
{
    stage_run_until(ANNUAL_MS - 60 * DAY);
    admit("bob cy m1..m13");
    weigh("m1", 4);
    seat("board", "ada bob cy");
    adopt("club");
    move("roof");
    meet_annually("ada m1..m3");
    take_up("ada", "annual", "roof");
    put_to_vote("ada", "annual", "roof");
    settle("roof", "m1", "ada m2 m3");
    expect_result("roof", "passed 4/7");
}

STORY(room_caps_the_proxies_of_one_member)
{
    write_in("tracks.resolution.steps.3", "delegation", "{'most':2}");
    found();
    act("m7..m10", "delegation.set", "{'to':'m1'}");
    move("roof");
    meet_annually("ada m1..m4");
    take_up("ada", "annual", "roof");
    put_to_vote("ada", "annual", "roof");
    settle("roof", "m1", "ada m2..m4");
    expect_result("roof", "failed 3/7"); /* with all four proxies, 5 of 9 would pass */
    expect_answer("decision.get", "{'poll':'roof-vote','question':'roof'}",
                  "delegation.lost.too_many", "2");
}

STORY(room_of_all_members_hears_a_vote_of_the_board)
{
    write_in("tracks", "budget",
             "{'categories':['budget'],'steps':[{'name':'vote','kind':'vote','by':['board'],"
             "'policy':'meeting-majority','open_for':300000,'meeting':{'group':'members'}}]}");
    found();
    propose("m1", "budget", CATEGORY("budget"));
    meet_annually("ada bob m1..m9");
    take_up("ada", "annual", "budget");
    put_to_vote("ada", "annual", "budget");
    REFUSED("member_not_on_roll", vote("m1", "no", "budget"));
    settle("budget", "ada bob", "");
    expect_result("budget", "passed 2/2");
}

STORY(room_needs_version_7)
{
    stage_restart_at(6);
    admit("bob cy");
    write_in("", "room", "{'extend':300000}");
    REFUSED("field_unknown", adopt(OF_1_0("club")));
}
