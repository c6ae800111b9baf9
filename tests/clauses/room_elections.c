/* Elections at the annual meeting, as "Electing at the annual meeting" in docs/guides/MEETINGS.md
 * describes them. There are 16 members, so four are a quorum. The terms end a week after that
 * meeting. */
#include "clauses/elections.h"
#include "clauses/room.h"
#include "client/words/option.h"

#define BOARD     "election.board.1"
#define PRESIDENT "election.president.1"
#define TERM_MS   (67 * DAY)
#define OCCURRENCE(rest_) \
    "meeting.set-occurrence", "{'id':'annual','day':'2027-03-20','status':" rest_ "}"

static void begin(void)
{
    stage_run_until(ANNUAL_MS - 60 * DAY);
    admit("bob cy m1..m13");
}

static void found_club(void)
{
    begin();
    seat_for("board", "ada bob cy", TERM_MS);
    adopt("club");
    stage_run_until(ANNUAL_MS - 30 * DAY);
    expect_status(BOARD, "submitted at floor-nominations");
}

static void found_association(void)
{
    begin();
    hide("policies.meeting-election", "secret");
    seat_for("president", "ada", TERM_MS);
    seat("secretary", "bob");
    adopt("association");
    stage_run_until(ANNUAL_MS - 30 * DAY);
}

static void open_runoff(const char *who, const char *election)
{
    wait_for(MOMENT);
    act(who, "meeting.open-vote", "{'id':'annual','proposal':'%s'}", election);
    wait_for(MOMENT);
}

static void expect_ballot(const char *election, const char *who)
{
    struct builder names = builder_begin(&stage.scope);
    answer_foreach (option, stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(election)),
                    "questions.0.options") {
        builder_add_item(&names, " ", answer_text(option, "id"));
    }
    assert_string_equal(names.text, who);
}

static void expect_told(const char *candidate, const char *words)
{
    struct answer nomination = stage_ask("proposal.get", "{'id':'%s." BOARD "'}", candidate);
    assert_string_equal(words_option_step(answer_at(nomination, "step")), words);
}

static void expect_next_holders(const char *group, const char *who)
{
    stage_run_until(ANNUAL_MS + 7 * DAY + MINUTE);
    expect_holders(group, who);
}

static void elect_by_post(void)
{
    expect_status(BOARD, "voting at vote");
    vote("m1..m9", "['m1','m2','m3']", BOARD);
    wait_for(60 * DAY);
    expect_holders("board", "m1 m2 m3");
}

static void elect_the_president_in_a_runoff(void)
{
    nominate_by("m9", "m3", PRESIDENT); /* from the floor */
    put_to_vote("ada", "annual", PRESIDENT);
    vote_hidden("m1 m4..m6", "['m1']", PRESIDENT);
    vote_hidden("m2 m7", "['m2']", PRESIDENT);
    vote_hidden("m3 m8 m9", "['m3']", PRESIDENT); /* 4 of 9 are no majority */
    wait_for_opening(PRESIDENT);
    expect_status(PRESIDENT, "submitted at floor-vote");
    open_runoff("ada", PRESIDENT);
    expect_ballot(PRESIDENT, "m1 m3");
    vote_hidden("m1 m4..m6", "['m1']", PRESIDENT);
    vote_hidden("m2 m3 m7..m9", "['m3']", PRESIDENT);
    wait_for_opening(PRESIDENT);
    expect_result(PRESIDENT, "passed: m3");
}

STORY(room_elects_in_secret_with_a_runoff)
{
    found_association();
    stand("m1 m2", PRESIDENT);
    meet_annually("ada m1..m9");
    take_up("ada", "annual", PRESIDENT);
    elect_the_president_in_a_runoff();
    assert_true(time_in(0) < ANNUAL_MS + 9 * MINUTE); /* 2 to nominate, and 3 for each round */
    expect_holders("president", "ada");
    expect_next_holders("president", "m3");
}

STORY(room_holds_a_runoff_after_its_end)
{
    found_association();
    stand("m1 m2", PRESIDENT);
    meet_annually("ada m1..m9");
    stage_run_until(ANNUAL_MS + 4 * HOUR - 3 * MINUTE);
    take_up("ada", "annual", PRESIDENT);
    elect_the_president_in_a_runoff();
    expect_next_holders("president", "m3");
}

STORY(room_keeps_the_winners_of_the_first_round)
{
    found_club();
    stand("m1..m5", BOARD);
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("m1..m4", "['m1','m2','m3']", BOARD);
    vote("m5..m7", "['m1','m2','m4']", BOARD);
    vote("m8 m9", "['m5']", BOARD); /* 7, 7, 4, 3 and 2 of 9 */
    wait_for_count(BOARD);
    open_runoff("ada", BOARD);
    expect_ballot(BOARD, "m3 m4");
    expect_told("m1", "has won a seat");
    expect_told("m3", "is on the ballot");
    expect_told("m5", "is out of the running");
    vote("m1..m4", "['m3']", BOARD);
    vote("m5..m9", "['m4']", BOARD);
    wait_for_count(BOARD);
    expect_next_holders("board", "m1 m2 m4");
}

STORY(room_puts_nobody_on_the_ballot_who_has_left)
{
    found_club();
    stand("m1..m4", BOARD);
    act("m4", "member.leave", "{}");
    expect_told("m4", "is out of the running");
    meet_annually("ada m1..m3");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    expect_ballot(BOARD, "m1 m2 m3");
}

STORY(room_puts_nobody_into_the_runoff_who_has_left)
{
    found_club();
    stand("m1..m5", BOARD);
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("m1..m4", "['m1','m2']", BOARD);
    vote("m5..m7", "['m1','m3','m4']", BOARD);
    vote("m8 m9", "['m5']", BOARD); /* only m1 has a majority */
    wait_for_count(BOARD);
    act("m2", "member.leave", "{}");
    open_runoff("ada", BOARD);
    expect_ballot(BOARD, "m3 m4 m5");
    vote("m3..m9", "['m3','m5']", BOARD);
    wait_for_count(BOARD);
    expect_next_holders("board", "m1 m3 m5");
}

STORY(room_votes_on_a_finalist_whose_rival_has_left)
{
    write_in("tracks.election.steps.1.routes", "unopposed", "'enact'");
    found_club();
    stand("m1..m4", BOARD);
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("m1..m4", "['m1','m2','m3']", BOARD);
    vote("m5..m9", "['m1','m2']", BOARD);
    wait_for_count(BOARD);
    act("m4", "member.leave", "{}");
    open_runoff("ada", BOARD);
    expect_ballot(BOARD, "m3");
}

STORY(room_votes_again_on_refused_candidates_whose_rival_has_left)
{
    write_in("tracks.election.steps.1.routes", "unopposed", "'enact'");
    write_in("tracks.election.steps.1.routes", "failed", "'floor-vote'");
    found_club();
    stand("m1..m4", BOARD);
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("m1..m3", "['m1']", BOARD);
    vote("m4..m6", "['m2']", BOARD);
    vote("m7..m9", "['m3']", BOARD);
    act("m4", "member.leave", "{}");
    wait_for_count(BOARD);
    open_runoff("ada", BOARD);
    expect_ballot(BOARD, "m1 m2 m3");
    expect_status(BOARD, "voting at floor-vote");
}

STORY(room_keeps_the_conditions_of_a_finalist)
{
    write_in("tracks", "outsider",
             "{'effects':[{'option.add':{'member':'$member'}}],'steps':[],"
             "'conditions':['yes >= 2/3 of roll']}");
    write_in("tracks.election.steps.0", "takes", "['nominate','outsider']");
    found_club();
    stand("m1..m3", BOARD);
    propose("m4", "m4." BOARD, TRACK("outsider") ABOUT("m4") MAIN(BOARD));
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("m1..m9", "['m1','m2']", BOARD);
    wait_for_count(BOARD);
    open_runoff("ada", BOARD);
    vote("m1..m9", "['m4']", BOARD); /* all who vote, but not two thirds of the 16 */
    wait_for_count(BOARD);
    expect_election(BOARD, "seated", "[]");
    expect_status(BOARD, "submitted at floor-vote");
}

STORY(room_leaves_nobody_to_the_post_who_has_left)
{
    found_club();
    stand("m1..m3", BOARD);
    meet_annually("ada m1");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    act("m1", "member.leave", "{}");
    wait_for_count(BOARD);
    wait_for(MOMENT);
    expect_ballot(BOARD, "m2 m3");
    vote("m2..m9", "['m2','m3']", BOARD);
    wait_for_count(BOARD);
    wait_for(MOMENT);
    expect_election(BOARD, "seated", "['m2','m3']");
}

STORY(room_takes_its_election_along_when_it_moves)
{
    found_club();
    stand("m1..m3", BOARD);
    act("ada", OCCURRENCE("'moved','at':%llu"), (unsigned long long)(ANNUAL_MS + 21 * DAY));
    stage_run_until(ANNUAL_MS + 20 * DAY);
    expect_status(BOARD, "submitted at floor-nominations");
    expect_holders("board", "ada bob cy");
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("ada m1..m9", "['m1','m2','m3']", BOARD);
    wait_for(5 * MINUTE);
    expect_holders("board", "m1 m2 m3");
}

STORY(room_that_stays_empty_leaves_the_election_to_the_post)
{
    found_club();
    stand("m1..m3", BOARD);
    stage_run_until(ANNUAL_MS + 4 * HOUR + MINUTE);
    expect_status(BOARD, "submitted at nominations");
    wait_for_step(BOARD);
    wait_for(MOMENT);
    elect_by_post();
}

STORY(room_that_is_closed_early_leaves_the_election_to_the_post)
{
    found_club();
    stand("m1..m3", BOARD);
    meet_annually("ada m1..m9");
    act("ada", "meeting.close", "{'id':'annual'}");
    wait_for(MINUTE);
    expect_status(BOARD, "submitted at nominations");
}

STORY(room_carries_over_no_election_that_goes_to_the_post)
{
    found_club();
    meet_annually("ada m1..m9");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD); /* nobody stands, so another election begins */
    wait_for(MINUTE);
    act("ada", "meeting.close", "{'id':'annual'}");
    wait_for(MINUTE);
    expect_status("election.board.2", "submitted at nominations");
    struct answer sitting = stage_ask("meeting.sitting", "{'id':'annual'}");
    assert_string_equal(answer_text(sitting, "state"), "over");
    assert_int_equal(answer_count(sitting, "carried_over"), 0);
}

STORY(room_that_is_skipped_leaves_the_election_to_the_post)
{
    write_in("meetings.annual", "skippable", "true");
    found_club();
    act("ada", OCCURRENCE("'cancelled'"));
    stage_run_until(ANNUAL_MS + 4 * HOUR + MINUTE);
    expect_status(BOARD, "submitted at nominations");
}

STORY(room_without_a_quorum_leaves_the_election_to_the_post)
{
    found_club();
    stand("m1..m3", BOARD);
    meet_annually("ada m1 m2");
    take_up("ada", "annual", BOARD);
    put_to_vote("ada", "annual", BOARD);
    vote("ada m1 m2", "['m1','m2']", BOARD);
    wait_for_count(BOARD);
    wait_for(MOMENT);
    elect_by_post();
}

STORY(room_is_not_awaited_for_vacant_seats)
{
    begin();
    adopt("club");
    wait_for(MOMENT);
    expect_status(BOARD, "submitted at nominations");
}
