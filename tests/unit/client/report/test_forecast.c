/* Tests the forecast in `conclave insight`: the choice of comparable polls, the object and the
 * text. The polls are the same as in test_pickup.c, where their forecasts are calculated by hand.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "client/report/insight/forecast.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

#define EARLIER 10u

static struct scope scope; /* owns the polls of a test */

/* Returns the ballots of a poll that opened at `hour`. `hours` has the times of the ballots, in
 * hours after the opening, and ends with 0. */
static json_t *ballots_of(unsigned hour, const unsigned *hours)
{
    json_t *ballots = json_array();
    for (unsigned i = 0; hours[i] != 0; i++) {
        json_t *ballot = report_json("{'ballot': 1, 'answers': [{'q': 'a', 'a': 'yes'}]}");
        json_t *time =
            json_integer((json_int_t)(REPORT_START_MS + (hour + hours[i]) * (uint64_t)HOUR_MS));
        assert_int_equal(json_object_set_new(ballot, "time", time), 0);
        assert_int_equal(json_array_append_new(ballots, ballot), 0);
    }
    return ballots;
}

static void set_poll(struct past *past, size_t i, const char *state, const unsigned *hours)
{
    unsigned hour = (unsigned)(EARLIER - i) * 100;
    json_t *ballots = ballots_of(hour, hours);
    json_t *poll = machine_json(
        "{'state': '%s', 'opened_at': '@%u', 'closes_at': '@%u', 'closed_at': '@%u', "
        "'electorate': ['staff'], 'imported': null, 'roll': {'heads': 10, 'weight': 10}, "
        "'ballots': %zu, 'quorum_missing': 0, 'questions': [{'rule': {'quorum': [1, 2, "
        "'heads']}}]}",
        state, hour, hour + 100, hour + 100, json_array_size(ballots));
    report_put_times(poll);
    past->polls[i] =
        (struct past_poll){.poll = answer_own(&scope, poll),
                           .ballots = report_add_ballots(poll_ballots_new(&scope), ballots)};
    json_decref(ballots);
}

/* Sets `past` to an open poll in which 4 of 10 members have voted, and ten earlier ones. */
static void set_past(struct past *past)
{
    static const unsigned open[] = {10, 20, 30, 40, 0};
    static const unsigned quiet[] = {10, 20, 60, 70, 80, 80, 0};
    static const unsigned busy[] = {10, 15, 20, 25, 30, 35, 70, 80, 0};
    *past = (struct past){.count = EARLIER + 1};
    set_poll(past, 0, "open", open);
    for (size_t i = 1; i < past->count; i++) {
        set_poll(past, i, "closed", i % 2 == 0 ? quiet : busy);
    }
    json_object_set_new(past->polls[0].poll.json, "quorum_missing", json_integer(2));
}

/* Returns the forecast at half of the open poll's time, which is 1,050 hours after the start. */
static json_t *make(const struct past *past)
{
    json_t *answers = report_json("{'cluster.get': {'time': '@1050'}}");
    struct json_source fake;
    struct source *source = report_source_open(&fake, answers);
    json_t *forecast = json_source_close(&fake, forecast_make(past, source));
    json_decref(answers);
    return forecast;
}

static void expect_text(const json_t *forecast, const char *expected)
{
    struct scope texts = {0};
    assert_string_equal(forecast_text(answer_borrow(&texts, forecast), NULL), expected);
    scope_clear(&texts);
}

/* Expects three more votes, and a quorum after 80 of 100 hours. This is at @1080, or 45 days after
 * 5 January 2026. test_pickup.c calculates the errors of the simple guess: 6 votes for the turnout,
 * and for the quorum 120 % and three millionths of the length of a poll. This is 120 hours and
 * 1,080 ms. */
static void the_object_and_its_text(void **state)
{
    (void)state;
    struct past past;
    set_past(&past);
    json_t *forecast = make(&past);
    json_t *expected = report_json(
        "{'time': '@1050', 'voted': 4, 'of': 10, 'earlier_polls': 10, 'turnout': {'expected': "
        "{'from': 7, 'likely': 7, 'to': 7}, 'reason': null, 'checked': 5, 'right': 5, 'error': 0, "
        "'guess_error': 6}, 'quorum': {'missing': 2, 'expected': {'from': '@1080', 'likely': "
        "'@1080', 'to': '@1080'}, 'reason': null, 'checked': 5, 'right': 5, 'error': 0, "
        "'guess_error': 432001080}}");
    assert_true(json_equal(forecast, expected));
    expect_text(forecast,
                "\nTurnout at the end: 7 of 10 members (such a forecast was right in 5 of 5 "
                "earlier polls).\n"
                "Quorum, which needs 2 more votes: probably by 19 February 2026 at 00:00 UTC (such "
                "a forecast was right in 5 of 5 earlier polls).\n");
    json_decref(expected);
    json_decref(forecast);
    scope_clear(&scope);
}

static void set(const struct past *past, size_t i, const char *field, const char *value)
{
    assert_int_equal(json_object_set_new(past->polls[i].poll.json, field, report_json(value)), 0);
}

/* A poll is not comparable if it had another electorate, was less than half or more than twice as
 * long, was imported, or has archived ballots. */
static void only_comparable_polls_count(void **state)
{
    (void)state;
    struct past past;
    set_past(&past);
    set(&past, 1, "electorate", "['board']");
    set(&past, 2, "closes_at", "'@849'"); /* 49 hours instead of 100 */
    set(&past, 3, "closes_at", "'@902'"); /* 202 hours */
    set(&past, 4, "imported", "{'source': 'minutes'}");
    past.polls[5].ballots = poll_ballots_new(&scope);
    set(&past, 6, "closes_at", "'@450'"); /* 50 hours are enough */
    json_t *forecast = make(&past);
    machine_expect_at(forecast, "earlier_polls", "5");
    machine_expect_at(forecast, "turnout.expected", "null");
    machine_expect_at(forecast, "turnout.reason", "'too_few_polls'");
    expect_text(forecast,
                "\nTurnout at the end: no forecast, because too few comparable polls have "
                "ended.\n");
    json_decref(forecast);
    scope_clear(&scope);
}

/* There is no forecast for the quorum if it is reached already. There is also none for a quorum by
 * weight if the weights differ, because the number of missing members is then unknown. */
static void quorums_without_a_forecast(void **state)
{
    (void)state;
    struct past past;
    set_past(&past);
    set(&past, 0, "questions", "[{'rule': {'quorum': [1, 2, 'weight']}}]");
    json_t *forecast = make(&past);
    machine_expect_at(forecast, "quorum.missing", "2"); /* all weights are 1 */
    json_decref(forecast);
    set(&past, 0, "roll", "{'heads': 10, 'weight': 12}");
    forecast = make(&past);
    machine_expect_at(forecast, "quorum", "null");
    json_decref(forecast);
    set(&past, 0, "roll", "{'heads': 10, 'weight': 10}");
    set(&past, 0, "quorum_missing", "0");
    forecast = make(&past);
    machine_expect_at(forecast, "quorum", "null");
    json_decref(forecast);
    scope_clear(&scope);
}

/* A ballot with only a review does not count as a vote. It comes from an expert outside the
 * electorate. */
static void reviews_are_no_votes(void **state)
{
    (void)state;
    struct past past;
    set_past(&past);
    json_t *review = report_json("{'ballot': 1, 'time': '@1045', 'answers': [{'q': 'a', 'a': null, "
                                 "'review': 'approve'}]}");
    (void)report_add_ballots(past.polls[0].ballots, scope_json(&scope, json_pack("[o]", review)));
    json_t *forecast = make(&past);
    machine_expect_at(forecast, "voted", "4");
    json_decref(forecast);
    scope_clear(&scope);
}

static void nothing_to_forecast(void **state)
{
    (void)state;
    struct past past;
    set_past(&past);
    set(&past, 0, "roll", "{'heads': 4, 'weight': 4}");
    json_t *forecast = make(&past);
    assert_true(json_is_null(forecast));
    expect_text(forecast, "");
    set(&past, 0, "roll", "{'heads': 10, 'weight': 10}");
    set(&past, 0, "state", "'closed'");
    forecast = make(&past);
    assert_true(json_is_null(forecast));
    scope_clear(&scope);
}

/* Expects the text of a quorum that is expected at these times. */
static void expect_quorum(const char *from, const char *likely, const char *to, const char *text)
{
    json_t *forecast = machine_json(
        "{'of': 1200, 'turnout': {'expected': {'from': 1000, 'likely': 1050, 'to': 1100}, 'right': "
        "7, 'checked': 9}, 'quorum': {'missing': 1, 'expected': {'from': %s, 'likely': %s, 'to': "
        "%s}, 'right': 8, 'checked': 9}}",
        from, likely, to);
    char expected[512];
    report_put_times(forecast);
    (void)snprintf(expected, sizeof expected,
                   "\nTurnout at the end: 1,000 to 1,100 of 1,200 members (such a forecast was "
                   "right in 7 of 9 earlier polls).\nQuorum, which needs 1 more vote: %s (such a "
                   "forecast was right in 8 of 9 earlier polls).\n",
                   text);
    expect_text(forecast, expected);
    json_decref(forecast);
}

static void texts_of_a_quorum(void **state)
{
    (void)state;
    expect_quorum("'@24'", "'@25'", "'@26'",
                  "probably between 6 January 2026 at 00:00 UTC and 6 January 2026 at 02:00 UTC");
    expect_quorum("'@24'", "'@25'", "null",
                  "probably by 6 January 2026 at 01:00 UTC, but it may be missed");
    expect_quorum("'@24'", "null", "null",
                  "probably missed, or reached after 6 January 2026 at 00:00 UTC");
    expect_quorum("null", "null", "null", "probably missed");
}

static void a_query_or_memory_may_fail(void **state)
{
    (void)state;
    struct past past;
    set_past(&past);
    json_t *answers = report_json("{'broken': 'cluster.get'}");
    struct json_source fake;
    struct source *source = report_source_open(&fake, answers);
    assert_null(json_source_close(&fake, forecast_make(&past, source)));
    json_decref(answers);
    memory_fault_arm(10); /* after the query: the votes of one of the eleven polls */
    assert_null(make(&past));
    assert_int_equal(memory_fault_hit(), 1);
    memory_fault_arm(0);
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_object_and_its_text),    cmocka_unit_test(only_comparable_polls_count),
        cmocka_unit_test(quorums_without_a_forecast), cmocka_unit_test(reviews_are_no_votes),
        cmocka_unit_test(nothing_to_forecast),        cmocka_unit_test(texts_of_a_quorum),
        cmocka_unit_test(a_query_or_memory_may_fail),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
