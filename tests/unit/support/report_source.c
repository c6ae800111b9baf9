/* See report_source.h. */
#include "unit/support/report_source.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/machine_json.h"

#define PAGE_ITEMS 2u

/* Returns the time that a text such as "@30" stands for, or NULL for any other value. */
static json_t *time_of(const json_t *value)
{
    const char *text = json_string_value(value);
    if (text == NULL || text[0] != '@') {
        return NULL;
    }
    long long hours = strtoll(text + 1, NULL, 10);
    return json_integer((json_int_t)REPORT_START_MS + hours * (json_int_t)HOUR_MS);
}

void report_put_times(json_t *value)
{
    const char *key;
    json_t *child;
    size_t i;
    json_object_foreach(value, key, child)
    {
        json_t *time = time_of(child);
        if (time != NULL) {
            assert_int_equal(json_object_set_new(value, key, time), 0);
        } else {
            report_put_times(child);
        }
    }
    json_array_foreach(value, i, child)
    {
        report_put_times(child);
    }
}

json_t *report_json(const char *text)
{
    json_t *value = machine_json("%s", text);
    json_t *time = time_of(value);
    if (time != NULL) {
        json_decref(value);
        return time;
    }
    report_put_times(value);
    return value;
}

/* Returns the index of the first item of a page. The page begins after the item that `after` names,
 * or at the number `from`. */
static size_t find_place(const json_t *items, const json_t *params)
{
    static const char *const cursors[] = {"place", "id", "member"};
    const json_t *after = json_object_get(params, "after");
    if (after == NULL) {
        return convert_u64(params, "from") == 0 ? 0 : (size_t)convert_u64(params, "from") - 1;
    }
    for (size_t i = 0; i < json_array_size(items); i++) {
        for (size_t j = 0; j < sizeof cursors / sizeof cursors[0]; j++) {
            const json_t *cursor = json_object_get(json_array_get(items, i), cursors[j]);
            if (cursor != NULL && json_equal(cursor, after)) {
                return i + 1;
            }
        }
    }
    fail_msg("no item has the place of the page");
    return 0;
}

static json_t *answer_page(const json_t *items, const json_t *params)
{
    json_t *page = json_array();
    size_t i = find_place(items, params);
    size_t end = i + PAGE_ITEMS;
    for (; i < end && i < json_array_size(items); i++) {
        assert_int_equal(json_array_append(page, json_array_get(items, i)), 0);
    }
    json_t *answer = json_pack("{s:o, s:b, s:[I, i], s:i, s:i}", "items", page, "more",
                               i < json_array_size(items), "next", (json_int_t)i + 1, 0,
                               "stored_since", 0, "repairs_since", 0);
    assert_non_null(answer);
    return answer;
}

/* Writes the id that a query names, such as "budget/q" or "budget". */
static void write_name(const json_t *params, char name[256])
{
    const char *poll = convert_text(params, "poll");
    const char *question = convert_text(params, "question");
    (void)snprintf(name, 256, "%s%s%s", poll[0] == '\0' ? convert_text(params, "id") : poll,
                   question[0] == '\0' ? "" : "/", question);
}

/* Returns the item of a list with this id. */
static json_t *find_item(const json_t *answers, const char *list, const char *id)
{
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(answers, list), i, item)
    {
        if (strcmp(convert_text(item, "id"), id) == 0) {
            return item;
        }
    }
    return NULL;
}

json_t *report_source_ask(void *context, const char *method, json_t *params)
{
    static const char *const named[] = {"ballot.list", "poll.roll", "decision.get", "proposal.get"};
    const json_t *answers = context;
    json_t *answer = json_object_get(answers, method);
    char name[256] = "";
    if (strcmp(method, "task.list") == 0 && json_object_get(params, "on") != NULL) {
        return answer_page(NULL, params); /* test_machine_report.c tests the roadmap */
    }
    for (size_t i = 0; i < sizeof named / sizeof named[0]; i++) {
        if (strcmp(method, named[i]) == 0) {
            write_name(params, name);
            answer = json_object_get(answer, name);
        }
    }
    if (answer == NULL && strcmp(method, "poll.get") == 0) {
        answer = find_item(answers, "poll.list", convert_text(params, "id"));
    }
    if (answer == NULL && strcmp(method, "decision.get") == 0) {
        answer = find_item(answers, "decision.list", name);
    }
    if (strcmp(convert_text(answers, "broken"), method) == 0 ||
        strcmp(convert_text(answers, "archived"), method) == 0) {
        return NULL;
    }
    if (answer == NULL) {
        fail_msg("the test has no answer to %s %s", method, name);
    }
    return json_is_array(answer) ? answer_page(answer, params) : json_incref(answer);
}

static json_t *read_entry(struct machine_fixture *fixture, uint64_t index)
{
    enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    struct kv_transaction *transaction;
    struct batch batch;
    uint32_t count = 0;
    assert_int_equal(batch_decode(&batch, buffer_slice(&fixture->log[index])), CONCLAVE_OK);
    assert_int_equal(kv_begin(fixture->stores[0], false, &transaction), CONCLAVE_OK);
    assert_true(batch.command_count == 0 ||
                machine_codes(transaction, index, codes, LIMIT_BATCH_COMMANDS, &count) ==
                    CONCLAVE_OK);
    kv_abort(transaction);
    json_t *commands = json_array();
    for (uint32_t i = 0; i < count; i++) {
        struct slice bytes;
        assert_int_equal(codec_get_bytes(&batch.commands[i], &bytes), CONCLAVE_OK);
        char *text = convert_hex(bytes);
        json_t *command =
            json_pack("{s:s+, s:s}", "command", "hex:", text, "code", conclave_code_name(codes[i]));
        assert_int_equal(json_array_append_new(commands, command), 0);
        memory_free(text);
    }
    json_t *entry = json_pack("{s:I, s:I, s:o}", "index", (json_int_t)index, "time",
                              (json_int_t)batch.time_ms, "commands", commands);
    batch_close(&batch);
    return entry;
}

json_t *report_source_ask_machine(void *context, const char *method, json_t *params)
{
    struct machine_fixture *fixture = context;
    if (strcmp(method, "log.read") == 0) {
        uint64_t from = convert_u64(params, "from");
        json_t *items = json_array();
        for (uint64_t i = 0; i < PAGE_ITEMS && i < convert_u64(params, "limit"); i++) {
            assert_int_equal(json_array_append_new(items, read_entry(fixture, from + i)), 0);
        }
        return json_pack("{s:o, s:b}", "items", items, "more", false);
    }
    char *text = json_dumps(params, 0);
    json_t *answer = machine_ask(fixture, method, "%s", text);
    free(text);
    return answer;
}

enum conclave_code report_source_answer_log(void *fixture, struct slice method, struct slice params,
                                            struct buffer *answer)
{
    if (!slice_is_text(method, "log.read")) {
        return CONCLAVE_UNKNOWN_METHOD;
    }
    json_t *asked = convert_packed_to_json(params);
    json_t *page = report_source_ask_machine(fixture, "log.read", asked);
    machine_pack(answer, page);
    json_decref(page);
    json_decref(asked);
    return CONCLAVE_OK;
}

struct source *report_source_open(struct json_source *fake, json_t *answers)
{
    struct source *source = json_source_open(fake, report_source_ask, answers);
    if (convert_text(answers, "archived")[0] != '\0') {
        fake->failure = CONCLAVE_ARCHIVED;
    }
    return source;
}

struct poll_ballots report_add_ballots(struct poll_ballots ballots, const json_t *array)
{
    for (size_t i = 0; i < json_array_size(array); i++) {
        struct buffer packed;
        struct codec_tree tree;
        buffer_init(&packed, SIZE_MAX);
        machine_pack(&packed, json_array_get(array, i));
        assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
        struct ballot ballot = poll_ballots_store(&ballots, &tree.root);
        poll_ballots_add(&ballots, &ballot, ballot.index);
        codec_tree_close(&tree);
        buffer_close(&packed);
    }
    return ballots;
}
