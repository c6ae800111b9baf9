/* See readable.h. */
#include "commands/proof/readable.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "common/json/entry_json.h"
#include "common/schema/texts.h"

#define ANSWER_BYTES (2u * LIMIT_FRAME_BYTES)

/* --- Comparing --- */

static bool is_nothing(const json_t *value)
{
    return value == NULL || json_is_null(value) ||
           (json_is_array(value) && json_array_size(value) == 0);
}

static void show(const json_t *value, char text[READABLE_VALUE_BYTES])
{
    char *whole = is_nothing(value)
                      ? NULL
                      : json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY | JSON_ENSURE_ASCII);
    bool cut = whole != NULL && strlen(whole) >= READABLE_VALUE_BYTES;
    snprintf(text, READABLE_VALUE_BYTES, "%.*s%s", (int)READABLE_VALUE_BYTES - 4,
             whole == NULL ? "nothing" : whole, cut ? "..." : "");
    free(whole);
}

/* Appends a step to the path, truncated if the path is too long. Returns the path's former
 * length. */
static size_t enter(struct readable_difference *difference, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static size_t enter(struct readable_difference *difference, const char *format, ...)
{
    size_t size = strlen(difference->where);
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(difference->where + size, sizeof difference->where - size, format, arguments);
    va_end(arguments);
    return size;
}

/* Compares `shown` and `derived` for each key of `side`, in its order. Skips the keys of
 * `compared`, because they were compared already. */
static bool members_differ(const json_t *side, const json_t *compared, const json_t *shown,
                           const json_t *derived, struct readable_difference *difference)
{
    const char *key;
    json_t *value;
    json_t *object = (json_t *)(uintptr_t)side; /* the loop does not change the object */
    json_object_foreach(object, key, value)
    {
        if (json_object_get(compared, key) != NULL) {
            /* a second comparison at each level would take exponential time */
            continue;
        }
        size_t size = enter(difference, "%s%s", difference->where[0] == '\0' ? "" : ".", key);
        if (readable_differs(json_object_get(shown, key), json_object_get(derived, key),
                             difference)) {
            return true;
        }
        difference->where[size] = '\0';
    }
    return false;
}

static bool objects_differ(const json_t *shown, const json_t *derived,
                           struct readable_difference *difference)
{
    return members_differ(derived, NULL, shown, derived, difference) ||
           members_differ(shown, derived, shown, derived, difference);
}

static bool arrays_differ(const json_t *shown, const json_t *derived,
                          struct readable_difference *difference)
{
    size_t count = json_array_size(shown);
    count = json_array_size(derived) > count ? json_array_size(derived) : count;
    for (size_t i = 0; i < count; i++) {
        size_t size = enter(difference, "[%zu]", i);
        if (i >= json_array_size(shown) || i >= json_array_size(derived)) {
            show(json_array_get(shown, i), difference->shown);
            show(json_array_get(derived, i), difference->derived);
            return true;
        }
        if (readable_differs(json_array_get(shown, i), json_array_get(derived, i), difference)) {
            return true;
        }
        difference->where[size] = '\0';
    }
    return false;
}

/* The recursion is bounded, because the codec limits the depth of `derived`. */
bool readable_differs(const json_t *shown, const json_t *derived,
                      struct readable_difference *difference)
{
    ASSERT(difference != NULL);
    if (is_nothing(shown) && is_nothing(derived)) {
        return false;
    }
    if (json_is_object(shown) && json_is_object(derived)) {
        return objects_differ(shown, derived, difference);
    }
    if (json_is_array(shown) && json_is_array(derived)) {
        return arrays_differ(shown, derived, difference);
    }
    if (json_equal(shown, derived)) {
        return false;
    }
    show(shown, difference->shown);
    show(derived, difference->derived);
    return true;
}

/* --- Deriving --- */

static json_t *base64_json(struct slice bytes)
{
    char *text = convert_base64(bytes);
    json_t *value = text == NULL ? NULL : json_string(text);
    memory_free(text);
    return value;
}

static json_t *text_json(struct slice text)
{
    return text.size == 0 ? json_string("") : json_stringn((const char *)text.data, text.size);
}

/* Returns the object, or releases it and returns NULL if building it failed for lack of memory,
 * because a missing field would look like a difference. */
static json_t *whole(json_t *object, int failed)
{
    if (failed != 0) {
        json_decref(object);
        return NULL;
    }
    return object;
}

json_t *readable_entry(const struct audit_entry *entry, const struct audit_summary *summary,
                       bool dated, const char *term, const char *type)
{
    ASSERT(entry != NULL && summary != NULL && term != NULL && type != NULL);
    json_t *closes = json_array();
    json_t *commands = json_array();
    json_t *internal_commands = json_array();
    int failed = 0;
    for (uint32_t i = 0; i < entry->close_count; i++) {
        failed |= json_array_append_new(closes, text_json(entry->closes[i]));
    }
    for (uint32_t i = 0; i < entry->command_count; i++) {
        const struct audit_command *command = &entry->commands[i];
        failed |= json_array_append_new(commands, json_pack("{s:o, s:s}", "command",
                                                            base64_json(command->bytes), "code",
                                                            conclave_code_name(command->code)));
    }
    for (uint32_t i = 0; i < entry->internal_count; i++) {
        failed |=
            json_array_append_new(internal_commands, base64_json(entry->internal_commands[i]));
    }
    json_t *derived = json_pack("{s:s, s:o, s:s, s:s, s:o, s:o, s:o, s:o}", "schema",
                                "conclave.entry.v1", "index",
                                json_sprintf("%" PRIu64, entry->index), "term", term, "type", type,
                                "time", json_sprintf("%" PRIu64, entry->time_ms), "closes", closes,
                                "commands", commands, "notices", internal_commands);
    if (derived == NULL) {
        return NULL;
    }
    if (entry->batch && dated && summary->entry_ms != entry->time_ms) {
        failed |=
            json_object_set_new(derived, "log_time", json_sprintf("%" PRIu64, summary->entry_ms));
    }
    entry_json_expand(derived);
    return whole(derived, failed);
}

/* Queries the state after the log's last entry, and closes `params`. Passes each text of a member
 * in the answer to `visit`, unless that is NULL. */
static json_t *ask(const struct audit *audit, const char *method, struct buffer *params,
                   texts_visitor *visit)
{
    struct buffer answer;
    struct codec_tree tree;
    json_t *value = NULL;
    buffer_init(&answer, ANSWER_BYTES);
    if (params->status == CONCLAVE_OK &&
        audit_query(audit, method, buffer_slice(params), &answer) == CONCLAVE_OK &&
        codec_parse(&tree, buffer_slice(&answer)) == CONCLAVE_OK) {
        if (visit == NULL || texts_of_answer(method, &tree.root, visit, NULL) == CONCLAVE_OK) {
            value = convert_to_json(&tree.root);
        }
        codec_tree_close(&tree);
    }
    buffer_close(&answer);
    buffer_close(params);
    return value;
}

static json_t *ask_decision(const struct audit *audit, const char *poll, const char *question,
                            enum contest_wording wording, texts_visitor *visit)
{
    struct buffer params;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "poll");
    codec_write_text(&params, poll);
    codec_write_text(&params, "question");
    codec_write_text(&params, question);
    codec_write_text(&params, "wording");
    codec_write_u64(&params, wording);
    codec_map_end(map);
    return ask(audit, "decision.get", &params, visit);
}

/* Replaces the state machine's links by those that the auditor has computed. */
static int set_links(json_t *decision, const struct audit_matter *matter)
{
    json_t *upheld_by = json_array();
    int failed = 0;
    for (uint32_t i = 0; i < matter->upheld_count; i++) {
        failed |= json_array_append_new(upheld_by, json_string(matter->upheld_by[i]->id));
    }
    failed |= json_object_set_new(decision, "upheld_by", upheld_by);
    failed |= json_object_set_new(decision, "replaced_by",
                                  matter->replaced_by == NULL ? json_null()
                                                              : json_string(matter->replaced_by));
    return failed | json_object_set_new(decision, "superseded_by",
                                        matter->superseded_by == NULL
                                            ? json_null()
                                            : json_string(matter->superseded_by->id));
}

/* Replaces the state machine's `closed_early` by the auditor's own result. */
static int set_early(json_t *decision, const struct audit_poll *poll)
{
    json_t *early = poll->ended_by[0] == '\0'
                        ? json_null()
                        : json_pack("{s:s, s:o}", "by", poll->ended_by, "before_end",
                                    json_sprintf("%" PRIu64, poll->closes_ms - poll->ended_ms));
    return json_object_set_new(decision, "closed_early", early);
}

json_t *readable_decision(const struct audit *audit, const char *poll, const char *question,
                          enum contest_wording wording)
{
    ASSERT(audit != NULL && poll != NULL && question != NULL);
    const struct audit_matter *matter =
        audit_matter(audit, slice_of_text(poll), slice_of_text(question));
    json_t *decision = ask_decision(audit, poll, question, wording, NULL);
    const struct audit_poll *of = audit_poll(audit, slice_of_text(poll));
    if (decision == NULL) {
        return NULL;
    }
    /* The line of a decision lacks these fields of the answer. */
    (void)json_object_del(decision, "applied");
    (void)json_object_del(decision, "roll_groups");
    (void)json_object_del(decision, "enacted_index");
    (void)json_object_del(decision, "earlier_statements");
    if (wording < CONTEST_WORDING_TIES) { /* the releases with that wording lack this list */
        (void)json_object_del(json_object_get(decision, "tally"), "tiebreaks");
    }
    int failed = json_object_set_new(decision, "schema", json_string("conclave.decision.v1"));
    if (matter != NULL && of != NULL) {
        failed |= set_links(decision, matter) | set_early(decision, of);
    }
    return whole(decision, failed);
}

static enum conclave_code mark_text(void *context, msgpack_object *text,
                                    const struct texts_place *place)
{
    (void)context;
    (void)place;
    *text = (msgpack_object){.type = MSGPACK_OBJECT_BOOLEAN, .via.boolean = true};
    return CONCLAVE_OK;
}

json_t *readable_decision_texts(const struct audit *audit, const char *poll, const char *question)
{
    ASSERT(audit != NULL && poll != NULL && question != NULL);
    return ask_decision(audit, poll, question, CONTEST_WORDING_LATEST, mark_text);
}

void readable_drop_seating(json_t *tally)
{
    json_t *election = json_object_get(tally, "election");
    (void)json_array_clear(json_object_get(election, "seated"));
    (void)json_array_clear(json_object_get(election, "skipped"));
    (void)json_object_del(election, "reasons");
}

json_t *readable_cluster(const struct audit *audit)
{
    ASSERT(audit != NULL);
    struct buffer params;
    buffer_init(&params, 16);
    codec_write_map(&params, 0);
    return ask(audit, "cluster.get", &params, NULL);
}
