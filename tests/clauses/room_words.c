/* What members read about a club's annual meeting, in results and in the minutes. */
#include <stdlib.h>

#include "clauses/elections.h"
#include "client/report/minutes/minutes.h"
#include "client/words/account.h"
#include "client/words/outcome.h"
#include "client/words/route.h"
#include "client/words/step.h"
#include "unit/support/json_source.h"

#define ELECTION "election.board.1"

static json_t *ask_stage(void *context, const char *method, json_t *params)
{
    (void)context;
    return machine_ask(&stage.machine, method, "%s",
                       (char *)scope_own(&stage.scope, json_dumps(params, 0), free));
}

static void expect_part(const char *text, const char *part)
{
    stage_note("%s", text);
    assert_non_null(strstr(text, part));
}

static void expect_in_minutes(const char *part)
{
    const struct meeting_minutes_request request = {.meeting = "annual", .zone = "UTC"};
    struct json_source fake;
    struct source *source = json_source_open(&fake, ask_stage, NULL);
    json_t *minutes = json_source_close(&fake, meeting_minutes_make(source, &request));
    expect_part(scope_own(&stage.scope, json_dumps(scope_json(&stage.scope, minutes), 0), free),
                part);
}

static struct answer ask_poll(const char *id)
{
    return stage_ask("poll.get", "{'id':'%s'}", id);
}

static const char *summary_of(const char *id)
{
    struct answer poll = ask_poll(id);
    const struct account account = account_of(poll, answer_at(poll, "questions.0"), WORDS_IDS);
    return account_summary(&account);
}

/* The annual meeting is in 30 days, and lasts an hour. The board's terms end a week later. */
static void found_club(void)
{
    admit("m1..m7");
    seat_for("board", "m1..m3", 37 * DAY);
    write_in("meetings.annual", "at", TEXT("%llu", time_in(30 * DAY)));
    write_in("meetings.annual", "for_ms", TEXT("%llu", (unsigned long long)HOUR));
    adopt("club");
    wait_for(MOMENT);
}

static void begin_meeting(uint64_t late_ms)
{
    wait_for(30 * DAY + late_ms);
    act("ada m4..m7", "meeting.attend", "{'id':'annual'}");
}

/* Five vote, so a winner needs three. */
STORY(an_election_with_a_runoff_in_overtime_is_told)
{
    found_club();
    stand("m1..m4", ELECTION);
    expect_answer("meeting.sitting", "{'id':'annual'}", "waiting.0.nominations", "true");
    begin_meeting(59 * MINUTE);
    take_up("ada", "annual", ELECTION);
    nominate_by("m6", "m5", ELECTION);
    put_to_vote("ada", "annual", ELECTION);
    vote("ada m4", "['m1','m2']", ELECTION);
    vote("m5 m6", "['m1','m3']", ELECTION);
    vote("m7", "['m4']", ELECTION);
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    assert_string_equal(
        summary_of(ELECTION "-vote"),
        "m1 won: no other option has the 3 votes that are needed; 2 seats stay open, "
        "so there is a runoff");
    put_to_vote("ada", "annual", ELECTION);
    expect_part(words_poll_kind(ask_poll(ELECTION "-vote-2")), "a runoff");
    expect_part(
        words_step(answer_at(stage_ask("proposal.get", "{'id':'" ELECTION "'}"), "step"), 0),
        "(already chosen: m1)");
    vote("ada m4..m7", "['m2','m5']", ELECTION);
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    expect_part(summary_of(ELECTION "-vote"), "so there is a runoff");
    assert_string_equal(summary_of(ELECTION "-vote-2"), "elected in all: m1, m2 and m5");
    expect_in_minutes("M6 nominated m5.");
    expect_in_minutes("Vote on the candidates (chosen: m1).");
    expect_in_minutes("Runoff (chosen: m2 and m5).");
    expect_in_minutes("Elected: m1, m2 and m5.");
    expect_in_minutes("The last item went on until");
}

STORY(the_minutes_say_that_nobody_stood)
{
    found_club();
    begin_meeting(MINUTE);
    take_up("ada", "annual", ELECTION);
    put_to_vote("ada", "annual", ELECTION);
    wait_for(MOMENT);
    expect_in_minutes("Nobody was elected.");
}

STORY(an_election_by_post_has_taken_no_detour)
{
    admit("m1..m7");
    adopt("club");
    wait_for(MOMENT);
    expect_status(ELECTION, "submitted at nominations");
    struct answer steps = stage_ask("proposal.steps", "{'id':'" ELECTION "'}");
    assert_int_equal(answer_count(words_way(answer_at(steps, "items")), ""), 0);
}

/* Both m1 and m2 name m4, who can carry one vote. */
STORY(the_minutes_say_who_represented_whom)
{
    write_in("tracks.proposal", "steps",
             "[{'name':'vote','kind':'vote','policy':'meeting-majority','open_for':300000,"
             "'meeting':{},'delegation':{'most':1}}]");
    found_club();
    act("m1 m2", "delegation.set", "{'to':'m4'}");
    propose("m4", "roof", TEXT_ONLY);
    begin_meeting(MINUTE);
    take_up("ada", "annual", "roof");
    put_to_vote("ada", "annual", "roof");
    vote("ada m4..m7", "yes", "roof");
    wait_for(2 * MINUTE);
    expect_in_minutes("M4 represented m1.");
    expect_in_minutes("1 because the delegate already carried as many votes as the rules allow");
    expect_in_minutes("It ended when all who were present had voted.");
}
