/* Python's PEP 13. The core team has 30 members, of whom five are the council. */
#include "clauses/scenario.h"

#define COUNCIL "ada bob cy dee eve"

static void found(void)
{
    admit("bob cy dee eve officer m1..m25");
    seat("core", COUNCIL " m1..m25");
    seat("council", COUNCIL);
    seat("returning-officer", "officer");
    adopt("python");
}

/* The whole council votes or abstains, and a strict majority of the others passes. */
CLAUSE(P1)
{
    found();
    propose("m1", "won", CATEGORY("pep"));
    propose("m1", "tied", CATEGORY("pep"));
    propose("m1", "incomplete", CATEGORY("pep"));
    wait_for(14 * DAY + 1);
    REFUSED("member_not_on_roll", vote("m1", "yes", "won"));
    vote("ada bob", "yes", "won");
    vote("cy", "no", "won");
    vote("dee eve", "abstain", "won");
    vote("ada bob cy dee", "yes", "incomplete");
    vote("eve", "abstain", "tied");
    decide("tied", "ada bob", "cy dee");
    expect_result("won", "passed 2/3");
    expect_result("tied", "failed 2/4");
    expect_result("incomplete", "no_quorum 4/4");
}

/* Voters approve any candidates, and the top five win. The sixth lacks one approval. */
CLAUSE(P3)
{
    found();
    open_election("officer", "election", "core", "election", "ada bob cy m1 m2 m3", 5);
    vote("m1..m9", "['m1','m2','m3']", "election");
    vote("m10..m14", "['m1','m2','ada','bob','cy']", "election");
    vote("m15..m19", "['m1','ada','bob']", "election");
    vote("m20..m22", "['ada','cy']", "election");
    REFUSED("member_not_on_roll", vote("officer", "['cy']", "election"));
    wait_for_count("election"); /* m1 19, m2 14, ada 13, bob 10, m3 9, cy 8 */
    expect_result("election", "passed: m1 m2 ada bob m3");

    propose("officer", "slate",
            EFFECTS("{'group.remove':{'group':'council','all':true}},"
                    "{'group.add':{'group':'council','members':['m1','m2','ada','bob','m3']}}"));
    decide("slate", "m1..m25", "");
    expect_holders("council", "m1 m2 ada bob m3");
}

/* Two thirds of the council eject a member: 4 to 1, but not 3 to 2. */
CLAUSE(P8)
{
    found();
    REFUSED("power_only_by_effect", act("ada", "member.update", "{'id':'m1','status':'retired'}"));
    propose("ada", "eject-m1", TRACK("eject") ABOUT("m1"));
    decide("eject-m1", "ada bob cy", "dee eve");
    expect_result("eject-m1", "failed 3/5");

    propose("ada", "eject-eve", TRACK("eject") ABOUT("eve"));
    decide("eject-eve", "ada bob cy dee", "eve");
    expect_result("eject-eve", "passed 4/5");
    wait_for(28 * DAY + 1);
    expect_member("m1", "status", "'active'");
    expect_member("eve", "status", "'retired'");
    expect_holders("council", "ada bob cy dee");
}

/* No confidence needs a second within a week, and two thirds of the votes. */
CLAUSE(P9)
{
    found();
    propose("m1", "alone", TRACK("recall") ABOUT("ada"));
    wait_for(7 * DAY + 1);
    expect_status("alone", "rejected");

    propose("m1", "short", TRACK("recall") ABOUT("ada"));
    approve("m2", "short");
    decide("short", "m1..m19", "m20..m24 " COUNCIL);
    expect_result("short", "failed 19/29");

    propose("m1", "enough", TRACK("recall") ABOUT("ada"));
    approve("m2", "enough");
    REFUSED("track_without_managers",
            act("bob", "proposal.reject", "{'id':'enough','reason':'No'}"));
    decide("enough", "m1..m20", "m21..m25 " COUNCIL);
    expect_holders("council", "bob cy dee eve");
}

static void nominate(const char *candidate)
{
    register_applicant("m1", candidate);
    propose("m1", candidate, TRACK("new-member") ABOUT("%s"), candidate);
}

/* A new core member needs two thirds of the votes, and no veto of the council. */
CLAUSE(P10)
{
    found();
    nominate("fay");
    vote_with("ada bob", "'a':'no','veto':true", "fay"); /* a minority of the council */
    decide("fay", "m1..m20", "m21..m25 cy dee eve");
    expect_result("fay", "passed 20/30");
    expect_member("fay", "groups", "['core']");

    nominate("gus");
    decide("gus", "m1..m19", "m20..m24 " COUNCIL);
    expect_result("gus", "failed 19/29");

    nominate("hal");
    vote_with("ada bob cy", "'a':'no','veto':true", "hal");
    decide("hal", "m1..m25", "");
    expect_result("hal", "rejected_by_veto 25/28");
    expect_member("hal", "status", "'applicant'");
}

/* Only two thirds of the core team change the rules. */
CLAUSE(P12)
{
    found();
    REFUSED("power_only_by_effect",
            act("ada", "constitution.apply", "%s", amended("groups.council", "seats", "7")));
    REFUSED("effect_not_allowed", propose("ada", "by-council", TRACK("staff") AMENDMENT,
                                          amended("groups.council", "seats", "7")));

    propose("m1", "short", AMENDMENT, amended("groups.council", "seats", "7"));
    decide("short", COUNCIL " m1..m14", "m15..m24");
    expect_result("short", "failed 19/29");
    expect_answer("group.get", "{'group':'council'}", "seats", "5");

    propose("m1", "enough", AMENDMENT, amended("groups.council", "seats", "7"));
    decide("enough", "m1..m20", "m21..m25 " COUNCIL);
    expect_answer("group.get", "{'group':'council'}", "seats", "7");
}

/* The vote is anonymous. */
CLAUSE(P4)
{
    hide("policies.election", "secret");
    found();
    open_election("officer", "election", "core", "election", "ada bob m1", 2);
    vote_hidden("m1 m2", "['m1','bob']", "election");
    vote_hidden("m3 m4", "['m1']", "election");
    vote_hidden("m5", "['ada']", "election");
    REFUSED("ballot_not_hidden", vote("m6", "['ada']", "election"));
    wait_for_opening("election"); /* m1 4, bob 2, ada 1 */
    expect_result("election", "passed: m1 bob");
    expect_answer("ballot.get", "{'poll':'election','member':'m5'}", "answers", "[]");
}
