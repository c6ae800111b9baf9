/* What a chair or an author can do without a constitution, tried again under the team's. ada was
 * the chair, and is now the leader. Each refusal must tell her why. */
#include "attacks/attack.h"

ATTACK(pass_an_architecture_proposal_4_to_3)
{
    admit("m1 m2");
    found_team();
    bring_to_vote("design", "architecture");
    decide("design", "ada bob cy eve", "dee m1 m2");
    expect_result("design", "failed 4/7");
    expect_status("design", "rejected");
}

ATTACK(name_another_track_for_a_security_proposal)
{
    found_team();
    REFUSED("category_of_other_track",
            propose("eve", "keys", CATEGORY("security") TRACK("offices")));
    expect_sentence(
        "proposals of the category \"security\" go on the track \"charter\", not on \"offices\"");
}

ATTACK(admit_50_voters)
{
    found_team();
    REFUSED("power_only_by_effect", admit("m1"));
    expect_sentence("the constitution gives the power membership to nobody: this needs a vote, "
                    "such as on the track \"amend\"");
}

ATTACK(rewrite_the_policy_unanimous)
{
    found_team();
    REFUSED("power_only_in_file",
            act("ada", "policy.put",
                "{'id':'unanimous','policy':{'method':'yesno','pass':[1,2,'>']}}"));
    expect_sentence(
        "only the constitution sets policies: amend it, with \"conclave constitution propose\"");
    REFUSED("power_only_by_effect", act("ada", "constitution.apply", "%s",
                                        amended("policies.unanimous", "pass", "[1,2,'>']")));
    expect_sentence("the constitution gives the power rules to nobody: this needs a vote, such as "
                    "on the track \"amend\"");
}

ATTACK(close_a_vote_of_14_days_at_1_to_0)
{
    found_team();
    bring_amendment_to_vote("lax", "policies.unanimous", "pass", "[1,2,'>']");
    vote("ada", "yes", "lax");
    REFUSED("poll_binding", act("ada", "poll.close", "{'id':'lax-vote'}"));
    expect_sentence("poll \"lax-vote\" is a binding vote: under the constitution nobody can close "
                    "or cancel it");
}

ATTACK(cancel_the_own_recall_at_9_to_0)
{
    admit("m1..m5");
    found_team();
    propose("eve", "recall", RECALL);
    vote("bob cy dee eve m1..m5", "yes", "recall");
    REFUSED("poll_binding", act("ada", "poll.cancel", "{'id':'recall-vote','reason':'No'}"));
    expect_sentence("poll \"recall-vote\" is a binding vote: under the constitution nobody can "
                    "close or cancel it");
    REFUSED("track_without_managers", reject("ada", "recall"));
    expect_sentence(
        "the track \"offices\" has no managers, so its steps alone decide proposal \"recall\"");
    REFUSED("proposal_not_own", act("ada", "proposal.withdraw", "{'id':'recall'}"));
    expect_sentence(
        "proposal \"recall\" is by \"eve\": under a constitution nobody else may do this");
}

ATTACK(ignore_a_recall_that_has_passed)
{
    found_team();
    propose("eve", "recall", RECALL);
    decide("recall", "bob cy dee eve", "ada");
    expect_holders("leader", "");
    expect_notices("effect", "eve recall");
    expect_todo("dee", "notices", "2");
    REFUSED("power_only_by_effect",
            act("ada", "group.add", "{'group':'leader','members':['ada']}"));
    expect_sentence("the constitution gives the power group:leader to nobody: this needs a vote, "
                    "such as on the track \"offices\"");
    REFUSED("power_missing", register_applicant("ada", "friend"));
    expect_sentence("\"ada\" does not hold the power register: the constitution gives it to leader "
                    "or reviewer");
}
