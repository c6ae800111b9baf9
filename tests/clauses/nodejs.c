/* The Node.js Technical Steering Committee. It has six voting members, and the regular member gus.
 */
#include "clauses/scenario.h"

#define VOTING "ada bob cy dee eve fay"

static void found(void)
{
    admit("bob cy dee eve fay gus");
    seat("voting", VOTING);
    seat("chairperson", "ada");
    adopt("nodejs");
}

/* Regular members discuss, and only voting members vote. */
CLAUSE(N1)
{
    found();
    propose("bob", "idea", CATEGORY("motion"));
    expect_todo("gus", "discuss", "idea");
    comment("gus", "suggestion", "idea");
    wait_for(2 * DAY + 1);
    expect_todo("gus", "vote", "");
    REFUSED("member_not_on_roll", vote("gus", "no", "idea"));
    decide("idea", VOTING, "");
    expect_result("idea", "passed 6/6");
}

/* A motion adds, converts or removes a member. */
CLAUSE(N2)
{
    found();
    REFUSED("power_only_by_effect",
            act("ada", "group.add", "{'group':'voting','members':['gus']}"));
    register_applicant("ada", "hal");
    propose("ada", "add", TRACK("make-voting") ABOUT("hal"));
    propose("ada", "promote", TRACK("make-voting") ABOUT("gus"));
    propose("ada", "demote", TRACK("make-regular") ABOUT("fay"));
    propose("ada", "remove", TRACK("remove") ABOUT("eve"));
    propose("ada", "short", TRACK("remove") ABOUT("dee"));
    vote("ada bob cy dee", "yes", "add");
    vote("ada bob cy dee", "yes", "promote");
    vote("ada bob cy dee", "yes", "demote");
    vote("ada bob cy dee", "yes", "remove");
    decide("short", "ada bob cy", "");
    expect_holders("voting", "ada bob cy dee gus hal");
    expect_member("fay", "status", "'active'");
    expect_member("eve", "status", "'retired'");
}

/* A yes-or-no question needs a majority of all voting members. */
CLAUSE(N7)
{
    found();
    propose("bob", "four", CATEGORY("motion"));
    wait_for(2 * DAY + 1);
    decide("four", "ada bob cy dee", "eve fay");
    expect_result("four", "passed 4/6");

    propose("bob", "three", CATEGORY("motion"));
    wait_for(2 * DAY + 1);
    decide("three", "ada bob cy", ""); /* unopposed, but only half of all */
    expect_result("three", "failed 3/6");
}

/* Choices are hidden while the vote is open, and public afterwards. */
CLAUSE(N9)
{
    const char *const ballot = "{'poll':'idea-vote','member':'eve'}";
    hide("policies.majority", "sealed");
    found();
    propose("bob", "idea", CATEGORY("motion"));
    wait_for(2 * DAY + 1);
    vote_hidden("ada bob cy dee", "yes", "idea");
    vote_hidden("eve", "no", "idea");
    expect_answer("ballot.get", ballot, "answers", "[]");
    wait_for_opening("idea");
    expect_result("idea", "passed 4/6");
    expect_answer("ballot.get", ballot, "answers.0.a", "'no'");
}
