/* The rules of hivellm/gov. The generals are m1 to m10. */
#include "clauses/scenario.h"

static void gather(void)
{
    admit("bob cy m1..m10");
    seat("generals", "m1..m10");
    seat("final-reviewer", "cy");
    seat("core-leader", "ada");
    seat("security-leader", "bob");
}

static void found(void)
{
    gather();
    adopt("hive");
}

/* Two sets of members score a new proposal. */
static void score(const char *id, const char *category, const char *some, const char *their_score,
                  const char *others, const char *other_score)
{
    propose("ada", id, CATEGORY("%s"), category);
    vote(some, their_score, id);
    vote(others, other_score, id);
    wait_for_count(id);
}

/* Members give scores from 1 to 10, and 60 % passes. */
CLAUSE(H1)
{
    found();
    score("enough", "standard", "m1..m5", "7", "m6..m10", "5");
    expect_result("enough", "passed 60/100");
    score("short", "standard", "m1..m9", "6", "m10", "5");
    expect_result("short", "to_revision 59/100");

    propose("ada", "idea", CATEGORY("standard"));
    REFUSED("score_range", vote("bob", "0", "idea"));
    REFUSED("score_range", vote("bob", "11", "idea"));
}

/* Security needs 55 %, and governance 70 %. */
CLAUSE(H2)
{
    found();
    score("fix", "security", "m1..m5", "6", "m6..m10", "5");
    expect_result("fix", "passed 55/100");
    score("weak-fix", "security", "m1..m4", "6", "m5..m10", "5");
    expect_result("weak-fix", "to_revision 54/100");

    score("reform", "governance", "m1..m5", "8", "m6..m10", "6");
    expect_result("reform", "passed 70/100");
    score("weak-reform", "governance", "m1..m9", "7", "m10", "6");
    expect_result("weak-reform", "to_revision 69/100");
}

/* Vetoes by 50 % of the generals send a proposal back, and by 80 % reject it. */
CLAUSE(H3)
{
    found();
    score("four", "standard", "m1..m4 bob", "2", "m5..m10", "10"); /* bob is no general */
    expect_result("four", "passed 70/110");
    score("five", "standard", "m1..m5", "2", "m6..m10", "10");
    expect_result("five", "to_revision 60/100");
    expect_status("five", "revision");
    score("seven", "standard", "m1..m7", "2", "m8..m10", "10");
    expect_result("seven", "to_revision 44/100");
    score("eight", "standard", "m1..m8", "2", "m9..m10", "10");
    expect_result("eight", "rejected_by_veto 36/100");
    expect_status("eight", "rejected");
}

/* Some votes weigh 1.2. With equal weights, both proposals would get exactly 60 %. */
CLAUSE(H4)
{
    gather();
    weigh("m1..m4", 12);
    weigh("m5..m8", 10);
    adopt("hive");
    score("liked", "standard", "m1..m4", "9", "m5..m8", "3");
    expect_result("liked", "passed 552/880"); /* 4 * (12 * 9 + 10 * 3) of 4 * 22 * 10 */
    score("disliked", "standard", "m1..m4", "3", "m5..m8", "9");
    expect_result("disliked", "to_revision 504/880"); /* 4 * (12 * 3 + 10 * 9) */
    REFUSED("power_only_by_effect", weigh("ada", 12));
}

/* A score of 40 to 59 % is held for revision, and a lower one is rejected. */
CLAUSE(H5)
{
    found();
    score("held", "standard", "m1..m10", "4", "", "4");
    expect_result("held", "to_revision 40/100");
    expect_status("held", "revision");
    score("lost", "standard", "m1..m9", "4", "m10", "3");
    expect_result("lost", "failed 39/100");
    expect_status("lost", "rejected");

    act("ada", "proposal.revise", "{'id':'held','body':'A better text'}");
    vote("m1..m10", "6", "held");
    wait_for_count("held");
    expect_result("held", "passed 60/100");
}

/* At least five members must vote, however many there are. */
CLAUSE(H7)
{
    found();
    score("five", "standard", "m1..m5", "10", "", "10");
    expect_result("five", "passed 50/50");
    score("four", "standard", "m1..m4", "10", "", "10");
    expect_result("four", "no_quorum 40/40");
}

/* After the vote, the work needs two peers' approvals and a final one. */
CLAUSE(H8)
{
    found();
    score("idea", "standard", "m1..m10", "8", "", "8");
    REFUSED("review_own", approve("ada", "idea"));
    approve("m1", "idea");
    expect_status("idea", "voting at peer-review");
    approve("m2", "idea");
    expect_status("idea", "voting at final-review");
    REFUSED("review_group", approve("m3", "idea"));
    approve("cy", "idea");
    wait_for(1);
    expect_status("idea", "accepted");
}

/* If a reviewer asks for changes, or nothing happens for 14 days, it goes back to the author. */
CLAUSE(H9)
{
    found();
    score("changes", "standard", "m1..m10", "8", "", "8");
    approve("m1", "changes");
    object_to("m2", "changes");
    expect_status("changes", "revision");

    score("idle", "standard", "m1..m10", "8", "", "8");
    wait_for(14 * DAY - 1);
    expect_status("idle", "voting at peer-review");
    wait_for(2);
    expect_status("idle", "revision");
    act("ada", "proposal.revise", "{'id':'idle','body':'Another text'}");
    expect_status("idle", "voting at vote");
}

/* Each team has its own leader. */
CLAUSE(H10)
{
    found();
    act("ada", "group.add", "{'group':'core','members':['m1']}");
    act("bob", "group.add", "{'group':'security','members':['m2']}");
    REFUSED("power_missing", act("ada", "group.add", "{'group':'security','members':['m1']}"));
    REFUSED("power_missing", act("bob", "group.remove", "{'group':'core','members':['m1']}"));
    expect_holders("core", "m1");
    expect_holders("security", "m2");

    static const char call[] =
        "{'id':'sync','title':'Sync','group':'core','at':%llu,'for_ms':3600000}";
    REFUSED("power_missing", act("bob", "meeting.call", call, time_in(DAY)));
    act("ada", "meeting.call", call, time_in(DAY));
}
