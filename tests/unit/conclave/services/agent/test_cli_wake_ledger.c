/* Tests when `conclave agent` runs its command, with a virtual clock. The expected runs are counted
 * by hand from docs/reference/AUTOMATION.md. Each step stores the ledger as text and reads it
 * again, as a restart does. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "tools/conclave/services/agent/alert.h"
#include "tools/conclave/services/agent/ledger.h"

#define MINUTE UINT64_C(60000)
#define DAY    (1440 * MINUTE)
#define START  (20000 * DAY)

static struct scope scope;
static struct answer ledger;
static struct answer list;
static struct ledger_rules rules;
static struct ledger_plan plan;

static int start(void **state)
{
    (void)state;
    ledger = answer_own(&scope, json_object());
    list = answer_own(&scope, json_pack("{s:[]}", "items"));
    rules = (struct ledger_rules){.runs = 100, .period_ms = DAY, .attempts = 3, .retry_ms = MINUTE};
    return 0;
}

static int end(void **state)
{
    (void)state;
    assert_false(scope.failed);
    scope_clear(&scope);
    return 0;
}

/* Adds an item to the to-do list, and returns it. */
static json_t *add(const char *kind, const char *id)
{
    json_t *item = json_pack("{s:s, s:s, s:s}", "kind", kind, "id", id, "since", "1");
    assert_int_equal(json_array_append_new(answer_at(list, "items").json, item), 0);
    return item;
}

static void settle_all(void)
{
    assert_int_equal(json_array_clear(answer_at(list, "items").json), 0);
}

/* Begins a run if the plan allows one. Returns its items as "ID#ATTEMPT ...", or "". */
static const char *begin_at(uint64_t time_ms)
{
    const char *stored = scope_own(&scope, json_dumps(ledger.json, 0), free);
    struct builder text = builder_begin(&scope);
    ledger = answer_own(&scope, json_loads(stored, 0, NULL));
    plan = ledger_plan(ledger, &rules, list, START + time_ms);
    if (plan.is_allowed) {
        ledger_begin(ledger, &plan, START + time_ms);
        answer_foreach (item, plan.items, "") {
            builder_add_item(&text, " ", answer_format(item, "{id}#{attempt}"));
        }
    }
    return text.text;
}

static void expect_run(uint64_t time_ms, const char *items, enum ledger_outcome outcome)
{
    assert_string_equal(begin_at(time_ms), items);
    ledger_end(ledger, &rules, outcome, START + time_ms);
}

static void expect_none(uint64_t time_ms)
{
    assert_string_equal(begin_at(time_ms), "");
}

static void an_item_runs_once_even_if_it_still_waits(void **state)
{
    (void)state;
    expect_none(0);
    add("vote", "a");
    add("mention", "1");
    expect_run(0, "a#1 1#1", LEDGER_DONE);
    expect_none(10 * DAY);
    assert_int_equal(plan.wake_ms, UINT64_MAX);
    add("vote", "b");
    expect_run(10 * DAY, "b#1", LEDGER_DONE);
}

static void a_round_a_revision_and_a_step_are_new_items(void **state)
{
    (void)state;
    static const char *const changes[][2] = {
        {"kind", "reconsider"}, {"revision", "2"}, {"since", "2"}};
    json_t *item = add("vote", "a");
    expect_run(0, "a#1", LEDGER_DONE);
    for (size_t i = 0; i < sizeof changes / sizeof changes[0]; i++) {
        json_object_set_new(item, changes[i][0], json_string(changes[i][1]));
        expect_run(0, "a#1", LEDGER_DONE);
    }
    json_object_set_new(item, "due", json_string("99")); /* the poll was extended */
    expect_none(0);
}

static void an_item_that_returns_is_new_unless_the_list_was_cut(void **state)
{
    (void)state;
    add("question", "1");
    expect_run(0, "1#1", LEDGER_DONE);
    settle_all();
    json_object_set_new(list.json, "more", json_true());
    expect_none(0);
    add("question", "1");
    expect_none(0);

    settle_all();
    json_object_set_new(list.json, "more", json_false());
    expect_none(0);
    assert_true(plan.has_changed);
    add("question", "1");
    expect_run(0, "1#1", LEDGER_DONE);
}

static void failures_are_retried_after_growing_pauses(void **state)
{
    (void)state;
    add("vote", "a");
    expect_run(0, "a#1", LEDGER_FAILED);
    add("mention", "1");
    expect_run(1, "1#1", LEDGER_DONE); /* takes none of the vote's attempts */
    expect_none(MINUTE - 1);
    assert_int_equal(plan.wake_ms, START + MINUTE);
    expect_run(MINUTE, "a#2", LEDGER_FAILED);
    expect_none(3 * MINUTE - 1);
    expect_run(3 * MINUTE, "a#3", LEDGER_FAILED);
    expect_none(10 * DAY);
}

static void a_crash_takes_an_attempt_and_a_stop_does_not(void **state)
{
    (void)state;
    add("vote", "a");
    expect_run(0, "a#1", LEDGER_STOPPED);
    assert_string_equal(begin_at(0), "a#1");
    assert_string_equal(begin_at(0), "a#2");
    assert_string_equal(begin_at(0), "a#3");
    expect_none(0);
    assert_int_equal(answer_count(ledger, "runs"), 4);
}

static void an_outage_takes_no_attempt_and_only_repeated_ones_cause_pauses(void **state)
{
    (void)state;
    rules.attempts = 1;
    add("vote", "a");
    expect_run(0, "a#1", LEDGER_OUTAGE);
    expect_run(0, "a#1", LEDGER_OUTAGE);
    expect_none(MINUTE - 1);
    expect_run(MINUTE, "a#1", LEDGER_OUTAGE);
    expect_none(3 * MINUTE - 1);
    expect_run(3 * MINUTE, "a#1", LEDGER_DONE);
    add("vote", "b");
    expect_run(3 * MINUTE, "b#1", LEDGER_OUTAGE);
    expect_run(3 * MINUTE, "b#1", LEDGER_FAILED);
    expect_none(DAY / 2);
    assert_int_equal(answer_count(ledger, "runs"), 6);
}

static void a_clock_that_was_ahead_does_not_prolong_a_pause(void **state)
{
    (void)state;
    add("vote", "a");
    expect_run(1000 * DAY, "a#1", LEDGER_FAILED);
    expect_none(0);
    expect_none(MINUTE - 1);
    expect_run(MINUTE, "a#2", LEDGER_DONE);
}

/* Adds a new item each minute for an hour, from `from_ms` on. Returns the number of runs. */
static unsigned flood(const char *kind, uint64_t from_ms)
{
    unsigned runs = 0;
    for (uint64_t time_ms = from_ms; time_ms < from_ms + 60 * MINUTE; time_ms += MINUTE) {
        add(kind, scope_number(&scope, time_ms));
        runs += begin_at(time_ms)[0] != '\0' ? 1 : 0;
        ledger_end(ledger, &rules, LEDGER_DONE, START + time_ms);
    }
    return runs;
}

static void floods_leave_runs_for_higher_ranks(void **state)
{
    (void)state;
    rules.runs = 20;
    assert_int_equal(flood("mention", 0), 10);
    assert_true(plan.is_reserved);
    assert_int_equal(flood("review", 60 * MINUTE), 5);
    assert_true(plan.is_reserved);
    assert_int_equal(flood("vote", 120 * MINUTE), 5);
    assert_false(plan.is_reserved);
    assert_int_equal(plan.resumes_ms, START + DAY);
    assert_int_equal(plan.wake_ms, START + DAY);
    expect_none(DAY - 1);
    assert_string_not_equal(begin_at(DAY), "");
    assert_int_equal(answer_count(plan.items, ""), 55); /* the votes that were held back */
}

static void a_budget_of_one_serves_the_poll_next(void **state)
{
    (void)state;
    rules.runs = 1;
    add("mention", "1");
    expect_run(0, "1#1", LEDGER_DONE);
    add("mention", "2");
    add("vote", "a");
    expect_none(MINUTE);
    expect_run(DAY, "2#1 a#1", LEDGER_DONE);
}

static void a_clock_that_was_ahead_blocks_for_one_period_only(void **state)
{
    (void)state;
    rules.runs = 1;
    add("vote", "a");
    expect_run(1000 * DAY, "a#1", LEDGER_DONE);
    add("vote", "b");
    expect_none(0);
    expect_run(DAY, "b#1", LEDGER_DONE);
}

/* --- Without --attempts --- */

/* Adds an item that begins at the start. `due_ms` is 0 for no deadline. */
static json_t *add_with(const char *demand, const char *kind, const char *id, uint64_t due_ms)
{
    json_t *item = add(kind, id);
    rules.attempts = 0;
    json_object_set_new(item, "demand", json_string(demand));
    json_object_set_new(item, "since", json_string(scope_number(&scope, START)));
    json_object_set_new(item, "due",
                        json_string(scope_number(&scope, due_ms == 0 ? 0 : START + due_ms)));
    return item;
}

/* Plans whenever the last plan asks for it. Returns the whole minutes at which runs began. */
static const char *minutes_of_runs(uint64_t from_ms, uint64_t until_ms, enum ledger_outcome outcome)
{
    struct builder minutes = builder_begin(&scope);
    for (uint64_t time_ms = from_ms; time_ms < until_ms;) {
        if (begin_at(time_ms)[0] == '\0') {
            time_ms = plan.wake_ms - START;
        } else {
            builder_add_item(&minutes, " ", scope_number(&scope, time_ms / MINUTE));
            ledger_end(ledger, &rules, outcome, START + time_ms);
        }
    }
    return minutes.text;
}

static void a_vote_is_tried_until_its_deadline(void **state)
{
    (void)state;
    add_with("duty", "vote", "a", 127 * MINUTE);
    assert_string_equal(minutes_of_runs(0, 127 * MINUTE, LEDGER_FAILED),
                        "0 1 3 7 15 31 63 111 123 126 126");
}

static void a_declined_duty_costs_ten_runs_in_half_a_year(void **state)
{
    (void)state;
    add_with("duty", "task", "1", 0);
    assert_string_equal(minutes_of_runs(0, 183 * DAY, LEDGER_DONE),
                        "0 1 5 21 85 341 1365 5461 21845 87381");
}

static void only_duties_return_after_status_0_also_in_a_cut_list(void **state)
{
    (void)state;
    json_object_set_new(list.json, "more", json_true());
    add_with("chance", "mention", "1", 0);
    json_t *task = add_with("duty", "task", "2", 0);
    expect_run(0, "1#1 2#1", LEDGER_DONE);
    expect_run(MINUTE, "2#2", LEDGER_DONE);
    json_object_set_new(task, "demand", json_string("news")); /* it is in progress */
    expect_none(100 * DAY);
}

static void a_vote_that_a_release_has_given_up_is_tried_again(void **state)
{
    (void)state;
    add_with("duty", "vote", "a", DAY);
    add_with("chance", "mention", "1", 0);
    ledger =
        answer_own(&scope, json_pack("{s:{s:{s:i, s:b}, s:{s:i, s:b}}}", "items",
                                     "vote  a  1728000000000", "attempts", 3, "done", true,
                                     "mention  1  1728000000000", "attempts", 1, "done", true));
    expect_run(0, "a#4", LEDGER_DONE);
}

static void retries_leave_runs_for_new_votes_and_for_deadlines(void **state)
{
    (void)state;
    rules.runs = 8;
    add_with("duty", "vote", "a", 463 * MINUTE);
    assert_string_equal(minutes_of_runs(0, 363 * MINUTE, LEDGER_FAILED), "0 1 3 7 15 31 63");
    assert_true(plan.is_reserved);
    assert_int_equal(plan.wake_ms, START + 363 * MINUTE);
    expect_run(363 * MINUTE, "a#8", LEDGER_DONE);
}

static void news_rides_along_or_waits_at_most_an_hour(void **state)
{
    (void)state;
    add_with("news", "notices", "1", 0);
    expect_none(0);
    add_with("chance", "mention", "2", 0);
    expect_run(0, "1#1 2#1", LEDGER_DONE);
    add_with("news", "meeting", "m", 10 * MINUTE);
    assert_string_equal(minutes_of_runs(0, DAY, LEDGER_DONE), "5");
    add_with("news", "notices", "3", 0);
    assert_string_equal(minutes_of_runs(5 * MINUTE, DAY, LEDGER_DONE), "60");
}

static void lean_runs_are_for_work_only(void **state)
{
    (void)state;
    rules.is_lean = true;
    add_with("owner", "join", "eve", 0);
    json_t *meeting = add_with("news", "meeting", "m", DAY);
    assert_string_equal(minutes_of_runs(0, 7 * DAY, LEDGER_DONE), "");
    add_with("chance", "mention", "1", 0);
    expect_run(0, "m#1 1#1", LEDGER_DONE);
    add_with("chance", "mention", "2", 0);
    expect_run(0, "2#1", LEDGER_DONE);
    json_object_set_new(meeting, "demand", json_string("chance"));
    assert_string_equal(minutes_of_runs(0, DAY, LEDGER_DONE), "1");
}

static void items_beyond_a_lean_run_get_the_next(void **state)
{
    (void)state;
    rules.is_lean = true;
    for (unsigned i = 1; i <= 22; i++) {
        add_with("chance", "mention", scope_number(&scope, i), 0);
    }
    add_with("duty", "review", "P", 0);
    assert_non_null(strstr(begin_at(0), "20#1 P#1"));
    ledger_end(ledger, &rules, LEDGER_DONE, START);
    expect_run(0, "21#1 22#1", LEDGER_DONE);
}

static const char *alerts_at(uint64_t time_ms)
{
    (void)alert_watch(ledger, list, START + time_ms);
    struct answer items = alert_due(ledger, START + time_ms, &(uint64_t){0});
    alert_postpone(ledger, items, START + time_ms, DAY);
    return answer_format(items, "{0.id}{1.id}");
}

static void the_owner_is_told_at_half_time_or_after_an_hour(void **state)
{
    (void)state;
    add_with("duty", "vote", "short", 10 * MINUTE);
    add_with("duty", "vote", "long", 7 * DAY);
    add_with("chance", "reconsider", "a", DAY);
    add_with("owner", "join", "eve", 0);
    assert_string_equal(alerts_at(0), "eve");
    assert_string_equal(alerts_at(5 * MINUTE - 1), "");
    assert_string_equal(alerts_at(5 * MINUTE), "short");
    assert_string_equal(alerts_at(60 * MINUTE - 1), "");
    assert_string_equal(alerts_at(60 * MINUTE), "long");
    settle_all();
    assert_string_equal(alerts_at(2 * DAY), "");
}

static void an_idle_applicant_is_not_reported_daily(void **state)
{
    (void)state;
    add_with("owner", "applicant", "otto", 0);
    assert_string_equal(alerts_at(0), "otto");
    add_with("owner", "join", "eve", 0);
    assert_string_equal(alerts_at(DAY), "eve");
    assert_string_equal(alerts_at(2 * DAY), "eve");
}

int main(void)
{
#define TEST(name_) cmocka_unit_test_setup_teardown(name_, start, end)
    const struct CMUnitTest tests[] = {
        TEST(an_item_runs_once_even_if_it_still_waits),
        TEST(a_round_a_revision_and_a_step_are_new_items),
        TEST(an_item_that_returns_is_new_unless_the_list_was_cut),
        TEST(failures_are_retried_after_growing_pauses),
        TEST(a_crash_takes_an_attempt_and_a_stop_does_not),
        TEST(an_outage_takes_no_attempt_and_only_repeated_ones_cause_pauses),
        TEST(a_clock_that_was_ahead_does_not_prolong_a_pause),
        TEST(floods_leave_runs_for_higher_ranks),
        TEST(a_budget_of_one_serves_the_poll_next),
        TEST(a_clock_that_was_ahead_blocks_for_one_period_only),
        TEST(a_vote_is_tried_until_its_deadline),
        TEST(a_declined_duty_costs_ten_runs_in_half_a_year),
        TEST(only_duties_return_after_status_0_also_in_a_cut_list),
        TEST(a_vote_that_a_release_has_given_up_is_tried_again),
        TEST(retries_leave_runs_for_new_votes_and_for_deadlines),
        TEST(news_rides_along_or_waits_at_most_an_hour),
        TEST(lean_runs_are_for_work_only),
        TEST(items_beyond_a_lean_run_get_the_next),
        TEST(the_owner_is_told_at_half_time_or_after_an_hour),
        TEST(an_idle_applicant_is_not_reported_daily),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
