/* Tests how a report compares the votes of its period. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "client/report/insight/past.h"
#include "client/report/insight/period_votes.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

/* Returns `count` closed polls in the order in which they closed. Their numbers give the order in
 * which they opened. The poll p1 opened first and closed last. */
static json_t *polls_of(int count)
{
    json_t *polls = json_array();
    for (int i = 2; i <= count + 1; i++) {
        int number = i > count ? 1 : i;
        json_t *poll = machine_json("{'id': 'p%d', 'number': %d, 'ballots': 3}", number, number);
        assert_int_equal(json_array_append_new(polls, poll), 0);
    }
    return polls;
}

/* Adds the ballots of all polls. ann, bob and `third` always give the same answer, and cat the
 * other one. */
static void add_all(struct period_votes *period, const json_t *polls, const char *third)
{
    size_t i;
    const json_t *poll;
    json_t *decisions = machine_json("[{'tally': {'question': 'q', 'rule': {'method': 'yesno'}}}]");
    json_array_foreach(polls, i, poll)
    {
        const char *ann = i % 2 == 0 ? "yes" : "no";
        const char *cat = i % 2 == 0 ? "no" : "yes";
        json_t *ballots = machine_json("[{'member': 'ann', 'answers': [{'q': 'q', 'a': '%s'}]}, "
                                       "{'member': 'bob', 'answers': [{'q': 'q', 'a': '%s'}]}, "
                                       "{'member': '%s', 'answers': [{'q': 'q', 'a': '%s'}]}, "
                                       "{'member': 'cat', 'answers': [{'q': 'q', 'a': '%s'}]}]",
                                       ann, ann, third, ann, cat);
        struct poll_ballots stored =
            report_add_ballots(poll_ballots_new(period->polls.scope), ballots);
        period_votes_add(period, json_string_value(json_object_get(poll, "id")),
                         answer_borrow(period->polls.scope, decisions), &stored);
        json_decref(ballots);
    }
    json_decref(decisions);
}

/* Of 30 polls, 21 are compared: the one that closed last, and the 20 that opened last. `third` is
 * bob himself here, so there are three voters. On each question, one of their three pairs agrees.
 * So two voters agree on 7 of 21 questions on average. */
static void many_polls(void **state)
{
    (void)state;
    struct period_votes period;
    json_t *polls = polls_of(30);
    struct scope scope = {0};
    period_votes_open(&period, answer_own(&scope, polls));
    add_all(&period, polls, "bob");
    json_t *insight = period_votes_write(&period, 1797206400123).json;
    machine_expect_at(insight, "poll", "'p1'");
    machine_expect_at(insight, "polls", "%u", PAST_POLLS_MAX + 1);
    machine_expect_at(insight, "of", "30");
    machine_expect_at(insight, "findings.0",
                      "{'about': 'pair', 'text': 'ann and bob gave the same answer to 21 of 21 "
                      "questions. On average, two voters agree on 7.', 'show': "
                      "['conclave insight p1 ann bob --since 2026-12-14T00:00:00.123Z']}");
    machine_expect_at(insight, "more", "0");
    assert_false(scope.failed);
    scope_clear(&scope);
}

/* On each question, 3 of 6 pairs agree. These three pairs form a group, and get no findings of
 * their own. */
static void a_group(void **state)
{
    (void)state;
    struct period_votes period;
    json_t *polls = polls_of(20);
    struct scope scope = {0};
    period_votes_open(&period, answer_own(&scope, polls));
    add_all(&period, polls, "dan");
    json_t *insight = period_votes_write(&period, 0).json;
    machine_expect_at(
        insight, "findings.0",
        "{'about': 'group', 'text': 'ann, bob and dan gave the same answers to all 20 "
        "questions. On average, two voters agree on 10.', 'show': "
        "['conclave insight p1 ann bob']}");
    machine_expect_at(insight, "findings.1.about", "'majority'");
    machine_expect_at(insight, "more", "0");
    assert_false(scope.failed);
    scope_clear(&scope);
}

static void no_votes(void **state)
{
    (void)state;
    struct period_votes period;
    json_t *polls = json_array();
    struct scope scope = {0};
    period_votes_open(&period, answer_own(&scope, polls));
    json_t *insight = period_votes_write(&period, 0).json;
    assert_true(json_is_null(insight));
    assert_false(scope.failed);
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(many_polls), cmocka_unit_test(a_group),
                                       cmocka_unit_test(no_votes)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
