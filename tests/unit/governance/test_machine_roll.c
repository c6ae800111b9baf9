/* Tests the roll of a poll: it is frozen and shared, and notes the changes of its members. The
 * figures are counted by hand.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "governance/state/store.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/random_rule.h"

static struct machine_fixture fixture;

static void admit(const char *id, const char *rest)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'%s}", id,
               machine_key(id), rest);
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

static void the_roll_is_frozen(void **state)
{
    (void)state;
    admit("ann", ", 'weight': 2, 'classes': ['g']");
    admit("bob", ", 'weight': 3, 'classes': ['g', 'h']");
    admit("cid", ", 'classes': ['h']");
    admit("dan", ", 'roles': ['expert:technical']");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'cid', 'status': 'suspended'}");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'gate', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'experts': {'domain': 'technical', 'approvals': 1, 'objections': 0}}}");
    json_t *result = machine_ok(&fixture, "chair", "poll.open",
                                "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, "
                                "'classes': ['g', 'h'], "
                                "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'gate'}]}");
    machine_expect(result, "{'roll': 2, 'weight': 5, 'closes_at': 1001000}");
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'p'}");
    machine_expect_at(
        roll, "items",
        "[{'member': 'ann', 'weight': 2, 'classes': ['g'], 'elector': true, "
        "'domains': [], 'voted': false, 'carried_by': null, 'not_carried': null}, "
        "{'member': 'bob', 'weight': 3, 'classes': ['g', 'h'], 'elector': true, "
        "'domains': [], 'voted': false, 'carried_by': null, 'not_carried': null}, "
        "{'member': 'dan', 'weight': 1, 'classes': [], 'elector': false, "
        "'domains': ['technical'], 'voted': false, 'carried_by': null, 'not_carried': null}]");
    json_decref(roll);

    /* the roll stays the same when all members change */
    machine_ok(&fixture, "chair", "member.update",
               "{'id': 'ann', 'weight': 100, 'classes': ['z']}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'suspended'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'cid', 'status': 'active'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'dan', 'roles': []}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'dan', 'name': 'Dan'}");
    admit("eve", ", 'classes': ['g']");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'gate', 'policy': {'method': 'score', 'min': 0, 'max': 1, "
               "'pass': [1, 2, '>']}}");
    vote("ann", "p", "yes");
    vote("bob", "p", "no"); /* suspended in the meantime, but on this roll */
    machine_ok(&fixture, "dan", "ballot.cast",
               "{'poll': 'p', 'answers': [{'q': 'q', 'review': 'approve'}]}");
    machine_refused(&fixture, "not_on_roll", "cid", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_refused(&fixture, "not_on_roll", "eve", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_refused(&fixture, "not_on_roll", "chair", "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    machine_expect_at(decision, "text", "'2/5 > 1/2: no'");
    machine_expect_at(decision, "tally.roll",
                      "{'heads': 2, 'weight': 5, 'veto_class': 0, 'experts': 1}");
    machine_expect_at(decision, "tally.policy_version", "1");
    machine_expect_at(decision, "tally.ballots", "3");
    machine_expect_at(decision, "tally.answers", "2");
    machine_expect_at(decision, "tally.left_out", "0");
    machine_expect_at(decision, "roll_changes",
                      "[{'member': 'ann', 'what': 'classes', 'index': 9}, "
                      "{'member': 'ann', 'what': 'weight', 'index': 9}, "
                      "{'member': 'bob', 'what': 'suspended', 'index': 10}, "
                      "{'member': 'dan', 'what': 'roles', 'index': 12}]");
    json_decref(decision);
    /* changes after the end of the poll are not noted */
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'status': 'active'}");
    decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    assert_int_equal(json_array_size(machine_at(decision, "roll_changes")), 4);
    json_decref(decision);
}

static void at_most_100_changes_are_kept(void **state)
{
    (void)state;
    admit("ann", "");
    open_poll("p", 1000, QUESTION);
    for (int i = 2; i < 122; i++) {
        machine_add(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': %d}", i);
    }
    machine_apply_batch(&fixture, NULL);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p'}");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'p', 'question': 'q'}");
    assert_int_equal(json_array_size(machine_at(decision, "roll_changes")), 100);
    json_decref(decision);
}

/* The roll is stored in several chunks. Each voter must be found with the right weight. */
static void large_rolls(void **state)
{
    (void)state;
    for (int i = 0; i < 600; i++) {
        char id[16];
        snprintf(id, sizeof id, "m%d", i);
        machine_add(&fixture, "chair", "member.admit",
                    "{'id': '%s', 'key': '%s', 'weight': %d, 'classes': ['%s']}", id,
                    machine_key(id), i + 1, i % 3 == 0 ? "third" : "rest");
    }
    machine_apply_batch(&fixture, NULL);
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'classes': ['third', 'rest'], "
               "'questions': [" QUESTION "]}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 't', 'title': 'P', 'open_for_ms': 1000, 'classes': ['third'], "
               "'questions': [" QUESTION "]}");
    machine_expect_at(fixture.replies, "0.result.roll", "200");
    /* 1 + 4 + ... + 598 = 200 x (1 + 598) / 2 */
    machine_expect_at(fixture.replies, "0.result.weight", "59900");
    for (int i = 0; i < 600; i++) {
        char id[16];
        snprintf(id, sizeof id, "m%d", i);
        machine_add(&fixture, id, "ballot.cast",
                    "{'poll': 'p', 'answers': [{'q': 'q', 'a': '%s'}]}", i % 2 == 0 ? "yes" : "no");
    }
    machine_apply_batch(&fixture, NULL);
    for (int i = 0; i < 600; i++) {
        char id[16];
        snprintf(id, sizeof id, "m%d", i);
        machine_add(&fixture, id, "ballot.cast",
                    "{'poll': 't', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    }
    machine_apply_batch(&fixture, NULL);
    for (int i = 0; i < 600; i++) {
        char path[32];
        snprintf(path, sizeof path, "%d.code", i);
        machine_expect_at(fixture.replies, path, i % 3 == 0 ? "'ok'" : "'not_on_roll'");
    }
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p'}");
    /* odd weights 1..599 say yes: 300^2; even weights 2..600 say no: 300 x 301 */
    machine_expect_at(poll, "questions.0.yes", "[300, 90000]");
    machine_expect_at(poll, "questions.0.no", "[300, 90300]");
    json_decref(poll);
    /* the roll in pages, in the order of admission */
    json_t *page = machine_ask(&fixture, "poll.roll", "{'id': 'p', 'limit': 400}");
    machine_expect_at(page, "items.399.member", "'m399'");
    machine_expect_at(page, "more", "true");
    json_decref(page);
    page = machine_ask(&fixture, "poll.roll", "{'id': 'p', 'after': 'm399', 'limit': 400}");
    assert_int_equal(json_array_size(machine_at(page, "items")), 200);
    machine_expect_at(page, "items.0.member", "'m400'");
    machine_expect_at(page, "items.199.member", "'m599'");
    machine_expect_at(page, "items.199.weight", "600");
    machine_expect_at(page, "more", "false");
    json_decref(page);
    page = machine_ask(&fixture, "poll.roll", "{'id': 't', 'after': 'm597'}");
    machine_expect_at(page, "items", "[]");
    json_decref(page);
}

/* Returns the number of stored chunks of rolls. */
static size_t chunks(void)
{
    struct kv_transaction *transaction;
    struct key prefix;
    struct scan scan;
    size_t count = 0;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    key_begin(&prefix, KEY_ROLL);
    scan_begin(&scan, &prefix);
    while (scan_next(transaction, &scan, NULL, NULL) == CONCLAVE_OK) {
        count++;
    }
    kv_abort(transaction);
    return count;
}

static void expect_changes(const char *poll, const char *changes)
{
    json_t *decision =
        machine_ask(&fixture, "decision.get", "{'poll': '%s', 'question': 'q'}", poll);
    machine_expect_at(decision, "roll_changes", "%s", changes);
    json_decref(decision);
}

/* Polls with the same electorate share one roll until a member changes; each has the changes made
 * while it was open, and no others. */
static void polls_share_a_roll(void **state)
{
    (void)state;
    admit("ann", ", 'weight': 2");
    open_poll("p1", 1000, QUESTION);
    open_poll("p2", 1000, QUESTION);
    assert_int_equal(chunks(), 1);
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'name': 'Ann'}"); /* no change */
    open_poll("p3", 1000, QUESTION);
    assert_int_equal(chunks(), 1);
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 5}"); /* entry 7 */
    open_poll("p4", 1000, QUESTION);
    assert_int_equal(chunks(), 2);
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'p1'}");
    /* entry 10 */
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'suspended'}");
    for (int i = 2; i <= 4; i++) {
        char id[16];
        snprintf(id, sizeof id, "p%d", i);
        vote("ann", id, "yes");
        machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", id);
        json_t *poll = machine_ask(&fixture, "poll.get", "{'id': '%s'}", id);
        machine_expect_at(poll, "questions.0.yes", i < 4 ? "[1, 2]" : "[1, 5]");
        json_decref(poll);
    }
    static const char both[] = "[{'member': 'ann', 'what': 'weight', 'index': 7}, "
                               "{'member': 'ann', 'what': 'suspended', 'index': 10}]";
    expect_changes("p1", "[{'member': 'ann', 'what': 'weight', 'index': 7}]");
    expect_changes("p2", both);
    expect_changes("p3", both);
    expect_changes("p4", "[{'member': 'ann', 'what': 'suspended', 'index': 10}]");
    /* without an open poll, the change is not noted, and the next poll's roll lacks ann */
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 9}");
    open_poll("p5", 1000, QUESTION);
    machine_refused(&fixture, "not_on_roll", "ann", "ballot.cast",
                    "{'poll': 'p5', 'answers': [{'q': 'q', 'a': 'yes'}]}");
    expect_changes("p2", both);
}

/* Each combination of electorate, veto class and domain has its own roll. */
static void other_electorates_have_other_rolls(void **state)
{
    (void)state;
    static const char *const polls[] = {"", "'classes': ['g'],", "'classes': ['g', 'h'],"};
    static const char *const policies[] = {"simple-majority", "expert-review"};
    admit("ann", ", 'classes': ['g', 'h'], 'roles': ['expert:technical']");
    admit("bob", ", 'roles': ['expert:technical']");
    for (int round = 0; round < 2; round++) {
        for (int i = 0; i < 6; i++) {
            machine_ok(&fixture, "chair", "poll.open",
                       "{'id': 'p%d-%d', 'title': 'P', 'open_for_ms': 1000, %s "
                       "'questions': [{'id': 'q', 'title': 'Q', 'policy': '%s'}]}",
                       round, i, polls[i / 2], policies[i % 2]);
        }
        assert_int_equal(chunks(), 6);
    }
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'p1-5'}");
    machine_expect_at(roll, "items.0.domains", "['technical']");
    json_decref(roll);
}

/* Former members are admitted as retired. They are on the roll of an imported poll that names their
 * class, and on no other roll, whichever poll opens first. */
static void old_minutes_have_their_own_voters(void **state)
{
    (void)state;
#define SHA "hex:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a" /* of "{}" */
    static const char *const imported = "'imported': {'source': 'm', 'sha256': '" SHA "'},";
    admit("ann", ", 'classes': ['m'], 'status': 'retired'");
    admit("bob", ", 'classes': ['m']");
    admit("cid", ", 'status': 'retired'");
    static const struct {
        const char *id;
        const char *classes;
        bool imported;
        const char *roll;
    } polls[] = {{"now", "'classes': ['m'],", false, "1"},
                 {"then", "'classes': ['m'],", true, "2"},
                 {"again", "'classes': ['m'],", false, "1"},
                 /* without a class: the active members, which are bob and the chair */
                 {"all", "", true, "2"}};
    for (size_t i = 0; i < sizeof polls / sizeof polls[0]; i++) {
        json_t *result = machine_ok(&fixture, "chair", "poll.open",
                                    "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, %s %s "
                                    "'questions': [" QUESTION "]}",
                                    polls[i].id, polls[i].classes,
                                    polls[i].imported ? imported : "");
        machine_expect_at(result, "roll", "%s", polls[i].roll);
    }
    machine_ok(&fixture, "ann", "ballot.cast",
               "{'poll': 'then', 'answers': [{'q': 'q', 'a': 'yes'}], "
               "'imported': {'file': 'f', 'sha256': '" SHA "', 'bytes': 'hex:7b7d'}}");
    machine_refused(&fixture, "not_on_roll", "ann", "ballot.cast",
                    "{'poll': 'now', 'answers': [{'q': 'q', 'a': 'yes'}]}");
}

/* A poll that was opened under state machine version 3 continues unchanged under version 4. */
static void open_polls_go_over_to_rules_4(void **state)
{
    (void)state;
    admit("ann", "");
    open_poll("old", 1000, QUESTION);
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 2}"); /* entry 4 */
    fixture.later_batches = true;
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 3}"); /* entry 6 */
    open_poll("new", 1000, QUESTION);
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 4}"); /* entry 8 */
    vote("ann", "old", "yes");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'old'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 5}"); /* entry 11 */
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'new'}");
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'old'}");
    machine_expect_at(poll, "questions.0.yes", "[1, 1]");
    json_decref(poll);
    expect_changes("old", "[{'member': 'ann', 'what': 'weight', 'index': 4}, "
                          "{'member': 'ann', 'what': 'weight', 'index': 6}, "
                          "{'member': 'ann', 'what': 'weight', 'index': 8}]");
    expect_changes("new", "[{'member': 'ann', 'what': 'weight', 'index': 8}, "
                          "{'member': 'ann', 'what': 'weight', 'index': 11}]");
}

/* --- The roll does not depend on how it is computed --- */

/* Runs the same commands for the same seed: members are admitted and changed, and after each change
 * a poll opens with a random electorate. Returns all rolls as JSON, and their sums. */
static json_t *random_rolls(uint64_t seed, unsigned upgrade_at)
{
    static const char *const electorates[] = {"", ", 'classes': ['a']", ", 'classes': ['b', 'c']"};
    static const char *const labels[] = {"",         "'a'",        "'b'",
                                         "'a', 'c'", "'expert:x'", "'b', 'expert:x', 'expert:y'"};
    static const char *const statuses[] = {"active", "active", "suspended", "retired"};
    json_t *rolls = json_array();
    random_seed(seed);
    machine_ok(
        &fixture, "chair", "policy.put",
        "{'id': 'veto', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], 'veto': {'class': "
        "'a', 'trigger': 'explicit', 'share_of': 'roll', 'reject': [1, 1], 'revise': [1, 1]}, "
        "'experts': {'domain': 'x', 'approvals': 0, 'objections': 0}}}");
    for (unsigned i = 0; i < 300; i++) {
        if (i == upgrade_at) {
            fixture.later_batches = true;
            machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
        }
        char id[16];
        snprintf(id, sizeof id, "m%u", i);
        machine_ok(&fixture, "chair", "member.admit",
                   "{'id': '%s', 'key': '%s', 'weight': %u, 'classes': [%s], 'roles': [%s]}", id,
                   machine_key(id), random_in(1, 9), labels[random_in(0, 5)],
                   labels[random_in(0, 5)]);
        snprintf(id, sizeof id, "m%u", random_in(0, i));
        machine_ok(&fixture, "chair", "member.update",
                   "{'id': '%s', 'status': '%s', 'classes': [%s], 'roles': [%s]}", id,
                   statuses[random_in(0, 3)], labels[random_in(0, 5)], labels[random_in(0, 5)]);
        const char *electorate = electorates[random_in(0, 2)];
        const char *policy = random_one_in(2) ? "veto" : "simple-majority";
        if (i % 20 != 19) {
            continue;
        }
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'p%u', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', "
                   "'title': 'Q', 'policy': '%s'}]%s}",
                   i, policy, electorate);
        json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'p%u', 'limit': 1000}", i);
        json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'p%u'}", i);
        json_array_append_new(rolls, json_deep_copy(machine_at(roll, "items")));
        json_array_append_new(rolls, json_deep_copy(machine_at(poll, "questions.0.roll")));
        json_decref(roll);
        json_decref(poll);
    }
    return rolls;
}

/* Version 3 makes the roll from the members' records, and version 4 from a table. The upgrade makes
 * this table from the records. */
static void later_rules_make_the_same_rolls(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        machine_close(&fixture);
        machine_open_rules(&fixture, NULL, 3);
        json_t *expected = random_rolls(seed, UINT32_MAX);
        assert_int_equal(json_array_size(expected), 30);
        assert_true(json_array_size(json_array_get(expected, 28)) > 20);
        for (unsigned upgrade_at = 0; upgrade_at < 300; upgrade_at += 140) {
            machine_close(&fixture);
            machine_open_rules(&fixture, NULL, 3);
            json_t *rolls = random_rolls(seed, upgrade_at);
            assert_true(json_equal(rolls, expected));
            json_decref(rolls);
        }
        json_decref(expected);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(the_roll_is_frozen, &fixture, 2),
        MACHINE_TEST(at_most_100_changes_are_kept, &fixture, 2),
        MACHINE_TEST(large_rolls, &fixture, 2),
        MACHINE_TEST(the_roll_is_frozen, &fixture, 4),
        MACHINE_TEST(at_most_100_changes_are_kept, &fixture, 4),
        MACHINE_TEST(large_rolls, &fixture, 4),
        MACHINE_TEST(polls_share_a_roll, &fixture, 4),
        MACHINE_TEST(other_electorates_have_other_rolls, &fixture, 4),
        MACHINE_TEST(old_minutes_have_their_own_voters, &fixture, 4),
        MACHINE_TEST(open_polls_go_over_to_rules_4, &fixture, 2),
        MACHINE_TEST(later_rules_make_the_same_rolls, &fixture, 2),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
