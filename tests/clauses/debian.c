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

#define ELECTION          "election.leader.1"
#define STANDS            MAIN(ELECTION)
#define RIVAL_OF(id_)     MAIN(id_) TRACK("rival")
#define DELEGATE(member_) EFFECTS(ADD("delegates", member_))

static void open_discussion(const char *id)
{
    propose("m1", id, CATEGORY("resolution"));
    approve("m2..m6", id);
}

static void add_rival(const char *author, const char *id, const char *main_id, const char *fields)
{
    propose(author, id, RIVAL_OF("%s") "%s", main_id, fields);
    approve("m2..m6", id);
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

/* The discussion lasts two weeks. A change keeps it open for another week, up to three. */
CLAUSE(D2)
{
    found();
    open_discussion("calm");
    open_discussion("changed");
    open_discussion("contested");
    wait_for(10 * DAY);
    act("m1", "proposal.revise", "{'id':'changed','body':'Better'}");
    add_rival("m7", "first", "contested", "");
    wait_for(4 * DAY + 1);
    expect_status("calm", "voting at vote");
    expect_status("changed", "submitted at discussion");
    wait_for(2 * DAY);
    add_rival("m8", "second", "contested", "");
    wait_for(DAY);
    expect_status("changed", "voting at vote"); /* on day 17 */
    expect_status("contested", "submitted at discussion");
    wait_for(4 * DAY);
    expect_status("contested", "voting at vote"); /* on day 21, not 23 */
}

/* Rival options with five sponsors join the ballot, and the winner is the resolution. */
CLAUSE(D3)
{
    found();
    propose("m1", "idea", CATEGORY("resolution") DELEGATE("m1"));
    approve("m2..m6", "idea");
    add_rival("m7", "rival", "idea", DELEGATE("m7"));
    propose("m8", "lonely", RIVAL_OF("idea"));
    approve("m2..m5", "lonely");
    REFUSED("attached_locks", act("m1", "proposal.withdraw", "{'id':'idea'}"));
    wait_for(14 * DAY + 1);
    REFUSED("attached_not_now", propose("m9", "late", RIVAL_OF("idea")));
    REFUSED("option_unknown", vote("m8", "['lonely']", "idea"));

    vote("m1..m6", "['idea','rival','none']", "idea");
    vote("m7..m13", "['rival','idea','none']", "idea");
    wait_for_count("idea");
    expect_result("idea", "passed: rival");
    expect_status("rival", "accepted");
    expect_status("idea", "rejected");
    expect_status("lonely", "withdrawn");
    expect_holders("delegates", "m7");
}

/* Rankings are counted by Schulze's method, with "none of the above". */
CLAUSE(D4)
{
    found();
    open_discussion("a");
    add_rival("m7", "b", "a", "");
    add_rival("m8", "c", "a", "");
    open_discussion("unwanted");
    wait_for(14 * DAY + 1);
    vote("m1..m9", "['a','b','c','none']", "a");
    vote("m10..m16", "['b','c','a','none']", "a");
    vote("m17..m20", "['c','a','b','none']", "a");
    vote("m21 ada secretary", "['c','b','a','none']", "a");
    vote("m1..m10", "['unwanted','none']", "unwanted");
    vote("m11..m21", "['none','unwanted']", "unwanted");
    wait_for_count("a"); /* b beats c 16:7, c beats a 14:9, and the weakest is a over b 13:10 */
    expect_result("a", "passed: b");
    expect_status("b", "accepted");
    expect_status("unwanted", "rejected");
}

/* An option that changes a foundation document needs 3 to 1, and the others a majority. */
CLAUSE(D6)
{
    found();
    open_discussion("keep");
    propose("m7", "short", MAIN("keep") TRACK("rival-foundation"));
    approve("m2..m6", "short");
    open_discussion("stay");
    propose("m7", "enough", MAIN("stay") TRACK("rival-foundation"));
    approve("m2..m6", "enough");
    wait_for(14 * DAY + 1);
    vote("m1..m14", "['short','keep','none']", "keep");
    vote("m15..m19", "['none','keep','short']", "keep"); /* both have 14:5 */
    vote("m1..m15", "['enough','stay','none']", "stay");
    vote("m16..m20", "['none','stay','enough']", "stay"); /* both have 15:5 */
    wait_for_count("keep");
    expect_result("keep", "passed: keep");
    expect_status("short", "rejected");
    expect_result("stay", "passed: enough");
}

/* The Leader has a casting vote, but only among the tied options. */
CLAUSE(D8)
{
    found();
    open_discussion("a");
    add_rival("m7", "b", "a", "");
    add_rival("m8", "c", "a", "");
    wait_for(14 * DAY + 1);
    vote("m1..m5", "['a','b','c','none']", "a");
    vote("m6..m10", "['b','a','c','none']", "a");
    wait_for_count("a");
    wait_for(1);
    expect_status("a", "voting at casting-vote");
    REFUSED("member_not_on_roll", vote("m1", "['a']", "a"));
    REFUSED("option_unknown", vote("ada", "['c']", "a"));
    vote("ada", "['b']", "a");
    wait_for_count("a");
    expect_status("b", "accepted");
    expect_status("a", "rejected");
}

/* The Leader's term is one year. The election starts by itself, six weeks before its end. */
CLAUSE(D9)
{
    found();
    wait_for(322 * DAY);
    REFUSED("proposal_unknown", propose("m1", "early", STANDS));
    wait_for(DAY + 1);
    expect_status(ELECTION, "submitted at nominations");
    propose("m1", "m1-stands", STANDS);
    propose("m2", "m2-stands", STANDS ABOUT("m2"));
    REFUSED("effect_member_unused", propose("m3", "other", STANDS ABOUT("m4")));
    propose("ada", "ada-stands", STANDS);
    wait_for(7 * DAY + 1);
    REFUSED("attached_not_now", propose("m3", "late", STANDS));
    act("m2", "proposal.withdraw", "{'id':'m2-stands'}");
    wait_for(21 * DAY + 1);

    REFUSED("option_unknown", vote("m2", "['m2']", ELECTION));
    vote("m1..m12", "['m1','ada','none']", ELECTION);
    vote("m13..m21", "['ada','none','m1']", ELECTION);
    expect_holders("leader", "ada");
    wait_for_count(ELECTION);
    expect_result(ELECTION, "passed: m1");
    expect_holders("leader", "m1");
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
    vote("m1..m11", "['override','none']", "override");
    vote("m12..m21", "['none','override']", "override");
    wait_for_count("override");
    expect_holders("delegates", "");

    propose("m1", "recall", TRACK("recall") ABOUT("ada"));
    bring_to_vote("recall");
    REFUSED("poll_binding", act("ada", "poll.cancel", "{'id':'recall-vote','reason':'No'}"));
    decide("recall", "m1..m11", "m12..m21");
    expect_holders("leader", "");
    REFUSED("power_missing", act("ada", "group.add", "{'group':'delegates','members':['m9']}"));
}

/* The Secretary runs votes, and has no other power alone. */
CLAUSE(D12)
{
    found();
    expect_member("secretary", "powers", "['depart','polls','recover']");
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
    hide("policies.schulze", "secret");
    found();
    open_discussion("idea");
    add_rival("m7", "rival", "idea", "");
    wait_for(14 * DAY + 1);
    vote_hidden("m1..m3", "['rival','idea','none']", "idea");
    vote_hidden("m4", "['idea','none','rival']", "idea");
    expect_answer("tally", "{'poll':'idea-vote'}", "questions.0.verdict.outcome", "'hidden'");
    wait_for_opening("idea");
    expect_result("idea", "passed: rival");
    expect_status("rival", "accepted");
    expect_answer("ballot.get", "{'poll':'idea-vote','member':'m4'}", "answers", "[]");
}
