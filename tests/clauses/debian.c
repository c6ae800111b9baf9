/* The Debian constitution, version 1.9. The technical committee is m1 to m8. */
#include "clauses/scenario.h"

static void found(void)
{
    admit("secretary m1..m21");
    seat("leader", "ada");
    seat("secretary", "secretary");
    seat("committee", "m1..m8");
    adopt("debian");
}

static void bring_to_vote(const char *id)
{
    approve("m2..m6", id);
    wait_for(14 * DAY + 1);
}

/* A resolution needs five sponsors besides its proposer. */
CLAUSE(D1)
{
    found();
    propose("m1", "five", CATEGORY("resolution"));
    propose("m1", "four", CATEGORY("resolution"));
    object_to("ada", "five"); /* opponents cannot stop the sponsors */
    approve("m2..m6", "five");
    expect_status("five", "submitted at discussion");

    approve("m2..m5", "four");
    approve("m5", "four"); /* again */
    REFUSED("review_own", approve("m1", "four"));
    expect_status("four", "submitted at sponsors");
    wait_for(28 * DAY + 1);
    expect_status("four", "rejected");
}

/* Rankings are counted by Schulze's method, with "none of the above". */
CLAUSE(D4)
{
    found();
    open_election("secretary", "cycle", "members", "schulze", "a b c", 1);
    vote("m1..m9", "['a','b','c','none']", "cycle");
    vote("m10..m16", "['b','c','a','none']", "cycle");
    vote("m17..m20", "['c','a','b','none']", "cycle");
    vote("m21 ada secretary", "['c','b','a','none']", "cycle");
    wait_for_count("cycle"); /* b beats c 16:7, c beats a 14:9, and the weakest is a over b 13:10 */
    expect_result("cycle", "passed: b");

    open_election("secretary", "unwanted", "members", "schulze", "a b", 1);
    vote("m1..m10", "['a','b','none']", "unwanted");
    vote("m11..m21", "['none','a','b']", "unwanted");
    wait_for_count("unwanted");
    expect_result("unwanted", "failed");
}

/* The developers can override the Leader's decision, and recall the Leader. */
CLAUSE(D10)
{
    found();
    act("ada", "group.add", "{'group':'delegates','members':['m9']}");
    propose("m1", "override",
            CATEGORY("resolution")
                EFFECTS("{'group.remove':{'group':'delegates','members':['m9']}}"));
    bring_to_vote("override");
    decide("override", "m1..m11", "m12..m21");
    expect_holders("delegates", "");

    propose("m1", "recall", TRACK("recall") ABOUT("ada"));
    bring_to_vote("recall");
    REFUSED("poll_binding", act("ada", "poll.cancel", "{'id':'recall-vote','reason':'No'}"));
    decide("recall", "m1..m11", "m12..m21");
    expect_holders("leader", "");
    REFUSED("power_missing", act("ada", "group.add", "{'group':'delegates','members':['m9']}"));
}

/* The Secretary runs votes, and has no other power. */
CLAUSE(D12)
{
    found();
    expect_member("secretary", "powers", "['polls']");
    open_election("secretary", "election", "members", "schulze", "ada m1", 1);
    REFUSED("power_missing", open_election("ada", "own", "members", "schulze", "ada m1", 1));

    REFUSED("power_only_by_effect",
            act("secretary", "member.update", "{'id':'m1','status':'suspended'}"));
    REFUSED("power_missing",
            act("secretary", "group.add", "{'group':'delegates','members':['m1']}"));
    REFUSED("power_only_by_effect", act("secretary", "constitution.apply", "%s",
                                        amended("powers", "meetings", "['secretary']")));
    propose("m1", "idea", CATEGORY("resolution"));
    bring_to_vote("idea");
    REFUSED("poll_binding", act("secretary", "poll.close", "{'id':'idea-vote'}"));
}

/* The Technical Committee overrules a developer by 3 to 1. */
CLAUSE(D13)
{
    found();
    propose("m9", "enough", CATEGORY("overrule"));
    REFUSED("member_not_on_roll", vote("ada", "no", "enough"));
    decide("enough", "m1..m6", "m7..m8");
    expect_result("enough", "passed 6/8");

    propose("m9", "short", CATEGORY("overrule"));
    decide("short", "m1..m5", "m7..m8");
    expect_result("short", "failed 5/7");
}

/* Votes are secret, and there is no tally while the vote is open. */
CLAUSE(D7)
{
    hide("policies.majority", "secret");
    found();
    propose("m1", "idea", CATEGORY("resolution"));
    bring_to_vote("idea");
    vote_hidden("m1..m3", "yes", "idea");
    vote_hidden("m4", "no", "idea");
    expect_answer("tally", "{'poll':'idea-vote'}", "questions.0.verdict.outcome", "'hidden'");
    wait_for_opening("idea");
    expect_result("idea", "passed 3/4");
    expect_status("idea", "accepted");
    expect_answer("ballot.get", "{'poll':'idea-vote','member':'m4'}", "answers", "[]");
}
