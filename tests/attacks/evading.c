/* Getting round a rule. */
#include "attacks/attack.h"

#define HEAVY "{'member.update':{'id':'fay','weight':1000000000}}"

ATTACK(choose_an_easy_track_or_none)
{
    found_team();
    REFUSED("category_of_other_track", propose("eve", "a", CATEGORY("security") TRACK("offices")));
    REFUSED("category_missing", propose("eve", "a", TEXT_ONLY));
    REFUSED("category_unknown", propose("eve", "a", CATEGORY("trivial")));
    REFUSED("effect_not_allowed",
            propose("eve", "a", TRACK("offices") EFFECTS(ADD("expert:technical", "eve"))));

    open_straw_poll("eve", "straw");
    decide("straw", TEAM, "");
    expect_answer("decision.get", "{'poll':'straw','question':'straw'}", "in_force", "false");
}

/* The text is only the reason for the appointment. It has no category, and replaces nothing. */
ATTACK(put_a_text_on_a_track_for_appointments)
{
    found_team();
    bring_to_vote("rule", "security");
    decide("rule", TEAM, "");
    REFUSED("track_needs_effects", propose("eve", "a", TRACK("offices")));
    REFUSED("replaces_needs_category",
            propose("eve", "a", TRACK("offices") RECALL REPLACES("rule")));
    REFUSED("effects_none", propose("eve", "a", CATEGORY("security") RECALL));
}

ATTACK(swap_the_text_after_its_reviews_or_just_before_the_vote)
{
    found_team();
    bring_to_discussion("a", "security");
    wait_for(DAY - 1);
    act("eve", "proposal.revise", "{'id':'a','body':'Something else'}");
    expect_status("a", "submitted at initial-review");
    approve("ada", "a");
    approve("cy dee", "a");
    wait_for(DAY - 1);
    expect_status("a", "submitted at discussion");
    wait_for(2);
    REFUSED("proposal_stage", act("eve", "proposal.revise", "{'id':'a','body':'A third text'}"));
}

ATTACK(hide_a_repeal_or_a_weight_in_an_application)
{
    found_team();
    bring_to_vote("rule", "security");
    decide("rule", TEAM, "");
    register_applicant("ada", "fay");
    REFUSED("track_replaces_nothing", propose("fay", "a", TRACK("join") REPLACES("rule")));
    REFUSED("effects_fixed", propose("fay", "a", TRACK("join") EFFECTS(HEAVY)));
    propose("fay", "a", TRACK("join"));
    REFUSED("effects_fixed", act("fay", "proposal.revise", "{'id':'a'" EFFECTS(HEAVY) "}"));
    act("fay", "proposal.revise", "{'id':'a'" CATEGORY("routine") "}");
    expect_proposal("a", "effects", "[]"); /* as an ordinary proposal, it admits nobody */
    REFUSED("register_plain",
            act("ada", "member.admit", "{'id':'gus','status':'applicant','weight':9,'key':'%s'}",
                machine_real_key("gus")));
}

ATTACK(store_up_proposals_before_a_rule_gets_stricter)
{
    found_team();
    bring_to_vote("stored", "routine");
    decide("stored", "eve", "");
    expect_status("stored", "submitted at vote, stuck: no_quorum");
    bring_amendment_to_vote("stricter", "policies.majority", "pass", "[2,3,'>=']");
    vote(TEAM, "yes", "stricter");
    wait_for(MOMENT);
    expect_status("stored", "submitted at initial-review");
}

/* The governor's timelock takes two days, in which the guardian can reject. */
static void begin_timelock(void)
{
    found_governor();
    propose("eve", "a", TEXT_ONLY);
    wait_for(DAY + 1);
    decide("a", TEAM, "");
}

ATTACK(stop_the_cluster_while_silence_counts)
{
    begin_timelock();
    tracks_pass(&stage.machine, 2 * DAY + HOUR + 1);
    tracks_expect_steps(&stage.machine, "a", "delay done, vote done, timelock restarted, timelock");
    tracks_pass(&stage.machine, 2 * DAY + HOUR); /* one hour is not too late */
    expect_status("a", "accepted");
}

ATTACK(restore_the_cluster_while_silence_counts)
{
    begin_timelock();
    stage.machine.time_ms += 2 * DAY;
    restore("cy");
    wait_for(2);
    tracks_expect_steps(&stage.machine, "a", "delay done, vote done, timelock restarted, timelock");
    wait_for(2 * DAY);
    expect_status("a", "accepted");
}

ATTACK(close_at_a_lucky_moment)
{
    found_team();
    propose("eve", "recall", RECALL);
    vote("bob cy eve", "yes", "recall");
    REFUSED("poll_binding", act("eve", "poll.close", "{'id':'recall-vote'}"));
    REFUSED("track_without_managers",
            act("eve", "proposal.move", "{'id':'recall','to':'enact','why':'Clear'}"));
}

/* The amending track has no managers, so it must not be the cluster's first choice. */
ATTACK(omit_the_category_to_escape_the_managers)
{
    found_governor();
    act("ada", "constitution.apply", "%s", amended("tracks.proposal", "may", "['moderate']"));
    propose("eve", "text", TEXT_ONLY);
    comment("dee", "comment", "text");
    propose("eve", "a", EFFECTS("{'comment.hide':{'comment':1,'reason':'Rude'}}"));
    expect_proposal("a", "track", "'proposal'");
    expect_proposal("a", "category", "'proposal'");
    reject("bob", "a");

    propose("eve", "b", EFFECTS(REMOVE("admin", "ada")));
    expect_proposal("b", "track", "'settings'");
    expect_proposal("b", "category", "''");
}

/* Not defended, because the same rule keeps officers from rejecting their recall. `plan` warns. */
ATTACK(name_a_manager_in_an_effect_that_changes_nothing)
{
    found_governor();
    propose("eve", "a",
            EFFECTS("{'member.update':{'id':'eve','weight':9}}," REMOVE("operators", "bob")));
    REFUSED("manager_concerned", reject("bob", "a"));
}
