/* Sends each command and each query with extreme values in all of its fields: ids and texts of any
 * length, references to subjects, numbers and times at their limits, and values of the wrong type.
 *
 * Commands and queries may be refused. But no batch may fail, because that would stop every node.
 * No query may abort the node, and no answer may exceed its maximum size. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "governance/state/store.h"
#include "common/schema/schema.h"
#include "unit/support/machine_fixture.h"

/* The maximum size of an answer, which is either a page with a few more fields or one object. */
#define ANSWER_BYTES_MAX (LIMIT_PAGE_BYTES + 4096u)

#define LONGEST_ID       "0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"
#define OTHER_LONGEST_ID "1123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"

static struct machine_fixture fixture;

/* Commands that create the objects in the examples of src/common/schema, and objects with the
 * longest ids. */
static const struct {
    const char *author, *kind, *body;
} state_commands[] = {
    {"chair", "member.admit",
     "{'id': 'bob', 'key': "
     "'hex:626f620000000000000000000000000000000000000000000000000000000000'}"},
    {"chair", "member.admit",
     "{'id': 'cora', 'roles': ['chair'], 'key': "
     "'hex:636f726100000000000000000000000000000000000000000000000000000000'}"},
    {"bob", "proposal.submit", "{'id': 'P-001', 'title': 'T', 'body': 'b'}"},
    {"bob", "proposal.submit", "{'id': 'P-003', 'title': 'T', 'body': 'b', 'track': 'charter'}"},
    {"bob", "proposal.submit", "{'id': '" LONGEST_ID "', 'title': 'T', 'body': 'b'}"},
    {"chair", "poll.open",
     "{'id': 'lunch', 'title': 'L', 'open_for_ms': 1000, 'questions': [{'id': 'pizza', 'title': "
     "'Pizza?', 'policy': 'simple-majority'}]}"},
    {"chair", "poll.open",
     "{'id': '" LONGEST_ID "', 'title': 'L', 'open_for_ms': 1000, 'questions': [{'id': '" LONGEST_ID
     "', 'title': 'T', 'policy': 'simple-majority'}]}"},
    {"chair", "ballot.cast",
     "{'poll': '" LONGEST_ID "', 'answers': [{'q': '" LONGEST_ID "', 'a': 'yes'}]}"},
    {"bob", "ballot.cast",
     "{'poll': '" LONGEST_ID "', 'answers': [{'q': '" LONGEST_ID "', 'a': 'yes'}]}"},
    {"chair", "poll.close", "{'id': '" LONGEST_ID "'}"},
    {"chair", "meeting.call",
     "{'id': 'weekly', 'title': 'T', 'at': 2000000, 'for_ms': 1, 'repeat': 'weekly'}"},
    {"chair", "meeting.call", "{'id': '" LONGEST_ID "', 'title': 'T', 'at': 2000000, 'for_ms': 1}"},
    {"chair", "comment.add", "{'on': 'proposal/P-001', 'kind': 'concern', 'body': 'Why, @bob?'}"},
    {"chair", "task.add",
     "{'on': 'decision/" LONGEST_ID "/" LONGEST_ID "', 'title': 'T', 'owner': 'bob'}"},
    {"chair", "member.admit",
     "{'id': '" LONGEST_ID "', 'roles': ['chair'], 'key': "
     "'hex:6c6f6e6700000000000000000000000000000000000000000000000000000000'}"},
    {"chair", "member.admit",
     "{'id': '" OTHER_LONGEST_ID "', 'key': "
     "'hex:6c6f6e6800000000000000000000000000000000000000000000000000000000'}"},
    {"chair", "comment.add",
     "{'on': 'decision/" LONGEST_ID "/" LONGEST_ID "', 'kind': 'question', 'body': '@" LONGEST_ID
     "'}"},
    {OTHER_LONGEST_ID, "comment.add",
     "{'on': 'meeting/" LONGEST_ID "', 'kind': 'concern', 'body': 'b'}"},
    {LONGEST_ID, "comment.add",
     "{'on': 'poll/" LONGEST_ID "', 'voter': 'bob', 'body': '@" OTHER_LONGEST_ID "'}"},
    {"chair", "task.add",
     "{'on': 'decision/" LONGEST_ID "/" LONGEST_ID "', 'title': 'T', 'owner': '" OTHER_LONGEST_ID
     "', 'due': 2000000}"},
    {"chair", "member.update", "{'id': '" OTHER_LONGEST_ID "', 'status': 'suspended'}"},
};

static void make_state(void)
{
    machine_open_rules(&fixture, NULL, 4);
    for (size_t i = 0; i < sizeof state_commands / sizeof state_commands[0]; i++) {
        (void)machine_ok(&fixture, state_commands[i].author, state_commands[i].kind, "%s",
                         state_commands[i].body);
    }
}

/* Returns the n-th extreme value, or NULL after the last one. The caller owns it. */
static json_t *extreme(size_t n)
{
    static const char *const texts[] = {
        "",
        "/",
        LONGEST_ID,
        LONGEST_ID "x",
        "proposal/",
        "proposal/" LONGEST_ID,
        "meeting/" LONGEST_ID,
        "decision/" LONGEST_ID "/" LONGEST_ID,
        "decision/" LONGEST_ID LONGEST_ID "/x",
        LONGEST_ID "/" LONGEST_ID,
        "\x01\xc3\xa9",
    };
    static const char *const beginnings[] = {"", "proposal/", "poll/", "decision/x/", "meeting/"};
    static const size_t sizes[] = {129, 130, 254, 255, 256, 257, 70000};
    static const json_int_t numbers[] = {
        0, 1, 2, 1000001, UINT32_MAX, UINT32_MAX + 1LL, INT64_MAX / 2, INT64_MAX};
    static const char *const others[] = {"null",   "true",  "{}", "[]",
                                         "[null]", "[[1]]", "-1", "{'a': [{}]}"};
    if (n < COUNT_OF(texts)) {
        return json_string(texts[n]);
    }
    n -= COUNT_OF(texts);
    if (n < COUNT_OF(beginnings) * COUNT_OF(sizes)) {
        static char text[70001];
        const char *beginning = beginnings[n % COUNT_OF(beginnings)];
        size_t size = sizes[n / COUNT_OF(beginnings)];
        memset(text, 'a', size);
        memcpy(text, beginning, strlen(beginning));
        return json_stringn(text, size);
    }
    n -= COUNT_OF(beginnings) * COUNT_OF(sizes);
    if (n < COUNT_OF(numbers)) {
        return json_integer(numbers[n]);
    }
    n -= COUNT_OF(numbers);
    return n < COUNT_OF(others) ? machine_json("%s", others[n]) : NULL;
}

typedef void send_function(const char *name, const json_t *map);

/* Sends the map once with each extreme value in place of `container[key]`, or of `container[i]` if
 * the container is an array. */
static void vary_place(const char *name, const json_t *map, json_t *container, const char *key,
                       size_t i, send_function *send)
{
    json_t *value;
    bool is_object = json_is_object(container);
    json_t *before = is_object ? json_object_get(container, key) : json_array_get(container, i);
    json_incref(before);
    for (size_t n = 0; (value = extreme(n)) != NULL; n++) {
        if (is_object) {
            json_object_set_new(container, key, value);
        } else {
            json_array_set_new(container, i, value);
        }
        send(name, map);
    }
    if (before == NULL) {
        json_object_del(container, key);
    } else if (is_object) {
        json_object_set_new(container, key, before);
    } else {
        json_array_set_new(container, i, before);
    }
}

/* Varies every part of `value`, and sends the whole map each time. */
static void vary_parts(const char *name, const json_t *map, json_t *value, send_function *send)
{
    if (json_is_array(value)) {
        for (size_t i = 0; i < json_array_size(value); i++) {
            vary_place(name, map, value, NULL, i, send);
            vary_parts(name, map, json_array_get(value, i), send);
        }
    } else if (json_is_object(value)) {
        json_t *copy = json_copy(value); /* setting a value reorders the keys */
        const char *key;
        json_t *part;
        json_object_foreach(copy, key, part)
        {
            vary_place(name, map, value, key, 0, send);
            vary_parts(name, map, part, send);
        }
        json_decref(copy);
    }
}

/* Varies every field of the example, and every optional field that the example lacks. */
static void vary(const char *name, const struct schema_field *fields, const char *example,
                 send_function *send)
{
    json_t *map = machine_json("%s", example);
    vary_parts(name, map, map, send);
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        if (json_object_get(map, field->name) == NULL) {
            vary_place(name, map, map, field->name, 0, send);
            if (field->type == SCHEMA_LIST || field->type == SCHEMA_LABELS) {
                json_object_set_new(map, field->name, json_pack("[n]"));
                vary_parts(name, map, json_object_get(map, field->name), send);
                json_object_del(map, field->name);
            }
        }
    }
    json_decref(map);
}

static void submit(const char *kind, const json_t *body)
{
    char *text = json_dumps(body, 0);
    (void)machine_submit(&fixture, "chair", kind, "%s", text);
    free(text);
}

static void no_command_stops_the_nodes(void **state)
{
    (void)state;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        /* A node stops if it applies an upgrade to a version that it does not know. Leaders never
         * accept such a command. */
        if (strcmp(commands[i].rule.name, "cluster.upgrade") == 0) {
            continue;
        }
        make_state();
        vary(commands[i].rule.name, commands[i].fields(), commands[i].example, submit);
        machine_close(&fixture);
    }
}

static void ask(const char *method, const json_t *params)
{
    struct kv_transaction *transaction;
    struct codec_error error = {.text = ""};
    struct codec_tree tree;
    struct buffer packed;
    struct buffer answer;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    machine_pack(&packed, (json_t *)params);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    enum conclave_code code =
        machine_query(transaction, NULL, slice_of_text(method), &tree.root, fixture.index,
                      slice_of(fixture.digests[0], KV_DIGEST_BYTES), &answer, &error);
    if (store_failed(code) || answer.size > ANSWER_BYTES_MAX) {
        fail_msg("%s: %s, %zu bytes", method, conclave_code_name(code), answer.size);
    }
    kv_abort(transaction);
    codec_tree_close(&tree);
    buffer_close(&answer);
    buffer_close(&packed);
}

static void no_query_stops_a_node(void **state)
{
    (void)state;
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    make_state();
    for (size_t i = 0; i < count; i++) {
        if (machine_is_query(slice_of_text(queries[i].rule.name))) {
            vary(queries[i].rule.name, queries[i].fields(), queries[i].example, ask);
        }
    }
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_command_stops_the_nodes),
        cmocka_unit_test(no_query_stops_a_node),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
