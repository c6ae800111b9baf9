/* Rushing or blocking an election at the annual meeting. The groups are those of room.h, but their
 * terms end a week after that meeting, and their elections are secret. */
#include "attacks/room.h"
#include "clauses/elections.h"

#define BOARD     "election.board.1"
#define PRESIDENT "election.president.1"

#define TERM_MS (ROOM_ANNUAL_MS + 7 * DAY - ROOM_FOUNDED_MS)

/* Adopts the template, and waits until the election has begun. */
static void found(const char *template_name)
{
    admit("bob cy m1..m17");
    hide("policies.meeting-election", "secret");
    write_in("policies.election", "hidden", "'secret'");
    write_in("policies.second-vote", "hidden", "'secret'");
    adopt(template_name);
    stage_run_until(ROOM_ANNUAL_MS - 34 * DAY);
}

static void found_club(const char *candidates)
{
    stage_run_until(ROOM_FOUNDED_MS);
    seat_for("board", "ada bob cy", TERM_MS);
    found("club");
    stand(candidates, BOARD);
}

static void found_presidency(const char *candidates)
{
    stage_run_until(ROOM_FOUNDED_MS);
    seat_for("president", "ada", TERM_MS);
    seat("secretary", "bob");
    found("association");
    stand(candidates, PRESIDENT);
}

static void put_election(const char *who, const char *id)
{
    take_up(who, "annual", id);
    put_to_vote(who, "annual", id);
}

static void count(const char *id)
{
    wait_for_opening(id);
    wait_for(MOMENT);
}

static void expect_winners(const char *group, const char *who)
{
    stage_run_until(ROOM_ANNUAL_MS + 60 * DAY);
    expect_holders(group, who);
}

/* --- The ballot --- */

ATTACK(single_out_the_last_ballot_of_an_election)
{
    found_presidency("m1 m2");
    room_meet("annual", "ada m1..m4");
    put_election("ada", PRESIDENT);
    const uint64_t closes_ms = room_deadline(PRESIDENT);
    vote_hidden("ada bob cy m1..m17", "['m1']", PRESIDENT);
    stage_run_until(closes_ms);
    expect_answer("poll.get", TEXT("{'id':'%s'}", stage_poll_of(PRESIDENT)), "hidden.phase",
                  "'open'");
    count(PRESIDENT);
    expect_winners("president", "m1");
}

ATTACK(extend_ones_own_election_or_call_the_next_item_during_its_extension)
{
    found_presidency("ada m1");
    propose("bob", "accounts", CATEGORY("accounts"));
    room_meet("annual", "ada bob m1..m4");
    put_election("bob", PRESIDENT);
    vote_hidden("ada bob", "['ada']", PRESIDENT);
    REFUSED("preside_named", room_extend("ada", PRESIDENT, 5 * MINUTE));
    REFUSED("preside_other", room_extend("m2", PRESIDENT, 5 * MINUTE));
    room_extend("bob", PRESIDENT, 5 * MINUTE);
    wait_for(7 * MINUTE);
    REFUSED("floor_taken", take_up("bob", "annual", "accounts"));
    vote_hidden("m1..m4", "['m1']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m1");
}

/* The whole board stands again, so anybody present may extend the vote. */
ATTACK(use_up_the_extension_with_a_millisecond)
{
    found_club("ada bob cy");
    room_meet("annual", "ada bob cy m1..m5");
    put_election("m1", BOARD);
    REFUSED("extend_in_part", room_extend("m2", BOARD, 1));
    room_extend("m1", BOARD, 5 * MINUTE);
}

ATTACK(close_the_nominations_before_the_room_can_speak)
{
    found_presidency("m1");
    room_meet("annual", "ada m1..m5");
    take_up("ada", "annual", PRESIDENT);
    REFUSED("floor_early",
            act("ada", "meeting.open-vote", "{'id':'annual','proposal':'" PRESIDENT "'}"));
    stand("m2", PRESIDENT);
    put_to_vote("ada", "annual", PRESIDENT);
    vote_hidden("m2..m5", "['m2']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m2");
}

/* --- The meeting --- */

ATTACK(elect_in_a_thin_room)
{
    found_presidency("m1 m2");
    room_meet("annual", "ada m1 m3");
    put_election("ada", PRESIDENT);
    vote_hidden("ada m1 m3", "['m1']", PRESIDENT);
    count(PRESIDENT);
    expect_status(PRESIDENT, "voting at vote");
    vote_hidden("m4..m9", "['m2']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m2");
}

/* bob presides again by declining the nomination. */
ATTACK(take_over_an_election_by_nominating_the_presiding_member)
{
    found_presidency("ada m1");
    room_meet("annual", "ada bob m2");
    nominate_by("m2", "bob", PRESIDENT);
    take_up("m2", "annual", PRESIDENT);
    act("bob", "proposal.withdraw", "{'id':'bob." PRESIDENT "'}");
    wait_for(2 * MINUTE);
    REFUSED("preside_other",
            act("m2", "meeting.open-vote", "{'id':'annual','proposal':'" PRESIDENT "'}"));
}

ATTACK(stay_in_office_by_closing_the_annual_meeting)
{
    found_presidency("m1");
    room_meet("annual", "ada m1..m5");
    act("ada", "meeting.close", "{'id':'annual'}");
    wait_for(MOMENT);
    expect_status(PRESIDENT, "submitted at nominations");
    wait_for_step(PRESIDENT);
    vote_hidden("m1..m5", "['m1']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m1");
}

ATTACK(stay_in_office_by_never_opening_the_vote)
{
    found_presidency("m1");
    room_meet("annual", "ada m1..m5");
    wait_for(4 * HOUR - MINUTE);
    take_up("ada", "annual", PRESIDENT);
    wait_for(HOUR + 2 * MINUTE);
    expect_status(PRESIDENT, "voting at vote");
}

static void move_annual(uint64_t at_ms)
{
    act("ada", "meeting.set-occurrence",
        "{'id':'annual','day':'2027-03-20','status':'moved','at':%llu}", (unsigned long long)at_ms);
}

ATTACK(lose_an_election_by_moving_its_meeting_to_and_fro)
{
    found_presidency("m1");
    move_annual(ROOM_ANNUAL_MS + 30 * DAY);
    stage_run_until(ROOM_ANNUAL_MS + DAY);
    move_annual(ROOM_ANNUAL_MS + 12 * DAY);
    room_meet("annual", "ada m1..m5");
    expect_status(PRESIDENT, "submitted at floor-nominations");
    wait_for(4 * HOUR);
    expect_status(PRESIDENT, "submitted at nominations");
}

ATTACK(take_an_election_to_a_side_meeting)
{
    found_presidency("m1 m2");
    act("ada", "meeting.call", "{'id':'side','title':'T','at':%llu,'for_ms':36000000}",
        (unsigned long long)(ROOM_ANNUAL_MS + MINUTE));
    room_meet("annual", "ada m1..m5");
    room_meet("side", "ada");
    REFUSED("floor_not_waiting", take_up("ada", "side", PRESIDENT));
    act("ada", "meeting.close", "{'id':'annual'}");
    wait_for(MOMENT);
    expect_status(PRESIDENT, "submitted at nominations");
}

ATTACK(let_an_outage_swallow_the_annual_election)
{
    found_presidency("m1");
    stage_run_until(ROOM_ANNUAL_MS - HOUR);
    room_outage(6 * HOUR);
    wait_for(MOMENT);
    expect_status(PRESIDENT, "submitted at nominations");
}

ATTACK(block_an_election_as_its_trustees)
{
    found_presidency("m1");
    room_meet("annual", "ada m1..m5");
    put_election("ada", PRESIDENT);
    wait_for(4 * HOUR); /* they make no key */
    expect_status(PRESIDENT, "voting at vote");
    vote_hidden("m1..m5", "['m1']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m1");
}

/* --- Runoffs --- */

/* m1 wins a seat. The other five are left for two seats, and m6 is the last of them. */
static void vote_first_round(void)
{
    room_meet("annual", "ada m1..m9");
    put_election("ada", BOARD);
    vote_hidden("m1..m3", "['m1','m2','m3']", BOARD);
    vote_hidden("m4..m6", "['m1','m4','m5']", BOARD);
    vote_hidden("m7", "['m6']", BOARD);
    count(BOARD);
    expect_status(BOARD, "submitted at floor-vote");
    assert_int_equal(
        answer_count(stage_ask("proposal.get", "{'id':'" BOARD "'}"), "step.runoff.finalists"), 4);
}

ATTACK(void_a_win_by_tying_every_runoff)
{
    found_club("m1..m6");
    vote_first_round();
    for (int i = 0; i < 3; i++) {
        put_to_vote("ada", "annual", BOARD);
        vote_hidden("m1..m3", "['m2','m3']", BOARD);
        vote_hidden("m4..m6", "['m4','m5']", BOARD);
        count(BOARD);
    }
    expect_status(BOARD, "accepted");
    expect_election(BOARD, "seated", "['m1']");
}

ATTACK(void_a_win_by_walking_out_before_the_runoff)
{
    found_club("m1..m6");
    vote_first_round();
    put_to_vote("ada", "annual", BOARD);
    vote_hidden("m1..m3", "['m2','m3']", BOARD);
    count(BOARD);
    expect_status(BOARD, "voting at vote");
    vote_hidden("m4..m9", "['m4','m5']", BOARD);
    count(BOARD);
    expect_winners("board", "m1 m4 m5");
}

ATTACK(void_a_win_by_closing_before_the_runoff)
{
    found_club("m1..m6");
    vote_first_round();
    act("ada", "meeting.close", "{'id':'annual'}");
    wait_for(MOMENT);
    expect_status(BOARD, "voting at vote");
    trustees_work(TRUSTEES, BOARD);
    wait_for(8 * DAY); /* and nobody votes by post, twice */
    trustees_work(TRUSTEES, BOARD);
    wait_for(15 * DAY);
    expect_election(BOARD, "seated", "['m1']");
}

ATTACK(add_a_candidate_to_a_runoff)
{
    found_club("m1..m6");
    vote_first_round();
    REFUSED("attached_not_now", stand("m7", BOARD));
}

ATTACK(take_the_floor_from_a_runoff_while_the_trustees_count)
{
    found_presidency("m1..m3");
    propose("bob", "accounts", CATEGORY("accounts"));
    room_meet("annual", "ada m1..m6");
    put_election("ada", PRESIDENT);
    vote_hidden("m1 m4 m5", "['m1']", PRESIDENT);
    vote_hidden("m2 m6", "['m2']", PRESIDENT);
    vote_hidden("m3", "['m3']", PRESIDENT);
    wait_for_count(PRESIDENT);
    take_up("ada", "annual", "accounts");
    trustees_work(TRUSTEES, PRESIDENT);
    put_to_vote("ada", "annual", "accounts");
    settle("accounts", "ada m1..m6", "");
    put_election("ada", PRESIDENT);
    vote_hidden("m2 m3 m6 ada", "['m2']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m2");
}

ATTACK(cut_off_a_runoff_by_the_end_of_the_meeting)
{
    found_presidency("m1..m3");
    room_meet("annual", "ada m1..m6");
    wait_for(4 * HOUR - 3 * MINUTE);
    put_election("ada", PRESIDENT);
    vote_hidden("m1 m4 m5", "['m1']", PRESIDENT);
    vote_hidden("m2 m6", "['m2']", PRESIDENT);
    vote_hidden("m3", "['m3']", PRESIDENT);
    count(PRESIDENT);
    put_to_vote("ada", "annual", PRESIDENT);
    vote_hidden("m2 m3 m6 ada", "['m2']", PRESIDENT);
    count(PRESIDENT);
    expect_winners("president", "m2");
}

/* --- Candidates who leave --- */

ATTACK(strike_a_candidate_by_a_departure)
{
    found_presidency("m2");
    nominate_by("m3", "m1", PRESIDENT);
    act("ada bob", "departure.record", "{'id':'m1','reason':'Gone'}");
    room_meet("annual", "ada m2..m6");
    put_election("ada", PRESIDENT);
    vote_hidden("m3..m6", "['m1']", PRESIDENT);
    count(PRESIDENT);
    expect_election(PRESIDENT, "seated", "['m1']");
}

ATTACK(retire_a_member_who_has_just_voted_in_secret)
{
    found_presidency("m2");
    stage_run_until(ROOM_ANNUAL_MS - 13 * DAY);
    act("ada bob", "departure.record", "{'id':'m1','reason':'Gone'}");
    room_meet("annual", "ada m2..m6");
    put_election("ada", PRESIDENT);
    vote_hidden("m1..m4", "['m2']", PRESIDENT);
    count(PRESIDENT);
    wait_for(2 * DAY);
    expect_member("m1", "status", "'active'");
}

ATTACK(void_a_secret_ballot_by_leaving_the_group)
{
    found_presidency("m1..m3");
    act("m3", "member.leave", "{}");
    room_meet("annual", "ada m4..m7");
    put_election("ada", PRESIDENT);
    struct answer poll = stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(PRESIDENT));
    assert_int_equal(answer_count(poll, "questions.0.options"), 2);
    vote_hidden("m4..m6", "['m1']", PRESIDENT);
    vote_hidden("m2 m7", "['m2']", PRESIDENT);
    act("m4 m5", "member.leave", "{}");
    count(PRESIDENT);
    expect_winners("president", "m1");
}
