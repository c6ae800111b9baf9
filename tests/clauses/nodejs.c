/* The Node.js Technical Steering Committee. It has six voting members, and the regular member gus.
 * The second body is c1, c2 and c3. */
#include "clauses/elections.h"

#define VOTING   "ada bob cy dee eve fay"
#define ELECTION "election.chairperson.1"

static void found(void)
{
    admit("bob cy dee eve fay gus c1 c2 c3");
    seat("council", "c1 c2 c3");
    seat("voting", VOTING);
    seat("chairperson", "ada");
    adopt("nodejs");
}

/* bob moves something, and cy objects, so that it comes to a vote. */
static void bring_to_vote(const char *id)
{
    propose("bob", id, CATEGORY("motion"));
    wait_for(2 * DAY + 1);
    object_to("cy", id);
}

/* Regular members discuss, and only voting members vote. */
CLAUSE(N1)
{
    found();
    propose("bob", "idea", CATEGORY("motion"));
    expect_todo("gus", "discuss", "idea");
    comment("gus", "suggestion", "idea");
    wait_for(2 * DAY + 1);
    REFUSED("review_group", object_to("gus", "idea"));
    object_to("cy", "idea");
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

/* At most a quarter of the voting members have one employer: two of eight, and one of seven. */
CLAUSE(N3)
{
    found();
    act("ada gus", "member.affiliate", "{'affiliation':'Acme'}");
    REFUSED("group_cap_reached", propose("ada", "early", TRACK("make-voting") ABOUT("gus")));
    propose("ada", "seventh", TRACK("make-voting") ABOUT("c1"));
    decide("seventh", VOTING, "");
    propose("ada", "eighth", TRACK("make-voting") ABOUT("gus"));
    decide("eighth", VOTING, "");
    expect_holders("voting", VOTING " c1 gus");
}

/* Whoever misses three votes in a row becomes a regular member, until a motion undoes that. */
CLAUSE(N4)
{
    static const char *const motions[] = {"first", "second", "third"};
    found();
    for (size_t i = 0; i < 3; i++) {
        expect_member("fay", "classes", "['voting']");
        bring_to_vote(motions[i]);
        decide(motions[i], i == 1 ? "ada bob cy dee eve" : "ada bob cy dee", "");
        wait_for(7 * DAY);
    }
    expect_member("eve", "classes", "['voting']");
    expect_member("fay", "classes", "[]");
    propose("ada", "back", TRACK("make-voting") ABOUT("fay"));
    REFUSED("member_not_on_roll", vote("fay", "yes", "back"));
    decide("back", "ada bob cy", "");
    expect_member("fay", "classes", "['voting']");
}

/* The chairperson is elected for a year. */
CLAUSE(N5)
{
    const uint64_t start = time_in(0);
    found();
    wait_for(YEAR - 30 * DAY + 10);
    stand("ada bob", ELECTION);
    REFUSED("track_not_for_author", stand("gus", ELECTION));
    wait_for(7 * DAY);
    vote("bob cy dee eve", "['bob','ada']", ELECTION);
    vote("ada fay", "['ada','bob']", ELECTION);
    wait_for(start + YEAR - time_in(0));
    expect_holders("chairperson", "ada");
    wait_for(1);
    expect_holders("chairperson", "bob");
    wait_for(YEAR - 30 * DAY + 10);
    expect_status("election.chairperson.2", "submitted at nominations");
}

/* A motion passes if nobody objects, and a sole candidate needs no vote. */
CLAUSE(N6)
{
    found();
    propose("bob", "idea", CATEGORY("motion"));
    wait_for(5 * DAY);
    expect_status("idea", "submitted at consensus");
    wait_for(10);
    expect_status("idea", "accepted");
    bring_to_vote("disputed");
    expect_status("disputed", "voting at vote");

    wait_for(YEAR - 35 * DAY);
    stand("cy", ELECTION);
    wait_for(7 * DAY);
    expect_status(ELECTION, "accepted");
    expect_answer("proposal.get", "{'id':'" ELECTION "'}", "poll", "null");
    wait_for(30 * DAY);
    expect_holders("chairperson", "cy");
}

/* A yes-or-no question needs a majority of all voting members. */
CLAUSE(N7)
{
    found();
    bring_to_vote("four");
    decide("four", "ada bob cy dee", "eve fay");
    expect_result("four", "passed 4/6");

    bring_to_vote("three");
    decide("three", "ada bob cy", ""); /* unopposed, but only half of all */
    expect_result("three", "failed 3/6");
}

/* Choices are hidden while the vote is open, and public afterwards. */
CLAUSE(N9)
{
    const char *const ballot = "{'poll':'idea-vote','member':'eve'}";
    hide("policies.majority", "sealed");
    found();
    bring_to_vote("idea");
    vote_hidden("ada bob cy dee", "yes", "idea");
    vote_hidden("eve", "no", "idea");
    expect_answer("ballot.get", ballot, "answers", "[]");
    wait_for_opening("idea");
    expect_result("idea", "passed 4/6");
    expect_answer("ballot.get", ballot, "answers.0.a", "'no'");
}

/* A change of the charter also needs the approval of the second body. */
CLAUSE(N10)
{
    found();
    propose("ada", "refused", AMENDMENT, amended("", "title", "'Second'"));
    REFUSED("member_not_on_roll", vote("c1", "yes", "refused"));
    decide("refused", VOTING, "");
    wait_for(1);
    REFUSED("member_not_on_roll", vote("ada", "yes", "refused"));
    decide("refused", "c1", "c2 c3");
    expect_status("refused", "rejected");

    propose("ada", "approved", AMENDMENT, amended("", "title", "'Second'"));
    decide("approved", VOTING, "");
    wait_for(1);
    expect_answer("constitution.get", "{}", "version", "1");
    decide("approved", "c1 c2", "c3");
    expect_answer("constitution.get", "{}", "file.title", "'Second'");
}
