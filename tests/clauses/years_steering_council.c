/* Two years under the template `steering-council`, with twelve core members and no council yet. */
#include "clauses/elections.h"

#define CORE "ada bob cy dee eve m1..m7"

static uint64_t start_ms;

static void wait_until_day(unsigned day)
{
    stage_run_until(start_ms + day * DAY);
}

/* Only four stand at first, so the election is repeated for the fifth seat. */
static void elect_the_first_council(void)
{
    expect_election(COUNCIL_ELECTION(1), "seats", "5");
    expect_todo("m7", "discuss", COUNCIL_ELECTION(1));
    affiliate("ada bob cy", "Acme");
    affiliate("dee", "Initech");
    stand("ada bob dee eve", COUNCIL_ELECTION(1));
    wait_for_step(COUNCIL_ELECTION(1));
    expect_todo("m7", "vote", COUNCIL_ELECTION(1) "-vote");
    vote(CORE, "['ada','bob','dee','eve']", COUNCIL_ELECTION(1));
    wait_for_count(COUNCIL_ELECTION(1)); /* day 28 */
    expect_holders("council", "ada bob dee eve");

    wait_for(5);
    expect_election(COUNCIL_ELECTION(2), "seats", "1");
    REFUSED("election_has_seat", stand("ada", COUNCIL_ELECTION(2)));
    stand("cy m1", COUNCIL_ELECTION(2));
    wait_for_step(COUNCIL_ELECTION(2));
    vote("ada bob cy m2..m4", "['cy']", COUNCIL_ELECTION(2));
    vote("m1 m5", "['m1']", COUNCIL_ELECTION(2));
    wait_for_count(COUNCIL_ELECTION(2)); /* day 56; cy would be the third from Acme */
    expect_holders("council", "ada bob dee eve m1");
    expect_status("cy." COUNCIL_ELECTION(2), "rejected");
    wait_for(DAY);
    expect_running("council", "null");
}

static void do_the_work_of_a_year(void)
{
    propose("hal", "pep-1", CATEGORY("pep"));
    approve("m2", "pep-1");
    wait_for(14 * DAY + 1);
    decide("pep-1", "ada bob dee", "eve m1");
    expect_status("pep-1", "accepted");

    register_applicant("m2", "fay");
    propose("m2", "fay", TRACK("new-member") ABOUT("fay"));
    act("m7", "group.pause", "{'group':'core'}");
    decide("fay", CORE, ""); /* the roll of the open poll still has m7 */
    expect_member("fay", "groups", "['core']");
    expect_member("m7", "inactive_in", "['core']");

    propose("ada", "staff",
            TRACK("staff") EFFECTS("{'group.add':{'group':'operators','members':['fay']}}"));
    decide("staff", "ada bob dee eve m1", "");
    expect_holders("operators", "fay");
}

/* Acme hires dee, which breaks the cap and unseats nobody. She then makes way. */
static void follow_a_change_of_employer(void)
{
    affiliate("dee", "ACME");
    expect_answer("group.get", "{'group':'council'}", "over_cap", "true");
    expect_answer("notice.list", "{'recent':true}", "items.0.kind", "'cap'");
    resign("dee", "council");
    expect_answer("group.get", "{'group':'council'}", "over_cap", "false");
    propose("ada", "vacancy", TRACK("vacancy") ABOUT("m2"));
    decide("vacancy", "ada bob eve m1", "");
    expect_holders("council", "ada bob eve m1 m2");

    propose("m3", "employer",
            TRACK("affiliation") EFFECTS("{'member.affiliate':{'id':'m4','affiliation':'Acme'}}"));
    decide("employer", "m1..m3 m5", "m4");
    expect_member("m4", "affiliation", "'Acme'");
}

/* Four terms end on day 393, and the fifth 28 days later. One election is for all five. */
static void elect_the_second_council(void)
{
    wait_until_day(357);
    expect_running("council", "null");
    wait_until_day(359);
    expect_election(COUNCIL_ELECTION(3), "seats", "5");
    act("m7", "group.return", "{'group':'core'}");
    stand("ada m1 m3 m5 m6 fay", COUNCIL_ELECTION(3));
    wait_for_step(COUNCIL_ELECTION(3));
    vote("m1..m7", "['ada','m1','m3','m5']", COUNCIL_ELECTION(3));
    vote("ada bob", "['m6','fay']", COUNCIL_ELECTION(3));
    wait_for_count(COUNCIL_ELECTION(3));
    wait_for(1);
    vote("hal", "['fay']", COUNCIL_ELECTION(3)); /* the lot */
    wait_for_count(COUNCIL_ELECTION(3));
    wait_until_day(392);
    expect_holders("council", "ada bob eve m1 m2");
    wait_until_day(394);
    expect_holders("council", "ada m1 m3 m5 fay");
}

static void go_through_a_crisis(void)
{
    propose("ada", "eject", TRACK("eject") ABOUT("m6"));
    decide("eject", "ada m1 m3 m5", "fay");
    propose("m6", "recall", TRACK("recall") ABOUT("ada"));
    approve("m7", "recall");
    decide("recall", "m4..m7", "ada bob cy");
    expect_result("recall", "failed 4/7");
    wait_for(15 * DAY);
    expect_member("m6", "status", "'retired'");

    propose("m7", "dissolve", TRACK("dissolve"));
    approve("m4", "dissolve");
    decide("dissolve", "bob cy dee eve m2 m4 m7", "ada m1 m3");
    wait_for(2);
    expect_holders("council", "");
    expect_election(COUNCIL_ELECTION(4), "seats", "5");
    wait_for_step(COUNCIL_ELECTION(4)); /* nobody stands */
    expect_status(COUNCIL_ELECTION(4), "rejected");

    wait_for(5);
    stand("bob eve m2 m7 fay", COUNCIL_ELECTION(5));
    wait_for_step(COUNCIL_ELECTION(5));
    vote("bob eve m2 m7 fay", "['bob','eve','m2','m7','fay']", COUNCIL_ELECTION(5));
    wait_for_count(COUNCIL_ELECTION(5));
    expect_holders("council", "bob eve m2 m7 fay");
}

STORY(steering_council)
{
    admit("bob cy dee eve hal m1..m7");
    seat("core", CORE);
    seat("returning-officer", "hal");
    start_ms = time_in(0);
    adopt("steering-council");
    elect_the_first_council();
    do_the_work_of_a_year();
    follow_a_change_of_employer();
    elect_the_second_council();
    wait_until_day(500);
    go_through_a_crisis();

    propose("eve", "cap", AMENDMENT, amended("groups.council", "cap", "1"));
    decide("cap", "bob cy dee eve m1..m5", "ada");
    wait_until_day(730);
    expect_answer("group.get", "{'group':'council'}", "most_alike", "1");
    expect_holders("council", "bob eve m2 m7 fay");
    expect_running("council", "null");
}
