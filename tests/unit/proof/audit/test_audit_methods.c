/* Tests how the auditor counts questions with several options, and delegations, with the vectors in
 * support/vectors. Only code of the auditor takes part. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>
#include <conclave_source_dir.h>

#include "proof/audit/figures.h"
#include "proof/audit/roll.h"
#include "common/kv/kv_memory.h"
#include "unit/support/machine_json.h"

#define CLOSE_MS 1000u

/* An election in the auditor's own records. */
static struct audit_people people;
static struct audit_policies policies;
static struct kv *store;
static struct audit_polls polls;
static struct codec_error error;

static int set_up(void **state)
{
    (void)state;
    people = (struct audit_people){0};
    assert_int_equal(kv_memory_open(&store), CONCLAVE_OK);
    audit_polls_open(&polls, store, &people);
    return audit_policies_open(&policies, NULL) == CONCLAVE_OK ? 0 : -1;
}

static int tear_down(void **state)
{
    (void)state;
    audit_polls_close(&polls);
    kv_close(store);
    audit_policies_close(&policies);
    audit_people_close(&people);
    return 0;
}

static void begin_again(void)
{
    assert_int_equal(tear_down(NULL), 0);
    assert_int_equal(set_up(NULL), 0);
}

static json_t *load(const char *name)
{
    char path[512];
    json_error_t why;
    (void)snprintf(path, sizeof path, CONCLAVE_SOURCE_DIR "/tests/unit/support/vectors/%s.json",
                   name);
    json_t *vectors = json_load_file(path, 0, &why);
    if (vectors == NULL) {
        fail_msg("%s: %s", path, why.text);
    }
    assert_true(json_array_size(vectors) > 0);
    return vectors;
}

/* --- Commands --- */

enum verb {
    ADMIT,
    PUT,
    OPEN,
    CAST,
    DELEGATE,
    CLOSE
};

/* Applies a command with this body, which it consumes. */
static enum conclave_code apply(enum verb verb, const char *author, json_t *body)
{
    const struct audit_moment moment = {.index = 2, .time_ms = CLOSE_MS, .rules = 4};
    const struct audit_person *by = audit_people_find(&people, slice_of_text(author));
    struct audit_person *admitted;
    struct codec_tree tree;
    struct buffer packed;
    enum conclave_code code = CONCLAVE_BAD_REQUEST;
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    machine_pack(&packed, body);
    json_decref(body);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    switch (verb) {
    case ADMIT:
        code = audit_people_admit(&people, &tree.root, &admitted);
        break;
    case PUT:
        code = audit_policies_put(&policies, &tree.root);
        break;
    case OPEN:
        code = audit_polls_begin(&polls, &policies, moment, &tree.root, &error);
        break;
    case CAST:
        code = audit_polls_cast(&polls, by, moment, &tree.root, &error);
        break;
    case DELEGATE:
        code = audit_delegations_set(&polls.delegations, &people, by->number, moment.time_ms,
                                     &tree.root);
        break;
    case CLOSE:
        code = audit_polls_end(&polls, moment, &tree.root, false, slice_of_text(author), &error);
        break;
    }
    codec_tree_close(&tree);
    buffer_close(&packed);
    return code;
}

#define OK(...) assert_int_equal(apply(__VA_ARGS__), CONCLAVE_OK)

static void admit(const char *id, json_int_t weight, const char *class)
{
    OK(ADMIT, "",
       machine_json("{'id': '%s', 'key': 'hex:%064x', 'weight': %lld, 'classes': ['%s']}", id, 1,
                    (long long)weight, class));
}

/* Opens the poll `poll` with one question `q`, by the rule of a vector. */
static void open_question(const json_t *vector, const json_t *rule)
{
    json_t *options = json_array();
    size_t i;
    const json_t *id;
    json_t *policy = json_deep_copy(rule);
    if (json_object_get(policy, "pass") == NULL && json_object_get(policy, "unranked") == NULL) {
        json_object_set_new(policy, "pass", machine_json("[1, 2, '>']"));
    }
    if (strcmp(json_string_value(json_object_get(rule, "method")), "stv") == 0) {
        json_object_set_new(policy, "tie", json_string("listed"));
    }
    OK(PUT, "", json_pack("{s:s, s:o}", "id", "rule", "policy", policy));
    json_array_foreach(json_object_get(vector, "options"), i, id)
    {
        json_array_append_new(options, json_pack("{s:s}", "id", json_string_value(id)));
    }
    json_t *question =
        json_pack("{s:s, s:s, s:o}", "id", "q", "policy", "rule", "options", options);
    json_t *winners = json_object_get(rule, "winners");
    if (winners != NULL) {
        json_object_set(question, "winners", winners);
    }
    OK(OPEN, "",
       json_pack("{s:s, s:i, s:[s], s:[o]}", "id", "poll", "open_for_ms", 1, "classes", "voters",
                 "questions", question));
}

static enum conclave_code cast(const char *member, json_t *answer)
{
    return apply(
        CAST, member,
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
            (void)snprintf(id, sizeof id, "v%lld", (long long)count++);
            admit(id, weight == NULL ? 1 : json_integer_value(weight), "voters");
        }
    }
    json_int_t roll = json_integer_value(json_object_get(json_object_get(vector, "roll"), "heads"));
    for (; count < roll; count++) {
        (void)snprintf(id, sizeof id, "v%lld", (long long)count);
        admit(id, 1, "voters");
    }
}

static void cast_ballots(const json_t *vector, bool skips)
{
    size_t i;
    const json_t *ballots;
    json_int_t count = 0;
    json_t *abstain = json_string("abstain");
    json_array_foreach(json_object_get(vector, "ballots"), i, ballots)
    {
        json_t *answer = json_object_get(ballots, "a");
        json_int_t n = json_integer_value(json_object_get(ballots, "n"));
        /* A single option compares nothing under `skip`, so its voter can only abstain. */
        bool compares = !skips || json_array_size(answer) != 1;
        for (json_int_t j = 0; j < n; j++) {
            char id[32];
            (void)snprintf(id, sizeof id, "v%lld", (long long)count++);
            assert_int_equal(cast(id, compares ? answer : abstain), CONCLAVE_OK);
        }
    }
    json_decref(abstain);
}

/* Returns the count in the form of decision.get, with the keys of `expect` in the vectors. */
static json_t *count_question(void)
{
    const struct audit_poll *poll = audit_polls_find(&polls, slice_of_text("poll"));
    struct audit_result result;
    struct buffer packed;
    struct audit_sheet sheet = {0};
    assert_int_equal(audit_sheet_load(&sheet, &polls, poll, 0), CONCLAVE_OK);
    audit_sheet_count(&sheet, poll, 0, &result);
    buffer_init(&packed, LIMIT_ANSWER_BYTES);
    assert_int_equal(audit_figures_write(&packed, &people, poll, &sheet, 0, &result), CONCLAVE_OK);
    audit_sheet_close(&sheet);
    json_t *written = machine_unpack(buffer_slice(&packed));
    json_t *counted = json_incref(json_object_get(written, "result"));
    json_object_set_new(counted, "outcome", json_string(result.figures.outcome));
    json_object_set_new(counted, "quorum",
                        machine_json("[%llu, %llu]", (unsigned long long)result.figures.quorum[0],
                                     (unsigned long long)result.figures.quorum[1]));
    json_decref(written);
    buffer_close(&packed);
    return counted;
}

static void count(const char *file)
{
    json_t *vectors = load(file);
    size_t i;
    const json_t *vector;
    json_array_foreach(vectors, i, vector)
    {
        const json_t *rule = json_object_get(vector, "rule");
        const char *unranked = json_string_value(json_object_get(rule, "unranked"));
        const char *key;
        json_t *expected;
        begin_again();
        admit_voters(vector);
        open_question(vector, rule);
        cast_ballots(vector, unranked != NULL && strcmp(unranked, "skip") == 0);
        OK(CLOSE, "v0", machine_json("{'id': 'poll'}"));
        json_t *counted = count_question();
        json_object_foreach(json_object_get(vector, "expect"), key, expected)
        {
            if (!json_equal(json_object_get(counted, key), expected)) {
                fail_msg("%s: %s is %s", json_string_value(json_object_get(vector, "name")), key,
                         json_dumps(json_object_get(counted, key), JSON_COMPACT | JSON_ENCODE_ANY));
            }
        }
        json_decref(counted);
    }
    json_decref(vectors);
}

static void vectors_are_counted(void **state)
{
    (void)state;
    count("approval");
    count("score");
    count("ranked");
    count("stv");
}

/* --- Answers --- */

static void answers_are_checked(void **state)
{
    (void)state;
    json_t *vectors = load("answer");
    size_t i;
    const json_t *vector;
    unsigned refused = 0;
    json_array_foreach(vectors, i, vector)
    {
        const json_t *rule = json_object_get(vector, "question");
        const char *method = json_string_value(json_object_get(rule, "method"));
        if (strcmp(method, "points") == 0 || strcmp(method, "irv") == 0) {
            continue; /* no policy can have these methods */
        }
        begin_again();
        admit("ann", 1, "voters");
        open_question(vector, rule);
        const char *expected =
            json_string_value(json_object_get(json_object_get(vector, "expect"), "code"));
        bool accepted = cast("ann", json_object_get(vector, "a")) == CONCLAVE_OK;
        if (accepted != (strcmp(expected, "ok") == 0)) {
            fail_msg("%s: not %s", json_string_value(json_object_get(vector, "name")), expected);
        }
        refused += !accepted;
    }
    assert_true(refused > 0);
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
            OK(DELEGATE, member, body);
        }
    }
}

static void expect_carried(const json_t *vector)
{
    static const char *const reasons[] = {NULL,     "no_ballot", "not_on_roll",
                                          "circle", "too_far",   "revoked"};
    const struct audit_poll *poll = audit_polls_find(&polls, slice_of_text("poll"));
    const json_t *expect = json_object_get(vector, "expect");
    struct audit_sheet sheet = {0};
    assert_int_equal(audit_sheet_load(&sheet, &polls, poll, 0), CONCLAVE_OK);
    assert_int_equal(sheet.roll.count, json_array_size(json_object_get(vector, "roll")));
    for (size_t i = 0; i < sheet.roll.count; i++) {
        const struct audit_voter *voter = &sheet.roll.voters[i];
        const char *member = people.all[voter->member]->id;
        const char *by =
            json_string_value(json_object_get(json_object_get(expect, "carried"), member));
        const char *lost =
            json_string_value(json_object_get(json_object_get(expect, "lost"), member));
        print_message("%s: %s\n", json_string_value(json_object_get(vector, "name")), member);
        assert_int_equal(voter->delegate == NULL, by == NULL);
        assert_true(by == NULL || strcmp(by, people.all[voter->delegate->member]->id) == 0);
        assert_int_equal(reasons[voter->lost] == NULL, lost == NULL);
        assert_true(lost == NULL || strcmp(lost, reasons[voter->lost]) == 0);
    }
    audit_sheet_close(&sheet);
}

static void delegates_are_followed(void **state)
{
    (void)state;
    json_t *vectors = load("delegation");
    size_t i;
    size_t j;
    const json_t *vector;
    json_t *member;
    json_array_foreach(vectors, i, vector)
    {
        begin_again();
        json_array_foreach(json_object_get(vector, "roll"), j, member)
        {
            admit(json_string_value(member), 1, "voters");
        }
        admit("x", 1, "others"); /* the delegate who is not on the roll */
        OK(OPEN, "",
           machine_json("{'id': 'poll', 'open_for_ms': 1, 'classes': ['voters'], "
                        "'category': 'category', 'delegation': {'steps': %lld}, "
                        "'questions': [{'id': 'q', 'policy': 'simple-majority'}]}",
                        (long long)json_integer_value(json_object_get(vector, "steps"))));
        delegate(vector);
        json_array_foreach(json_object_get(vector, "voted"), j, member)
        {
            json_t *yes = json_string("yes");
            assert_int_equal(cast(json_string_value(member), yes), CONCLAVE_OK);
            json_decref(yes);
        }
        OK(CLOSE, "a", machine_json("{'id': 'poll'}"));
        expect_carried(vector);
    }
    json_decref(vectors);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(vectors_are_counted, set_up, tear_down),
        cmocka_unit_test_setup_teardown(answers_are_checked, set_up, tear_down),
        cmocka_unit_test_setup_teardown(delegates_are_followed, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
