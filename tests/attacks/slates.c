/* Attacks on the ballot of a proposal that has several votes, or that goes back before its vote. */
#include "attacks/attack.h"
#include "clauses/elections.h"

#define VOTE_STEP   "tracks.resolution.steps.2"
#define SECOND_STEP "tracks.resolution.steps.3" /* the leader's vote, named casting-vote */
#define FIRST       COUNCIL_ELECTION(1)

/* The template `debian`, in which ada has all offices. */
static void found_project(void)
{
    seat("leader", "ada");
    seat("committee", "ada");
    found_debian("m1..m8");
}

static void add_rival(const char *fields)
{
    propose("m7", "rival", MAIN("idea") TRACK("rival") "%s", fields);
    approve("m2..m6", "rival");
    wait_for(14 * DAY + 1);
}

/* The leader could stop the winning rival in a second vote, but does not vote. */
ATTACK(stay_away_from_a_second_vote_so_that_the_beaten_text_is_enacted)
{
    write_in("tracks.resolution", "managers", "['secretary']");
    write_in(VOTE_STEP, "routes", "{'passed':'casting-vote'}");
    write_in(SECOND_STEP, "policy", "'schulze'");
    write_in(SECOND_STEP, "routes", "{'no_quorum':'enact'}");
    found_project();
    open_resolution("idea");
    add_rival(EFFECTS(REMOVE("secretary", "ada")));
    vote("m1..m8", "['rival','none','idea']", "idea");
    wait_for_count("idea");
    wait_for(DAY);
    expect_status("idea", "voting at casting-vote");
    REFUSED("manager_concerned", reject("ada", "idea"));
    wait_for(7 * DAY);
    expect_status("idea", "rejected");
    expect_status("rival", "accepted");
    expect_holders("secretary", "");
}

ATTACK(be_unopposed_once_to_keep_later_rivals_off_the_ballot)
{
    write_in(VOTE_STEP, "routes", "{'passed':'enact','unopposed':'casting-vote'}");
    write_in(SECOND_STEP, "policy", "'majority'");
    write_in(SECOND_STEP, "routes", "{'failed':'discussion'}");
    found_project();
    open_resolution("idea");
    wait_for(15 * DAY);
    decide("idea", "", "ada");
    add_rival(TEXT_ONLY);
    expect_status("idea", "voting at vote");
    expect_proposal("rival", "step.option.place", "'fixed'");
}

/* Lets the vote on "idea" lack its quorum, so that its author can change its category. */
static void change_category(const char *category)
{
    wait_for_count("idea");
    act("m1", "proposal.revise", "{'id':'idea','category':'%s'}", category);
}

ATTACK(carry_a_rival_that_replaces_a_decision_into_an_easier_category)
{
    write_in("tracks.resolution", "categories", "['resolution','remark']");
    found_project();
    open_resolution("old");
    wait_for(14 * DAY + 1);
    vote("m1..m8", "['old','none']", "old");
    wait_for_count("old");
    open_resolution("idea");
    add_rival(REPLACES("old"));
    change_category("remark");
    approve("m2..m6", "idea");
    wait_for(14 * DAY + 1);
    expect_proposal("rival", "step.option.place", "'left_out'");
}

ATTACK(carry_a_rival_to_a_track_that_takes_none)
{
    found_project();
    open_resolution("idea");
    add_rival(TEXT_ONLY);
    change_category("overrule");
    expect_status("idea", "voting at vote");
    decide("idea", "ada", "");
    wait_for(5);
    expect_status("idea", "accepted");
    expect_status("rival", "withdrawn");
}

/* While this nomination exists, nobody else can nominate m2, not even m2. */
ATTACK(nominate_an_opponent_and_withdraw_that_at_the_last_moment)
{
    found_council();
    wait_for(330 * DAY);
    nominate_by("m1", "m2", FIRST);
    wait_for(13 * DAY);
    REFUSED("candidate_sponsored", act("m1", "proposal.withdraw", "{'id':'m2." FIRST "'}"));
    REFUSED("candidate_sponsored",
            act("m1", "proposal.revise", "{'id':'m2." FIRST "','member':'m1'}"));
}

/* The cap allows two, and counts the affiliations at the opening of the new ballot. */
ATTACK(join_one_employer_after_a_failed_ballot_to_pass_the_cap)
{
    write_in("tracks.election.steps.1", "routes",
             "{'passed':'enact','tied':'tie','failed':'nominations'}");
    found_council();
    wait_for(330 * DAY);
    stand("m1..m3", FIRST);
    wait_for_step(FIRST);
    wait_for_count(FIRST);
    affiliate("m1..m3", "Acme");
    wait_for_step(FIRST);
    vote("m1", "['m1','m2','m3']", FIRST);
    vote("m2", "['m1','m2']", FIRST);
    wait_for_count(FIRST);
    expect_election(FIRST, "skipped", "['m3']");
}

ATTACK(declare_the_employer_of_unopposed_winners_to_keep_one_out)
{
    write_in("tracks.election.steps.1", "routes",
             "{'passed':'enact','tied':'tie','unopposed':'enact'}");
    write_in("tracks.election.steps.3", "after", "86400000");
    found_council();
    wait_for(330 * DAY);
    affiliate("m2 m3", "Acme");
    stand("m1..m3", FIRST);
    wait_for_step(FIRST);
    wait_for(HOUR);
    affiliate("m1", "Acme");
    wait_for(DAY);
    expect_election(FIRST, "seated", "['m1','m2','m3']");
}

/* Questions and tasks usually go to a proposal's author, but an election has none. */
ATTACK(ask_and_give_tasks_about_an_election)
{
    found_council();
    wait_for(330 * DAY);
    comment("m1", "question", FIRST);
    comment("m2", "concern", FIRST);
    act("m1", "task.add", "{'on':'proposal/" FIRST "','owner':'m1','title':'Ask'}");
    expect_todo("ada", "stuck", "");
    wait_for(15 * DAY);
    expect_status(FIRST, "rejected");
    expect_todo("m1", "stuck", "");
}

/* The first vote has only yes and no, so it could not open with the rival on its ballot. */
ATTACK(add_a_rival_to_block_the_first_reading_after_a_revision)
{
    write_in("tracks", "bill",
             "{'categories':['bill'],'steps':["
             "{'name':'reading','kind':'vote','policy':'majority','open_for':86400000},"
             "{'name':'debate','kind':'discussion','at_least':86400000,'at_most':172800000,"
             "'takes':['rival']},"
             "{'name':'vote','kind':'vote','policy':'schulze','open_for':86400000}]}");
    found_project();
    propose("m1", "idea", CATEGORY("bill"));
    decide("idea", "m1..m8", "");
    propose("m7", "rival", ",'main':'idea'" TRACK("rival"));
    approve("m2..m6", "rival");
    wait_for(3 * DAY);
    expect_status("idea", "submitted at vote, stuck: no_quorum");
    act("m1", "proposal.revise", "{'id':'idea','body':'Better'}");
    expect_status("idea", "voting at reading");
    decide("idea", "m1..m8", "");
    wait_for(DAY + HOUR);
    expect_status("idea", "voting at vote");
    expect_proposal("rival", "step.option.place", "'fixed'");
}

/* An amendment keeps its turn between its two votes, but a revision gives the turn up. */
ATTACK(revise_an_amendment_between_its_votes_to_hold_up_a_motion)
{
    write_in("tracks", "change",
             "{'effects':[{'proposal.amend':{}}],'steps':["
             "{'name':'talk','kind':'discussion','at_least':86400000,'at_most':172800000},"
             "{'name':'first','kind':'vote','policy':'majority','open_for':3600000},"
             "{'name':'pause','kind':'discussion','at_least':86400000,'at_most':172800000},"
             "{'name':'second','kind':'vote','policy':'majority','open_for':3600000}]}");
    write_in("tracks", "drop",
             "{'effects':[{'proposal.move':{'to':'reject'}}],'steps':["
             "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000}]}");
    write_in("tracks.resolution.steps.1", "takes", "['rival','change','drop']");
    found_project();
    open_resolution("idea");
    propose("m7", "change", ",'main':'idea'" TRACK("change"));
    wait_for(DAY + HOUR / 2);
    decide("change", "m1..m8", "");
    propose("m8", "drop", ",'main':'idea'" TRACK("drop"));
    wait_for(HOUR);
    expect_status("drop", "submitted at vote");
    act("m7", "proposal.revise", "{'id':'change','body':'Better'}");
    wait_for(HOUR);
    expect_status("drop", "voting at vote");
}
