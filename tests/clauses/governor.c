/* OpenZeppelin's Governor. Of 1,000 tokens, ada has 100, bob 400, cy 300, dee 199 and eve 1. */
#include "clauses/scenario.h"

#define MINT EFFECTS("{'member.update':{'id':'eve','weight':50}}")

static void found_with_admin(void)
{
    admit("bob cy dee eve");
    weigh("ada", 100);
    weigh("bob", 400);
    weigh("cy", 300);
    weigh("dee", 199);
    seat("admin", "ada");
    seat("guardian", "dee");
    adopt("governor");
}

static void renounce(void)
{
    resign("ada", "admin");
}

static void found(void)
{
    found_with_admin();
    renounce();
}

static void bring_to_vote(const char *id, const char *fields)
{
    propose("bob", id, "%s", fields);
    wait_for(DAY + 1);
}

/* The weights are those at the moment when the vote opens. */
CLAUSE(O1)
{
    found_with_admin();
    propose("bob", "idea", TEXT_ONLY);
    weigh("bob", 301); /* before the snapshot */
    wait_for(DAY + 1);
    weigh("cy", 5000);
    admit("fay");
    REFUSED("member_not_on_roll", vote("fay", "no", "idea"));
    decide("idea", "bob", "cy");
    expect_result("idea", "passed 301/601");
}

/* Only a holder of enough tokens can propose: here of 100. */
CLAUSE(O2)
{
    write_in("tracks.proposal", "min_weight", "100");
    found_with_admin();
    propose("ada", "idea", TEXT_ONLY);
    weigh("ada", 99);
    REFUSED("author_weight", propose("ada", "other", TEXT_ONLY));
}

/* The vote begins after a delay of a day, and lasts a week. */
CLAUSE(O3)
{
    found();
    propose("bob", "idea", TEXT_ONLY);
    comment("cy", "concern", "idea"); /* it does not prolong the delay */
    wait_for(DAY - 1);
    REFUSED("poll_unknown", vote("bob", "yes", "idea"));
    wait_for(2);
    vote("cy", "no", "idea");
    wait_for(7 * DAY);
    vote("bob", "yes", "idea");
    wait_for(1);
    REFUSED("poll_not_open", vote("dee", "no", "idea"));
    expect_result("idea", "passed 400/700");
}

/* Only votes for and abstentions count for the quorum of 40 tokens. */
CLAUSE(O4)
{
    found();
    bring_to_vote("opposed", TEXT_ONLY);
    decide("opposed", "eve", "bob cy");
    expect_result("opposed", "no_quorum 1/701");

    bring_to_vote("tolerated", TEXT_ONLY);
    vote("ada", "abstain", "tolerated");
    decide("tolerated", "eve", "");
    expect_result("tolerated", "passed 1/1");
}

/* A proposal needs more weight for than against, and each vote is final. */
CLAUSE(O5)
{
    found();
    bring_to_vote("won", TEXT_ONLY);
    vote("dee", "abstain", "won");
    decide("won", "bob eve", "ada cy");
    expect_result("won", "passed 401/801");

    bring_to_vote("tied", TEXT_ONLY);
    vote("ada cy", "no", "tied");
    REFUSED("ballot_final", vote("ada", "yes", "tied"));
    decide("tied", "bob", "");
    expect_result("tied", "failed 400/800");
}

/* Holders can delegate their weight, also for the quorum of 40 tokens. */
CLAUSE(O6)
{
    found();
    act("bob", "delegation.set", "{'to':'eve'}");
    bring_to_vote("delegated", TEXT_ONLY);
    decide("delegated", "eve", "");
    expect_result("delegated", "passed 401/401");

    act("bob", "delegation.end", "{}");
    bring_to_vote("taken-back", TEXT_ONLY);
    decide("taken-back", "eve", "");
    expect_result("taken-back", "no_quorum 1/1");
}

/* The proposer can cancel only before the vote. */
CLAUSE(O7)
{
    found();
    propose("bob", "early", TEXT_ONLY);
    propose("bob", "late", TEXT_ONLY);
    wait_for(DAY - 1);
    REFUSED("proposal_not_own", act("cy", "proposal.withdraw", "{'id':'early'}"));
    act("bob", "proposal.withdraw", "{'id':'early'}");
    expect_status("early", "withdrawn");

    wait_for(2);
    REFUSED("proposal_stage", act("bob", "proposal.withdraw", "{'id':'late'}"));
    decide("late", "cy", "");
    REFUSED("proposal_stage", act("bob", "proposal.withdraw", "{'id':'late'}"));
}

/* A proposal that has passed waits two days in the timelock. */
CLAUSE(O8)
{
    found();
    bring_to_vote("mint", MINT);
    decide("mint", "bob eve", "");
    REFUSED("move_skips", act("dee", "proposal.move", "{'id':'mint','to':'done','why':'Urgent'}"));
    wait_for(2 * DAY - 1);
    expect_member("eve", "weight", "1");
    wait_for(2);
    expect_member("eve", "weight", "50");
    expect_status("mint", "accepted");
}

/* Proposals execute, and only they change the settings. */
CLAUSE(O9)
{
    found();
    const char *change =
        amended("policies.simple", "conditions", "['yes > 1/2 of roll by weight']");
    REFUSED("power_missing", act("bob", "constitution.apply", "%s", change));
    propose("bob", "quorum", AMENDMENT, change);
    wait_for(DAY + 1);
    decide("quorum", "bob eve", "cy");
    expect_answer("policy.get", "{'id':'simple'}", "policy.conditions.0.fraction", "[4,100]");
    wait_for(2 * DAY + 1);
    expect_answer("policy.get", "{'id':'simple'}", "policy.conditions.0.fraction", "[1,2]");
}

/* The guardian can cancel a proposal in the timelock, except on the amending track. */
CLAUSE(O10)
{
    found();
    bring_to_vote("mint", MINT);
    decide("mint", "bob eve", "");
    wait_for(2 * DAY - 1);
    REFUSED("not_manager", reject("cy", "mint"));
    reject("dee", "mint");
    wait_for(DAY);
    expect_status("mint", "rejected");
    expect_member("eve", "weight", "1");

    bring_to_vote("again", MINT);
    decide("again", "bob eve", "");
    wait_for(2 * DAY + 1);
    REFUSED("reject_decided", reject("dee", "again"));

    propose("bob", "detour", TRACK("settings") MINT);
    REFUSED("track_without_managers", reject("dee", "detour"));
}

/* The admin renounces, and cannot return without a vote. */
CLAUSE(O12)
{
    found_with_admin();
    act("ada", "constitution.apply", "%s", amended("", "title", "'Our token'"));
    renounce();
    expect_holders("admin", "");
    REFUSED("power_missing",
            act("ada", "constitution.apply", "%s", amended("", "title", "'Mine'")));
    REFUSED("power_missing", weigh("ada", 5000));
    REFUSED("power_only_by_effect", act("ada", "group.add", "{'group':'admin','members':['ada']}"));
}
