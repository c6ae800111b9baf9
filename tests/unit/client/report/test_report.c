/* Tests weekly reports made from the answers in support/report_week.json. All expected numbers are
 * counted by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <conclave_source_dir.h>

#include "client/words/catalogue.h"
#include "common/base/memory.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

static const char *const nothing =
    "{'cluster.get': {'index': 900, 'time': '@156', 'created': '@-1000', 'rules': 4}, "
    "'poll.list': [], 'decision.list': [], 'proposal.list': [], 'task.list': [], "
    "'event.list': [], 'member.list': []}";

/* Returns the answers of a cluster. In the week of the report, "budget" and "venue" were decided,
 * "stop" was cancelled, and old minutes were imported. "lunch" is open, and "old" was decided in
 * the week before. Ann changed her ballot on the budget. Task 6 was done and then opened again. */
static json_t *read_week(void)
{
    json_t *answers =
        json_load_file(CONCLAVE_SOURCE_DIR "/tests/unit/support/report_week.json", 0, NULL);
    assert_non_null(answers);
    report_put_times(answers);
    return answers;
}

/* Returns the report of the week, and releases `answers`. */
static json_t *make(json_t *answers)
{
    struct json_source fake;
    const struct report_period period = {
        .name = "week", .since_ms = REPORT_START_MS, .until_ms = REPORT_START_MS + REPORT_WEEK_MS};
    json_t *report =
        json_source_close(&fake, report_make(report_source_open(&fake, answers), &period));
    json_decref(answers);
    return report;
}

/* Expects a field of the report. `expected` is in the notation of report_json. */
static void expect(const json_t *report, const char *path, const char *expected)
{
    json_t *value = report_json(expected);
    char *text = json_dumps(value, JSON_ENCODE_ANY);
    machine_expect_at(report, path, "%s", text);
    free(text);
    json_decref(value);
}

static void expect_text(const json_t *report, const char *path, const char *expected)
{
    assert_string_equal(json_string_value(machine_at(report, path)), expected);
}

static void an_empty_cluster(void **state)
{
    (void)state;
    json_t *report = make(report_json(nothing));
    expect_text(report, "summary.0", "Nothing was decided.");
    expect_text(report, "summary.1", "No earlier decision lost its force.");
    expect_text(report, "summary.2", "Nothing is late.");
    expect_text(report, "summary.3", "Nobody took part so far, as in the week before.");
    expect_text(report, "summary.4", "No deadline lies ahead.");
    expect(report, "decided", "[]");
    expect(report, "people", "[]");
    expect(report, "alerts", "[]");
    expect(report, "operations", "null");
    expect(report, "tasks", "{'added': 0, 'finished': 0, 'open': 0, 'overdue': 0, 'items': []}");
    expect(report, "measures.0", "{'name': 'decisions', 'unit': 'count', 'now': 0, 'before': 0}");
    expect(report, "measures.2",
           "{'name': 'turnout', 'unit': 'percent', 'now': null, 'before': null}");
    json_decref(report);
}

static void decisions_of_the_week(void **state)
{
    (void)state;
    json_t *report = make(read_week());
    expect(report, "period", "{'name': 'week', 'since': '@0', 'until': '@168'}");
    expect(report, "before", "{'since': '@-168', 'until': '@0'}");
    expect(report, "log", "{'index': 900, 'time': '@156'}");
    expect(report, "decided.0",
           "{'id': 'budget/q', 'title': 'Budget 2026', 'proposal': 'P-1', 'outcome': 'passed', "
           "'arithmetic': ['3 of 4 voted (75 %), quorum of 2 met', "
           "'2 of 3 in favour, 2 needed'], 'opened': '@24', 'closed': '@48', "
           "'voted': 3, 'of': 4, 'replaces': ['P-2'], 'roll_groups': [], 'voters': ['4 members'], "
           "'imported': false}");
    expect(report, "decided.1.id", "'venue/q'");
    expect(report, "decided.1.title", "'In Rome?'");
    expect(report, "decided.1.proposal", "''");
    expect(report, "decided.2.id", "'minutes/q'");
    expect(report, "decided.2.imported", "true");
    assert_int_equal(json_array_size(machine_at(report, "decided")), 3);
    expect(report, "superseded",
           "[{'id': 'old/q', 'title': 'Old rule', 'by': 'budget/q', 'time': '@48'}]");
    json_decref(report);
}

static void what_is_open(void **state)
{
    (void)state;
    json_t *report = make(read_week());
    expect(report, "open.polls",
           "[{'id': 'lunch', 'title': 'Lunch', 'closes': '@170', 'voted': 1, 'of': 4, "
           "'quorum_missing': 1, 'expected': null}]");
    expect(report, "open.proposals",
           "[{'id': 'P-3', 'title': 'Better maps', 'author': 'dan', 'stage': 'submitted', "
           "'track': 'charter', 'step': 'technical-review', "
           "'state': 'in technical review, 1 of 2 approvals', 'since': '@60', 'due': '@100', "
           "'late': true, 'stuck': false},"
           "{'id': 'P-4', 'title': 'Chairs', 'author': 'cat', 'stage': 'revision', "
           "'track': 'direct', 'step': '', 'state': 'waits for a revision by its author', "
           "'since': '@-20', 'due': 0, 'late': false, 'stuck': false}]");
    expect(report, "tasks",
           "{'added': 2, 'finished': 1, 'open': 3, 'overdue': 1, 'items': [{'id': 6, "
           "'title': 'Print it', 'on': 'proposal/P-1', 'owner': 'ann', 'due': '@10', "
           "'status': 'open'}]}");
    json_decref(report);
}

/* Turnout is 5 of 8, after 4 of 4 in the week before. 3 of 5 ballots have a reason, after 1 of 4.
 * The budget was decided 48 hours after its proposal was submitted, and the old rule after 70
 * hours. */
static void measures_of_two_weeks(void **state)
{
    (void)state;
    json_t *report = make(read_week());
    expect(report, "measures",
           "[{'name': 'decisions', 'unit': 'count', 'now': 2, 'before': 1},"
           "{'name': 'passed', 'unit': 'count', 'now': 1, 'before': 1},"
           "{'name': 'turnout', 'unit': 'percent', 'now': 62, 'before': 100},"
           "{'name': 'time_to_decision', 'unit': 'ms', 'now': 172800000, 'before': 252000000},"
           "{'name': 'proposals', 'unit': 'count', 'now': 2, 'before': 2},"
           "{'name': 'comments', 'unit': 'count', 'now': 2, 'before': 0},"
           "{'name': 'participants', 'unit': 'count', 'now': 6, 'before': 4},"
           "{'name': 'reasons', 'unit': 'percent', 'now': 60, 'before': 25}]");
    expect(report, "activity",
           "[{'since': '@0', 'ballots': 0, 'comments': 0, 'proposals': 1, 'decisions': 0},"
           "{'since': '@24', 'ballots': 3, 'comments': 1, 'proposals': 0, 'decisions': 0},"
           "{'since': '@48', 'ballots': 2, 'comments': 0, 'proposals': 1, 'decisions': 1},"
           "{'since': '@72', 'ballots': 1, 'comments': 0, 'proposals': 0, 'decisions': 1},"
           "{'since': '@96', 'ballots': 1, 'comments': 0, 'proposals': 0, 'decisions': 0},"
           "{'since': '@120', 'ballots': 0, 'comments': 1, 'proposals': 0, 'decisions': 0},"
           "{'since': '@144', 'ballots': 0, 'comments': 0, 'proposals': 0, 'decisions': 0}]");
    json_decref(report);
}

/* Expects these numbers of a person, in the order of `fields`. */
static void expect_person(const json_t *report, size_t place, const char *id, const char *expected)
{
    static const char *const fields[] = {"ballots",  "of",      "reasons",   "open",
                                         "comments", "reviews", "proposals", "tasks"};
    char found[64] = "";
    const json_t *person = json_array_get(json_object_get(report, "people"), place);
    assert_string_equal(json_string_value(json_object_get(person, "id")), id);
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        size_t size = strlen(found);
        (void)snprintf(found + size, sizeof found - size, "%s%lld", i == 0 ? "" : " ",
                       (long long)json_integer_value(json_object_get(person, fields[i])));
    }
    assert_string_equal(found, expected);
}

/* Fay voted only in the cancelled poll. Gus is not listed, because he voted only in imported
 * minutes. */
static void people_of_the_week(void **state)
{
    (void)state;
    json_t *report = make(read_week());
    assert_int_equal(json_array_size(json_object_get(report, "people")), 6);
    expect_person(report, 0, "ann", "2 2 1 0 0 0 1 0");
    expect_person(report, 1, "bob", "1 2 1 0 1 0 0 1");
    expect_person(report, 2, "cat", "1 2 0 1 0 1 0 0");
    expect_person(report, 3, "dan", "1 2 1 0 0 0 1 0");
    expect_person(report, 4, "eve", "0 0 0 0 1 0 0 0");
    expect_person(report, 5, "fay", "0 0 0 0 0 0 0 0");
    expect(report, "people.0.name", "'Ann'");
    json_decref(report);
}

/* In the log, Bob's ballot comes before Ann's last ballot. So Ann's reason counts as the copy. */
static void rationales_of_the_week(void **state)
{
    (void)state;
    json_t *report = make(read_week());
    expect(report, "rationales.ballots", "5");
    expect(report, "rationales.reasons", "3");
    expect(report, "rationales.complete", "3");
    expect(report, "rationales.short", "1");
    expect(report, "rationales.copied", "1");
    expect(report, "rationales.copies",
           "[{'poll': 'budget', 'question': 'q', 'member': 'ann', 'of': 'bob', 'percent': 100}]");
    json_decref(report);
}

static void summary_and_alerts(void **state)
{
    (void)state;
    json_t *report = make(read_week());
    expect_text(report, "summary.0",
                "2 votes ended: 1 passed, and 1 did not; 1 poll was cancelled; 1 decision was "
                "imported.");
    expect_text(report, "summary.1", "\"Budget 2026\" replaced \"Old rule\".");
    expect_text(report, "summary.2",
                "1 poll may miss its quorum, 1 proposal is late and 1 task is overdue.");
    expect_text(report, "summary.3", "6 members took part so far, 2 more than in the week before.");
    expect_text(report, "summary.4",
                "Next, the poll \"Lunch\" closes on 12 January 2026 at 02:00 UTC.");
    expect_text(report, "alerts.0.level", "critical");
    expect(report, "alerts.0.time", "'@170'");
    expect_text(report, "alerts.0.text",
                "The poll \"Lunch\" has no quorum yet and closes on 12 January 2026 at 02:00 UTC.");
    expect_text(report, "alerts.1.text",
                "1 task is overdue: \"Print it\" by ann, due on 5 January 2026.");
    expect_text(report, "alerts.2.text",
                "The proposal \"Better maps\" has been late since 9 January 2026.");
    expect_text(report, "alerts.3.text", "Turnout fell from 100 % to 62 %.");
    expect_text(report, "alerts.3.level", "warning");
    assert_int_equal(json_array_size(json_object_get(report, "alerts")), 4);
    json_decref(report);
}

/* The ballots are archived, but the rolls show that 5 were cast. The text of the proposal is then
 * not needed. */
static void ballots_may_be_archived(void **state)
{
    (void)state;
    json_t *answers = read_week();
    assert_int_equal(json_object_set_new(answers, "archived", json_string("ballot.list")), 0);
    assert_int_equal(
        json_object_set_new(
            answers, "poll.roll",
            report_json("{'budget': [{'member': 'ann', 'voted': true}, "
                        "{'member': 'bob', 'voted': true}, {'member': 'cat', 'voted': true}, "
                        "{'member': 'dan', 'voted': false}], "
                        "'venue': [{'member': 'ann', 'voted': true}, "
                        "{'member': 'dan', 'voted': true}], 'old': []}")),
        0);
    json_t *report = make(answers);
    expect(report, "rationales.archived", "5");
    expect(report, "rationales.ballots", "0");
    expect(report, "measures.2.now", "62");
    expect(report, "measures.7.now", "null");
    expect_person(report, 0, "ann", "2 2 0 0 0 0 1 0");
    json_decref(report);
}

/* Without the text of the proposal, no reason for the budget can be vague. */
static void proposals_may_be_archived(void **state)
{
    (void)state;
    json_t *answers = read_week();
    assert_int_equal(json_object_set_new(answers, "archived", json_string("proposal.get")), 0);
    json_t *report = make(answers);
    expect(report, "rationales.unknown_texts", "1");
    expect(report, "rationales.ballots", "5");
    expect(report, "rationales.vague", "0");
    json_decref(report);
}

/* If a query fails, there is no report, and all memory is released. */
static void any_query_may_fail(void **state)
{
    (void)state;
    static const char *const methods[] = {"cluster.get",   "poll.list",    "decision.list",
                                          "proposal.list", "task.list",    "event.list",
                                          "ballot.list",   "proposal.get", "poll.roll",
                                          "decision.get",  "member.list",  "log.read"};
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        json_t *answers = read_week();
        assert_int_equal(json_object_set_new(answers, "broken", json_string(methods[i])), 0);
        assert_null(make(answers));
    }
}

/* Lets each allocation fail once. */
static void memory_may_end(void **state)
{
    (void)state;
    int failed = 0;
    for (uint64_t n = 1;; n++) {
        json_t *answers = read_week();
        memory_fault_arm(n);
        json_t *report = make(answers);
        bool hit = memory_fault_hit() != 0;
        memory_fault_arm(0);
        assert_int_equal(report == NULL, hit);
        json_decref(report);
        if (!hit) {
            break;
        }
        failed++;
    }
    assert_true(failed > 10);
}

static void summary_and_alerts_are_translated(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_true(words_set_language(&scope, "de"));
    json_t *report = make(read_week());
    json_t *empty = make(report_json(nothing));
    scope_clear(&scope);
    expect_text(empty, "summary.3", "Niemand beteiligte sich bisher, wie in der Woche davor.");
    char *alerts = json_dumps(json_object_get(report, "alerts"), 0);
    assert_non_null(strstr(alerts, "überfällig"));
    assert_null(strstr(alerts, "The p"));
    assert_null(strstr(alerts, " on "));
    free(alerts);
    json_decref(empty);
    json_decref(report);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_empty_cluster),
        cmocka_unit_test(decisions_of_the_week),
        cmocka_unit_test(what_is_open),
        cmocka_unit_test(measures_of_two_weeks),
        cmocka_unit_test(people_of_the_week),
        cmocka_unit_test(rationales_of_the_week),
        cmocka_unit_test(summary_and_alerts),
        cmocka_unit_test(summary_and_alerts_are_translated),
        cmocka_unit_test(any_query_may_fail),
        cmocka_unit_test(memory_may_end),
        cmocka_unit_test(ballots_may_be_archived),
        cmocka_unit_test(proposals_may_be_archived),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
