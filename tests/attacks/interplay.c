/* Attacks that combine motions, rival texts, lazy consensus or elections with the other rules. */
#include "attacks/attack.h"
#include "clauses/elections.h"
#include "support/constitution.h"

#define FIRST COUNCIL_ELECTION(1)
#define WEEK  "604800000"

/* --- Skipping a step, or a part of its time --- */

/* Founds the team with a further track, and lets eve submit the proposal `main` on it. A debate of
 * a week comes first, then a review, and then the vote. The debate takes amendments, and motions
 * to go on to the review. Each vote lasts a day. */
static void begin_debate(void)
{
    write_in("tracks", "debate",
             "{'categories':['debate'],'steps':[{'name':'talk','kind':'discussion','late':'next',"
             "'at_least':" WEEK ",'at_most':" WEEK ",'takes':['change','close']},"
             "{'name':'check','kind':'review','by':['members'],'approvals':2,'within':" WEEK ","
             "'routes':{'objected':'talk'}}," CONSTITUTION_VOTE "]}");
    write_in("tracks", "change",
             "{'effects':[{'proposal.amend':{}}],'steps':[" CONSTITUTION_VOTE "]}");
    write_in("tracks", "close",
             "{'effects':[{'proposal.move':{'to':'check'}}],'steps':[" CONSTITUTION_VOTE "]}");
    found_team();
    propose("eve", "main", CATEGORY("debate"));
}

ATTACK(move_past_a_review)
{
    begin_debate();
    REFUSED("file_move_skips",
            propose("eve", "a", AMENDMENT,
                    amended("tracks.close", "effects", "[{'proposal.move':{'to':'vote'}}]")));
    attach("dee", "enough", "main", "close");
    wait_for(MOMENT);
    settle("enough", TEAM, "");
    expect_status("main", "submitted at check");
}

ATTACK(end_the_debate_early_by_a_motion_that_has_not_passed)
{
    begin_debate();
    attach("dee", "lost", "main", "close");
    wait_for(MOMENT);
    settle("lost", "dee eve", "ada bob cy");
    attach("dee", "ignored", "main", "close");
    wait_for(MOMENT);
    settle("ignored", "dee", "");
    expect_status("ignored", "submitted at vote, stuck: no_quorum");
    wait_for(5 * DAY - HOUR);
    expect_status("main", "submitted at talk");
    wait_for(HOUR);
    expect_status("main", "submitted at check");
}

/* An objection leads back to the debate, where the text is amended. */
ATTACK(count_an_approval_of_the_old_text_for_the_amended_one)
{
    begin_debate();
    wait_for_step("main");
    approve("bob", "main");
    object_to("cy", "main");
    attach("dee", "swap", "main", "change");
    wait_for(MOMENT);
    settle("swap", "ada dee eve", "bob cy");
    wait_for_step("main");
    expect_proposal("main", "body", "'swap'");
    approve("ada", "main");
    expect_status("main", "submitted at check");
    approve("bob", "main");
    expect_status("main", "voting at vote");
}

/* The review has three attempts, so the third objection ends the proposal. */
ATTACK(send_a_proposal_round_a_loop_for_ever)
{
    begin_debate();
    for (unsigned attempt = 1; attempt <= 3; attempt++) {
        wait_for_step("main");
        expect_status("main", "submitted at check");
        object_to("cy", "main");
    }
    expect_status("main", "rejected");
}

/* The number of sponsors rises from five to seven while the rival waits for the ballot. */
ATTACK(store_up_a_rival_before_its_rule_gets_stricter)
{
    write_in("powers", "rules", "['secretary']");
    seat("leader", "ada");
    found_debian("m1..m9");
    open_resolution("idea");
    attach("m7", "rival", "idea", "rival");
    approve("m2..m6", "rival");
    expect_proposal("rival", "attachment.qualified", "true");
    act("ada", "constitution.apply", "%s", amended("tracks.rival.steps.0", "approvals", "7"));
    wait_for(MOMENT);
    expect_status("rival", "submitted at sponsors");
    approve("m2..m6", "rival");
    wait_for(14 * DAY + 1);
    expect_status("idea", "voting at vote");
    expect_status("rival", "withdrawn");
}

/* --- Seats --- */

/* Lets ada change the file and the council by hand, and waits for the election of all five seats.
 * Five of the six candidates are then approved in the order m1, m2 and so on. */
static void open_election_of_five(void)
{
    write_in("powers", "rules", "['operators']");
    write_in("powers", "group:council", "['operators']");
    seat("operators", "ada");
    found_council();
    wait_for(330 * DAY);
    stand("m1..m6", FIRST);
    wait_for_step(FIRST);
    vote("m1", "['m1','m2','m3','m4','m5']", FIRST);
    vote("m2", "['m1','m2','m3','m4']", FIRST);
    vote("m3", "['m1','m2','m3']", FIRST);
    vote("m4", "['m1','m2']", FIRST);
    vote("m5", "['m1']", FIRST);
}

/* The friend gets only the rest of the term, which ends a week after the vote. */
ATTACK(give_a_friend_a_seat_that_is_at_stake)
{
    open_election_of_five();
    resign("eve", "council");
    act("ada", "group.add", "{'group':'council','members':['m6']}");
    wait_for_count(FIRST);
    expect_holders("council", "ada bob cy dee m6");
    wait_for(7 * DAY);
    expect_holders("council", "m1..m5");
}

ATTACK(take_the_seat_of_a_winner_before_the_term_begins)
{
    open_election_of_five();
    wait_for_count(FIRST);
    REFUSED("group_full", act("ada", "group.add", "{'group':'council','members':['m6']}"));
    resign("eve", "council");
    act("ada", "group.add", "{'group':'council','members':['m6']}");
    wait_for(7 * DAY);
    expect_holders("council", "m1..m5");
}

ATTACK(keep_winners_out_by_abolishing_seats_during_their_vote)
{
    open_election_of_five();
    act("ada", "constitution.apply", "%s", amended("groups.council", "seats", "3"));
    wait_for_count(FIRST);
    wait_for(7 * DAY);
    expect_holders("council", "m1..m5");
    expect_running("council", "null");
}

/* --- Amending --- */

/* Each member has one attached proposal, but none of them delays the vote beyond `at_most`. */
ATTACK(bury_an_amendment_of_the_file_under_attached_ones)
{
    write_in("tracks", "change",
             "{'effects':[{'proposal.amend':{}}],'steps':[" CONSTITUTION_VOTE "]}");
    write_in("tracks.amend", "steps",
             "[{'name':'talk','kind':'discussion','late':'next','at_least':129600000,"
             "'at_most':129600000,'takes':['change']}," CONSTITUTION_VOTE "]");
    found_team();
    propose("eve", "main", AMENDMENT, amended("", "title", "'New'"));
    attach("ada", "first", "main", "change");
    attach("bob", "second", "main", "change");
    attach("cy", "third", "main", "change");
    wait_for(2 * DAY + MOMENT);
    expect_status("third", "withdrawn");
    settle("main", "cy dee eve", "ada bob");
    expect_answer("constitution.get", "{}", "title", "'New'");
}

/* The council's terms have ended, and its elections fail one after the other. */
ATTACK(block_amendments_by_a_council_that_nobody_joins)
{
    write_in("tracks.amend", "from", "['council']");
    write_in("tracks.amend.steps.0", "by", "['council']");
    found_council();
    wait_for((365 + 61) * DAY);
    expect_holders("council", "");
    propose("m1", "a", AMENDMENT, amended("", "title", "'New'"));
    decide("a", "m1..m10", COUNCIL);
    expect_answer("constitution.get", "{}", "title", "'New'");
}
