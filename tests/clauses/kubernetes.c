/* The Kubernetes Steering Committee. Three of its seven terms end after a year, four after two. */
#include "clauses/elections.h"

#define ELECTION "election.steering.1"
#define VOTERS   "m1..m9"

static void found(void)
{
    admit("bob cy dee eve fay gus officer " VOTERS);
    seat_for("steering", "ada bob cy", YEAR);
    seat_for("steering", "dee eve fay gus", 2 * YEAR);
    seat("election-officers", "officer");
    adopt("kubernetes");
}

/* Lists the voters, and waits for the first election. m7, m8 and m9 have three employers. */
static void begin_election(void)
{
    act("officer", "group.add",
        "{'group':'voters','members':['m1','m2','m3','m4','m5','m6','m7','m8','m9']}");
    affiliate("m7", "Seven");
    affiliate("m8", "Eight");
    affiliate("m9", "Nine");
    wait_for(YEAR - 56 * DAY + 10);
    expect_status(ELECTION, "submitted at nominations");
}

/* A member stands in an election, under a proposal that has the member's id. */
static void run_for(const char *member)
{
    propose(member, member, TRACK("nominate") ABOUT("%s") MAIN(ELECTION), member);
}

/* Nominates these members, has three others endorse each, and waits until the vote opens. */
static void bring_to_vote(const char *candidates)
{
    answer_foreach (name, stage_names(candidates), "") {
        run_for(answer_text(name, ""));
        approve("m7 m8 m9", answer_text(name, ""));
    }
    wait_for(21 * DAY);
}

/* A decision needs a majority of the seven seats, also if some are vacant. */
CLAUSE(K1)
{
    found();
    resign("fay", "steering");
    resign("gus", "steering");
    propose("ada", "three", CATEGORY("decision"));
    decide("three", "ada bob cy", "");
    expect_status("three", "rejected");
    propose("ada", "four", CATEGORY("decision"));
    decide("four", "ada bob cy dee", "eve");
    expect_status("four", "accepted");
}

/* A vote in a meeting needs five who are present, and a majority of them. */
CLAUSE(K2)
{
    found();
    act("ada", "meeting.call",
        "{'id':'weekly','title':'Weekly','at':%llu,'for_ms':3600000,'group':'steering'}",
        time_in(3 * DAY));
    propose("ada", "a", CATEGORY("meeting"));
    wait_for(3 * DAY - 1);
    expect_status("a", "submitted at vote");
    wait_for(10);
    decide("a", "ada bob cy dee", "");
    expect_status("a", "submitted at vote, stuck: no_quorum");

    act("dee", "meeting.attend", "{'id':'weekly'}");
    act("eve", "meeting.attend", "{'id':'weekly'}");
    act("ada", "proposal.repeat", "{'id':'a'}");
    wait_for(10);
    decide("a", "ada bob cy", ""); /* three of the five who are present */
    expect_status("a", "accepted");
}

/* No confidence needs a second and six of the seven, and removes the member at once. */
CLAUSE(K3)
{
    found();
    propose("bob", "five", TRACK("no-confidence") ABOUT("ada"));
    REFUSED("review_group", approve("m1", "five"));
    expect_status("five", "submitted at second");
    approve("cy", "five");
    decide("five", "bob cy dee eve fay", "");
    expect_status("five", "rejected");

    propose("bob", "six", TRACK("no-confidence") ABOUT("ada"));
    approve("cy", "six");
    decide("six", "bob cy dee eve fay gus", "ada");
    expect_result("six", "passed 6/7");
    expect_holders("steering", "bob cy dee eve fay gus");
}

/* A change of the charter passes after four silent weeks. After an objection it needs 3/4. */
CLAUSE(K4)
{
    found();
    propose("ada", "quiet", AMENDMENT, amended("", "title", "'Second'"));
    approve("ada", "quiet"); /* as its sponsor */
    wait_for(28 * DAY - 1);
    expect_status("quiet", "submitted at silence");
    wait_for(10);
    expect_status("quiet", "accepted");
    expect_answer("constitution.get", "{}", "file.title", "'Second'");

    propose("ada", "five", AMENDMENT, amended("", "title", "'Third'"));
    approve("ada", "five");
    object_to("gus", "five");
    decide("five", "ada bob cy dee eve", "fay gus");
    expect_status("five", "rejected");
    propose("ada", "six", AMENDMENT, amended("", "title", "'Third'"));
    approve("ada", "six");
    object_to("gus", "six");
    decide("six", "ada bob cy dee eve fay", "gus");
    expect_answer("constitution.get", "{}", "file.title", "'Third'");
}

/* The voters are those on a list, which the election officers renew each year. */
CLAUSE(K5)
{
    found();
    begin_election();
    REFUSED("power_missing", act("ada", "group.add", "{'group':'voters','members':['ada']}"));
    act("officer", "group.remove", "{'group':'voters','members':['m1']}");
    act("officer", "group.add", "{'group':'voters','members':['gus']}");
    bring_to_vote("ada bob cy m2");
    vote("gus m2", "['ada','bob','cy']", ELECTION);
    REFUSED("member_not_on_roll", vote("m1", "['ada','bob']", ELECTION));
    REFUSED("member_not_on_roll", vote("ada", "['ada','bob']", ELECTION));
}

/* A candidate needs endorsers from three employers. */
CLAUSE(K6)
{
    found();
    begin_election();
    affiliate("m6", "Seven");
    run_for("ada");
    run_for("bob");
    run_for("cy");
    approve("m7 m8 m9", "ada");
    approve("m7 m8 m9", "cy");
    approve("m6 m7 m8", "bob"); /* three endorsers, but two employers */
    REFUSED("review_group", approve("dee", "bob"));
    wait_for(21 * DAY + MOMENT);
    expect_election(ELECTION, "seated", "['ada','cy']"); /* unopposed, for three seats */
}

/* A Condorcet method fills several seats. cy has the most first preferences, but loses each pair.
 */
CLAUSE(K7)
{
    found();
    begin_election();
    bring_to_vote("cy m1 ada bob");
    vote("m1..m4", "['cy','ada','bob','m1']", ELECTION);
    vote("m5..m7", "['bob','ada','m1','cy']", ELECTION);
    vote("m8..m9", "['m1','ada','bob','cy']", ELECTION);
    REFUSED("option_twice", vote("m1", "['cy','cy']", ELECTION));
    wait_for_count(ELECTION); /* ada beats bob 6:3, both beat m1 7:2, and all beat cy 5:4 */
    expect_result(ELECTION, "passed: ada bob m1");
}

/* Votes stay private. */
CLAUSE(K8)
{
    hide("policies.condorcet", "secret");
    found();
    begin_election();
    bring_to_vote("cy m1 ada bob");
    vote_hidden("m1 m2", "['ada','bob','cy','m1']", ELECTION);
    vote_hidden("m3", "['m1','cy','bob','ada']", ELECTION);
    wait_for_opening(ELECTION); /* the first ranking wins each pair 2:1 */
    expect_result(ELECTION, "passed: ada bob cy");
    expect_answer("ballot.get", "{'poll':'" ELECTION "-vote','member':'m3'}", "answers", "[]");
}

/* At most a third, which is two of the seven, work for one company. */
CLAUSE(K9)
{
    found();
    affiliate("dee m1 m2", "Acme");
    begin_election();
    bring_to_vote("m1 m2 m3 m4");
    vote(VOTERS, "['m1','m2','m3','m4']", ELECTION);
    wait_for(35 * DAY);
    expect_holders("steering", "dee eve fay gus m1 m3 m4"); /* m2 would be the third */
}

/* Terms last two years, and are staggered. */
CLAUSE(K10)
{
    const uint64_t start = time_in(0);
    found();
    begin_election();
    REFUSED("election_has_seat", run_for("dee"));
    bring_to_vote("ada bob m1 m2");
    vote(VOTERS, "['ada','m1','m2','bob']", ELECTION);

    wait_for(start + YEAR - time_in(0));
    expect_holders("steering", "ada bob cy dee eve fay gus");
    wait_for(1);
    expect_holders("steering", "ada m1 m2 dee eve fay gus");
    wait_for(YEAR); /* nobody stands in the next elections */
    expect_holders("steering", "ada m1 m2");
    wait_for(YEAR - 1);
    expect_holders("steering", "ada m1 m2");
    wait_for(1);
    expect_holders("steering", "");
}
