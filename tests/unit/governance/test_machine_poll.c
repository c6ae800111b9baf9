/* Tests polls: opening, the frozen roll, closing and cancelling. The figures are counted by hand.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

static void admit(const char *id, const char *rest)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'%s}", id,
               machine_key(id), rest);
}

static void put_policy(const char *id, const char *rest)
{
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': '%s', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], %s}}", id, rest);
}

#define QUESTION "{'id': 'q', 'title': 'Question', 'policy': 'simple-majority'}"

static void open_poll(const char *id, uint64_t open_for_ms, const char *questions)
{
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'Poll', 'open_for_ms': %llu, 'questions': [%s]}", id,
               (unsigned long long)open_for_ms, questions);
}

static void vote(const char *member, const char *poll, const char *answer)
{
    machine_ok(&fixture, member, "ballot.cast",
               "{'poll': '%s', 'answers': [{'q': 'q', 'a': '%s'}]}", poll, answer);
}

static void expect_outcome(const char *poll, const char *question, const char *outcome,
                           const char *text)
{
    json_t *decision =
        machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': '%s'}", poll, question);
    machine_expect_at(decision, "outcome", "'%s'", outcome);
    machine_expect_at(decision, "text", "'%s'", text);
    json_decref(decision);
}

/* --- The whole way --- */

static void from_opening_to_decision(void **state)
{
    (void)state;
    admit("ann", ", 'weight': 3");
    admit("bob", "");
    json_t *result = machine_ok(&fixture, "chair", "poll.open",
                                "{'id': 'p', 'title': 'Poll', 'open_for_ms': 1000, "
                                "'questions': [" QUESTION "]}");
    machine_expect(result, "{'roll': 3, 'weight': 5, 'closes_at': 1001000}");
    machine_expect(fixture.events, "[{'type': 'poll.opened', 'index': 4, 'time': 1000000, "
                                   "'poll': 'p', 'title': 'Poll', 'closes_at': 1001000}]");
    result = machine_ok(&fixture, "ann", "ballot.cast",
                        "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes', 'why': 'good'}]}");
    machine_expect(result, "{'ballot': 1, 'answered': 1}");
    machine_expect(fixture.events, "[{'type': 'ballot.in', 'index': 5, 'time': 1000000, "
                                   "'poll': 'p', 'member': 'ann', 'ballot': 1, 'ballots': 1}]");
    vote("bob", "p", "no");

    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'open'");
    machine_expect_at(poll, "closed_at", "null");
    machine_expect_at(poll, "closed_by", "null");
    machine_expect_at(poll, "ballots", "2");
    machine_expect_at(poll, "roll", "{'heads': 3, 'weight': 5}");
    machine_expect_at(poll, "questions.0.yes", "[1, 3]");
    machine_expect_at(poll, "questions.0.no", "[1, 1]");
    machine_expect_at(poll, "questions.0.verdict.outcome", "'passed'");
    json_decref(poll);
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "decision.get",
                        "{'poll': 'p', 'question': 'q'}");

    fixture.time_ms = 1001001;
    assert_int_equal(machine_close_due(&fixture), 1);
    machine_expect(fixture.events,
                   "[{'type': 'poll.closed', 'index': 7, 'time': 1001001, 'poll': 'p', "
                   "'by': 'deadline', 'decisions': [['q', 'passed']]}]");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    json_object_del((json_t *)(uintptr_t)machine_at(decision, "tally"), "rule");
    machine_expect(
        decision, "{'applied': 7, 'poll': 'p', 'question': 'q', 'id': 'p/q', 'outcome': 'passed', "
                  "'text': '3/4 > 1/2: yes', 'index': 7, 'time': 1001001, 'reason': '', "
                  "'closed_early': null, 'delegation': null, 'superseded_by': null, 'replaced_by': "
                  "null, 'upheld_by': "
                  "[], 'roll_changes': "
                  "[], 'roll_groups': [], 'tally': {"
                  "'question': 'q', 'title': 'Question', 'proposal': null, 'proposal_revision': 0, "
                  "'policy': 'simple-majority', 'policy_version': 1, 'method': 'yesno', "
                  "'ballots': 2, 'answers': 2, 'yes': [1, 3], 'no': [1, 1], 'abstain': [0, 0], "
                  "'scored': [0, 0], 'score_sum': 0, 'left_out': 0, 'carried': null, "
                  "'roll': {'heads': 3, 'weight': 5, 'veto_class': 0, 'experts': 0}, "
                  "'supersedes': null, 'replaces': [], "
                  "'verdict': {'outcome': 'passed', 'text': '3/4 > 1/2: yes', 'support': [3, 4], "
                  "'passes': true, 'quorum': [2, 3], 'quorum_met': true, 'veto': [0, 0], "
                  "'veto_rejects': false, 'veto_revises': false, 'approvals': 0, 'objections': 0, "
                  "'experts_met': true}}}");
    json_decref(decision);
    poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'closed'");
    machine_expect_at(poll, "closed_at", "1001001");
    machine_expect_at(poll, "closed_by", "'deadline'");
    machine_expect_at(poll, "index", "4");
    json_decref(poll);
}

/* --- Refusals --- */

static void open_refusals(void **state)
{
    (void)state;
    open_poll("taken", 5, QUESTION);
    static const struct {
        const char *code;
        const char *body;
        const char *names;
    } cases[] = {
        {"bad_request", "{'id': 'p', 'title': 'P', 'open_for_ms': 5}", "questions"},
        {"duplicate_id",
         "{'id': 'taken', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "]}", "taken"},
        {"bad_value", "{'id': 'p/', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "]}",
         "p/"},
        {"bad_value", "{'id': 'p', 'title': '', 'open_for_ms': 5, 'questions': [" QUESTION "]}",
         "title"},
        {"bad_value", "{'id': 'p', 'title': 'P', 'questions': [" QUESTION "]}", "exactly one"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'closes_at': 1000005, 'questions': [" QUESTION
         "]}",
         "exactly one"},
        {"bad_value", "{'id': 'p', 'title': 'P', 'open_for_ms': 0, 'questions': [" QUESTION "]}",
         "open for 0"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 31622400001, 'questions': [" QUESTION "]}",
         "31622400001"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'closes_at': 1000000, 'questions': [" QUESTION "]}", "1000000"},
        {"bad_value", "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': []}",
         "at least one"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [{'id': 'q', "
         "'policy': 'simple-majority'}]}",
         "title"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [{'id': '', 'title': 'T', "
         "'policy': 'simple-majority'}]}",
         "id"},
        {"bad_request",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [{'id': 'q', 'title': 'T'}]}",
         "policy"},
        {"unknown_policy",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [{'id': 'q', 'title': 'T', "
         "'policy': 'dice'}]}",
         "dice"},
        {"unknown_proposal",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [{'id': 'q', "
         "'proposal': 'none', 'policy': 'simple-majority'}]}",
         "none"},
        {"duplicate_id",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "," QUESTION "]}",
         "twice"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "], "
         "'classes': []}",
         "classes"},
        {"empty_roll",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "], "
         "'classes': ['nobody']}",
         "classes"},
        {"bad_value",
         "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "], "
         "'imported': {'source': 's', 'sha256': 'hex:00'}}",
         "sha256"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *message =
            machine_refused(&fixture, cases[i].code, "chair", "poll.open", "%s", cases[i].body);
        if (strstr(message, cases[i].names) == NULL) {
            fail_msg("\"%s\" does not name %s", message, cases[i].names);
        }
    }
    admit("ann", "");
    machine_refused(&fixture, "not_chair", "ann", "poll.open",
                    "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "]}");
    machine_refused(&fixture, "not_chair", "ann", "poll.close", "{'id': 'taken'}");
    machine_refused(&fixture, "not_chair", "ann", "poll.cancel", "{'id': 'taken', 'reason': 'r'}");
}

static void a_poll_has_a_proposal_only_once(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "proposal.submit", "{'id': 'a', 'title': 'T', 'body': 'b'}");
    machine_refused(&fixture, "duplicate_id", "chair", "poll.open",
                    "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': ["
                    "{'id': 'q', 'proposal': 'a', 'policy': 'simple-majority'}, "
                    "{'id': 'r', 'proposal': 'a', 'policy': 'simple-majority'}]}");
}

/* Appends `count` questions to a JSON text. */
static char *many_questions(unsigned count)
{
    char *text = malloc(count * 80 + 1);
    assert_non_null(text);
    size_t size = 0;
    for (unsigned i = 0; i < count; i++) {
        size += (size_t)snprintf(text + size, 80,
                                 "%s{'id': 'q%u', 'title': 'T', 'policy': 'simple-majority'}",
                                 i == 0 ? "" : ",", i);
    }
    return text;
}

static void limits(void **state)
{
    (void)state;
    char *questions = many_questions(65);
    const char *message = machine_refused(
        &fixture, "limit_reached", "chair", "poll.open",
        "{'id': 'p', 'title': 'P', 'open_for_ms': 5, 'questions': [%s]}", questions);
    assert_non_null(strstr(message, "65"));
    free(questions);
    questions = many_questions(64);
    open_poll("p0", 5, questions);
    free(questions);
    for (int i = 1; i < 1024; i++) {
        machine_add(&fixture, "chair", "poll.open",
                    "{'id': 'p%d', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "]}",
                    i);
    }
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "1022.code", "'ok'");
    message = machine_refused(
        &fixture, "limit_reached", "chair", "poll.open",
        "{'id': 'more', 'title': 'P', 'open_for_ms': 5, 'questions': [" QUESTION "]}");
    assert_non_null(strstr(message, "1024"));
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p7'}");
    open_poll("more", 5, QUESTION);
}

/* --- Closing --- */

static void the_closing_instant_is_inclusive(void **state)
{
    (void)state;
    admit("ann", "");
    open_poll("p", 1000, QUESTION);
    struct kv_transaction *transaction;
    uint64_t due_ms;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_next_due(transaction, &due_ms), CONCLAVE_OK);
    kv_abort(transaction);
    assert_int_equal(due_ms, 1001001);

    fixture.time_ms = 1001000;
    assert_int_equal(machine_close_due(&fixture), 0);
    machine_apply_batch(&fixture, "['p']"); /* too early for a closing by the leader */
    vote("chair", "p", "yes");
    fixture.time_ms = 1001001;
    const char *message = machine_refused(&fixture, "poll_closed", "ann", "ballot.cast",
                                          "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    assert_non_null(strstr(message, "1001000"));
    machine_refused(&fixture, "poll_closed", "chair", "poll.cancel",
                    "{'id': 'p', 'reason': 'I do not like it'}");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'open'"); /* until the entry with the closing */
    json_decref(poll);
    assert_int_equal(machine_close_due(&fixture), 1);
    assert_int_equal(machine_close_due(&fixture), 0);
    machine_refused(&fixture, "poll_closed", "ann", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_refused(&fixture, "poll_closed", "chair", "poll.close", "{'id': 'p'}");
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_next_due(transaction, &due_ms), CONCLAVE_NOT_FOUND);
    kv_abort(transaction);
}

/* Log time never goes back, so a leader with a slow clock does not reopen a poll. */
static void log_time_does_not_go_back(void **state)
{
    (void)state;
    open_poll("p", 1000, QUESTION);
    fixture.time_ms = 1001001;
    machine_apply_batch(&fixture, NULL);
    fixture.time_ms = 1000500;
    machine_refused(&fixture, "poll_closed", "chair", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_expect_at(fixture.replies, "0.time", "1001001");
    machine_apply_batch(&fixture, "['p']");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "closed_at", "1001001");
    json_decref(poll);
}

static void closes_in_a_batch_come_before_its_commands(void **state)
{
    (void)state;
    open_poll("p", 1000, QUESTION);
    fixture.time_ms = 1001001;
    machine_add(&fixture, "chair", "ballot.cast",
                "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_apply_batch(&fixture, "['p', 'p', 'unknown']");
    machine_expect_at(fixture.replies, "0.code", "'poll_closed'");
    assert_int_equal(json_array_size(fixture.events), 1);
    expect_outcome("p", "q", "no_quorum", "quorum 0/1 >= 1/2 of heads: no");
}

static void a_chair_closes(void **state)
{
    (void)state;
    open_poll("p", 1000, QUESTION);
    vote("chair", "p", "yes");
    fixture.time_ms += 10;
    machine_expect(machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}"),
                   "{'decisions': [['q', 'passed']]}");
    machine_expect_at(fixture.events, "0.by", "'chair'");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "closed_by", "'chair'");
    machine_expect_at(poll, "closed_at", "1000010");
    machine_expect_at(poll, "closes_at", "1001000");
    json_decref(poll);
    machine_refused(&fixture, "unknown_poll", "chair", "poll.close", "{'id': 'none'}");

    /* after the deadline, the poll counts as closed by its deadline */
    open_poll("late", 1000, QUESTION);
    fixture.time_ms += 1001;
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'late'}");
    machine_expect_at(fixture.events, "0.by", "'deadline'");
}

static void a_chair_cancels(void **state)
{
    (void)state;
    open_poll("p", 1000, QUESTION ", {'id': 'r', 'title': 'R', 'policy': 'unanimous'}");
    vote("chair", "p", "yes");
    machine_refused(&fixture, "bad_value", "chair", "poll.cancel", "{'id': 'p', 'reason': ''}");
    machine_refused(&fixture, "bad_request", "chair", "poll.cancel", "{'id': 'p'}");
    machine_refused(&fixture, "unknown_poll", "chair", "poll.cancel", "{'id': 'x', 'reason': 'r'}");
    machine_expect(
        machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'p', 'reason': 'a mistake'}"), "{}");
    machine_expect_at(fixture.events, "0.by", "'cancelled'");
    machine_expect_at(fixture.events, "0.decisions", "[['q', 'cancelled'], ['r', 'cancelled']]");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    machine_expect_at(decision, "outcome", "'cancelled'");
    machine_expect_at(decision, "reason", "'a mistake'");
    machine_expect_at(decision, "tally.yes", "[1, 1]"); /* the ballots are kept in the decision */
    json_decref(decision);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'cancelled'");
    machine_expect_at(poll, "closed_by", "'cancelled'");
    json_decref(poll);
    machine_refused(&fixture, "poll_closed", "chair", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
}

/* Opens three polls for 1,000 ms and ends them 10 ms, 20 ms and 1,001 ms after they opened. */
static void end_three(void)
{
    admit("ann", ", 'roles': ['chair']");
    open_poll("closed", 1000, QUESTION);
    open_poll("cancelled", 1000, QUESTION);
    open_poll("late", 1000, QUESTION);
    fixture.time_ms += 10;
    machine_ok(&fixture, "ann", "poll.close", "{'id': 'closed'}");
    fixture.time_ms += 10;
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'cancelled', 'reason': 'r'}");
    fixture.time_ms += 981;
    machine_ok(&fixture, "ann", "poll.close", "{'id': 'late'}");
}

static void expect_early(const char *id, const char *early)
{
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': '%s'}", id);
    json_t *tally = machine_ask(&fixture, "tally", "{'poll': '%s'}", id);
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': 'q'}", id);
    machine_expect_at(poll, "closed_early", "%s", early);
    machine_expect_at(tally, "closed_early", "%s", early);
    machine_expect_at(decision, "closed_early", "%s", early);
    json_decref(poll);
    json_decref(tally);
    json_decref(decision);
}

static void an_early_end_has_its_author(void **state)
{
    (void)state;
    end_three();
    expect_early("closed", "{'by': 'ann', 'before_end': 990}");
    expect_early("cancelled", "{'by': 'chair', 'before_end': 980}");
    expect_early("late", "null");
}

static void rules_3_do_not_store_who_ended_a_poll(void **state)
{
    (void)state;
    end_three();
    expect_early("closed", "null");
    expect_early("cancelled", "null");
    expect_early("late", "null");
}

static void due_polls_come_in_order_of_time(void **state)
{
    (void)state;
    open_poll("c", 30, QUESTION);
    open_poll("a", 10, QUESTION);
    open_poll("b", 20, QUESTION);
    fixture.time_ms += 25;
    struct kv_transaction *transaction;
    struct slice closes[2];
    uint32_t count;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_due(transaction, fixture.time_ms, closes, 2, &count), CONCLAVE_OK);
    assert_int_equal(count, 2);
    assert_true(slice_is_text(closes[0], "a") && slice_is_text(closes[1], "b"));
    assert_int_equal(machine_due(transaction, fixture.time_ms + 100, closes, 1, &count),
                     CONCLAVE_OK);
    assert_int_equal(count, 1);
    kv_abort(transaction);
}

/* --- Early close --- */

static void settled_polls_close_early(void **state)
{
    (void)state;
    admit("ann", "");
    admit("bob", "");
    admit("cid", "");
    put_policy("early", "'revote': 'final', 'early_close': {'min_open_ms': 100}");
    put_policy("later", "'revote': 'final', 'early_close': {'min_open_ms': 500}");
    open_poll("p", 10000,
              "{'id': 'q', 'title': 'Q', 'policy': 'early'}, "
              "{'id': 'r', 'title': 'R', 'policy': 'later'}");
    fixture.time_ms += 10;
    vote("chair", "p", "yes");
    vote("ann", "p", "yes");
    /* q: two yes of at most four votes may still become a tie; r: no answers, but two members have
     * cast their only ballot */
    assert_int_equal(machine_close_due(&fixture), 0);
    machine_ok(&fixture, "bob", "ballot.cast",
               "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}, {'q': 'r', 'a': 'no'}]}");
    /* q: at worst 3 of 4; r: at best 1 of 2, a tie. Both are settled, but the poll must stay open
     * for its minimum time. */
    struct kv_transaction *transaction;
    uint64_t due_ms;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_next_due(transaction, &due_ms), CONCLAVE_OK);
    kv_abort(transaction);
    assert_int_equal(due_ms, 1000500);
    fixture.time_ms = 1000499;
    assert_int_equal(machine_close_due(&fixture), 0);
    vote("cid", "p", "no"); /* others may still vote */
    fixture.time_ms = 1000500;
    assert_int_equal(machine_close_due(&fixture), 1);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "closed_by", "'settled'");
    json_decref(poll);
    expect_outcome("p", "q", "passed", "3/4 > 1/2: yes");
    expect_outcome("p", "r", "failed", "0/1 > 1/2: no");
}

static void one_policy_without_early_close_keeps_a_poll_open(void **state)
{
    (void)state;
    put_policy("early", "'revote': 'final', 'early_close': {'min_open_ms': 0}");
    put_policy("final", "'revote': 'final'");
    open_poll("p", 10000,
              "{'id': 'q', 'title': 'Q', 'policy': 'early'}, "
              "{'id': 'r', 'title': 'R', 'policy': 'final'}");
    open_poll("e", 10000, "{'id': 'q', 'title': 'Q', 'policy': 'early'}");
    vote("chair", "p", "yes");
    assert_int_equal(machine_close_due(&fixture), 0);
    vote("chair", "e", "yes");
    assert_int_equal(machine_close_due(&fixture), 1);
    expect_outcome("e", "q", "passed", "1/1 > 1/2: yes");
    /* settled, but only after the deadline, so the poll was closed by its deadline */
    fixture.time_ms += 10001;
    assert_int_equal(machine_close_due(&fixture), 1);
    machine_expect_at(fixture.events, "0.by", "'deadline'");
}

/* A closing that is not due has no effect, even if a leader writes it. */
static void closes_that_are_not_due_are_ignored(void **state)
{
    (void)state;
    admit("ann", "");
    put_policy("early", "'revote': 'final', 'early_close': {'min_open_ms': 0}");
    open_poll("p", 10000, "{'id': 'q', 'title': 'Q', 'policy': 'early'}");
    vote("chair", "p", "yes");
    machine_apply_batch(&fixture, "['p']");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    machine_expect_at(poll, "state", "'open'");
    json_decref(poll);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_default_machine, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(from_opening_to_decision),
        TEST(open_refusals),
        TEST(a_poll_has_a_proposal_only_once),
        TEST(limits),
        TEST(the_closing_instant_is_inclusive),
        TEST(log_time_does_not_go_back),
        TEST(closes_in_a_batch_come_before_its_commands),
        TEST(a_chair_closes),
        TEST(a_chair_cancels),
        MACHINE_TEST(an_early_end_has_its_author, &fixture, 4),
        MACHINE_TEST(rules_3_do_not_store_who_ended_a_poll, &fixture, 3),
        TEST(due_polls_come_in_order_of_time),
        TEST(settled_polls_close_early),
        TEST(one_policy_without_early_close_keeps_a_poll_open),
        TEST(closes_that_are_not_due_are_ignored),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
