/* The Kubernetes Steering Committee. Three of its seven terms end after a year, four after two. */
#include "clauses/scenario.h"

#define YEAR (365 * DAY)

static void found(void)
{
    admit("bob cy dee eve fay gus officer m1..m9");
    seat_for("steering", "ada bob cy", YEAR);
    seat_for("steering", "dee eve fay gus", 2 * YEAR);
    seat("election-officers", "officer");
    adopt("kubernetes");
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
    expect_result("five", "failed 5/7");

    propose("bob", "six", TRACK("no-confidence") ABOUT("ada"));
    approve("cy", "six");
    decide("six", "bob cy dee eve fay gus", "ada");
    expect_result("six", "passed 6/7");
    expect_holders("steering", "bob cy dee eve fay gus");
}

/* The voters are those on a list, which the election officers renew each year. */
CLAUSE(K5)
{
    found();
    act("officer", "group.add", "{'group':'voters','members':['m1','m2']}");
    REFUSED("power_missing", act("ada", "group.add", "{'group':'voters','members':['m3']}"));
    open_election("officer", "first", "voters", "condorcet", "ada bob", 1);
    vote("m1 m2", "['ada','bob']", "first");
    REFUSED("member_not_on_roll", vote("m3", "['ada','bob']", "first"));

    wait_for(YEAR);
    act("officer", "group.remove", "{'group':'voters','all':true}");
    act("officer", "group.add", "{'group':'voters','members':['m2','m3']}");
    open_election("officer", "second", "voters", "condorcet", "dee eve", 1);
    vote("m2 m3", "['dee','eve']", "second");
    REFUSED("member_not_on_roll", vote("m1", "['dee','eve']", "second"));
}

/* A Condorcet method fills several seats. cy has the most first preferences, but loses each pair.
 */
CLAUSE(K7)
{
    found();
    act("officer", "group.add",
        "{'group':'voters','members':['m1','m2','m3','m4','m5','m6','m7','m8','m9']}");
    open_election("officer", "election", "voters", "condorcet", "cy m1 ada bob", 3);
    vote("m1..m4", "['cy','ada','bob','m1']", "election");
    vote("m5..m7", "['bob','ada','m1','cy']", "election");
    vote("m8..m9", "['m1','ada','bob','cy']", "election");
    REFUSED("option_twice", vote("m1", "['cy','cy']", "election"));
    wait_for_count("election"); /* ada beats bob 6:3, both beat m1 7:2, and all beat cy 5:4 */
    expect_result("election", "passed: ada bob m1");
}

static void elect(const char *member)
{
    propose("officer", member, TRACK("seat") ABOUT("%s"), member);
    decide(member, "officer", "");
}

/* Terms last two years, and are staggered. */
CLAUSE(K10)
{
    const uint64_t start = time_in(0);
    found();
    REFUSED("group_no_open_seat", propose("officer", "early", TRACK("seat") ABOUT("m1")));
    wait_for(330 * DAY);
    REFUSED("group_term_runs", propose("officer", "early", TRACK("seat") ABOUT("dee")));
    elect("ada");
    elect("m1");

    wait_for(start + YEAR - time_in(0));
    expect_holders("steering", "ada bob cy dee eve fay gus");
    wait_for(1);
    expect_holders("steering", "ada m1 dee eve fay gus");
    wait_for(YEAR);
    expect_holders("steering", "ada m1");
    wait_for(YEAR - 1);
    expect_holders("steering", "ada m1");
    wait_for(1);
    expect_holders("steering", "");
}

/* Votes stay private. */
CLAUSE(K8)
{
    hide("policies.condorcet", "secret");
    found();
    act("officer", "group.add", "{'group':'voters','members':['m1','m2','m3']}");
    open_election("officer", "election", "voters", "condorcet", "cy ada bob", 2);
    vote_hidden("m1 m2", "['ada','bob','cy']", "election");
    vote_hidden("m3", "['cy','bob','ada']", "election");
    wait_for_opening("election"); /* ada beats both 2:1, and bob beats cy 2:1 */
    expect_result("election", "passed: ada bob");
    expect_answer("ballot.get", "{'poll':'election','member':'m3'}", "answers", "[]");
}
