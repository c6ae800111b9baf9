/* Tests the counting rules of questions with several options, and of delegations, with the vectors
 * in support/vectors. Each was counted by hand or published, as its `source` says. The vectors are
 * voted on in the state machine, so they also test answers, ballots and decisions. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>
#include <conclave_source_dir.h>

#include "unit/support/machine_fixture.h"

#define RULES 4u

static struct machine_fixture fixture;

static json_t *load(const char *name)
{
    char path[512];
    json_error_t error;
    snprintf(path, sizeof path, CONCLAVE_SOURCE_DIR "/tests/unit/support/vectors/%s.json", name);
    json_t *vectors = json_load_file(path, 0, &error);
    if (vectors == NULL) {
        fail_msg("%s: %s", path, error.text);
    }
    return vectors;
}

/* Sends a command whose body is a JSON value. Returns the code of the reply. */
static const char *submit(const char *author, const char *kind, json_t *body)
{
    struct buffer command;
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    machine_command(&fixture, &command, author, NULL, 0, kind, body);
    machine_add_bytes(&fixture, buffer_slice(&command));
    buffer_close(&command);
    json_decref(body);
    machine_apply_batch(&fixture, NULL);
    return json_string_value(json_object_get(json_array_get(fixture.replies, 0), "code"));
}

static void admit(const char *id, json_int_t weight, bool votes)
{
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': '%s', 'key': '%s', 'weight': %lld, 'classes': [%s]}", id, machine_key(id),
               (long long)weight, votes ? "'voters'" : "");
}

/* Returns the policy of a vector. Adds the fields that its method requires and the vector leaves
 * out. */
static json_t *policy_of(const json_t *rule)
{
    static const char *const keys[] = {"method", "min",      "max",  "pass", "base",
                                       "most",   "unranked", "none", "tie",  "quorum"};
    json_t *policy = json_object();
    const char *method = json_string_value(json_object_get(rule, "method"));
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        json_t *value = json_object_get(rule, keys[i]);
        if (value != NULL) {
            json_object_set(policy, keys[i], value);
        }
    }
    bool needs_pass = strcmp(method, "approval") == 0 || strcmp(method, "score") == 0;
    if (needs_pass && json_object_get(policy, "pass") == NULL) {
        json_object_set_new(policy, "pass", machine_json("[1, 2, '>']"));
    }
    if (strcmp(method, "stv") == 0) {
        json_object_set_new(policy, "tie", json_string("listed"));
    }
    return policy;
}

/* Opens the poll `poll` with one question `q` for all members of the class `voters`. */
static void open_question(const json_t *vector, const json_t *rule)
{
    json_t *options = json_array();
    size_t i;
    const json_t *id;
    assert_string_equal(submit("chair", "policy.put",
                               json_pack("{s:s, s:o}", "id", "rule", "policy", policy_of(rule))),
                        "ok");
    json_array_foreach(json_object_get(vector, "options"), i, id)
    {
        json_array_append_new(
            options, json_pack("{s:s, s:s}", "id", json_string_value(id), "title", "An option"));
    }
    json_t *question = json_pack("{s:s, s:s, s:s, s:o}", "id", "q", "title", "Which?", "policy",
                                 "rule", "options", options);
    json_t *winners = json_object_get(rule, "winners");
    if (winners != NULL) {
        json_object_set(question, "winners", winners);
    }
    assert_string_equal(
        submit("chair", "poll.open",
               json_pack("{s:s, s:s, s:i, s:[s], s:[o]}", "id", "poll", "title", "Poll",
                         "open_for_ms", 100000, "classes", "voters", "questions", question)),
        "ok");
}

static const char *cast(const char *member, json_t *answer)
{
    return submit(
        member, "ballot.cast",
        json_pack("{s:s, s:[{s:s, s:O}]}", "poll", "poll", "answers", "q", "q", "a", answer));
}

/* --- Counts --- */

/* Admits the voters of a vector, and the rest of its roll. */
static void admit_voters(const json_t *vector)
{
    size_t i;
    const json_t *ballots;
    char id[32];
    json_int_t count = 0;
    json_array_foreach(json_object_get(vector, "ballots"), i, ballots)
    {
        const json_t *weight = json_object_get(ballots, "weight");
        json_int_t n = json_integer_value(json_object_get(ballots, "n"));
        for (json_int_t j = 0; j < n; j++) {
            snprintf(id, sizeof id, "v%lld", (long long)count++);
            admit(id, weight == NULL ? 1 : json_integer_value(weight), true);
        }
    }
    json_int_t roll = json_integer_value(json_object_get(json_object_get(vector, "roll"), "heads"));
    for (; count < roll; count++) {
        snprintf(id, sizeof id, "v%lld", (long long)count);
        admit(id, 1, true);
    }
}

static void cast_ballots(const json_t *vector, const json_t *rule)
{
    size_t i;
    const json_t *ballots;
    json_int_t count = 0;
    const char *unranked = json_string_value(json_object_get(rule, "unranked"));
    bool skips = unranked != NULL && strcmp(unranked, "skip") == 0;
    json_array_foreach(json_object_get(vector, "ballots"), i, ballots)
    {
        json_t *answer = json_incref(json_object_get(ballots, "a"));
        json_int_t n = json_integer_value(json_object_get(ballots, "n"));
        /* A single option compares nothing under `skip`, so its voter can only abstain. */
        if (skips && json_array_size(answer) == 1) {
            json_decref(answer);
            answer = json_string("abstain");
        }
        for (json_int_t j = 0; j < n; j++) {
            char id[32];
            snprintf(id, sizeof id, "v%lld", (long long)count++);
            assert_string_equal(cast(id, answer), "ok");
        }
        json_decref(answer);
    }
}

static void expect_decision(const json_t *vector)
{
    const char *name = json_string_value(json_object_get(vector, "name"));
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll': 'poll', 'question': 'q'}");
    const json_t *result = machine_at(decision, "tally.result");
    const char *key;
    json_t *expected;
    json_object_foreach(json_object_get(vector, "expect"), key, expected)
    {
        const json_t *value = strcmp(key, "outcome") == 0 ? json_object_get(decision, "outcome")
                              : strcmp(key, "quorum") == 0 && json_is_array(expected)
                                  ? machine_at(decision, "tally.verdict.quorum")
                                  : json_object_get(result, key);
        if (!json_equal(value, expected)) {
            char *is = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY);
            char *wanted = json_dumps(expected, JSON_COMPACT | JSON_ENCODE_ANY);
            fail_msg("%s: %s is %s, not %s", name, key, is, wanted);
        }
    }
    json_decref(decision);
}

static void count(const char *file)
{
    json_t *vectors = load(file);
    size_t i;
    const json_t *vector;
    json_array_foreach(vectors, i, vector)
    {
        const json_t *rule = json_object_get(vector, "rule");
        machine_open_rules(&fixture, NULL, RULES);
        admit_voters(vector);
        open_question(vector, rule);
        cast_ballots(vector, rule);
        machine_ok(&fixture, "chair", "poll.close", "{'id': 'poll'}");
        expect_decision(vector);
        machine_close(&fixture);
    }
    assert_true(json_array_size(vectors) > 0);
    json_decref(vectors);
}

static void approval(void **state)
{
    (void)state;
    count("approval");
}

static void score(void **state)
{
    (void)state;
    count("score");
}

static void ranked(void **state)
{
    (void)state;
    count("ranked");
}

static void stv(void **state)
{
    (void)state;
    count("stv");
}

/* --- Answers --- */

/* Two methods of the vectors do not exist here. Their policies are refused. */
static bool is_unknown(const char *method)
{
    return strcmp(method, "points") == 0 || strcmp(method, "irv") == 0;
}

static void answers(void **state)
{
    (void)state;
    json_t *vectors = load("answer");
    size_t i;
    const json_t *vector;
    json_array_foreach(vectors, i, vector)
    {
        const json_t *rule = json_object_get(vector, "question");
        const char *method = json_string_value(json_object_get(rule, "method"));
        machine_open_rules(&fixture, NULL, RULES);
        if (is_unknown(method)) {
            machine_refused(&fixture, "bad_value", "chair", "policy.put",
                            "{'id': 'rule', 'policy': {'method': '%s'}}", method);
            machine_close(&fixture);
            continue;
        }
        admit("ann", 1, true);
        open_question(vector, rule);
        const char *code = cast("ann", json_object_get(vector, "a"));
        const char *expected = json_string_value(machine_at(vector, "expect.code"));
        if (strcmp(code, expected) != 0) {
            fail_msg("%s: %s, not %s", json_string_value(json_object_get(vector, "name")), code,
                     expected);
        }
        machine_close(&fixture);
    }
    json_decref(vectors);
}

/* --- Delegations --- */

static void delegate(const json_t *vector)
{
    const char *member;
    json_t *scopes;
    json_object_foreach(json_object_get(vector, "delegations"), member, scopes)
    {
        const char *scope;
        json_t *to;
        json_object_foreach(scopes, scope, to)
        {
            json_t *body = json_pack("{s:O}", "to", to);
            if (strcmp(scope, "all") != 0) {
                json_object_set_new(body, scope, json_string(scope));
            }
            assert_string_equal(submit(member, "delegation.set", body), "ok");
        }
    }
}

/* Expects the delegates, and the reasons why there are none, on the roll of the closed poll. */
static void expect_carried(const json_t *vector)
{
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'poll'}");
    size_t i;
    const json_t *voter;
    json_array_foreach(json_object_get(roll, "items"), i, voter)
    {
        const char *member = json_string_value(json_object_get(voter, "member"));
        const json_t *expect = json_object_get(vector, "expect");
        json_t *by = json_object_get(json_object_get(expect, "carried"), member);
        json_t *lost = json_object_get(json_object_get(expect, "lost"), member);
        json_t *none = json_null();
        if (!json_equal(json_object_get(voter, "carried_by"), by == NULL ? none : by) ||
            !json_equal(json_object_get(voter, "not_carried"), lost == NULL ? none : lost)) {
            char *is = json_dumps(voter, JSON_COMPACT);
            fail_msg("%s: %s", json_string_value(json_object_get(vector, "name")), is);
        }
    }
    assert_int_equal(i, json_array_size(json_object_get(vector, "roll")));
    json_decref(roll);
}

static void delegation(void **state)
{
    (void)state;
    json_t *vectors = load("delegation");
    size_t i;
    size_t j;
    const json_t *vector;
    json_t *member;
    json_array_foreach(vectors, i, vector)
    {
        machine_open_rules(&fixture, NULL, RULES);
        json_array_foreach(json_object_get(vector, "roll"), j, member)
        {
            admit(json_string_value(member), 1, true);
        }
        admit("x", 1, false); /* the delegate who is not on the roll */
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'poll', 'title': 'Poll', 'open_for_ms': 100000, 'classes': ['voters'], "
                   "'category': 'category', 'delegation': {'steps': %lld}, "
                   "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'simple-majority'}]}",
                   (long long)json_integer_value(json_object_get(vector, "steps")));
        delegate(vector);
        json_array_foreach(json_object_get(vector, "voted"), j, member)
        {
            json_t *yes = json_string("yes");
            assert_string_equal(cast(json_string_value(member), yes), "ok");
            json_decref(yes);
        }
        machine_ok(&fixture, "chair", "poll.close", "{'id': 'poll'}");
        expect_carried(vector);
        machine_close(&fixture);
    }
    json_decref(vectors);
}

/* Ann has one vote and Dan three. Bob, whose vote weighs five, delegates it to Ann. So her choice
 * wins by six to three in every method. */
static void delegates_carry_options(void **state)
{
    static const char *const methods[][4] = {
        /* policy, Ann's answer, Dan's answer, where her option's votes are */
        {"approval", "['fox']", "['owl']", "tally.result.approvals.fox"},
        {"points", "{'fox': 1, 'owl': 0}", "{'fox': 0, 'owl': 1}", "tally.result.sums.fox"},
        {"ranked", "['fox', 'owl']", "['owl', 'fox']", "tally.result.pairs.fox.owl"},
        {"seats", "['fox', 'owl']", "['owl', 'fox']", "tally.result.first.fox"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof methods / sizeof methods[0]; i++) {
        machine_open_rules(&fixture, NULL, RULES);
        admit("ann", 1, true);
        admit("bob", 5, true);
        admit("dan", 3, true);
        machine_ok(&fixture, "chair", "policy.put",
                   "{'id': 'points', 'policy': {'method': 'score', 'min': 0, 'max': 1, "
                   "'pass': [1, 2, '>']}}");
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'poll', 'title': 'Poll', 'open_for_ms': 100000, 'classes': ['voters'], "
                   "'delegation': {}, 'questions': [{'id': 'q', 'title': 'Which?', 'policy': '%s', "
                   "'options': [{'id': 'owl', 'title': 'Owl'}, {'id': 'fox', 'title': 'Fox'}]}]}",
                   methods[i][0]);
        machine_ok(&fixture, "bob", "delegation.set", "{'to': 'ann'}");
        machine_ok(&fixture, "ann", "ballot.cast",
                   "{'poll': 'poll', 'answers': [{'q': 'q', 'a': %s}]}", methods[i][1]);
        machine_ok(&fixture, "dan", "ballot.cast",
                   "{'poll': 'poll', 'answers': [{'q': 'q', 'a': %s}]}", methods[i][2]);
        machine_ok(&fixture, "chair", "poll.close", "{'id': 'poll'}");
        json_t *decision =
            machine_ask(&fixture, "decision.get", "{'poll': 'poll', 'question': 'q'}");
        json_t *fox = json_pack("[s]", "fox");
        assert_true(json_equal(machine_at(decision, "tally.result.winners"), fox));
        assert_int_equal(json_integer_value(machine_at(decision, methods[i][3])), 6);
        json_decref(fox);
        json_decref(decision);
        machine_close(&fixture);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(delegates_carry_options),
        cmocka_unit_test(approval),
        cmocka_unit_test(score),
        cmocka_unit_test(ranked),
        cmocka_unit_test(stv),
        cmocka_unit_test(answers),
        cmocka_unit_test(delegation),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
