/* Tests tasks: who may add and change them, their history, lists, to-do items and counts.
 * docs/guides/TRACKS.md has the rules. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "governance/task/task.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

/* Opens a cluster with the members ann, bob and dan, who is suspended, and with a proposal by ann
 * that is accepted by the decision "vote/q". "free/q" is a decision about no proposal. */
static int open_fixture(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 4);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'dan', 'key': '%s', 'status': 'suspended'}", machine_key("dan"));
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'P', 'title': 'Bake', 'body': 'b'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'vote', 'title': 'V', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'policy': 'simple-majority', 'proposal': 'P'}]}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'free', 'title': 'F', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'policy': 'simple-majority', 'title': 'Q'}]}");
    static const char *const polls[] = {"vote", "free"};
    for (size_t i = 0; i < 2; i++) {
        machine_ok(&fixture, "chair", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': 'yes'}]}", polls[i]);
        machine_ok(&fixture, "ann", "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'q', 'a': 'yes'}]}", polls[i]);
        machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", polls[i]);
    }
    return 0;
}

static void add(const char *author, const char *on, const char *owner)
{
    machine_ok(&fixture, author, "task.add", "{'on': '%s', 'title': 'T', 'owner': '%s'}", on,
               owner);
}

static const char *cannot_add(const char *code, const char *author, const char *on,
                              const char *owner)
{
    return machine_refused(&fixture, code, author, "task.add",
                           "{'on': '%s', 'title': 'T', 'owner': '%s'}", on, owner);
}

static void expect_count(const char *on, uint32_t tasks, uint32_t unfinished)
{
    struct kv_transaction *transaction;
    struct task_counts counts;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(task_count(transaction, slice_of_text(on), &counts), CONCLAVE_OK);
    kv_abort(transaction);
    assert_int_equal(counts.tasks, tasks);
    assert_int_equal(counts.unfinished, unfinished);
}

/* Expects a list query to answer with these tasks, in this order. */
static void expect_tasks(const char *params, const char *numbers)
{
    json_t *list = machine_ask(&fixture, "task.list", "%s", params);
    json_t *found = json_array();
    size_t i;
    json_t *item;
    json_array_foreach(machine_at(list, "items"), i, item)
    {
        json_array_append(found, json_object_get(item, "task"));
    }
    machine_expect(found, "%s", numbers);
    json_decref(found);
    json_decref(list);
}

static void who_may_add(void **state)
{
    (void)state;
    add("chair", "decision/free/q", "bob");
    add("ann", "decision/vote/q", "bob"); /* the proposal is hers */
    add("ann", "proposal/P", "bob");
    add("bob", "decision/free/q", "bob");
    add("bob", "proposal/P", "bob");
    cannot_add("not_author", "ann", "decision/free/q", "bob");
    cannot_add("not_author", "bob", "decision/vote/q", "ann");
    cannot_add("not_author", "bob", "proposal/P", "chair");
    cannot_add("not_active", "dan", "proposal/P", "dan");
    expect_count("decision/free/q", 2, 2);
    expect_count("decision/vote/q", 1, 1);
    expect_count("proposal/P", 2, 2);
    expect_count("proposal/Q", 0, 0);
}

/* A decision can have tasks only if it passed. The proposal of a failed decision can still have
 * tasks. */
static void only_passed_decisions_have_tasks(void **state)
{
    (void)state;
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'Q', 'title': 'Q', 'body': 'b'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'lost', 'title': 'V', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'policy': 'simple-majority', 'proposal': 'Q'}]}");
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': 'lost', 'answers': [{'q': 'q', 'a': 'no'}]}");
    machine_ok(&fixture, "ann", "ballot.cast",
               "{'poll': 'lost', 'answers': [{'q': 'q', 'a': 'no'}]}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'lost'}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'off', 'title': 'V', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
               "'policy': 'simple-majority', 'title': 'Q'}]}");
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'off', 'reason': 'r'}");
    assert_string_equal(cannot_add("wrong_stage", "chair", "decision/lost/q", "bob"),
                        "the outcome of \"lost/q\" is failed, so there is nothing to carry out");
    cannot_add("wrong_stage", "chair", "decision/off/q", "bob");
    add("ann", "proposal/Q", "bob");
}

static void bad_tasks_are_refused(void **state)
{
    (void)state;
    assert_string_equal(
        cannot_add("bad_value", "chair", "lunch", "bob"),
        "on \"lunch\" is not proposal/ID, poll/ID, decision/POLL/QUESTION or meeting/ID");
    assert_string_equal(cannot_add("not_found", "chair", "decision/vote/z", "bob"),
                        "there is no decision \"vote/z\"");
    cannot_add("unknown_proposal", "chair", "proposal/Q", "bob");
    cannot_add("bad_value", "chair", "poll/vote", "bob");
    cannot_add("unknown_member", "chair", "proposal/P", "eve");
    assert_string_equal(
        cannot_add("not_active", "chair", "proposal/P", "dan"),
        "member \"dan\" is suspended: only active members and applicants own tasks");
    /* A deadline has passed if it is not after log time. */
    static const char body[] = "{'on': 'proposal/P', 'title': '%s', 'owner': 'bob', 'due': %llu}";
    machine_refused(&fixture, "bad_value", "chair", "task.add", body, "T",
                    (unsigned long long)fixture.time_ms);
    machine_refused(&fixture, "bad_value", "chair", "task.add", body, "",
                    (unsigned long long)fixture.time_ms + 1);
    machine_ok(&fixture, "chair", "task.add", body, "T", (unsigned long long)fixture.time_ms + 1);
    static const struct {
        const char *code;
        const char *body;
    } cases[] = {
        {"bad_value", "{'task': 1}"},
        {"not_found", "{'task': 2, 'status': 'done'}"},
        {"bad_value", "{'task': 1, 'status': 'ready'}"},
        {"bad_value", "{'task': 1, 'due': 5}"},
        {"bad_value", "{'task': 1, 'title': 'a\\nb'}"},
        {"not_active", "{'task': 1, 'owner': 'dan'}"},
        {"bad_value", "{'task': 0, 'status': 'done'}"},
        {"bad_value", "{'task': 4294967297, 'status': 'done'}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i].code, "chair", "task.update", "%s", cases[i].body);
    }
}

static void who_may_change(void **state)
{
    (void)state;
    add("chair", "decision/vote/q", "bob");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'doing'}");
    machine_refused(&fixture, "not_author", "bob", "task.update", "{'task': 1, 'owner': 'ann'}");
    machine_ok(&fixture, "ann", "task.update", "{'task': 1, 'owner': 'chair'}");
    assert_string_equal(machine_refused(&fixture, "not_author", "bob", "task.update",
                                        "{'task': 1, 'status': 'open'}"),
                        "task 1 belongs to \"chair\": only they, a chair or the proposal's author "
                        "may change it");
    machine_ok(&fixture, "chair", "task.update", "{'task': 1, 'status': 'dropped'}");
}

static void finished_tasks_are_only_opened_again(void **state)
{
    (void)state;
    add("chair", "proposal/P", "bob");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'done'}");
    expect_count("proposal/P", 1, 0);
    assert_string_equal(
        machine_refused(&fixture, "wrong_stage", "bob", "task.update", "{'task': 1, 'title': 'U'}"),
        "task 1 is done: open it again with the status open or doing to change it");
    machine_refused(&fixture, "wrong_stage", "chair", "task.update",
                    "{'task': 1, 'status': 'dropped'}");
    machine_refused(&fixture, "wrong_stage", "bob", "task.update", "{'task': 1, 'note': 'more'}");
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'open', 'title': 'U'}");
    expect_count("proposal/P", 1, 1);
}

static void history_and_events(void **state)
{
    (void)state;
    uint64_t start = fixture.time_ms;
    json_t *result = machine_ok(&fixture, "ann", "task.add",
                                "{'on': 'proposal/P', 'title': 'Buy flour', 'owner': 'bob', 'due': "
                                "5000000, 'note': 'rye'}");
    machine_expect(result, "{'task': 1}");
    machine_expect(fixture.events,
                   "[{'type': 'task.added', 'index': %llu, 'time': %llu, 'task': 1, "
                   "'on': 'proposal/P', 'title': 'Buy flour', 'owner': 'bob', 'due': 5000000, "
                   "'author': 'ann'}]",
                   (unsigned long long)fixture.index, (unsigned long long)start);
    fixture.time_ms += 10;
    machine_ok(&fixture, "chair", "task.update",
               "{'task': 1, 'title': 'Buy rye', 'owner': 'ann', 'due': 0}");
    machine_expect_at(fixture.events, "0.type", "'task.changed'");
    machine_expect_at(fixture.events, "0.status", "'open'");
    machine_expect_at(fixture.events, "0.owner", "'ann'");
    fixture.time_ms += 10;
    machine_ok(&fixture, "ann", "task.update", "{'task': 1, 'status': 'done', 'note': '2 kg'}");

    json_t *task = machine_ask(&fixture, "task.get", "{'task': 1}");
    json_object_del(task, "applied");
    json_object_del(task, "place");
    machine_expect(
        task,
        "{'task': 1, 'on': 'proposal/P', 'title': 'Buy rye', 'status': 'done', 'due': 0, "
        "'time': %llu, 'changed': %llu, 'changes': 3, 'owner': 'ann', 'author': 'ann'}",
        (unsigned long long)start, (unsigned long long)start + 20);
    json_decref(task);
    json_t *history = machine_ask(&fixture, "task.history", "{'task': 1}");
    machine_expect_at(history, "items",
                      "[{'change': 1, 'time': %llu, 'status': 'open', 'due': 5000000, "
                      "'author': 'ann', 'owner': 'bob', 'title': 'Buy flour', 'note': 'rye'}, "
                      "{'change': 2, 'time': %llu, 'status': 'open', 'due': 0, 'author': 'chair', "
                      "'owner': 'ann', 'title': 'Buy rye', 'note': null}, "
                      "{'change': 3, 'time': %llu, 'status': 'done', 'due': 0, 'author': 'ann', "
                      "'owner': 'ann', 'title': null, 'note': '2 kg'}]",
                      (unsigned long long)start, (unsigned long long)start + 10,
                      (unsigned long long)start + 20);
    json_decref(history);
    history = machine_ask(&fixture, "task.history", "{'task': 1, 'after': 1, 'limit': 1}");
    machine_expect_at(history, "items.0.change", "2");
    machine_expect_at(history, "more", "true");
    json_decref(history);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "task.get", "{'task': 2}");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "task.history", "{'task': 2}");
}

/* Adds tasks with these deadlines in seconds after now; 0: none. */
static void add_due(const char *on, const char *owner, unsigned seconds)
{
    unsigned long long due = seconds == 0 ? 0 : fixture.time_ms + 1000ull * seconds;
    if (due == 0) {
        add("chair", on, owner);
    } else {
        machine_ok(&fixture, "chair", "task.add",
                   "{'on': '%s', 'title': 'T', 'owner': '%s', 'due': %llu}", on, owner, due);
    }
}

static void lists_are_in_order_of_deadlines(void **state)
{
    (void)state;
    uint64_t start = fixture.time_ms;
    add_due("proposal/P", "bob", 0);
    add_due("proposal/P", "ann", 30);
    add_due("decision/free/q", "bob", 20);
    add_due("decision/free/q", "bob", 10);
    add_due("decision/free/q", "ann", 5);
    machine_ok(&fixture, "ann", "task.update", "{'task': 5, 'status': 'done'}");
    expect_tasks("{}", "[4, 3, 2, 1, 5]");
    expect_tasks("{'unfinished': true}", "[4, 3, 2, 1]");
    expect_tasks("{'on': 'decision/free/q'}", "[4, 3, 5]");
    expect_tasks("{'owner': 'ann'}", "[2, 5]");
    expect_tasks("{'owner': 'bob', 'on': 'proposal/P'}", "[1]");
    expect_tasks("{'owner': 'chair'}", "[]");
    char late[64];
    snprintf(late, sizeof late, "{'due_before': %llu}", (unsigned long long)start + 20001);
    expect_tasks(late, "[4, 3]");
    snprintf(late, sizeof late, "{'due_before': %llu}", (unsigned long long)start + 20000);
    expect_tasks(late, "[4]");

    /* The next page begins where the last one ended, although the last task on it has moved to the
     * end of the list. */
    json_t *page = machine_ask(&fixture, "task.list", "{'limit': 1}");
    machine_expect_at(page, "more", "true");
    char after[64];
    snprintf(after, sizeof after, "{'after': '%s'}",
             json_string_value(machine_at(page, "items.0.place")));
    json_decref(page);
    machine_ok(&fixture, "bob", "task.update", "{'task': 4, 'status': 'done'}");
    expect_tasks(after, "[3, 2, 1, 5, 4]");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "task.list", "{'after': '12'}");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "task.list", "{'on': '12'}");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "task.list", "{'on': 'proposal/12'}");

    json_t *todo = machine_ask(&fixture, "todo", "{'member': 'bob'}");
    machine_expect_at(
        todo, "items",
        "[{'kind': 'task', 'id': '3', 'on': 'decision/free/q', 'title': 'T', "
        "'detail': '', 'since': %llu, 'due': %llu}, {'kind': 'task', 'id': '1', 'on': "
        "'proposal/P', "
        "'title': 'T', 'detail': '', 'since': %llu, 'due': 0}]",
        (unsigned long long)start, (unsigned long long)start + 20000, (unsigned long long)start);
    json_decref(todo);

    /* Task 1 is finished, too, but it is not listed because it has no deadline. */
    machine_ok(&fixture, "bob", "task.update", "{'task': 1, 'status': 'dropped'}");
    expect_tasks("{'finished_since': 1}", "[5, 4]");
    snprintf(late, sizeof late, "{'finished_since': %llu}", (unsigned long long)start + 10000);
    expect_tasks(late, "[4]");
    snprintf(late, sizeof late, "{'finished_since': %llu}", (unsigned long long)start + 10001);
    expect_tasks(late, "[]");
}

static void decisions_with_overdue_tasks(void **state)
{
    (void)state;
    uint64_t start = fixture.time_ms;
    machine_ok(&fixture, "bob", "proposal.submit", "{'id': 'Q', 'title': 'Q', 'body': 'b'}");
    add_due("proposal/Q", "bob", 1); /* not decided yet */
    add_due("decision/free/q", "bob", 10);
    add_due("decision/free/q", "bob", 0);
    add_due("proposal/P", "bob", 5);
    json_t *list = machine_ask(&fixture, "decision.overdue", "{}");
    machine_expect_at(list, "items", "[]");
    json_decref(list);
    list = machine_ask(&fixture, "decision.overdue", "{'due_before': %llu}",
                       (unsigned long long)start + 10001);
    assert_int_equal(json_array_size(machine_at(list, "items")), 2);
    machine_expect_at(list, "items.0.id", "'vote/q'");
    machine_expect_at(list, "items.0.on", "'proposal/P'");
    machine_expect_at(list, "items.0.outcome", "'passed'");
    machine_expect_at(list, "items.1.id", "'free/q'");
    machine_expect_at(list, "items.1.tasks", "2");
    machine_expect_at(list, "items.1.unfinished", "2");
    machine_expect_at(list, "items.1.due", "%llu", (unsigned long long)start + 10000);
    char after[64];
    snprintf(after, sizeof after, "%s", json_string_value(machine_at(list, "items.0.place")));
    json_decref(list);
    list = machine_ask(&fixture, "decision.overdue", "{'due_before': %llu, 'after': '%s'}",
                       (unsigned long long)start + 10001, after);
    assert_int_equal(json_array_size(machine_at(list, "items")), 1);
    json_decref(list);
    /* Log time advances without any command. */
    fixture.time_ms += 5001;
    list = machine_ask(&fixture, "decision.overdue", "{}");
    assert_int_equal(json_array_size(machine_at(list, "items")), 1);
    json_decref(list);
    machine_ok(&fixture, "bob", "task.update", "{'task': 2, 'status': 'done'}");
    list = machine_ask(&fixture, "decision.overdue", "{'due_before': %llu}",
                       (unsigned long long)start + 10001);
    assert_int_equal(json_array_size(machine_at(list, "items")), 1);
    json_decref(list);
}

/* A later vote on the proposal that fails, or still goes on, does not replace the decision. */
static void overdue_tasks_belong_to_the_decision_in_force(void **state)
{
    (void)state;
    add_due("proposal/P", "bob", 5);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'again', 'title': 'V', 'open_for_ms': 1000, 'questions': [{'id': 'r', "
               "'policy': 'simple-majority', 'proposal': 'P', 'supersedes': 'vote/q'}]}");
    for (unsigned i = 0; i < 2; i++) {
        json_t *list = machine_ask(&fixture, "decision.overdue", "{'due_before': %llu}",
                                   (unsigned long long)fixture.time_ms + 10000);
        assert_int_equal(json_array_size(machine_at(list, "items")), 1);
        machine_expect_at(list, "items.0.id", "'vote/q'");
        json_decref(list);
        if (i == 0) {
            machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'again', 'reason': 'r'}");
        }
    }
}

/* Expects the member's to-do list to ask for new owners of these tasks. */
static void expect_abandoned(const char *member, const char *numbers)
{
    json_t *todo = machine_ask(&fixture, "todo", "{'member': '%s'}", member);
    json_t *found = json_array();
    size_t i;
    json_t *item;
    json_array_foreach(machine_at(todo, "items"), i, item)
    {
        if (strcmp(json_string_value(json_object_get(item, "kind")), "reassign") == 0) {
            json_array_append(found, json_object_get(item, "id"));
        }
    }
    machine_expect(found, "%s", numbers);
    json_decref(found);
    json_decref(todo);
}

static void abandoned_tasks_need_another_owner(void **state)
{
    (void)state;
    static const char suspend[] = "{'id': 'bob', 'status': 'suspended'}";
    add("chair", "decision/free/q", "bob");
    add("chair", "decision/vote/q", "bob"); /* decides ann's proposal */
    add("chair", "proposal/P", "bob");
    add("chair", "proposal/P", "bob");
    machine_ok(&fixture, "bob", "task.update", "{'task': 4, 'status': 'done'}");
    expect_abandoned("chair", "[]");
    machine_ok(&fixture, "chair", "member.update", suspend);
    expect_abandoned("chair", "['1', '2', '3']");
    expect_abandoned("ann", "['2', '3']");
    expect_abandoned("bob", "[]");
    json_t *todo = machine_ask(&fixture, "todo", "{'member': 'ann'}");
    machine_expect_at(todo, "items.0.detail", "'bob is suspended'");
    json_decref(todo);
    machine_ok(&fixture, "ann", "task.update", "{'task': 3, 'owner': 'ann'}");
    machine_ok(&fixture, "chair", "task.update", "{'task': 1, 'status': 'dropped'}");
    expect_abandoned("chair", "['2']");
    machine_ok(&fixture, "chair", "task.update", "{'task': 2, 'status': 'done'}");
    expect_abandoned("chair", "[]");
    machine_ok(&fixture, "chair", "task.update", "{'task': 4, 'status': 'open'}");
    expect_abandoned("ann", "['4']");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'active'}");
    expect_abandoned("ann", "[]");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'bob', 'reason': 'lost'}");
    expect_abandoned("ann", "['4']");
}

/* Abandons one task more than an answer can have. */
static void a_list_says_that_there_are_more(void **state)
{
    (void)state;
    for (unsigned i = 0; i <= LIMIT_PAGE_ITEMS; i++) {
        machine_add(&fixture, "chair", "task.add",
                    "{'on': 'proposal/P', 'title': 'T', 'owner': 'bob'}");
        if (fixture.command_count == 500 || i == LIMIT_PAGE_ITEMS) {
            machine_apply_batch(&fixture, NULL);
        }
    }
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'suspended'}");
    json_t *todo = machine_ask(&fixture, "todo", "{'member': 'chair', 'limit': 1000}");
    assert_int_equal(json_array_size(machine_at(todo, "items")), LIMIT_PAGE_ITEMS);
    machine_expect_at(todo, "more", "true");
    json_decref(todo);
}

static void earlier_versions_have_no_tasks(void **state)
{
    (void)state;
    struct machine_fixture earlier;
    machine_open_rules(&earlier, NULL, 3);
    machine_refused(&earlier, "unknown_kind", "chair", "task.add",
                    "{'on': 'proposal/P', 'title': 'T', 'owner': 'chair'}");
    machine_refused(&earlier, "unknown_kind", "chair", "task.update", "{'task': 1}");
    machine_close(&earlier);
}

/* --- Random tasks, counted again --- */

#define TASKS_MAX 400u

/* The tasks as the replies of the commands leave them. */
static struct known {
    unsigned on, owner;
    unsigned long long due_ms; /* 0: none */
    bool finished;
} known[TASKS_MAX + 1];
static unsigned known_count;

static const char *const subjects[] = {"proposal/P", "decision/vote/q", "decision/free/q"};
static const char *const owners[] = {"chair", "ann", "bob"};
static uint64_t lot_state;

/* splitmix64 */
static unsigned lot(unsigned below)
{
    lot_state += UINT64_C(0x9e3779b97f4a7c15);
    uint64_t z = lot_state;
    z = (z ^ (z >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ (z >> 27)) * UINT64_C(0x94d049bb133111eb);
    return (unsigned)((z ^ (z >> 31)) % below);
}

static void add_random(void)
{
    struct known task = {.on = lot(3), .owner = lot(3)};
    task.due_ms = lot(3) == 0 ? 0 : fixture.time_ms + 1 + lot(2000);
    machine_ok(&fixture, "chair", "task.add",
               task.due_ms == 0 ? "{'on': '%s', 'title': 'T', 'owner': '%s'}"
                                : "{'on': '%s', 'title': 'T', 'owner': '%s', 'due': %llu}",
               subjects[task.on], owners[task.owner], task.due_ms);
    known[++known_count] = task;
}

static void change_random(void)
{
    static const char *const statuses[] = {"open", "doing", "done", "dropped"};
    unsigned number = 1 + lot(known_count);
    unsigned status = lot(4);
    struct known *task = &known[number];
    if (task->finished && status >= 2) {
        machine_refused(&fixture, "wrong_stage", "chair", "task.update",
                        "{'task': %u, 'status': '%s'}", number, statuses[status]);
        return;
    }
    task->finished = status >= 2;
    task->owner = lot(3);
    task->due_ms = lot(3) == 0 ? 0 : fixture.time_ms + 1 + lot(2000);
    machine_ok(&fixture, "chair", "task.update",
               "{'task': %u, 'status': '%s', 'owner': '%s', 'due': %llu}", number, statuses[status],
               owners[task->owner], task->due_ms);
}

/* Returns whether `a` comes before `b`: unfinished tasks first, then by deadline and number. */
static bool comes_before(unsigned a, unsigned b)
{
    const struct known *left = &known[a];
    const struct known *right = &known[b];
    if (left->finished != right->finished) {
        return right->finished;
    }
    if (left->due_ms != right->due_ms) {
        return right->due_ms == 0 || (left->due_ms != 0 && left->due_ms < right->due_ms);
    }
    return a < b;
}

/* Compares a whole list, read in pages of 7, with the known tasks. `on` and `owner` are 3 for
 * all. */
static void compare_list(unsigned on, unsigned owner)
{
    char after[64] = "";
    unsigned last = 0;
    unsigned expected = 0;
    unsigned found = 0;
    bool more = true;
    for (unsigned i = 1; i <= known_count; i++) {
        expected += (on == 3 || known[i].on == on) && (owner == 3 || known[i].owner == owner);
    }
    while (more) {
        json_t *page = machine_ask(
            &fixture, "task.list", "{'limit': 7, 'on': '%s', 'owner': '%s', 'after': '%s'}",
            on == 3 ? "" : subjects[on], owner == 3 ? "" : owners[owner], after);
        size_t i;
        json_t *item;
        json_array_foreach(machine_at(page, "items"), i, item)
        {
            unsigned number = (unsigned)json_integer_value(json_object_get(item, "task"));
            assert_true(on == 3 || known[number].on == on);
            assert_true(owner == 3 || known[number].owner == owner);
            assert_true(last == 0 || comes_before(last, number));
            last = number;
            found++;
            snprintf(after, sizeof after, "%s", json_string_value(json_object_get(item, "place")));
        }
        more = json_is_true(json_object_get(page, "more"));
        json_decref(page);
    }
    assert_int_equal(found, expected);
}

static void compare_subject(unsigned on, uint64_t now_ms, size_t *overdue)
{
    unsigned tasks = 0;
    unsigned unfinished = 0;
    bool late = false;
    for (unsigned i = 1; i <= known_count; i++) {
        bool counts = known[i].on == on && !known[i].finished;
        tasks += known[i].on == on ? 1 : 0;
        unfinished += counts ? 1 : 0;
        late = late || (counts && known[i].due_ms != 0 && known[i].due_ms < now_ms);
    }
    expect_count(subjects[on], tasks, unfinished);
    *overdue += late ? 1 : 0;
}

static void random_tasks(void **state)
{
    for (uint64_t seed = 1; seed <= 5; seed++) {
        print_message("seed %llu\n", (unsigned long long)seed);
        open_fixture(state);
        lot_state = seed;
        known_count = 0;
        for (unsigned i = 0; i < TASKS_MAX; i++) {
            if (known_count == 0 || lot(3) == 0) {
                add_random();
            } else {
                change_random();
            }
            fixture.time_ms += lot(20);
        }
        size_t overdue = 0;
        for (unsigned on = 0; on <= 3; on++) {
            for (unsigned owner = 0; owner <= 3; owner++) {
                compare_list(on, owner);
            }
            if (on < 3) {
                compare_subject(on, fixture.time_ms, &overdue);
            }
        }
        json_t *list = machine_ask(&fixture, "decision.overdue", "{'due_before': %llu}",
                                   (unsigned long long)fixture.time_ms);
        assert_int_equal(json_array_size(machine_at(list, "items")), overdue);
        json_decref(list);
        close_machine(state);
    }
}

#define TASK_TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TASK_TEST(who_may_add),
        TASK_TEST(only_passed_decisions_have_tasks),
        TASK_TEST(abandoned_tasks_need_another_owner),
        TASK_TEST(bad_tasks_are_refused),
        TASK_TEST(who_may_change),
        TASK_TEST(finished_tasks_are_only_opened_again),
        TASK_TEST(a_list_says_that_there_are_more),
        TASK_TEST(history_and_events),
        TASK_TEST(lists_are_in_order_of_deadlines),
        TASK_TEST(decisions_with_overdue_tasks),
        TASK_TEST(overdue_tasks_belong_to_the_decision_in_force),
        cmocka_unit_test(earlier_versions_have_no_tasks),
        cmocka_unit_test(random_tasks),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
