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

/* Affiliations are frozen with the roll, and having none is one affiliation. */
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
    write_in("policies", "simple", "{'method':'yesno','conditions':['yes in operators >= 1']}");
    found_governor();
    REFUSED("amending_power_voters", act("ada", "constitution.apply", "%s",
                                         amended("powers", "group:operators", "['guardian']")));
}
