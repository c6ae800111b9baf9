/* What the presiding member can get away with, and what members can do to a presided meeting. The
 * association has ten members, so two are a quorum. ada is its president, and bob its secretary. */
#include "attacks/attack.h"

#define DECEMBER_MS UINT64_C(1796083200000) /* 2026, six weeks before the first meeting */
#define REGULAR     "{'id':'regular'}"

static void move(const char *ids, const char *fields)
{
    answer_foreach (id, stage_names(ids), "") {
        propose("cy", answer_text(id, ""), "%s", fields);
        approve("dee", answer_text(id, ""));
    }
    wait_for(10 * DAY + MOMENT); /* for their notice */
}

static void found(const char *motions)
{
    stage_run_until(DECEMBER_MS);
    admit("m1..m5");
    found_association();
    move(motions, TEXT_ONLY);
}

/* Waits until the next occurrence begins, which these members attend. */
static void meet(const char *id, const char *who)
{
    wait_for(DAY);
    stage_run_until(answer_u64(stage_ask("meeting.get", "{'id':'%s'}", id), "next") + MOMENT);
    act(who, "meeting.attend", "{'id':'%s'}", id);
    wait_for(MOMENT);
}

static void open_vote(const char *who, const char *id)
{
    act(who, "meeting.open-vote", "{'id':'regular','proposal':'%s'}", id);
}

static void expect_floor(const char *id)
{
    assert_string_equal(answer_text(stage_ask("meeting.sitting", REGULAR), "floor.proposal"), id);
}

static void attach_seconded(const char *who, const char *id, const char *track)
{
    attach(who, id, "a", track);
    approve("dee", id);
    wait_for(MOMENT);
}

ATTACK(preside_without_the_power_or_from_home)
{
    found("a b");
    REFUSED("meeting_not_begun", act("ada", "meeting.close", REGULAR));
    meet("regular", "ada cy");
    REFUSED("preside_absent", take_up("bob", "regular", "a"));
    REFUSED("preside_other", take_up("cy", "regular", "a"));
    REFUSED("preside_other", act("cy", "meeting.close", REGULAR));
    expect_answer("meeting.sitting", "{'id':'regular','member':'cy'}", "waiting.0.may_take_up",
                  "false");
    expect_answer("meeting.sitting", "{'id':'regular','member':'ada'}", "waiting.0.may_take_up",
                  "true");
    take_up("ada", "regular", "a");
    REFUSED("floor_taken", take_up("ada", "regular", "b"));
    REFUSED("floor_not_held", open_vote("ada", "b"));
}

ATTACK(rush_a_vote_past_the_debate_and_its_amendment)
{
    found("a");
    meet("regular", "ada cy");
    take_up("ada", "regular", "a");
    REFUSED("floor_early", open_vote("ada", "a"));
    attach_seconded("eve", "change", "amend-motion");
    wait_for(3 * MINUTE);
    REFUSED("floor_taken", open_vote("ada", "a"));
}

ATTACK(open_the_vote_before_anybody_can_write_an_amendment)
{
    found("a");
    expect_proposal("a", "debate.takes.0.track", "'amend-motion'");
    assert_int_equal(answer_count(stage_ask("proposal.get", "{'id':'a'}"), "debate.takes"), 1);
    REFUSED("attached_track", attach("ada", "enough", "a", "close-debate"));
    attach_seconded("eve", "change", "amend-motion");
    expect_proposal("a", "debate.waits_for", "null");
    wait_for(400 * DAY);
    meet("regular", "ada cy");
    wait_for(3 * MINUTE);
    REFUSED("floor_taken", open_vote("ada", "a"));
    settle("change", "cy eve", "ada");
    expect_proposal("a", "body", "'change'");
}

ATTACK(outdate_an_amendment_and_vote_before_it_is_rewritten)
{
    found("a");
    attach_seconded("ada", "comma", "amend-motion");
    attach_seconded("eve", "change", "amend-motion");
    meet("regular", "ada cy m1"); /* m1 does not vote, so each vote takes its full time */
    take_up("ada", "regular", "a");
    wait_for(MOMENT);
    settle("comma", "ada cy", "");
    wait_for(9 * MINUTE);
    REFUSED("floor_early", open_vote("ada", "a"));
    act("eve", "proposal.revise", "{'id':'change','body':'Both'}");
    approve("dee", "change");
    wait_for(MOMENT);
    settle("change", "cy eve", "ada");
    expect_proposal("a", "body", "'Both'");
    wait_for(2 * MINUTE);
    open_vote("ada", "a");
}

ATTACK(outdate_an_amendment_during_its_vote)
{
    write_in("tracks", "friendly",
             "{'effects':[{'proposal.amend':{}}],'steps':[{'name':'second','kind':'review',"
             "'by':['members'],'approvals':1,'within':86400000}]}");
    write_in("tracks.motion.steps.2", "takes",
             "['friendly','amend-motion','postpone','refer','close-debate']");
    found("a");
    meet("regular", "ada cy");
    take_up("ada", "regular", "a");
    attach_seconded("eve", "change", "amend-motion");
    attach_seconded("ada", "comma", "friendly");
    settle("change", "cy eve", "ada");
    expect_proposal("a", "body", "'comma'");
    REFUSED("floor_early", open_vote("ada", "a"));
    wait_for(5 * MINUTE);
    open_vote("ada", "a");
}

ATTACK(tie_an_author_to_a_motion_for_months)
{
    found("a");
    attach_seconded("eve", "change", "amend-motion");
    expect_proposal("a", "debate.locked", "false");
    expect_proposal("a", "debate.text_locked", "true");
    REFUSED("attached_locks", act("cy", "proposal.revise", "{'id':'a','body':'A comma'}"));
    act("cy", "proposal.withdraw", "{'id':'a'}");
    wait_for(MOMENT);
    expect_proposal("change", "stage", "'withdrawn'");
}

ATTACK(withdraw_a_motion_during_the_vote_on_its_amendment)
{
    found("a");
    meet("regular", "ada cy");
    take_up("ada", "regular", "a");
    attach_seconded("eve", "change", "amend-motion");
    REFUSED("attached_locks", act("cy", "proposal.withdraw", "{'id':'a'}"));
    act("ada", "meeting.close", REGULAR);
    wait_for(MOMENT);
    REFUSED("attached_locks", act("cy", "proposal.withdraw", "{'id':'a'}"));
    expect_proposal("a", "debate.locked", "true");
}

/* Each vote takes five minutes, and the next motion is always seconded before it ends. */
ATTACK(use_up_the_time_of_an_amendment_with_postponements)
{
    found("a");
    meet("regular", "ada cy");
    take_up("ada", "regular", "a");
    wait_for(MINUTE);
    attach_seconded("m1", "later-0", "postpone");
    attach_seconded("eve", "change", "amend-motion");
    for (int i = 1; i <= 4; i++) { /* at minutes 1, 6, 11 and 16 of 60 */
        attach_seconded(i % 2 == 0 ? "m1" : "m2", TEXT("later-%d", i), "postpone");
        settle(TEXT("later-%d", i - 1), "", "cy eve");
    }
    settle("change", "cy eve", "ada");
    expect_proposal("a", "body", "'change'");
    expect_status("later-4", "voting at vote");
}

ATTACK(stall_a_meeting_alone)
{
    found("a b");
    meet("regular", "ada cy");
    take_up("ada", "regular", "b");
    act("cy", "proposal.revise", "{'id':'b','body':'Again'}");
    take_up("ada", "regular", "a");
    comment("eve", "concern", "a");
    attach("eve", "unseconded", "a", "postpone");
    put_to_vote("ada", "regular", "a");
    expect_status("a", "voting at vote");
}

ATTACK(close_a_meeting_to_cut_a_vote_short)
{
    found("a b");
    meet("regular", "ada cy");
    take_up("ada", "regular", "a");
    put_to_vote("ada", "regular", "a");
    act("ada", "meeting.close", REGULAR);
    REFUSED("meeting_closed", act("ada", "meeting.attend", "{'id':'regular','leave':true}"));
    wait_for(4 * MINUTE);
    settle("a", "cy", "");
    expect_status("a", "accepted");
    REFUSED("meeting_closed", take_up("cy", "regular", "b"));
    expect_answer("meeting.sitting", REGULAR, "state", "'over'");
    expect_answer("meeting.sitting", REGULAR, "presided_by", "['ada']");
    expect_answer("meeting.sitting", REGULAR, "carried_over.0.proposal", "'b'");
}

ATTACK(close_a_meeting_to_drop_the_motions_about_an_item)
{
    found("b a");
    meet("regular", "ada cy");
    take_up("ada", "regular", "a");
    attach_seconded("eve", "change", "amend-motion");
    attach_seconded("m1", "enough", "close-debate");
    act("ada", "meeting.close", REGULAR);
    settle("change", "cy eve", "ada");
    expect_proposal("a", "body", "'change'");
    meet("regular", "ada cy");
    expect_floor("a");
    settle("enough", "cy eve", "ada");
    settle("a", "cy eve", "ada");
    expect_status("a", "accepted");
    expect_floor("b");
}

ATTACK(close_every_meeting_at_once_and_never_open_a_vote)
{
    found("a");
    for (int i = 0; i < 2; i++) {
        meet("regular", "ada cy");
        act("ada", "meeting.close", REGULAR);
    }
    move("stuffing", TEXT_ONLY);
    meet("regular", "ada cy");
    REFUSED("close_overdue", act("ada", "meeting.close", REGULAR));
    REFUSED("floor_taken", take_up("ada", "regular", "stuffing"));
    wait_for(59 * MINUTE);
    REFUSED("preside_other", open_vote("cy", "a"));
    put_to_vote("cy", "regular", "a");
    act("ada", "meeting.close", REGULAR);
    settle("a", "cy dee", "ada");
    expect_status("a", "accepted");
}

ATTACK(preside_over_the_appeal_against_oneself)
{
    found("");
    move("appeal", TRACK("appeal") EFFECTS(ADD("committee", "eve")));
    meet("regular", "ada bob cy");
    REFUSED("preside_named", take_up("ada", "regular", "appeal"));
    REFUSED("preside_named", act("ada", "meeting.close", REGULAR));
    take_up("cy", "regular", "appeal");
    REFUSED("preside_named", open_vote("ada", "appeal"));
    REFUSED("preside_named", act("ada", "meeting.close", REGULAR));
    REFUSED("preside_other", open_vote("cy", "appeal"));
    wait_for(13 * MINUTE);
    put_to_vote("cy", "regular", "appeal");
    settle("appeal", "cy dee eve", "ada bob");
    expect_holders("committee", "eve");
}

ATTACK(preside_over_ones_own_secret_election)
{
    const char *election = "election.president.1";
    write_in("tracks.elect-president.steps.3", "meeting", "{}");
    write_in("tracks.elect-president.steps.3", "open_for", "600000");
    hide("policies.election", "secret");
    found("");
    stage_run_until(DECEMBER_MS + (365 - 42) * DAY + MOMENT);
    propose("bob", "bob-stands", MAIN("election.president.1") TRACK("nominate") ABOUT("bob"));
    wait_for(5 * DAY);
    move("a", TEXT_ONLY);
    meet("regular", "bob cy");
    REFUSED("preside_named", take_up("bob", "regular", election));
    take_up("cy", "regular", election);
    put_to_vote("cy", "regular", election);
    vote_hidden("m1..m4", "['bob']", election);
    wait_for_opening(election);
    expect_result(election, "passed: bob");
    take_up("bob", "regular", "a");
}

/* Seven of the 35 members are a quorum, of whom three vote. */
ATTACK(hold_up_a_meeting_by_not_counting_a_secret_vote)
{
    admit("m6..m30");
    write_in("tracks", "quick",
             "{'categories':['quick'],'steps':[{'name':'vote','kind':'vote','policy':'majority','"
             "open_for':600000,'meeting':{}}]}");
    hide("tracks.quick.steps.0", "secret");
    found("b");
    propose("cy", "a", CATEGORY("quick"));
    meet("regular", "ada m1..m6");
    take_up("ada", "regular", "a");
    put_to_vote("ada", "regular", "a");
    vote_hidden("m1..m3", "yes", "a");
    REFUSED("floor_taken", take_up("ada", "regular", "b"));
    wait_for_count("a");
    take_up("ada", "regular", "b");
    act("ada", "meeting.close", REGULAR);
    wait_for_opening("a");
    expect_status("a", "accepted");
}

ATTACK(hold_up_a_meeting_with_the_second_round_of_a_sealed_vote)
{
    write_in("tracks", "quick",
             "{'categories':['quick'],'steps':[{'name':'vote','kind':'vote','policy':'majority',"
             "'open_for':600000,'second':3600000,'meeting':{}}]}");
    hide("tracks.quick.steps.0", "sealed");
    found("b");
    propose("cy", "a", CATEGORY("quick"));
    meet("regular", "ada m1..m3");
    take_up("ada", "regular", "a");
    put_to_vote("ada", "regular", "a");
    vote_hidden("m1..m3", "yes", "a");
    wait_for_opening("a");
    trustees_work(TRUSTEES, "a");
    vote_hidden("m1 m2", "no", "a");
    take_up("ada", "regular", "b");
    wait_for_opening("a");
    expect_status("a", "rejected");
    expect_floor("b");
}

ATTACK(let_an_empty_room_reject_a_motion)
{
    found("a");
    wait_for(200 * DAY);
    expect_status("a", "submitted at debate");
    meet("regular", "ada");
    for (int i = 0; i < 4; i++) { /* more than the step's attempts */
        put_to_vote("ada", "regular", "a");
        settle("a", "", "ada");
    }
    act("cy", "meeting.attend", REGULAR);
    put_to_vote("ada", "regular", "a");
    settle("a", "", "");
    expect_status("a", "submitted at debate");
    meet("regular", "cy dee"); /* and no officer comes */
    put_to_vote("dee", "regular", "a");
    settle("a", "cy", "");
    expect_status("a", "accepted");
}

ATTACK(pass_the_accounts_at_another_meeting_or_a_sudden_continuation)
{
    found("");
    propose("bob", "accounts", CATEGORY("accounts"));
    meet("regular", "ada bob");
    REFUSED("floor_not_waiting", take_up("ada", "regular", "accounts"));
    REFUSED("file_step_meeting", propose("ada", "drop", AMENDMENT, amended("", "meetings", "{}")));
    REFUSED("file_step_meeting",
            propose("ada", "drop", AMENDMENT, amended("meetings.annual", "group", "'committee'")));
    meet("annual", "ada bob");
    take_up("ada", "annual", "accounts");
    REFUSED("adjourn_early",
            act("ada", "meeting.close", "{'id':'annual','resume_at':%llu}", time_in(9 * DAY)));
    act("ada", "meeting.close", "{'id':'annual','resume_at':%llu}", time_in(11 * DAY));
    const char *next = answer_text(stage_ask("meeting.sitting", "{'id':'annual'}"), "resumes.id");
    meet(next, "bob cy");
    put_to_vote("bob", next, "accounts");
    settle("accounts", "cy", "");
    expect_status("accounts", "accepted");
}

static void petition(void)
{
    propose("cy", "petition",
            EFFECTS("{'meeting.call':{'id':'special','title':'T','at':%llu,'for_ms':3600000}}"),
            time_in(11 * DAY));
}

ATTACK(close_the_meeting_that_the_members_have_called)
{
    found("a");
    petition();
    approve("ada bob cy dee eve m1..m5", "petition");
    meet("special", "ada cy");
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    take_up("cy", "special", "a");
}

static void take_an_item_to_a_side_meeting(void)
{
    found("a");
    petition();
    approve("ada bob cy dee eve m1..m5", "petition");
    act("ada", "meeting.call", "{'id':'side','title':'T','at':%llu,'for_ms':7200000}",
        time_in(11 * DAY + MINUTE));
    meet("side", "ada");
    take_up("ada", "side", "a");
    act("ada cy", "meeting.attend", "{'id':'special'}");
}

ATTACK(vote_in_an_empty_room_to_close_the_members_meeting)
{
    take_an_item_to_a_side_meeting();
    put_to_vote("ada", "side", "a");
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    act("ada", "meeting.close", "{'id':'side'}");
    wait_for(MOMENT);
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    settle("a", "", "ada");
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    take_up("cy", "special", "a");
}

ATTACK(park_an_item_elsewhere_to_close_the_members_meeting)
{
    take_an_item_to_a_side_meeting();
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    act("ada", "meeting.close", "{'id':'side'}");
    wait_for(MOMENT);
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    take_up("cy", "special", "a");
    put_to_vote("ada", "special", "a");
    REFUSED("close_overdue", act("ada", "meeting.close", "{'id':'special'}"));
    settle("a", "cy dee", "");
    act("ada", "meeting.close", "{'id':'special'}");
}

ATTACK(skip_a_running_meeting)
{
    write_in("meetings.regular", "skippable", "true");
    found("a");
    meet("regular", "ada cy");
    REFUSED("meeting_in_session", act("ada", "meeting.set-occurrence",
                                      "{'id':'regular','day':'2027-01-12','status':'cancelled'}"));
    wait_for(DAY);
    act("ada", "meeting.set-occurrence",
        "{'id':'regular','day':'2027-02-12','status':'cancelled'}");
}

ATTACK(use_up_an_overdue_item_at_a_meeting_in_the_night)
{
    found("a");
    for (int i = 0; i < 2; i++) {
        meet("regular", "ada cy");
        act("ada", "meeting.close", REGULAR);
    }
    act("ada", "meeting.call", "{'id':'night','title':'T','at':%llu,'for_ms':7200000}",
        time_in(11 * DAY));
    meet("night", "ada");
    REFUSED("meeting_in_session", act("ada", "meeting.cancel", "{'id':'night'}"));
    put_to_vote("ada", "night", "a");
    settle("a", "", "ada");
    meet("regular", "ada cy"); /* meanwhile its hour of debate has passed in the empty room */
    REFUSED("close_overdue", act("ada", "meeting.close", REGULAR));
    attach_seconded("eve", "change", "amend-motion");
}

ATTACK(decide_after_the_others_have_gone_home)
{
    found("a");
    meet("regular", "ada cy m1..m5");
    for (int i = 0; i < 2; i++) {
        take_up("ada", "regular", "a");
        put_to_vote("ada", "regular", "a");
        settle("a", i == 0 ? "ada cy" : "", i == 0 ? "" : "ada cy");
        expect_status("a", "submitted at debate");
    }
}

ATTACK(flood_a_meeting)
{
    admit("m6..m40");
    found("a");
    for (int i = 0; i < 160; i++) {
        propose(TEXT("m%d", 1 + i / 4), TEXT("flood-%d", i), TEXT_ONLY);
        approve("dee", TEXT("flood-%d", i));
    }
    REFUSED("track_max_open", propose("m1", "fifth", TEXT_ONLY));
    meet("regular", "ada");
    act("ada", "meeting.close", REGULAR);
    meet("regular", "ada");
    expect_floor("a");
    expect_proposal("flood-159", "step.meeting.carried", "true");
}

static void found_club(void)
{
    stage_run_until(DECEMBER_MS);
    admit("bob cy dee eve m1..m3");
    seat("board", "ada bob");
    adopt("club");
}

ATTACK(keep_a_club_from_meeting)
{
    found_club();
    move("a", CATEGORY("resolution"));
    attach_seconded("eve", "change", "amend-motion");
    petition();
    approve("cy", "petition");
    expect_status("petition", "submitted at petition");
    approve("dee", "petition"); /* 2 of 8 */
    wait_for(MOMENT);
    REFUSED("meeting_of_effect", act("ada", "meeting.cancel", "{'id':'special'}"));
    meet("special", "cy dee");
    expect_status("change", "submitted at vote");
    take_up("cy", "special", "a");
    wait_for(MOMENT);
    settle("change", "cy dee", "");
    put_to_vote("cy", "special", "a");
    settle("a", "cy dee", "");
    expect_status("a", "accepted");
}

ATTACK(keep_a_club_from_passing_a_resolution)
{
    found_club();
    move("a", CATEGORY("resolution"));
    meet("annual", "ada cy");
    expect_answer("meeting.sitting", "{'id':'annual'}", "quorum.0.met", "true"); /* 2 of 8 */
    take_up("ada", "annual", "a");
    attach_seconded("eve", "change", "amend-motion");
    settle("change", "cy eve", "ada");
    attach_seconded("eve", "enough", "close-debate");
    settle("enough", "cy eve", "ada");
    settle("a", "cy eve", "ada");
    expect_status("a", "accepted");
    expect_proposal("a", "body", "'change'");
}
