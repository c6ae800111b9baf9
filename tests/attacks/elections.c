/* Attacks on elections, caps and inactivity, under the template `steering-council`. */
#include "attacks/attack.h"
#include "clauses/elections.h"

#define FIRST  COUNCIL_ELECTION(1)
#define SECOND COUNCIL_ELECTION(2)

static void wait_for_first_election(void)
{
    wait_for(330 * DAY);
    expect_status(FIRST, "submitted at nominations");
}

ATTACK(stop_an_election_by_hand_or_by_a_concern)
{
    found_council();
    wait_for_first_election();
    stand("m1", FIRST);
    REFUSED("track_without_managers", reject("ada", FIRST));
    REFUSED("election_without_author", act("ada", "proposal.withdraw", "{'id':'" FIRST "'}"));
    REFUSED("election_without_author",
            act("ada", "proposal.revise", "{'id':'" FIRST "','title':'Off'}"));
    REFUSED("election_without_author",
            act("ada", "proposal.transfer", "{'id':'" FIRST "','to':'ada'}"));
    comment("ada", "concern", FIRST);
    wait_for_step(FIRST);
    expect_status(FIRST, "voting at vote");
    REFUSED("election_discussion",
            propose("ada", "a", AMENDMENT, amended("tracks.election.steps.0", "late", "'remind'")));
}

ATTACK(take_the_id_of_the_next_election_or_submit_one)
{
    found_council();
    REFUSED("election_id_reserved", propose("ada", FIRST, CATEGORY("pep")));
    REFUSED("election_id_reserved", propose("ada", "Election.council.1", CATEGORY("pep")));
    REFUSED("election_not_by_hand", propose("ada", "mine", TRACK("election")));
}

/* The holdover ends after 60 days, and the elections go on. */
ATTACK(stay_in_office_because_nobody_stands)
{
    found_council();
    wait_for((365 + 60) * DAY);
    expect_holders("council", "");
    REFUSED("group_needs_election",
            propose("m1", "a", TRACK("amend") EFFECTS(ADD("council", "ada"))));
}

/* Elections of one minute begin on the days 0, 2, 6, 14, 30, 62 and 94. */
ATTACK(flood_the_members_with_repeated_elections)
{
    write_in("tracks.election.steps.0", "at_least", "60000");
    write_in("tracks.election.steps.0", "at_most", "60000");
    seat("core", "ada");
    adopt("steering-council");
    wait_for(100 * DAY);
    expect_answer("notice.list", "{'recent':true}", "items.0.proposal",
                  "'" COUNCIL_ELECTION(7) "'");
}

/* The elections on the days 0, 2, 6, 14, 30 and 62 seat nobody, so the next is due on day 94. The
 * amendment is enacted before that day, and must not have to wait for it. */
ATTACK(delay_a_mended_election_by_earlier_failures)
{
    write_in("tracks.election.steps.0", "at_least", "60000");
    write_in("tracks.election.steps.0", "at_most", "60000");
    admit("bob");
    seat("core", "ada bob");
    adopt("steering-council");
    wait_for(63 * DAY);
    propose("ada", "a", AMENDMENT, amended("tracks.election.steps.0", "at_most", "86400000"));
    decide("a", "ada bob", "");
    wait_for(1);
    expect_answer("notice.list", "{'recent':true}", "items.0.proposal",
                  "'" COUNCIL_ELECTION(7) "'");
}

/* The cap counts the affiliations that the voters saw. */
ATTACK(change_ones_employer_to_keep_a_winner_out_or_to_get_in)
{
    found_council();
    wait_for_first_election();
    affiliate("m3", "Acme");
    affiliate("m4..m6", "Initech");
    stand("m1..m6", FIRST);
    wait_for_step(FIRST);
    vote("m1 m2", "['m1','m2','m4','m5','m6']", FIRST);
    vote("m3", "['m1','m2','m4','m5']", FIRST);
    vote("m4", "['m3']", FIRST);
    affiliate("m1 m2", "Acme");
    affiliate("m6", "");
    wait_for_count(FIRST);
    expect_election(FIRST, "skipped", "['m6']");
    wait_for(7 * DAY);
    expect_holders("council", "m1..m5");
    expect_answer("group.get", "{'group':'council'}", "over_cap", "true");
}

ATTACK(undo_a_corrected_affiliation_or_change_it_without_end)
{
    found_council();
    REFUSED("affiliation_of_other",
            act("ada", "member.affiliate", "{'id':'m1','affiliation':'A'}"));
    affiliate("ada bob", "Acme");
    affiliate("cy", "Acme");
    affiliate("cy", "");
    affiliate("cy", "Acme");
    REFUSED("affiliations_day_full", affiliate("cy", ""));
    expect_notices("cap", "cy, cy");

    propose("m1", "a",
            TRACK("affiliation") EFFECTS("{'member.affiliate':{'id':'dee','affiliation':'Acme'}}"));
    decide("a", "m1..m10", "dee");
    wait_for(89 * DAY);
    REFUSED("affiliation_corrected", affiliate("dee", ""));
    wait_for(DAY);
    affiliate("dee", "");
}

/* Holds a vote of one day, in which all of the core team except m10 take part. */
static void vote_without_m10(const char *id)
{
    propose("m1", id,
            TRACK("affiliation") EFFECTS("{'member.affiliate':{'id':'m1','affiliation':'Acme'}}"));
    decide(id, COUNCIL " m1..m9", "");
    wait_for(1);
}

ATTACK(hold_three_quick_votes_to_make_opponents_inactive)
{
    write_in("groups.core", "inactive_after", "3");
    write_in("tracks.affiliation.steps.0", "open_for", "86400000");
    found_council();
    vote_without_m10("a");
    vote_without_m10("b");
    vote_without_m10("c");
    wait_for(25 * DAY);
    vote_without_m10("d"); /* 29 days after the first opened */
    expect_member("m10", "groups", "['core']");
    vote_without_m10("e");
    expect_member("m10", "groups", "[]");
    expect_notices("absence", "m10");
}

ATTACK(pause_to_reject_the_recall_of_ones_group)
{
    write_in("groups.council", "pause", "true");
    write_in("tracks.dissolve", "managers", "['operators']");
    seat("operators", "ada");
    found_council();
    propose("m1", "recall", TRACK("dissolve"));
    act("ada", "group.pause", "{'group':'council'}");
    REFUSED("manager_concerned", reject("ada", "recall"));
    approve("m2", "recall");
    decide("recall", "m1..m10", "");
    REFUSED("group_not_inactive", act("ada", "group.return", "{'group':'council'}"));
}

/* If the amending group cannot vote, all active members vote instead. */
ATTACK(pause_together_so_that_nobody_can_amend)
{
    admit("bob");
    seat("core", "ada");
    adopt("steering-council");
    act("ada", "group.pause", "{'group':'core'}");
    propose("bob", "a", AMENDMENT, amended("", "title", "'New'"));
    decide("a", "ada bob", "");
    expect_status("a", "accepted");
}

/* The election starts again on the amended track, unless its vote has opened. */
ATTACK(amend_the_rules_in_the_middle_of_an_election)
{
    found_council();
    wait_for(320 * DAY);
    propose("m1", "a", AMENDMENT, amended("tracks.election", "title", "'Council election'"));
    wait_for(10 * DAY);
    stand("m1", FIRST);
    decide("a", "m1..m10", "");
    wait_for(5);
    expect_status(FIRST, "withdrawn");
    expect_status("m1." FIRST, "withdrawn");

    stand("m1", SECOND);
    wait_for(DAY);
    propose("m1", "b", AMENDMENT,
            amended("tracks.election.elects", "group", "'returning-officer'"));
    vote("m1..m10", "yes", "b");
    wait_for_step(SECOND);
    vote("m1..m10", "['m1']", SECOND);
    wait_for_count(SECOND);
    wait_for(5);
    expect_status(SECOND, "accepted");
    expect_election(SECOND, "seated", "['m1']");
}

/* After an outage of two years all terms are over, and one election begins. */
ATTACK(stop_the_cluster_over_an_election_and_restore_it)
{
    seat("operators", "ada");
    found_council();
    wait_for_first_election();
    stand("m1", FIRST);
    restore("ada");
    stage.machine.time_ms += 730 * DAY;
    wait_for(1);
    expect_holders("council", "");
    expect_status(FIRST, "submitted at nominations"); /* lost ones can be made again */
    wait_for_step(FIRST);
    expect_status(FIRST, "voting at vote");
    vote("m1..m3", "['m1']", FIRST);
    wait_for_count(FIRST);
    wait_for(5);
    expect_holders("council", "m1");
    expect_election(SECOND, "seats", "4");
}
