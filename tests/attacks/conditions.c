/* Getting round the conditions of a vote. */
#include "attacks/attack.h"

/* The template `governor`, in which the five members vote under this policy for a week. */
static void bring_to_vote_under(const char *policy)
{
    write_in("policies", "simple", policy);
    found_governor();
    propose("eve", "a", TEXT_ONLY);
    wait_for(DAY + 1);
}

ATTACK(let_two_quick_friends_close_the_vote)
{
    bring_to_vote_under("{'method':'yesno','conditions':['yes > no'],'close_when':'yes >= 2'}");
    vote("dee eve", "yes", "a");
    wait_for(DAY);
    expect_status("a", "voting at vote");
    decide("a", "", "ada bob cy");
    expect_result("a", "failed 2/5");
}

ATTACK(meet_the_closing_condition_for_a_moment)
{
    bring_to_vote_under("{'method':'yesno','conditions':['yes > no'],'close_when':'yes >= 3',"
                        "'min_open_ms':86400000}");
    vote("cy dee eve", "yes", "a");
    vote("cy", "no", "a");
    wait_for(2 * DAY);
    expect_status("a", "voting at vote");
}

/* Affiliations are frozen with the roll, and all members without an affiliation count as one. */
ATTACK(invent_employers_during_the_vote)
{
    bring_to_vote_under("{'method':'yesno','conditions':['yes >= 2 by affiliation']}");
    act("dee", "member.affiliate", "{'affiliation':'Dee Ltd'}");
    act("eve", "member.affiliate", "{'affiliation':'Eve Ltd'}");
    decide("a", TEAM, "");
    expect_result("a", "failed 5/5");
}

/* The holder of the power could add voters who never agree, or remove those who would. */
ATTACK(fill_a_group_that_amendments_need_by_hand)
{
    write_in("policies", "strict", "{'method':'yesno','conditions':['yes in operators >= 1']}");
    found_governor();
    REFUSED("amending_power_voters", act("ada", "constitution.apply", "%s",
                                         amended("powers", "group:operators", "['guardian']")));
}

/* ada is absent. The second call counts her as no head, but still counts half of her weight. */
ATTACK(amend_while_the_largest_holder_is_away)
{
    weigh("ada", 1000);
    found_governor();
    propose("eve", "a", AMENDMENT, amended("", "title", "'Ours'"));
    wait_for(DAY + 1);
    decide("a", "bob cy dee eve", "");
    for (unsigned call = 2; call <= 7; call++) { /* 4 is below a third of 504, 254, ... and 19 */
        act("eve", "proposal.repeat", "{'id':'a'}");
        decide("a", "bob cy dee eve", "");
        expect_result("a", "failed 4/4");
    }
    act("eve", "proposal.repeat", "{'id':'a'}");
    decide("a", "bob cy dee eve", ""); /* but not of 11 */
    expect_result("a", "passed 4/4");
}

/* Opens a vote without delegations, which can therefore also fail early. */
static void bring_to_plain_vote_under(const char *policy)
{
    write_in("policies", "own", policy);
    write_in("tracks.proposal", "steps",
             "[{'name':'vote','kind':'vote','policy':'own','open_for':604800000}]");
    found_governor();
    propose("eve", "a", TEXT_ONLY);
}

/* Two opponents say yes, so that the vote would end before enough others have come. */
ATTACK(close_the_vote_before_it_has_a_quorum)
{
    bring_to_plain_vote_under("{'method':'yesno','close_when':'yes >= 2',"
                              "'conditions':['present >= 4 else no_quorum','yes > no']}");
    vote("ada bob", "yes", "a");
    wait_for(DAY);
    expect_status("a", "voting at vote");
    vote("cy dee", "yes", "a");
    wait_for(1);
    expect_result("a", "passed 4/4");
}

ATTACK(close_the_vote_before_the_experts_have_answered)
{
    write_in("groups", "expert:law", "{'initial':['ada']}");
    bring_to_plain_vote_under("{'method':'yesno','pass':[1,2,'>'],'close_when':'yes > 1/2 of roll',"
                              "'experts':{'domain':'law','approvals':1,'objections':0}}");
    vote("cy dee eve", "yes", "a");
    wait_for(DAY);
    expect_status("a", "voting at vote");
    vote_with("ada", "'review':'approve'", "a");
    wait_for(1);
    expect_result("a", "passed 3/3");
}
