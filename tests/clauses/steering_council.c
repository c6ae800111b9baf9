/* Python's PEP 13. The core team has 30 members, of whom five are the council. */
#include "clauses/elections.h"

#define COUNCIL "ada bob cy dee eve"
#define FIRST   COUNCIL_ELECTION(1)
#define SECOND  COUNCIL_ELECTION(2)

static void found(void)
{
    admit("bob cy dee eve officer m1..m25");
    seat("core", COUNCIL " m1..m25");
    seat("council", COUNCIL);
    seat("returning-officer", "officer");
    adopt("steering-council");
}

/* Waits for the first election, which begins 35 days before the terms end. */
static void found_and_wait(void)
{
    found();
    wait_for(330 * DAY - 1);
    expect_running("council", "null");
    wait_for(1);
    expect_status(FIRST, "submitted at nominations");
}

/* The whole council votes or abstains, and a strict majority of the others passes. */
CLAUSE(P1)
{
    found();
    propose("m1", "won", CATEGORY("pep"));
    propose("m1", "tied", CATEGORY("pep"));
    propose("m1", "incomplete", CATEGORY("pep"));
    approve("m1", "won");
    approve("m1", "tied");
    approve("m1", "incomplete");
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

/* Core members nominate for two weeks, and the nominations make the ballot. */
CLAUSE(P2)
{
    found_and_wait();
    stand("m1 m2", FIRST);
    nominate_by("m3", "officer", FIRST); /* a candidate need not be in the core team */
    REFUSED("track_not_for_author", nominate_by("officer", "m4", FIRST));
    wait_for_step(FIRST);
    REFUSED("attached_not_now", stand("m5", FIRST));
    REFUSED("option_unknown", vote("m1", "['m5']", FIRST));
    vote("m1..m3", "['officer','m1']", FIRST);
    vote("m4", "['officer','m2']", FIRST);
    wait_for_count(FIRST);
    expect_result(FIRST, "passed: officer m1 m2");
}

/* Voters approve any candidates, and the top five win. The sixth lacks one approval. */
CLAUSE(P3)
{
    found_and_wait();
    stand("ada bob cy m1 m2 m3", FIRST);
    wait_for_step(FIRST);
    vote("m1..m9", "['m1','m2','m3']", FIRST);
    vote("m10..m14", "['m1','m2','ada','bob','cy']", FIRST);
    vote("m15..m19", "['m1','ada','bob']", FIRST);
    vote("m20..m22", "['ada','cy']", FIRST);
    REFUSED("member_not_on_roll", vote("officer", "['cy']", FIRST));
    wait_for_count(FIRST); /* m1 19, m2 14, ada 13, bob 10, m3 9, cy 8 */
    expect_result(FIRST, "passed: m1 m2 ada bob m3");
    expect_election(FIRST, "seated", "['m1','m2','ada','bob','m3']");
}

/* The officer enters how a tie for the last seat was resolved, and can change nothing else. */
CLAUSE(P5)
{
    found_and_wait();
    stand("m1..m7", FIRST);
    wait_for_step(FIRST);
    vote("m1..m3", "['m1','m2','m3','m4']", FIRST);
    vote("m4 m5", "['m5','m6']", FIRST);
    vote("m6", "['m7']", FIRST);
    wait_for_count(FIRST); /* m1 to m4 have 3, m5 and m6 2, and m7 1 */
    wait_for(1);
    expect_status(FIRST, "voting at tie");
    REFUSED("member_not_on_roll", vote("m5", "['m5']", FIRST));
    REFUSED("option_unknown", vote("officer", "['m7']", FIRST));
    vote("officer", "['m6']", FIRST);
    wait_for_count(FIRST);
    wait_for(3 * DAY);
    expect_holders("council", "m1 m2 m3 m4 m6");
}

/* At most two members of the council have one employer. The third is skipped for the sixth. */
CLAUSE(P6)
{
    found_and_wait();
    affiliate("m1 m7", "Acme Corp");
    affiliate("m2", "ACME CORP");
    affiliate("m3", "acmecorp");
    stand("m1..m6", FIRST);
    wait_for_step(FIRST);
    vote("m1", "['m1']", FIRST);
    vote("m2", "['m1','m2']", FIRST);
    vote("m3", "['m1','m2','m3']", FIRST);
    vote("m4", "['m1','m2','m3','m4']", FIRST);
    vote("m5", "['m1','m2','m3','m4','m5']", FIRST);
    vote("m6", "['m1','m2','m3','m4','m5','m6']", FIRST);
    wait_for_count(FIRST); /* from m1 with 6 down to m6 with 1 */
    expect_election(FIRST, "skipped", "['m3']");
    wait_for(8 * DAY);
    expect_holders("council", "m1 m2 m4 m5 m6");

    resign("m6", "council");
    REFUSED("group_cap_reached", propose("m1", "third", TRACK("vacancy") ABOUT("m7")));
}

/* The winners take office when the terms end. The council fills a vacancy for the rest of one. */
CLAUSE(P7)
{
    found_and_wait();
    stand("ada m1..m4", FIRST);
    wait_for_step(FIRST);
    vote("m1..m9", "['ada','m1','m2','m3','m4']", FIRST);
    wait_for_count(FIRST);
    expect_holders("council", COUNCIL);
    wait_for(7 * DAY);
    expect_holders("council", "ada m1..m4");
    comment("m9", "comment", FIRST);
    REFUSED("power_missing", act("bob", "comment.hide", "{'comment':1,'reason':'Rude'}"));

    wait_for(100 * DAY);
    resign("m4", "council");
    expect_running("council", "null"); /* four can still vote */
    propose("ada", "vacancy", TRACK("vacancy") ABOUT("m5"));
    decide("vacancy", "ada m1..m3", "");
    expect_holders("council", "ada m1 m2 m3 m5");
    wait_for((330 - 107) * DAY);
    expect_election(SECOND, "seats", "5"); /* also that of m5 */
}

/* An inactive core member has no vote, and returns at will. */
CLAUSE(P11)
{
    found();
    act("m1", "group.pause", "{'group':'core'}");
    REFUSED("power_missing", register_applicant("m1", "fay"));
    propose("m2", "before", AMENDMENT, amended("", "title", "'New'"));
    act("m1", "group.return", "{'group':'core'}");
    REFUSED("member_not_on_roll", vote("m1", "yes", "before"));
    wait_for_count("before");
    propose("m2", "after", AMENDMENT, amended("", "title", "'Newer'"));
    vote("m1", "yes", "after");
    REFUSED("group_no_pause", act("ada", "group.pause", "{'group':'council'}"));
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
    REFUSED("track_without_managers", reject("bob", "enough"));
    decide("enough", "m1..m20", "m21..m25 " COUNCIL);
    expect_holders("council", "bob cy dee eve");
}

static void sponsor(const char *candidate)
{
    register_applicant("m1", candidate);
    propose("m1", candidate, TRACK("new-member") ABOUT("%s"), candidate);
}

/* A new core member needs two thirds of the votes, and no veto of the council. */
CLAUSE(P10)
{
    found();
    sponsor("fay");
    vote_with("ada bob", "'a':'no','veto':true", "fay"); /* a minority of the council */
    decide("fay", "m1..m20", "m21..m25 cy dee eve");
    expect_result("fay", "passed 20/30");
    expect_member("fay", "groups", "['core']");

    sponsor("gus");
    decide("gus", "m1..m19", "m20..m24 " COUNCIL);
    expect_result("gus", "failed 19/29");

    sponsor("hal");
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
    found_and_wait();
    stand("ada bob m1..m4", FIRST);
    wait_for_step(FIRST);
    vote_hidden("m1 m2", "['m1','m2','m3','m4','bob']", FIRST);
    vote_hidden("m3 m4", "['m1']", FIRST);
    vote_hidden("m5", "['ada']", FIRST);
    REFUSED("ballot_not_hidden", vote("m6", "['ada']", FIRST));
    wait_for_opening(FIRST); /* m1 4, bob and m2 to m4 2, ada 1 */
    expect_answer("ballot.get", "{'poll':'" FIRST "-vote','member':'m5'}", "answers", "[]");
    wait_for(7 * DAY);
    expect_holders("council", "bob m1..m4");
}
