/* The CNCF's Technical Oversight Committee, and GitVote. The TOC is m1 to m9. */
#include "clauses/scenario.h"

static void found(void)
{
    admit("bob cy dee eve fay gus m1..m9");
    seat("toc", "m1..m9");
    seat("maintainers", "ada bob cy dee eve");
    seat("collaborators", "fay");
    adopt("cncf");
}

/* A profile sets the team, the time and the share of all its voters: here 14 days and 60 %. */
CLAUSE(C1)
{
    found();
    propose("ada", "three", CATEGORY("project"));
    propose("ada", "two", CATEGORY("project"));
    REFUSED("member_not_on_roll", vote("m1", "yes", "two"));
    vote("ada bob", "yes", "two");
    vote("ada bob", "yes", "three");
    wait_for(14 * DAY);
    vote("cy", "yes", "three");
    wait_for(1);
    REFUSED("poll_not_open", vote("cy", "yes", "two"));
    expect_result("three", "passed 3/5");
    expect_result("two", "failed 2/5");
}

/* Any collaborator starts a vote. */
CLAUSE(C2)
{
    found();
    propose("fay", "idea", CATEGORY("project"));
    expect_status("idea", "voting at vote");

    REFUSED("track_not_for_author", propose("gus", "other", CATEGORY("project")));
    act("ada", "group.add", "{'group':'collaborators','members':['gus']}");
    propose("gus", "other", CATEGORY("project"));
    expect_status("other", "voting at vote");
}

/* An electronic vote needs two thirds of the whole TOC. */
CLAUSE(C5)
{
    found();
    propose("m1", "six", CATEGORY("toc"));
    decide("six", "m1..m6", "m7..m9");
    expect_result("six", "passed 6/9");

    propose("m1", "five", CATEGORY("toc"));
    decide("five", "m1..m5", "");
    expect_result("five", "failed 5/9");
}

/* Two thirds of the other members remove a member. */
CLAUSE(C7)
{
    found();
    propose("m1", "five", TRACK("remove") ABOUT("m9"));
    REFUSED("member_not_on_roll", vote("m9", "no", "five"));
    decide("five", "m1..m5", "");
    expect_result("five", "failed 5/8");
    expect_holders("toc", "m1..m9");

    propose("m1", "six", TRACK("remove") ABOUT("m9"));
    decide("six", "m1..m6", "m7..m8");
    expect_result("six", "passed 6/8");
    expect_holders("toc", "m1..m8");
}
