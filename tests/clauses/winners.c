/* Whoever is elected gets the seat as soon as it is free, and elections can be called. The board of
 * further/board.yaml has three seats for 100 days. Its election begins on day 80, and takes four.
 */
#include "clauses/elections.h"
#include "client/words/effect.h"
#include "client/words/election.h"
#include "client/words/account.h"
#include "client/words/outcome.h"

#define FIRST  "election.board.1"
#define SECOND "election.board.2"

#define CALL(seats_, term_) \
    EFFECTS("{'group.call-election':{'group':'board','seats':'" seats_ "','term':'" term_ "'}}")

static uint64_t founded_ms;

static void found(const char *board)
{
    admit("m1..m7");
    if (board[0] != '\0') {
        seat("board", board);
    }
    founded_ms = time_in(0);
    adopt("further/board");
    wait_for(MOMENT);
}

static void open_vote(const char *id, const char *candidates)
{
    stand(candidates, id);
    wait_for_step(id);
}

static void count_vote(const char *id, const char *ballot)
{
    if (ballot != NULL) {
        vote("ada", ballot, id);
    }
    wait_for_count(id);
    wait_for(MOMENT);
}

static void elect(const char *id, const char *winners)
{
    open_vote(id, winners);
    count_vote(id, scope_own(&stage.scope, json_dumps(stage_names(winners).json, 0), free));
}

static void appoint(const char *member)
{
    act("ada", "group.add", "{'group':'board','members':['%s']}", member);
}

static void amend(const char *path, const char *key, const char *value)
{
    act("ada", "constitution.apply", "%s", amended(path, key, value));
    wait_for(MOMENT);
}

static void call(const char *id, const char *effect)
{
    propose("ada", id, "%s", effect);
    settle(id, "ada m1..m7", "");
    expect_status(id, "accepted");
}

static void expect_term_end(const char *member, uint64_t day)
{
    uint64_t until_ms = 0;
    struct answer holders = stage_ask("group.holders", "{'group':'board'}");
    answer_foreach (holder, holders, "items") {
        until_ms = answer_is(holder, "id", member) ? answer_u64(holder, "until") : until_ms;
    }
    assert_int_equal((until_ms - founded_ms + HOUR) / DAY, day);
}

/* --- Appointments --- */

static void appoint_during_the_vote(void)
{
    found("m1");
    affiliate("m2 m4", "Acme");
    open_vote(FIRST, "m3..m5");
    appoint("m2");
    appoint("m3");
    expect_holders("board", "m1..m3");
    count_vote(FIRST, "['m3','m4']");
    expect_holders("board", "m1 m3 m4");
}

STORY(winners_replace_appointees_who_do_not_count_for_the_cap)
{
    write_in("groups.board", "cap", "1");
    appoint_during_the_vote();
}

STORY(winners_replace_appointees_without_terms)
{
    write_in("groups", "board", "{'seats':3,'cap':1,'initial':['m1']}");
    appoint_during_the_vote();
}

STORY(winners_are_too_few_so_an_appointee_stays)
{
    found("m1");
    appoint("m2");
    elect(FIRST, "m3");
    wait_for(5 * DAY);
    expect_holders("board", "m1..m3");
    expect_running("board", "null");
}

/* Expects the line of a result in mail and chat. */
static void expect_announced(const char *poll, const char *expected)
{
    struct answer ended = stage_ask("poll.get", "{'id':'%s'}", poll);
    struct account account = account_of(ended, answer_at(ended, "questions.0"), WORDS_TITLES);
    assert_string_equal(words_capital(ended.scope, account_outcome(&account)), expected);
}

STORY(winners_of_a_seat_that_is_gone_are_not_announced)
{
    found("m1 m2");
    propose("ada", "a", EFFECTS(ADD("board", "m3")));
    propose("ada", "b", EFFECTS(ADD("board", "m4")));
    vote("ada", "yes", "a");
    decide("b", "ada", "");
    expect_announced("a-vote", "Passed");
    expect_answer("poll.get", "{'id':'b-vote'}", "questions.0.unenacted.reason", "'group_full'");
    expect_announced("b-vote",
                     TEXT("Without effect (a check failed: %s)",
                          answer_text(stage_ask("proposal.get", "{'id':'b'}"), "step.why")));
    resign("m1", "board");
    act("ada", "proposal.revise", "{'id':'b','body':'Again'}");
    settle("b", "ada", "");
    expect_holders("board", "m2..m4");
    expect_announced("b-vote", "Without effect");
}

STORY(winners_of_a_delayed_appointment_are_told_that_it_waits)
{
    write_in("tracks.office", "steps",
             "[{'name':'vote','kind':'vote','policy':'majority','open_for':86400000},"
             "{'name':'enact','kind':'enact','after':86400000}]");
    found("m1 m2");
    propose("ada", "a", EFFECTS(ADD("board", "m3")));
    settle("a", "ada", "");
    expect_announced("a-vote", "Passed, but not in force yet");
    wait_for(DAY);
    expect_announced("a-vote", "Passed");
}

#define RANKED "{'method':'ranked','unranked':'skip','none':false}"

STORY(winners_can_be_ranked_alone)
{
    write_in("policies", "election", RANKED);
    found("");
    elect(FIRST, "m1");
    expect_holders("board", "m1");
}

STORY(winners_can_be_ranked_alone_in_secret)
{
    write_in("policies", "election", RANKED);
    admit("m1..m7");
    hide("tracks.election.steps.1", "secret");
    adopt("further/board");
    open_vote(FIRST, "m1");
    vote_hidden("m1..m5", "['m1']", FIRST);
    wait_for_opening(FIRST);
    expect_holders("board", "m1");
}

/* --- Ties --- */

static void tie_for_the_third_seat(void)
{
    found("");
    open_vote(FIRST, "m1..m4");
    vote("m1", "['m1','m2']", FIRST);
    count_vote(FIRST, "['m1','m2','m3','m4']");
}

static void expect_two_seated(void)
{
    expect_status(FIRST, "accepted");
    expect_holders("board", "m1 m2");
    expect_election(SECOND, "seats", "1");
}

STORY(winners_outlast_a_tied_runoff)
{
    tie_for_the_third_seat();
    count_vote(FIRST, "['m3','m4']");
    expect_two_seated();
    expect_proposal(FIRST, "standing.decision", "'" FIRST "-vote/" FIRST "'");
    expect_status("m3." FIRST, "rejected");
}

STORY(winners_outlast_a_runoff_without_quorum)
{
    tie_for_the_third_seat();
    count_vote(FIRST, NULL);
    expect_two_seated();
}

STORY(winners_outlast_a_tie_that_leads_to_new_nominations)
{
    write_in("tracks.election.steps.1", "routes", "{'tied':'nominations'}");
    tie_for_the_third_seat();
    expect_two_seated();
}

STORY(winners_outlast_an_amendment_before_the_runoff)
{
    found("");
    open_vote(FIRST, "m1..m4");
    amend("tracks.election.steps.1", "attempts", "3");
    vote("m1", "['m1','m2']", FIRST);
    count_vote(FIRST, "['m1','m2','m3','m4']");
    expect_two_seated();
}

STORY(winners_beside_a_tie_still_need_their_ratification)
{
    write_in("tracks.election", "steps",
             "[{'name':'n','kind':'discussion','at_least':86400000,'at_most':86400000,"
             "'late':'next','takes':['nominate']},"
             "{'name':'vote','kind':'vote','policy':'election','open_for':86400000},"
             "{'name':'ratify','kind':'vote','policy':'election','open_for':86400000}]");
    tie_for_the_third_seat();
    expect_status(FIRST, "voting at ratify");
    count_vote(FIRST, "['m1','m2']");
    expect_two_seated();
}

/* --- Changes during and after the vote --- */

STORY(winners_are_seated_although_their_track_is_gone)
{
    found("");
    open_vote(FIRST, "m1 m2");
    amend("", "tracks",
          "{'amend':{'may':['rules'],'steps':[{'name':'vote','kind':'vote',"
          "'policy':'majority','open_for':86400000}]}}");
    count_vote(FIRST, "['m1','m2']");
    expect_holders("board", "m1 m2");
}

/* Lets the clerk retire a member by a track without a vote. */
static void allow_striking(void)
{
    write_in("tracks", "strike",
             "{'effects':[{'member.update':{'id':'$member','status':'retired'}}],"
             "'steps':[{'name':'check','kind':'review','by':['clerk'],'approvals':1,'within':"
             "86400000,'late':'reject'}]}");
}

static void strike(const char *member)
{
    propose("m7", "strike", TRACK("strike") ABOUT("%s"), member);
    approve("ada", "strike");
    wait_for(MOMENT);
    expect_member(member, "status", "'retired'");
}

STORY(winners_without_a_seat_are_told_why)
{
    allow_striking();
    found("");
    open_vote(FIRST, "m1..m3");
    vote("m4", "['m1','m2']", FIRST);
    vote("m5", "['m1']", FIRST);
    strike("m1");
    count_vote(FIRST, "['m1','m2','m3']");
    expect_holders("board", "m2 m3");
    expect_proposal("m1." FIRST, "step.reason", "'option_skipped'");
    assert_string_equal(
        words_skipped(answer_at(stage_ask("proposal.get", "{'id':'" FIRST "'}"), "election")),
        "m1 is no longer a member, and gets no seat");
}

/* m1 leads m2, who leads m3, who leads m4. */
static void vote_down_the_list(void)
{
    found("");
    open_vote(FIRST, "m1..m4");
    vote("m5", "['m1']", FIRST);
    vote("m6", "['m1','m2']", FIRST);
    vote("m7", "['m1','m2','m3']", FIRST);
}

STORY(the_runner_up_follows_a_candidate_who_leaves)
{
    vote_down_the_list();
    act("m1", "member.leave", "{}");
    count_vote(FIRST, "['m1','m2','m3','m4']");
    expect_holders("board", "m2..m4");
}

STORY(no_runner_up_follows_a_winner_whom_an_officer_removes)
{
    allow_striking();
    vote_down_the_list();
    strike("m1");
    count_vote(FIRST, "['m1','m2','m3','m4']");
    expect_holders("board", "m2 m3");
}

STORY(the_order_of_nomination_does_not_choose_between_tied_colleagues)
{
    write_in("groups.board", "cap", "1");
    found("");
    affiliate("m1 m2", "Acme");
    open_vote(FIRST, "m1..m4");
    vote("m5", "['m1','m2']", FIRST);
    count_vote(FIRST, "['m1','m2','m3']");
    expect_holders("board", "m3");
}

static void lower_seats_during_the_vote(void)
{
    open_vote(FIRST, "m4..m6");
    amend("groups.board", "seats", "1");
    count_vote(FIRST, "['m4','m5','m6']");
    wait_for(17 * DAY);
    expect_holders("board", "m4..m6");
}

STORY(winners_get_vacant_seats_that_were_abolished_during_the_vote)
{
    found("");
    lower_seats_during_the_vote();
    wait_for(64 * DAY);
    expect_election(SECOND, "seats", "1");
}

STORY(winners_get_abolished_seats_without_terms)
{
    write_in("groups", "board", "{'seats':3}");
    found("");
    lower_seats_during_the_vote();
}

STORY(winners_succeed_to_seats_that_were_abolished_during_the_vote)
{
    found("m1 m2");
    wait_for(80 * DAY);
    lower_seats_during_the_vote();
}

#define COOPT                                                               \
    "{'effects':[{'group.elect':{'group':'board','members':['$member']}}]," \
    "'steps':[{'name':'vote','kind':'vote','policy':'majority','open_for':172800000}]}"

STORY(winners_lose_no_seat_to_a_board_that_elects_itself)
{
    write_in("tracks", "coopt", COOPT);
    found("m1..m3");
    wait_for(79 * DAY);
    propose("m1", "again", TRACK("coopt") ABOUT("m1"));
    settle("again", "m1..m3", "");
    expect_proposal("again", "step.reason", "'election_runs'");
    REFUSED("election_runs", propose("m1", "friend", TRACK("coopt") ABOUT("m7")));
    elect(FIRST, "m4..m6");
    wait_for(17 * DAY);
    expect_holders("board", "m4..m6");
}

STORY(winners_replace_a_member_who_was_coopted_to_a_vacancy)
{
    write_in("tracks", "coopt", COOPT);
    found("m1");
    stand("m4 m5", FIRST);
    propose("m1", "friend", TRACK("coopt") ABOUT("m7"));
    settle("friend", "m1", "");
    expect_holders("board", "m1 m7");
    count_vote(FIRST, "['m4','m5']");
    expect_holders("board", "m1 m4 m5");
}

STORY(winners_step_in_when_holders_resign_or_leave)
{
    found("m1..m3");
    wait_for(80 * DAY);
    elect(FIRST, "m4..m6");
    amend("groups.board", "seats", "2");
    resign("m1", "board");
    act("ada", "member.update", "{'id':'m2','status':'retired'}");
    wait_for(MOMENT);
    expect_holders("board", "m3..m5");
    wait_for(17 * DAY);
    expect_holders("board", "m4..m6");
    expect_term_end("m4", 200);
}

/* m1 is elected again, and m3 passes the seat on to m7. Only m4 has a new mandate. */
STORY(winners_outlast_a_vote_against_their_predecessors)
{
    found("m1..m3");
    wait_for(80 * DAY);
    elect(FIRST, "m1 m4");
    wait_for(10 * DAY);
    propose("ada", "out", EFFECTS("{'group.remove':{'group':'board','all':true}}"));
    resign("m3", "board");
    appoint("m7");
    settle("out", "ada m4", "");
    expect_holders("board", "m4");
}

/* --- Calls and vacancies --- */

STORY(winners_of_a_call_replace_suspended_holders_for_the_rest)
{
    found("m1..m3");
    act("ada", "member.update", "{'id':'m2','status':'suspended'}");
    act("ada", "member.update", "{'id':'m3','status':'suspended'}");
    propose("ada", "c", CALL("all", "rest"));
    assert_string_equal(
        answer_text(words_effects(answer_at(stage_ask("proposal.get", "{'id':'c'}"), "effects")),
                    "0"),
        "calls an election to all seats of the group board, for the rest of the term");
    settle("c", "ada m1", "");
    elect(FIRST, "m1 m4");
    expect_term_end("m3", 100); /* stays until a successor is seated */
    REFUSED("election_has_seat", stand("m1", SECOND));
    elect(SECOND, "m5");
    expect_holders("board", "m1 m4 m5");
    expect_term_end("m1", 100);
    expect_term_end("m5", 100);
    expect_running("board", "null");
}

STORY(winners_of_a_call_replace_holders_without_terms)
{
    write_in("groups", "board", "{'seats':3,'initial':['m1','m2','m3']}");
    found("");
    call("c", CALL("all", "whole"));
    elect(FIRST, "m4 m5 m1");
    expect_holders("board", "m1 m4 m5");
    expect_running("board", "null");
}

STORY(winners_are_not_held_up_by_calls)
{
    found("m1");
    stand("m2 m3", FIRST);
    call("a", CALL("all", "whole"));
    call("b", CALL("all", "whole"));
    call("c", CALL("vacant", "rest"));
    count_vote(FIRST, "['m2','m3']");
    expect_holders("board", "m1..m3");
    expect_election(SECOND, "seats", "1");
    elect(SECOND, "m4");
    expect_holders("board", "m2..m4");
    expect_term_end("m4", 108);
}

STORY(winners_get_no_fresh_term_by_resigning)
{
    write_in("tracks.election.elects", "vacancy", "'whole'");
    found("m1..m3");
    resign("m1", "board");
    wait_for(MOMENT);
    resign("m2", "board");
    elect(FIRST, "m1");
    elect(SECOND, "m4");
    expect_term_end("m1", 100);
    expect_term_end("m4", 108);
}

STORY(winners_cannot_dodge_the_limit_on_terms)
{
    write_in("groups.board", "max_terms", "1");
    found("m1..m3");
    wait_for(55 * DAY);
    resign("m1", "board");
    call("c", CALL("all", "whole"));
    REFUSED("seat_terms_served", stand("m1", FIRST));
    open_vote(FIRST, "m2 m3"); /* or a call alone would unseat them */
    resign("m3", "board");
    count_vote(FIRST, "['m2','m3']");
    expect_holders("board", "m2");
    expect_term_end("m2", 100);
    expect_election(FIRST, "reasons", "['seat_terms_served']");
}

STORY(winners_of_a_call_gain_no_time_against_the_limit_on_terms)
{
    write_in("groups.board", "max_terms", "1");
    found("m1..m3");
    wait_for(45 * DAY);
    call("c", CALL("all", "whole"));
    elect(FIRST, "m1 m2 m4");
    expect_term_end("m1", 100);
    expect_term_end("m4", 150);
    expect_running("board", "null");
}

STORY(winners_alone_end_or_renew_a_term_however_often_elections_are_called)
{
    found("m1..m3");
    for (unsigned i = 0; i < 12; i++) {
        call(TEXT("c%u", i), CALL("all", "whole"));
        wait_for(9 * DAY);
        expect_holders("board", "m1..m3");
    }
    wait_for(11 * DAY); /* the term and its holdover last 130 days */
    expect_holders("board", "");
}

STORY(winners_who_wait_cannot_be_called_off_by_the_losers)
{
    found("m1..m3");
    wait_for(80 * DAY);
    elect(FIRST, "m4..m6");
    call("c", CALL("all", "whole"));
    wait_for(16 * DAY);
    expect_holders("board", "m4..m6");
    expect_running("board", "null");
}

STORY(winners_of_a_late_vacancy_get_the_next_term_too)
{
    write_in("tracks.election.elects", "vacancy", "'rest'");
    found("m1..m3");
    wait_for(70 * DAY);
    resign("m1", "board");
    wait_for(MOMENT);
    elect(FIRST, "m2..m4");
    expect_term_end("m4", 100);
    wait_for(30 * DAY);
    expect_term_end("m4", 200);
}

STORY(winners_come_only_from_valid_calls)
{
    found("m1..m3");
    REFUSED("election_call_by_hand",
            act("ada", "group.call-election", "{'group':'board','seats':'all','term':'rest'}"));
    REFUSED("effect_not_allowed", propose("ada", "c", TRACK("office") CALL("all", "rest")));
    REFUSED("election_call_seats", propose("ada", "c", CALL("some", "rest")));
    REFUSED("election_term", propose("ada", "c", CALL("all", "long")));
    REFUSED("election_term", amend("tracks.election.elects", "vacancy", "'yes'"));
    REFUSED(
        "election_no_track",
        propose("ada", "c",
                EFFECTS("{'group.call-election':{'group':'clerk','seats':'all','term':'rest'}}")));
    call("c", CALL("vacant", "whole"));
    expect_running("board", "null");
}

/* --- An upgrade in each phase --- */

static void upgrade(void)
{
    act("ada", "cluster.upgrade", "{'rules':6}");
    wait_for(MOMENT);
}

STORY(winners_of_an_upgrade_during_the_nominations)
{
    stage_restart_at(5);
    found("m1");
    REFUSED("effect_kind", propose("ada", "c", TRACK("amend") CALL("all", "rest")));
    REFUSED("file_may_unknown", amend("tracks.office", "may", "['group.call-election']"));
    REFUSED("field_unknown", amend("tracks.election.elects", "vacancy", "'rest'"));
    stand("m2", FIRST);
    upgrade();
    open_vote(FIRST, "m3");
    count_vote(FIRST, "['m2','m3']");
    expect_holders("board", "m1..m3");
}

STORY(winners_of_an_upgrade_during_the_vote)
{
    stage_restart_at(5);
    found("m1");
    open_vote(FIRST, "m2 m3");
    vote("ada", "['m2','m3']", FIRST);
    upgrade();
    appoint("m4");
    count_vote(FIRST, NULL);
    expect_holders("board", "m1..m3");
}

/* An election that began under version 5 has not recorded its seats, so it can lose some. */
STORY(winners_of_an_upgrade_are_skipped_if_their_seat_is_abolished)
{
    stage_restart_at(5);
    found("m1");
    open_vote(FIRST, "m2 m3");
    upgrade();
    amend("groups.board", "seats", "2");
    vote("m4", "['m2']", FIRST);
    count_vote(FIRST, "['m2','m3']");
    expect_holders("board", "m1 m2");
    expect_election(FIRST, "skipped", "['m3']");
}

STORY(winners_of_an_upgrade_during_the_runoff)
{
    stage_restart_at(5);
    tie_for_the_third_seat();
    upgrade();
    count_vote(FIRST, "['m3','m4']");
    expect_two_seated();
}

STORY(winners_of_an_upgrade_while_they_wait)
{
    stage_restart_at(5);
    found("m1..m3");
    wait_for(80 * DAY);
    elect(FIRST, "m4..m6");
    resign("m1", "board");
    wait_for(DAY);
    expect_holders("board", "m2 m3");
    upgrade();
    expect_holders("board", "m2..m4");
    resign("m2", "board");
    wait_for(MOMENT);
    expect_holders("board", "m3..m5");
    wait_for(16 * DAY);
    expect_holders("board", "m4..m6");
}
