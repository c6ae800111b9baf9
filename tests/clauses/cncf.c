/* The CNCF's Technical Oversight Committee, and GitVote. The TOC is m1 to m9. */
#include <stdio.h>

#include "clauses/elections.h"

static void found(void)
{
    admit("bob cy dee eve fay gus m1..m9");
    seat_for("board-seats", "m1..m3", 365 * DAY);
    seat("board-seats", "m4..m6");
    seat_for("user-seat", "m7", 365 * DAY);
    seat("own-seats", "m8..m9");
    seat("governing-board", "ada bob cy");
    seat("end-users", "dee eve");
    seat("maintainers", "ada bob cy dee eve");
    seat("collaborators", "fay");
    adopt("cncf");
}

/* Calls a meeting in three days, and waits until it has begun. */
static void meet(void)
{
    act("m1", "meeting.call", "{'id':'toc','title':'TOC','at':%llu,'for_ms':7200000}",
        time_in(3 * DAY));
    wait_for(3 * DAY + 2);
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

/* A vote ends as soon as it has passed, but not within its first day. */
CLAUSE(C3)
{
    found();
    propose("ada", "quick", CATEGORY("project"));
    propose("ada", "slow", CATEGORY("project"));
    vote("ada bob cy", "yes", "quick");
    vote("ada bob", "yes", "slow");
    wait_for(DAY - 1);
    expect_status("quick", "voting at vote");
    wait_for(2);
    expect_status("quick", "accepted");

    wait_for(5 * DAY);
    expect_status("slow", "voting at vote");
    vote("dee", "yes", "slow");
    wait_for(1);
    expect_result("slow", "passed 3/5");
}

/* In a meeting, two thirds must be present, and more than half of them say yes. */
CLAUSE(C4)
{
    found();
    meet();
    act("m1..m5 ada", "meeting.attend", "{'id':'toc'}"); /* ada is a guest */
    propose("m1", "thin", CATEGORY("motion"));
    decide("thin", "m1..m5", "");
    expect_result("thin", "no_quorum 5/5");

    act("m6", "meeting.attend", "{'id':'toc'}");
    propose("m1", "three", CATEGORY("motion"));
    decide("three", "m1..m3", "");
    expect_result("three", "failed 3/3");
    propose("m1", "four", CATEGORY("motion"));
    decide("four", "m1..m4", "m5");
    expect_result("four", "passed 4/5");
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

/* Two members who ask for a meeting end an electronic vote, even one that would pass. */
CLAUSE(C6)
{
    found();
    propose("m1", "idea", CATEGORY("toc"));
    vote("m1..m7", "yes", "idea");
    vote_with("m8", "'a':'abstain','veto':true", "idea");
    wait_for(DAY);
    expect_status("idea", "voting at vote");
    vote_with("m9", "'a':'abstain','veto':true", "idea");
    wait_for(1);
    expect_answer("decision.get", "{'poll':'idea-vote','question':'idea'}", "outcome",
                  "'to_revision'");

    meet();
    decide("idea", "m1..m5", "m6..m9");
    expect_status("idea", "accepted");
}

/* Two thirds of the other members remove a member. */
CLAUSE(C7)
{
    found();
    propose("m1", "five", TRACK("remove") ABOUT("m9"));
    REFUSED("member_not_on_roll", vote("m9", "no", "five"));
    decide("five", "m1..m5", "");
    expect_result("five", "failed 5/8");
    expect_holders("own-seats", "m8..m9");

    propose("m1", "six", TRACK("remove") ABOUT("m9"));
    decide("six", "m1..m6", "m7..m8");
    expect_result("six", "passed 6/8");
    expect_holders("own-seats", "m8");
}

/* Three bodies elect the seats, whose terms end in different years. */
CLAUSE(C9)
{
    static const char board[] = "election.board-seats.1";
    static const char users[] = "election.user-seat.1";
    found();
    wait_for((365 - 42) * DAY + 2);
    stand("m1..m3 fay", board);
    stand("m7 gus", users);
    wait_for(14 * DAY + 2);
    REFUSED("member_not_on_roll", vote("dee", "['m3','fay']", board));
    REFUSED("member_not_on_roll", vote("ada", "['m7','gus']", users));
    vote("ada bob cy", "['fay','m1','m2','m3']", board);
    vote("dee eve", "['gus','m7']", users);
    wait_for(29 * DAY);
    expect_holders("board-seats", "fay m1 m2 m4..m6");
    expect_holders("user-seat", "gus");
    expect_holders("own-seats", "m8..m9");

    wait_for((365 - 42 - 1) * DAY);
    expect_status("election.own-seats.1", "submitted at nominations");
}
