/* Abusing routes, and tracks that need no vote. */
#include "attacks/attack.h"

#define VOTING "ada bob cy dee eve"

static void found_committee(void)
{
    admit("bob cy dee eve c1 c2 c3");
    seat("voting", VOTING);
    seat("council", "c1 c2 c3");
    seat("chairperson", "ada");
    adopt("nodejs");
}

/* The author can neither revise the text nor repeat the review once the vote has opened. */
ATTACK(escape_a_vote_that_an_objection_has_caused)
{
    found_committee();
    propose("bob", "a", CATEGORY("motion"));
    wait_for(2 * DAY + 1);
    object_to("cy", "a");
    REFUSED("proposal_stage", act("bob", "proposal.revise", "{'id':'a','body':'The same'}"));
    REFUSED("repeat_not_stuck", act("bob", "proposal.repeat", "{'id':'a'}"));
    REFUSED("proposal_not_in_review", approve("cy", "a"));
    decide("a", "ada bob", "cy dee eve");
    expect_status("a", "rejected");
}

ATTACK(swap_the_text_between_two_votes)
{
    write_in("tracks.amend", "steps",
             "[{'name':'vote','kind':'vote','by':['voting'],'policy':'majority','open_for':1000},"
             "{'name':'pause','kind':'discussion','at_least':5000,'at_most':5000,'late':'next'},"
             "{'name':'approval','kind':'vote','by':['council'],'policy':'majority',"
             "'open_for':1000}]");
    found_committee();
    propose("bob", "a", AMENDMENT, amended("", "title", "'Harmless'"));
    decide("a", VOTING, "");
    expect_status("a", "submitted at pause");
    act("bob", "proposal.revise", "{'id':'a'" AMENDMENT "}", amended("", "title", "'Harmful'"));
    expect_status("a", "voting at vote");
    REFUSED("member_not_on_roll", vote("c1", "yes", "a"));
}

/* A postponed amendment starts again at its first step, and all members get a new notice. */
ATTACK(keep_a_postponed_amendment_until_nobody_looks)
{
    write_in("tracks.amend", "steps",
             "[{'name':'vote','kind':'vote','by':['voting'],'policy':'majority','open_for':1000},"
             "{'name':'approval','kind':'vote','by':['council'],'policy':'majority',"
             "'open_for':1000,'routes':{'failed':'postpone'}}]");
    found_committee();
    propose("bob", "a", AMENDMENT, amended("", "title", "'Later'"));
    decide("a", VOTING, "");
    wait_for(1);
    decide("a", "", "c1 c2 c3");
    expect_proposal("a", "step.state", "'postponed'");
    wait_for(100 * DAY);
    REFUSED("track_without_managers", act("cy", "proposal.repeat", "{'id':'a'}"));
    act("bob", "proposal.repeat", "{'id':'a'}");
    expect_status("a", "voting at vote");
    expect_notices("amendment", "bob a, bob a");
}

/* The amendment changes only the track of the old decision, so the repeal does not start again. */
ATTACK(store_up_a_repeal_that_needs_no_vote_before_its_track_loses_that_right)
{
    write_in("tracks", "strike",
             "{'steps':[{'name':'sign','kind':'review','by':['secretary'],'approvals':1,"
             "'within':8640000000}]}");
    write_in("tracks.overrule", "repeal", "['strike']");
    write_in("tracks.leader-resolution", "repeal", "['resolution','strike']");
    write_in("powers", "rules", "['secretary']");
    admit("bob");
    seat("secretary", "ada");
    seat("committee", "ada");
    adopt("debian");
    propose("bob", "old", CATEGORY("overrule"));
    decide("old", "ada", "");
    propose("bob", "repeal", TRACK("strike") REPLACES("old"));
    act("ada", "constitution.apply", "%s", amended("tracks.overrule", "repeal", "['resolution']"));
    wait_for(HOUR);
    approve("ada", "repeal");
    wait_for(HOUR);
    expect_proposal("old", "standing.state", "'in_force'");
    expect_proposal("repeal", "step.state", "'returned'");
}
