/* Tests reports that are made from a real state machine. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/report_source.h"

static struct machine_fixture fixture;

static json_t *ask(void *context, const char *method, json_t *params)
{
    (void)context;
    return report_source_ask_machine(&fixture, method, params);
}

static json_t *make(uint64_t since_ms, uint64_t until_ms)
{
    struct json_source fake;
    const struct report_period period = {
        .name = "week", .since_ms = since_ms, .until_ms = until_ms};
    json_t *report =
        json_source_close(&fake, report_make(json_source_open(&fake, ask, NULL), &period));
    assert_non_null(report);
    return report;
}

static json_t *make_week(void)
{
    return make(REPORT_START_MS, REPORT_START_MS + REPORT_WEEK_MS);
}

/* Sets log time to this many hours after the start of the week. */
static void at(int hours)
{
    fixture.time_ms = (uint64_t)((int64_t)REPORT_START_MS + hours * (int64_t)HOUR_MS);
}

static void admit_members(void)
{
    static const char *const ids[] = {"ann", "bob", "cat"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", ids[i],
                   machine_key(ids[i]));
    }
}

static void submit(const char *author, const char *id, const char *more)
{
    machine_ok(&fixture, author, "proposal.submit",
               "{'id': '%s', 'title': 'About %s', 'body': 'Text'%s}", id, id, more);
}

/* Opens a poll about a proposal for two weeks. */
static void open_poll(const char *id, const char *proposal)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'Poll %s', 'open_for_ms': 1209600000, 'questions': [{'id': "
               "'q', 'title': 'Yes?', 'policy': 'simple-majority', 'proposal': '%s'}]}",
               id, id, proposal);
}

static void vote(const char *member, const char *poll, const char *answer)
{
    machine_ok(&fixture, member, "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'q', 'a': '%s'}]}", poll, answer);
}

/* Accepts P-1 in the week before, with the votes of 2 of 4 members. Then accepts P-2, which
 * replaces P-1, with the votes of all members. */
static void decide_two_proposals(void)
{
    at(-50);
    submit("ann", "P-1", "");
    open_poll("one", "P-1");
    vote("ann", "one", "yes");
    vote("bob", "one", "yes");
    at(-40);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'one'}");
    at(10);
    submit("bob", "P-2", ", 'replaces': ['P-1']");
    open_poll("two", "P-2");
    vote("ann", "two", "yes");
    vote("bob", "two", "yes");
    vote("cat", "two", "no");
    vote("cat", "two", "yes");
    vote("chair", "two", "no");
    at(20);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'two'}");
}

static void a_week_of_decisions(void **state)
{
    (void)state;
    admit_members();
    decide_two_proposals();
    json_t *report = make_week();
    machine_expect_at(
        report, "decided.0.arithmetic",
        "['yes 3, no 1, abstentions 0', '4 of 4 voted (100 %%), quorum of 2 met', "
        "'3 of 4 in favour, 3 needed', 'closed early by chair, 13 d 14 h before its end']");
    machine_expect_at(report, "decided.0.voted", "4");
    machine_expect_at(report, "decided.0.of", "4");
    machine_expect_at(report, "superseded.0.id", "'one/q'");
    machine_expect_at(report, "superseded.0.by", "'two/q'");
    assert_string_equal(json_string_value(machine_at(report, "summary.0")),
                        "One vote ended: \"About P-2\" passed.");
    assert_string_equal(json_string_value(machine_at(report, "summary.1")),
                        "\"About P-2\" replaced \"About P-1\".");
    assert_string_equal(json_string_value(machine_at(report, "summary.3")),
                        "4 members took part so far, 2 more than in the week before.");
    machine_expect_at(report, "measures.2.now", "100");
    machine_expect_at(report, "measures.2.before", "50");
    machine_expect_at(report, "measures.3.now", "36000000"); /* 10 hours */
    machine_expect_at(report, "activity.0.ballots", "4");    /* a changed ballot counts once */
    machine_expect_at(
        report, "people.0",
        "{'id': 'ann', 'name': 'ann', 'ballots': 1, 'of': 1, 'reasons': 0, 'open': 0, "
        "'comments': 0, 'reviews': 0, 'proposals': 0, 'tasks': 0}");
    json_decref(report);
}

/* The week has a cancelled poll, imported minutes, an open poll and an overdue task. */
static void other_events_of_a_week(void **state)
{
    (void)state;
    char sha256[65] = "";
    memset(sha256, '0', 64);
    admit_members();
    at(10);
    submit("ann", "P-1", "");
    open_poll("stopped", "P-1");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'stopped', 'reason': 'a mistake'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'minutes', 'title': 'Minutes', 'open_for_ms': 1000, 'imported': {'source': "
               "'m.md', 'sha256': 'hex:%s'}, 'questions': [{'id': 'q', 'title': 'Old?', 'policy': "
               "'simple-majority'}]}",
               sha256);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'minutes'}");
    open_poll("open", "P-1");
    vote("cat", "open", "yes");
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'proposal/P-1', 'title': 'Paint', 'owner': 'bob', 'due': %llu}",
               (unsigned long long)(fixture.time_ms + HOUR_MS));
    at(20);
    machine_ok(&fixture, "bob", "comment.add", "{'on': 'proposal/P-1', 'body': 'Soon'}");
    json_t *report = make_week();
    assert_string_equal(json_string_value(machine_at(report, "summary.0")),
                        "Nothing was decided; 1 poll was cancelled; 1 decision was imported.");
    assert_string_equal(json_string_value(machine_at(report, "summary.2")), "1 task is overdue.");
    machine_expect_at(report, "tasks.items.0.title", "'Paint'");
    machine_expect_at(report, "decided.0.imported", "true");
    machine_expect_at(report, "open.proposals.0.state", "'under vote, poll open'");
    machine_expect_at(report, "open.polls.0.voted", "1");
    machine_expect_at(report, "people.2.id", "'cat'");
    machine_expect_at(report, "people.2.open", "1");
    machine_expect_at(report, "measures.0.now", "0");
    machine_expect_at(report, "measures.5.now", "1");
    json_decref(report);
}

/* The same log must give the same report. A period before the cluster was founded has no
 * numbers. */
static void reports_depend_only_on_the_log(void **state)
{
    (void)state;
    admit_members();
    decide_two_proposals();
    json_t *first = make_week();
    json_t *second = make_week();
    char *texts[] = {json_dumps(first, 0), json_dumps(second, 0)};
    assert_string_equal(texts[0], texts[1]);
    free(texts[0]);
    free(texts[1]);
    json_decref(first);
    json_decref(second);
    json_t *early = make(1000, 2000);
    machine_expect_at(early, "measures.0.now", "null");
    machine_expect_at(early, "decided", "[]");
    assert_string_equal(json_string_value(machine_at(early, "summary.3")), "Nobody took part.");
    json_decref(early);
}

/* Before the upgrade, events were not stored, so nobody knows when a member voted. The ballots of
 * closed polls are known. */
static void a_cluster_that_stored_no_events(void **state)
{
    (void)state;
    admit_members();
    at(10);
    submit("ann", "P-1", "");
    open_poll("one", "P-1");
    vote("ann", "one", "yes");
    vote("bob", "one", "yes");
    at(20);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'one'}");
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    json_t *report = make_week();
    machine_expect_at(report, "measures.0.now", "1");
    machine_expect_at(report, "measures.2.now", "50");
    machine_expect_at(report, "measures.6.now", "null");
    machine_expect_at(report, "activity.0.ballots", "null");
    machine_expect_at(report, "people.0.ballots", "1");
    assert_string_equal(json_string_value(machine_at(report, "summary.3")),
                        "2 members voted in the polls that closed.");
    json_decref(report);
}

static void add_task(const char *on, const char *title, int due_hours)
{
    unsigned long long due_ms = REPORT_START_MS + (uint64_t)due_hours * HOUR_MS;
    machine_ok(&fixture, "chair", "task.add",
               "{'on': '%s', 'title': '%s', 'owner': 'bob', 'due': %llu}", on, title, due_ms);
}

static json_t *make_day_until(int hours)
{
    struct json_source fake;
    uint64_t now_ms = REPORT_START_MS + (uint64_t)hours * HOUR_MS;
    const struct report_period day = {"day", now_ms - 24 * HOUR_MS, now_ms + 1, NULL, now_ms};
    return json_source_close(&fake, report_make(json_source_open(&fake, ask, NULL), &day));
}

static void milestones_become_overdue_without_an_entry(void **state)
{
    (void)state;
    admit_members();
    at(1);
    submit("ann", "P-1", "");
    submit("ann", "P-2", "");
    add_task("proposal/P-1", "Halve the time", 40);
    add_task("proposal/P-1", "Measure", 20);
    add_task("proposal/P-1", "Dropped", 90);
    machine_ok(&fixture, "bob", "task.add",
               "{'on': 'proposal/P-1', 'title': 'Undated', 'owner': 'bob'}");
    add_task("proposal/P-2", "Reached", 20);
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'note': 'A tenth'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 1, 'note': 'A third'}");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'doing'}");
    machine_ok(&fixture, "bob", "task.update", "{'task': 2, 'status': 'done'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 3, 'status': 'dropped'}");
    machine_ok(&fixture, "bob", "task.update", "{'task': 5, 'status': 'done'}");
    json_t *report = make_day_until(10);
    machine_expect_at(report, "roadmap.0.title", "'About P-1'");
    machine_expect_at(report, "roadmap.0.done", "1");
    machine_expect_at(report, "roadmap.0.of", "2");
    machine_expect_at(report, "roadmap.0.overdue", "0");
    machine_expect_at(report, "roadmap.0.milestones.1.note", "'A third'");
    machine_expect_at(report, "roadmap.0.milestones.1.note_by", "'ann'");
    machine_expect_at(report, "roadmap.1.done", "1");
    json_decref(report);

    report = make_day_until(50);
    machine_expect_at(report, "tasks.overdue", "1");
    machine_expect_at(report, "roadmap.0.overdue", "1");
    assert_int_equal(json_array_size(machine_at(report, "roadmap")), 1);
    json_decref(report);

    report = make_day_until(368 * 24);
    machine_expect_at(report, "roadmap.0.of", "1");
    json_decref(report);
}

static void the_roadmap_is_bounded(void **state)
{
    (void)state;
    admit_members();
    at(1);
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id': 'roadmap', 'title': 'Strategy', 'for_ms': 3600000, 'at': %llu}",
               (unsigned long long)(REPORT_START_MS + REPORT_WEEK_MS));
    for (int i = 0; i < 25; i++) {
        char on[32];
        (void)snprintf(on, sizeof on, "proposal/P-%d", i);
        submit("chair", on + sizeof "proposal", "");
        add_task(on, "Soon", 20 + i);
        add_task("meeting/roadmap", "Later", 100);
    }
    json_t *report = make_day_until(10);
    machine_expect_at(report, "roadmap.0.title", "'Strategy'");
    machine_expect_at(report, "roadmap.0.of", "25");
    machine_expect_at(report, "roadmap.19.on", "'proposal/P-18'");
    machine_expect_at(report, "more_goals", "true");
    assert_int_equal(json_array_size(machine_at(report, "roadmap")), 20);
    assert_int_equal(json_array_size(machine_at(report, "roadmap.0.milestones")), 20);
    json_decref(report);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_week_of_decisions, &fixture, STATE_VERSION_4),
        MACHINE_TEST(other_events_of_a_week, &fixture, STATE_VERSION_4),
        MACHINE_TEST(reports_depend_only_on_the_log, &fixture, STATE_VERSION_4),
        MACHINE_TEST(milestones_become_overdue_without_an_entry, &fixture, STATE_VERSION_4),
        MACHINE_TEST(the_roadmap_is_bounded, &fixture, STATE_VERSION_4),
        MACHINE_TEST(a_cluster_that_stored_no_events, &fixture, STATE_VERSION_3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
