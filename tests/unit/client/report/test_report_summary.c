/* Tests that the sentences in a report's summary are correct for no items, one item and many. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

static json_t *answers;

static int open_answers(void **state)
{
    (void)state;
    answers = report_json("{'cluster.get': {'index': 900, 'time': '@100', 'created': '@-1000', "
                          "'rules': 4}, 'poll.list': [], 'decision.list': [], 'proposal.list': [], "
                          "'task.list': [], 'event.list': [], 'member.list': []}");
    return 0;
}

static int close_answers(void **state)
{
    (void)state;
    json_decref(answers);
    return 0;
}

static void add(const char *method, json_t *item)
{
    report_put_times(item);
    assert_int_equal(json_array_append_new(json_object_get(answers, method), item), 0);
}

/* Adds a decision with the title "T<number>". Of 50 members, `voted` voted, and `yes` of them voted
 * yes. More than half of the votes are needed. */
static void add_decision(int number, const char *outcome, int yes, int voted)
{
    add("poll.list",
        machine_json("{'id': 'p%d', 'state': 'closed', 'closed_at': '@50', 'ballots': 0, "
                     "'roll': {'heads': 50}, 'imported': null}",
                     number));
    add("decision.list",
        machine_json("{'id': 'p%d/q', 'poll': 'p%d', 'outcome': '%s', 'time': '@50', 'tally': {"
                     "'question': 'q', 'title': 'T%d', 'proposal': null, 'yes': [%d, %d], "
                     "'no': [%d, %d], 'roll': {'heads': 50, 'weight': 50}, 'supersedes': null, "
                     "'replaces': [], "
                     "'rule': {'method': 'yesno', 'pass': [1, 2, '>'], 'quorum': null}, "
                     "'verdict': {'support': [%d, %d], 'passes': true}}}",
                     number, number, outcome, number, yes, yes, voted - yes, voted - yes, yes,
                     voted));
}

static void expect_summary(const char *name, size_t sentence, const char *expected)
{
    json_object_set_new(answers, "poll.roll", json_object());
    for (size_t i = 0; i < json_array_size(json_object_get(answers, "poll.list")); i++) {
        const json_t *poll = json_array_get(json_object_get(answers, "poll.list"), i);
        json_object_set_new(json_object_get(answers, "poll.roll"),
                            json_string_value(json_object_get(poll, "id")), json_array());
    }
    struct json_source fake;
    const struct report_period period = {
        .name = name, .since_ms = REPORT_START_MS, .until_ms = REPORT_START_MS + REPORT_WEEK_MS};
    json_t *report =
        json_source_close(&fake, report_make(report_source_open(&fake, answers), &period));
    const json_t *summary = json_object_get(report, "summary");
    assert_int_equal(json_array_size(summary), 5);
    assert_string_equal(json_string_value(json_array_get(summary, sentence)), expected);
    json_decref(report);
}

static void one_decision(void **state)
{
    (void)state;
    add_decision(1, "passed", 30, 40);
    expect_summary("week", 0, "One vote ended: \"T1\" passed.");
    expect_summary("week", 1, "40 of 50 members voted on it.");
}

static void one_close_decision(void **state)
{
    (void)state;
    add_decision(1, "failed", 20, 40);
    expect_summary("week", 0, "One vote ended: \"T1\" failed.");
    expect_summary("week", 1, "The vote on \"T1\" was close: 20 of 40 in favour, 21 needed.");
}

static void one_vote_without_a_quorum(void **state)
{
    (void)state;
    add_decision(1, "no_quorum", 1, 2);
    expect_summary("week", 0, "One vote ended: \"T1\" had no quorum.");
    expect_summary("week", 1, "2 of 50 members voted on it.");
}

/* Tea has 30 of 40 approvals, and milk has 22. Such a vote is never called close. */
static void one_decision_between_options(void **state)
{
    (void)state;
    add_decision(1, "passed", 0, 0);
    json_t *tally =
        json_object_get(json_array_get(json_object_get(answers, "decision.list"), 0), "tally");
    json_t *more = machine_json(
        "{'method': 'approval', 'scored': [40, 40], 'seats': 1, "
        "'options': [{'id': 'milk', 'title': 'Milk'}, {'id': 'tea', 'title': 'Tea'}], "
        "'result': {'winners': ['tea'], 'leading': ['tea'], 'passes': ['milk', 'tea'], "
        "'approvals': {'milk': 22, 'tea': 30}, 'of': 40, 'ties': []}}");
    json_object_update(tally, more);
    json_decref(more);
    expect_summary("week", 0, "One vote ended: \"T1\" was decided for tea.");
    expect_summary("week", 1, "40 of 50 members voted on it.");
}

static void two_decisions(void **state)
{
    (void)state;
    add_decision(1, "passed", 30, 40);
    add_decision(2, "passed", 30, 40);
    expect_summary("week", 0, "2 votes ended, and both passed.");
}

/* Decision 70 has the most votes, 11 of 11. All others have 10 of 10, so no vote is the closest. */
static void a_hundred_decisions(void **state)
{
    (void)state;
    for (int i = 1; i <= 100; i++) {
        add_decision(i, "passed", i == 70 ? 11 : 10, i == 70 ? 11 : 10);
    }
    expect_summary("week", 0, "100 votes ended, and all passed.");
    expect_summary("week", 1, "The widest vote was on \"T70\", with 11 of 50 members.");
    add_decision(101, "failed", 5, 11);
    add_decision(102, "failed", 19, 40); /* closer to one half than 5 of 11 */
    expect_summary("week", 0, "102 votes ended: 100 passed, and 2 did not.");
    expect_summary("week", 1, "The closest vote was on \"T102\": 19 of 40 in favour, 21 needed.");
}

static void comment(const char *author, const char *time)
{
    add("event.list",
        machine_json("{'type': 'comment.added', 'author': '%s', 'time': '%s'}", author, time));
}

static void who_took_part(void **state)
{
    (void)state;
    expect_summary("day", 3, "Nobody took part so far, as in the day before.");
    comment("ann", "@-5");
    expect_summary("week", 3, "Nobody took part so far, after 1 member in the week before.");
    comment("ann", "@5");
    expect_summary("", 3, "1 member took part so far, as many as in the period before.");
    comment("bob", "@-5");
    comment("cat", "@-5");
    expect_summary("month", 3, "1 member took part so far, 2 fewer than in the month before.");
    json_object_set_new(json_object_get(answers, "cluster.get"), "created",
                        json_integer((json_int_t)REPORT_START_MS));
    expect_summary("quarter", 3, "1 member took part so far.");
}

/* A report about a past week describes late items as of the day of the log, and must name that
 * day. */
static void a_past_week_has_the_day_of_the_log(void **state)
{
    (void)state;
    expect_summary("week", 2, "Nothing is late.");
    json_object_set_new(json_object_get(answers, "cluster.get"), "time",
                        json_integer((json_int_t)(REPORT_START_MS + REPORT_WEEK_MS)));
    expect_summary("week", 2, "As of 12 January 2026, nothing is late.");
    add("task.list", machine_json("{'task': 1, 'title': 'Tea', 'owner': 'ann', 'due': '@2'}"));
    expect_summary("week", 2, "As of 12 January 2026, 1 task is overdue.");
}

/* The title has 100 characters of two bytes each. The summary has room for 90 bytes, which are 45
 * characters. */
static void a_long_title_is_cut(void **state)
{
    (void)state;
    char title[201] = "";
    char expected[300];
    for (int i = 0; i < 100; i++) {
        memcpy(title + 2 * i, "\xc3\xa9", 3);
    }
    add("task.list",
        machine_json("{'task': 1, 'title': '%s', 'owner': 'ann', 'due': '@120'}", title));
    (void)snprintf(expected, sizeof expected,
                   "Next, the task \"%.90s...\" is due on 10 January 2026 at 00:00 UTC.", title);
    expect_summary("week", 4, expected);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_answers, close_answers)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(one_decision),
        TEST(one_close_decision),
        TEST(one_vote_without_a_quorum),
        TEST(one_decision_between_options),
        TEST(two_decisions),
        TEST(a_hundred_decisions),
        TEST(who_took_part),
        TEST(a_long_title_is_cut),
        TEST(a_past_week_has_the_day_of_the_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
