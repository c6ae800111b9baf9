/* See sweep.h. */
#include "generator/sweep.h"

#include <stdlib.h>

#include "common/auth/statement.h"
#include "common/codec/writer.h"
#include "generator/queries.h"

#define VERSIONS_MAX 1000u

struct sweep {
    struct history *history;
    const struct schema_query *query;
    struct buffer pairs; /* the params so far */
    uint32_t pair_count;
};

/* Sends the query with the params so far. Returns whether it was answered. */
static bool ask(const struct sweep *sweep)
{
    struct buffer params;
    struct query_answer answer;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    codec_write_map(&params, sweep->pair_count);
    buffer_append(&params, sweep->pairs.data, sweep->pairs.size);
    bool answered = queries_ask(sweep->history, sweep->query->rule.name, buffer_slice(&params),
                                &answer) != NULL;
    queries_close(&answer);
    buffer_close(&params);
    return answered;
}

static bool write_subject(const struct names *names, uint32_t number, struct buffer *out)
{
    static const char *const forms[][3] = {{"proposal", "proposal/", ""},
                                           {"poll", "poll/", ""},
                                           {"poll", "decision/", "/q0"},
                                           {"meeting", "meeting/", ""}};
    for (size_t i = 0; i < sizeof forms / sizeof forms[0]; i++) {
        const struct names_topic *known = names_of(names, forms[i][0]);
        if (known != NULL && number < known->count) {
            char text[2 * LIMIT_ID_BYTES];
            (void)snprintf(text, sizeof text, "%s%s%s", forms[i][1], known->all[number].id,
                           forms[i][2]);
            codec_write_text(out, text);
            return true;
        }
        number -= known == NULL ? 0 : known->count;
    }
    return false;
}

static bool is_version(const struct schema_field *field)
{
    return same(field->name, "version") || same(field->name, "revision");
}

/* Writes one of the values of a field. Returns false if it has no more than `number` of them. */
static bool write_candidate(struct sweep *sweep, const struct schema_field *field, uint32_t number)
{
    const struct names *names = &sweep->history->names;
    const struct names_topic *known = names_of(names, field->name);
    struct buffer *out = &sweep->pairs;
    struct slice word;
    if (field->type == SCHEMA_FLAG) {
        codec_write_bool(out, true);
        return number == 0;
    }
    if (field->type == SCHEMA_WORD && names_word(field->help, number, &word) > number) {
        codec_write_string(out, word);
        return true;
    }
    if (is_version(field)) {
        codec_write_u64(out, number + 1);
        return number < VERSIONS_MAX;
    }
    if (field->type == SCHEMA_TIME) {
        codec_write_u64(out, number == 0 ? 1 : INT64_MAX);
        return number < 2;
    }
    if (field->type == SCHEMA_NUMBER && known != NULL && number < known->count) {
        codec_write_u64(out, strtoull(known->all[number].id, NULL, 10));
        return true;
    }
    if (same(field->name, "group") && known != NULL && number < known->count) {
        codec_write_text(out, known->all[number].id);
        return true;
    }
    if (same(field->name, "question")) {
        codec_write_text(out, "q0");
        return number == 0;
    }
    known = names_of(names, names_topic_in(names, sweep->query->rule.name, field->name));
    if (field->type == SCHEMA_ID && !same(field->name, "after") && number < known->count) {
        codec_write_text(out, known->all[number].id);
        return true;
    }
    return same(field->name, "on") && write_subject(names, number, out);
}

/* Replaces the params after their first `size` bytes by one pair. */
static bool set_pair(struct sweep *sweep, size_t size, const struct schema_field *field,
                     uint32_t number)
{
    sweep->pairs.size = size;
    codec_write_text(&sweep->pairs, field->name);
    bool found = write_candidate(sweep, field, number);
    sweep->pairs.size = found ? sweep->pairs.size : size;
    return found;
}

static void vary_optional(struct sweep *sweep)
{
    const size_t size = sweep->pairs.size;
    (void)ask(sweep);
    sweep->pair_count++;
    for (const struct schema_field *field = sweep->query->fields(); field->name != NULL; field++) {
        bool more = field->needed == SCHEMA_OPTIONAL;
        for (uint32_t i = 0; more && set_pair(sweep, size, field, i); i++) {
            more = ask(sweep) || !is_version(field);
        }
    }
    sweep->pair_count--;
    sweep->pairs.size = size;
}

static void vary_required(struct sweep *sweep, const struct schema_field *field)
{
    const size_t size = sweep->pairs.size;
    if (field->name == NULL) {
        vary_optional(sweep);
    } else if (same(field->name, "limit")) {
        codec_write_text(&sweep->pairs, "limit");
        codec_write_u64(&sweep->pairs, LIMIT_PAGE_ITEMS);
        sweep->pair_count++;
        vary_required(sweep, field + 1);
        sweep->pair_count--;
    } else if (field->needed == SCHEMA_OPTIONAL) {
        vary_required(sweep, field + 1);
    } else {
        sweep->pair_count++;
        for (uint32_t i = 0; set_pair(sweep, size, field, i); i++) {
            vary_required(sweep, field + 1);
        }
        sweep->pair_count--;
    }
    sweep->pairs.size = size;
}

static void count_events(struct history *history, const msgpack_object *items)
{
    size_t count;
    const struct schema_event *events = schema_events(&count);
    for (uint32_t i = 0; i < value_count(items); i++) {
        const struct schema_event *event =
            schema_find_event(value_bytes(value_get(value_item(items, i), "type")));
        if (event == NULL) {
            history_fail(history, "a stored event has no description");
        }
        history->counts->events[event - events]++;
    }
}

/* Pages through the events. Histories that begin before version 4 have none at first. */
static void read_events(struct history *history)
{
    uint64_t from = 0;
    uint64_t position = 0;
    for (bool more = true; more;) {
        struct buffer params;
        struct query_answer answer;
        buffer_init(&params, LIMIT_QUERY_BYTES);
        codec_write_map(&params, from == 0 ? 1 : 2);
        codec_write_text(&params, from == 0 ? "since" : "from");
        codec_write_u64(&params, from == 0 ? 1 : from);
        if (from != 0) {
            codec_write_text(&params, "position");
            codec_write_u64(&params, position);
        }
        const msgpack_object *page =
            queries_ask(history, "event.list", buffer_slice(&params), &answer);
        count_events(history, value_get(page, "items"));
        more = value_true(value_get(page, "more"));
        from = value_u64(value_item(value_get(page, "next"), 0), 0);
        position = value_u64(value_item(value_get(page, "next"), 1), 0);
        queries_close(&answer);
        buffer_close(&params);
    }
}

/* Sends key.whose for every key of the history. */
static void ask_whose(struct history *history)
{
    struct buffer text;
    buffer_init(&text, LIMIT_QUERY_BYTES);
    for (uint32_t i = 0; i < history->people.key_count; i++) {
        const struct auth_key *key = &history->people.keys[i];
        uint64_t not_after_ms = history->now_ms + LIMIT_WHOSE_AHEAD_MS;
        uint8_t signature[AUTH_SIGNATURE_BYTES];
        struct query_answer answer;
        buffer_clear(&text);
        statement_whose(&text, history->cluster_id, not_after_ms, key->public_key);
        auth_sign(key, buffer_slice(&text), signature);
        buffer_clear(&text);
        codec_write_map(&text, 3);
        codec_write_text(&text, "key");
        codec_write_bytes(&text, slice_of(key->public_key, sizeof key->public_key));
        codec_write_text(&text, "not_after");
        codec_write_u64(&text, not_after_ms);
        codec_write_text(&text, "signature");
        codec_write_bytes(&text, slice_of(signature, sizeof signature));
        if (queries_ask(history, "key.whose", buffer_slice(&text), &answer) == NULL && i == 0) {
            history_fail(history, "key.whose does not know the key of the first chair");
        }
        queries_close(&answer);
    }
    buffer_close(&text);
}

void sweep_all(struct history *history)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    struct sweep sweep = {.history = history};
    buffer_init(&sweep.pairs, LIMIT_QUERY_BYTES);
    for (size_t i = 0; i < count; i++) {
        sweep.query = &queries[i];
        if (machine_is_query(slice_of_text(queries[i].rule.name)) &&
            queries_reads_state(&queries[i])) {
            vary_required(&sweep, queries[i].fields());
        }
    }
    buffer_close(&sweep.pairs);
    read_events(history);
    ask_whose(history);
}
