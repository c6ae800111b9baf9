/* See machine_fixture.h. */
#include "unit/support/machine_fixture.h"

#include <conclave/limits.h>
#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"
#include "common/kv/kv_lmdb.h"
#include "common/kv/kv_memory.h"
#include "common/schema/schema.h"
#include "support/kv_faulty.h"
#include "unit/support/machine_audit.h"

#define BATCH_BYTES  (8u * 1024u * 1024u)
#define LOG_CAPACITY 65536u

/* --- Stores --- */

void machine_open_empty(struct machine_fixture *fixture, const char *directory)
{
    assert_true(sodium_init() >= 0);
    *fixture = (struct machine_fixture){.time_ms = MACHINE_START_MS};
    assert_int_equal(kv_faulty_open(&fixture->stores[0]), CONCLAVE_OK);
    assert_int_equal(directory == NULL ? kv_memory_open(&fixture->stores[1])
                                       : kv_lmdb_open(directory, 0, &fixture->stores[1]),
                     CONCLAVE_OK);
    fixture->replies = json_array();
    fixture->events = json_array();
    buffer_init(&fixture->raw, BATCH_BYTES);
    fixture->log = calloc(LOG_CAPACITY, sizeof *fixture->log);
    assert_non_null(fixture->log);
    fixture->log_count = 1;
    for (size_t i = 0; i < sizeof fixture->commands / sizeof fixture->commands[0]; i++) {
        buffer_init(&fixture->commands[i], LIMIT_FRAME_BYTES);
    }
}

void machine_close(struct machine_fixture *fixture)
{
    for (size_t i = 0; i < sizeof fixture->commands / sizeof fixture->commands[0]; i++) {
        buffer_close(&fixture->commands[i]);
    }
    for (size_t i = 1; i < fixture->log_count; i++) {
        buffer_close(&fixture->log[i]);
    }
    free(fixture->log);
    buffer_close(&fixture->raw);
    json_decref(fixture->replies);
    json_decref(fixture->events);
    kv_close(fixture->stores[0]);
    kv_close(fixture->stores[1]);
    audit_close(fixture->auditor);
}

const char *machine_key(const char *id)
{
    static char texts[4][4 + 64 + 1];
    static size_t turn;
    char *text = texts[turn++ % 4];
    uint8_t key[32] = {0};
    size_t size = strlen(id);
    memcpy(key, id, size < sizeof key ? size : sizeof key);
    memcpy(text, "hex:", 4);
    assert_non_null(sodium_bin2hex(text + 4, 65, key, sizeof key));
    return text;
}

static void key_pair(const char *text, uint8_t public_key[32], uint8_t secret_key[64])
{
    uint8_t seed[32] = {0};
    size_t size = strlen(text);
    memcpy(seed, text, size < sizeof seed ? size : sizeof seed);
    assert_int_equal(crypto_sign_seed_keypair(public_key, secret_key, seed), 0);
}

static const char *hex_text(const uint8_t *bytes, size_t size)
{
    static char texts[4][4 + 128 + 1];
    static size_t turn;
    char *text = texts[turn++ % 4];
    memcpy(text, "hex:", 4);
    assert_non_null(sodium_bin2hex(text + 4, 129, bytes, size));
    return text;
}

const char *machine_real_key(const char *seed)
{
    uint8_t public_key[32], secret_key[64];
    key_pair(seed, public_key, secret_key);
    return hex_text(public_key, sizeof public_key);
}

const char *machine_signature(const char *seed, struct slice message)
{
    uint8_t public_key[32], secret_key[64], signature[64];
    key_pair(seed, public_key, secret_key);
    assert_int_equal(crypto_sign_detached(signature, NULL, message.data, message.size, secret_key),
                     0);
    return hex_text(signature, sizeof signature);
}

void machine_sign_with(struct machine_fixture *fixture, const char *author, const char *seed)
{
    unsigned i = 0;
    while (i < fixture->signer_count && strcmp(fixture->signers[i].author, author) != 0) {
        i++;
    }
    assert_true(i < sizeof fixture->signers / sizeof fixture->signers[0]);
    fixture->signer_count += i == fixture->signer_count;
    uint8_t public_key[32];
    fixture->signers[i].author = author;
    key_pair(seed, public_key, fixture->signers[i].secret_key);
}

static void sign(const struct machine_fixture *fixture, const char *author, struct slice envelope,
                 uint8_t signature[64])
{
    for (unsigned i = 0; i < fixture->signer_count; i++) {
        if (strcmp(fixture->signers[i].author, author) == 0) {
            assert_int_equal(crypto_sign_detached(signature, NULL, envelope.data, envelope.size,
                                                  fixture->signers[i].secret_key),
                             0);
        }
    }
}

void machine_open(struct machine_fixture *fixture, const char *directory)
{
    machine_open_rules(fixture, directory, 0);
}

void machine_open_rules(struct machine_fixture *fixture, const char *directory, unsigned rules)
{
    machine_open_empty(fixture, directory);
    machine_found(fixture, rules, machine_key("chair"));
}

void machine_found(struct machine_fixture *fixture, unsigned rules, const char *chair_key)
{
    char field[32] = "";
    fixture->later_batches = rules > 0;
    if (rules > 0) {
        (void)snprintf(field, sizeof field, ", 'rules': %u", rules);
    }
    machine_ok(fixture, "chair", "genesis",
               "{'name': 'test', 'nodes': [[1, '127.0.0.1:7101', '127.0.0.1:7001', "
               "'hex:0101010101010101010101010101010101010101010101010101010101010101'], "
               "[2, '127.0.0.1:7102', '127.0.0.1:7002', "
               "'hex:0202020202020202020202020202020202020202020202020202020202020202'], [3, "
               "'127.0.0.1:7103', '127.0.0.1:7003', "
               "'hex:0303030303030303030303030303030303030303030303030303030303030303']], "
               "'chair': {'id': 'chair', 'key': '%s'}, 'created': 1000000%s}",
               chair_key, field);
}

/* --- Batches --- */

struct capture {
    struct machine_fixture *fixture;
    json_t *replies;
    json_t *events;
    struct buffer raw;
    struct buffer raw_events;
};

static void capture_reply(void *context, const struct machine_decided *decided)
{
    struct capture *capture = context;
    assert_int_equal(decided->position, json_array_size(capture->replies));
    struct buffer answer; /* as a node sends it */
    buffer_init(&answer, BATCH_BYTES);
    (void)reply_write_answer(&answer, decided->reply);
    json_t *reply = machine_unpack(buffer_slice(&answer));
    buffer_close(&answer);
    assert_string_equal(json_string_value(json_object_get(reply, "code")),
                        conclave_code_name(decided->code));
    json_array_append_new(capture->replies, reply);
    buffer_append(&capture->raw, decided->reply.data, decided->reply.size);
}

/* Expects an event to have the fields of its description in src/common/schema, in their order. */
static void expect_described(json_t *event)
{
    const char *type = json_string_value(json_object_get(event, "type"));
    const struct schema_event *schema = schema_find_event(slice_of_text(type));
    const struct schema_field *field = schema == NULL ? NULL : schema->fields();
    const char *key;
    json_t *value;
    assert_non_null(schema);
    json_object_foreach(event, key, value)
    {
        if (strcmp(key, "type") != 0 && strcmp(key, "index") != 0 && strcmp(key, "time") != 0 &&
            strcmp(key, "position") != 0) {
            assert_non_null(field->name);
            assert_string_equal(key, field->name);
            bool is_large = json_is_string(value) &&
                            strncmp(json_string_value(value), "u64:", 4) == 0;
            assert_int_equal(json_is_integer(value) || is_large, schema_is_number(field->type));
            field++;
        }
    }
    assert_null(field->name);
}

static void capture_event(void *context, struct slice event)
{
    struct capture *capture = context;
    json_t *unpacked = machine_unpack(event);
    expect_described(unpacked);
    machine_expect_at(unpacked, "position", "%zu", json_array_size(capture->events));
    json_object_del(unpacked, "position"); /* always the place in fixture->events */
    json_array_append_new(capture->events, unpacked);
    buffer_append(&capture->raw, event.data, event.size);
    buffer_append(&capture->raw_events, event.data, event.size);
}

/* Takes a signature of zeros for genuine, so that tests need real keys only if they are about
 * keys. */
static bool vouch_for_zeros(void *context, const struct machine_signature *signature)
{
    static const uint8_t zeros[ENVELOPE_SIGNATURE_BYTES];
    (void)context;
    return !signature->in_force && slice_equal(signature->signature, slice_of(zeros, sizeof zeros));
}

/* Applies a batch to one store and commits the transaction. */
static void apply_to(struct machine_fixture *fixture, size_t store, struct slice batch,
                     struct capture *capture)
{
    *capture =
        (struct capture){.fixture = fixture, .replies = json_array(), .events = json_array()};
    buffer_init(&capture->raw, BATCH_BYTES);
    buffer_init(&capture->raw_events, BATCH_BYTES);
    const struct machine_sink sink = {.context = capture,
                                      .reply = capture_reply,
                                      .event = capture_event,
                                      .vouch = vouch_for_zeros};
    struct kv_transaction *transaction;
    struct kv_digest digest;
    assert_int_equal(kv_begin(fixture->stores[store], true, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_digest_open(&digest, transaction, fixture->digests[store]), CONCLAVE_OK);
    assert_int_equal(machine_apply(&digest.base, fixture->index, batch, &sink), CONCLAVE_OK);
    kv_digest_value(&digest, fixture->digests[store]);
    kv_digest_close(&digest);
    assert_int_equal(kv_commit(transaction), CONCLAVE_OK);
}

static void capture_close(struct capture *capture)
{
    json_decref(capture->replies);
    json_decref(capture->events);
    buffer_close(&capture->raw);
    buffer_close(&capture->raw_events);
}

static enum conclave_code ask(struct machine_fixture *fixture, const char *method, json_t *params,
                              struct buffer *answer);

/* Expects the state to have the events of the last batch, byte for byte, from state machine version
 * 4 on. Events that need several pages are not compared. */
static void expect_stored(struct machine_fixture *fixture, const struct capture *capture)
{
    struct buffer answer;
    struct slice events = buffer_slice(&capture->raw_events);
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    json_t *params = machine_json("{'from': %llu, 'limit': %u}", (unsigned long long)fixture->index,
                                  LIMIT_PAGE_ITEMS);
    enum conclave_code code = ask(fixture, "event.list", params, &answer);
    json_decref(params);
    if (code == CONCLAVE_OK && json_array_size(capture->events) <= LIMIT_PAGE_ITEMS &&
        events.size <= LIMIT_PAGE_BYTES) {
        json_t *page = machine_unpack(buffer_slice(&answer));
        assert_int_equal(json_array_size(json_object_get(page, "items")),
                         json_array_size(capture->events));
        machine_expect_at(page, "next", "[%llu, 0]", (unsigned long long)fixture->index + 1);
        assert_true(events.size == 0 ||
                    memmem(answer.data, answer.size, events.data, events.size) != NULL);
        json_decref(page);
    } else if (code != CONCLAVE_OK) {
        assert_int_equal(code, CONCLAVE_NOT_FOUND);
        assert_non_null(strstr(fixture->query_error, "needs state machine version 4"));
    }
    buffer_close(&answer);
}

static void apply_bytes(struct machine_fixture *fixture, struct slice batch)
{
    struct capture captures[2];
    for (size_t i = 0; i < 2; i++) {
        apply_to(fixture, i, batch, &captures[i]);
    }
    assert_true(slice_equal(buffer_slice(&captures[0].raw), buffer_slice(&captures[1].raw)));
    assert_memory_equal(fixture->digests[0], fixture->digests[1], KV_DIGEST_BYTES);
    expect_stored(fixture, &captures[0]);
    capture_close(&captures[1]);
    json_decref(fixture->replies);
    json_decref(fixture->events);
    buffer_close(&fixture->raw);
    fixture->replies = captures[0].replies;
    fixture->events = captures[0].events;
    fixture->raw = captures[0].raw;
    buffer_close(&captures[0].raw_events);
}

void machine_apply_batch(struct machine_fixture *fixture, const char *closes)
{
    struct slice ids[LIMIT_OPEN_POLLS];
    struct slice commands[1024];
    struct slice internal_commands[LIMIT_BATCH_NOTICES];
    json_t *polls = closes == NULL ? json_array() : machine_json("%s", closes);
    uint32_t close_count = (uint32_t)json_array_size(polls);
    assert_true(close_count <= LIMIT_OPEN_POLLS);
    for (uint32_t i = 0; i < close_count; i++) {
        ids[i] = slice_of_text(json_string_value(json_array_get(polls, i)));
    }
    for (uint32_t i = 0; i < fixture->command_count; i++) {
        commands[i] = buffer_slice(&fixture->commands[i]);
    }
    fixture->index++;
    assert_true(fixture->index == fixture->log_count && fixture->log_count < LOG_CAPACITY);
    struct buffer *batch = &fixture->log[fixture->log_count++];
    buffer_init(batch, BATCH_BYTES);
    for (uint32_t i = 0; i < fixture->internal_count; i++) {
        internal_commands[i] = buffer_slice(&fixture->internal_commands[i]);
    }
    bool later = fixture->later_batches || fixture->internal_count > 0;
    const struct batch_parts parts = {
        .version = later ? BATCH_WITH_INTERNAL_COMMANDS : BATCH_FIRST,
        .time_ms = fixture->time_ms,
        .closes = ids,
        .close_count = close_count,
        .commands = commands,
        .command_count = fixture->command_count,
        .internal_commands = internal_commands,
        .internal_count = fixture->internal_count,
    };
    batch_write_parts(batch, &parts);
    assert_int_equal(batch->status, CONCLAVE_OK);
    fixture->command_count = 0;
    while (fixture->internal_count > 0) {
        buffer_close(&fixture->internal_commands[--fixture->internal_count]);
    }
    json_decref(polls);
    apply_bytes(fixture, buffer_slice(batch));
    if (fixture->auditor != NULL) {
        machine_audit_batch(fixture);
    }
}

void machine_command(struct machine_fixture *fixture, struct buffer *command, const char *author,
                     const uint8_t nonce[16], uint64_t not_after_ms, const char *kind, json_t *body)
{
    uint8_t signature[ENVELOPE_SIGNATURE_BYTES] = {0};
    uint8_t fresh[16] = {0};
    for (size_t i = 0; i < 8; i++) {
        fresh[i] = (uint8_t)(fixture->time_ms >> (56 - 8 * i));
        fresh[8 + i] = (uint8_t)(fixture->nonces >> (56 - 8 * i));
    }
    if (fixture->back_ms > 0) {
        memcpy(fresh, fresh + 8, 8);
        memcpy(fresh + 16 - sizeof fixture->epoch, fixture->epoch, sizeof fixture->epoch);
    }
    fixture->nonces++;
    struct envelope head = {.cluster = slice_of(fixture->cluster, sizeof fixture->cluster),
                            .author = slice_of_text(author),
                            .nonce = slice_of(nonce == NULL ? fresh : nonce, 16),
                            .not_after_ms = not_after_ms == 0 ? machine_now(fixture) + HOUR_MS
                                                              : not_after_ms,
                            .kind = slice_of_text(kind)};
    struct buffer envelope;
    buffer_init(&envelope, LIMIT_FRAME_BYTES);
    envelope_write_head(&envelope, &head);
    machine_pack(&envelope, body);
    buffer_clear(command);
    sign(fixture, author, buffer_slice(&envelope), signature);
    envelope_write_command(command, buffer_slice(&envelope), slice_of(signature, sizeof signature));
    assert_int_equal(command->status, CONCLAVE_OK);
    if (strcmp(kind, "genesis") == 0 && fixture->index == 0) {
        uint8_t hash[crypto_hash_sha256_BYTES];
        crypto_hash_sha256(hash, envelope.data, envelope.size);
        memcpy(fixture->cluster, hash, sizeof fixture->cluster);
    }
    buffer_close(&envelope);
}

static struct buffer *next_command(struct machine_fixture *fixture)
{
    assert_true(fixture->command_count < 1024);
    return &fixture->commands[fixture->command_count++];
}

__attribute__((format(printf, 4, 0))) static void add(struct machine_fixture *fixture,
                                                      const char *author, const char *kind,
                                                      const char *format, va_list arguments)
{
    json_t *body = machine_json_of(format, arguments);
    machine_command(fixture, next_command(fixture), author, NULL, 0, kind, body);
    json_decref(body);
}

void machine_add(struct machine_fixture *fixture, const char *author, const char *kind,
                 const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    add(fixture, author, kind, format, arguments);
    va_end(arguments);
}

void machine_add_internal_command(struct machine_fixture *fixture, const char *format, ...)
{
    va_list arguments;
    assert_true(fixture->internal_count < LIMIT_BATCH_NOTICES);
    struct buffer *place = &fixture->internal_commands[fixture->internal_count++];
    buffer_init(place, LIMIT_NOTICE_BYTES);
    va_start(arguments, format);
    json_t *internal_command = machine_json_of(format, arguments);
    va_end(arguments);
    machine_pack(place, internal_command);
    json_decref(internal_command);
}

void machine_add_bytes(struct machine_fixture *fixture, struct slice command)
{
    struct buffer *place = next_command(fixture);
    buffer_clear(place);
    buffer_append(place, command.data, command.size);
    assert_int_equal(place->status, CONCLAVE_OK);
}

static json_t *only_reply(struct machine_fixture *fixture)
{
    machine_apply_batch(fixture, NULL);
    assert_int_equal(json_array_size(fixture->replies), 1);
    return json_array_get(fixture->replies, 0);
}

json_t *machine_submit(struct machine_fixture *fixture, const char *author, const char *kind,
                       const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    add(fixture, author, kind, format, arguments);
    va_end(arguments);
    return only_reply(fixture);
}

static const char *text_at(const json_t *value, const char *key)
{
    const char *text = json_string_value(json_object_get(value, key));
    assert_non_null(text);
    return text;
}

json_t *machine_ok(struct machine_fixture *fixture, const char *author, const char *kind,
                   const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    add(fixture, author, kind, format, arguments);
    va_end(arguments);
    json_t *reply = only_reply(fixture);
    if (strcmp(text_at(reply, "code"), "ok") != 0) {
        fail_msg("%s was refused %s: %s", kind, text_at(reply, "code"), text_at(reply, "message"));
    }
    assert_string_equal(text_at(reply, "message"), "");
    return json_object_get(reply, "result");
}

/* HEAD, BATCH, REPLY and REPLY_QUEUE: the records that a refused command changes. */
#define RECORD_SPACES "\x10\x12\x13\x14"

const char *machine_refused(struct machine_fixture *fixture, const char *code, const char *author,
                            const char *kind, const char *format, ...)
{
    char *before = machine_dump(fixture->stores[0], RECORD_SPACES);
    va_list arguments;
    va_start(arguments, format);
    add(fixture, author, kind, format, arguments);
    va_end(arguments);
    json_t *reply = only_reply(fixture);
    const char *message = text_at(reply, "message");
    if (strcmp(text_at(reply, "code"), code) != 0) {
        fail_msg("%s got %s and not %s: %s", kind, text_at(reply, "code"), code, message);
    }
    assert_true(strlen(message) > 8);
    machine_expect_at(reply, "result", "{}");
    assert_int_equal(json_array_size(fixture->events), 0);
    char *after = machine_dump(fixture->stores[0], RECORD_SPACES);
    assert_string_equal(before, after);
    free(before);
    free(after);
    return message;
}

/* --- Queries --- */

static enum conclave_code read_command(void *context, uint64_t index, uint32_t position,
                                       struct buffer *command)
{
    const struct machine_fixture *fixture = context;
    if (index == 0 || index >= fixture->log_count) {
        return CONCLAVE_NOT_FOUND;
    }
    struct batch batch;
    assert_int_equal(batch_decode(&batch, buffer_slice(&fixture->log[index])), CONCLAVE_OK);
    enum conclave_code code = CONCLAVE_NOT_FOUND;
    if (position < batch.command_count) {
        struct slice bytes;
        code = codec_get_bytes(&batch.commands[position], &bytes);
        buffer_append(command, bytes.data, bytes.size);
    }
    batch_close(&batch);
    return code;
}

enum conclave_code machine_ask_packed(struct machine_fixture *fixture, struct slice method,
                                      struct slice params, struct buffer *answer)
{
    const struct machine_log log = {
        .context = fixture, .read_command = read_command, .now_ms = machine_now(fixture)};
    struct codec_tree tree;
    struct codec_error error = {.text = ""};
    struct kv_transaction *transaction;
    assert_int_equal(codec_parse(&tree, params), CONCLAVE_OK);
    assert_int_equal(kv_begin(fixture->stores[0], false, &transaction), CONCLAVE_OK);
    assert_true(machine_is_query(method));
    enum conclave_code code = machine_query(transaction, &log, method, &tree.root, fixture->index,
                                            slice_of(fixture->digests[0], KV_DIGEST_BYTES), answer,
                                            &error);
    kv_abort(transaction);
    codec_tree_close(&tree);
    memcpy(fixture->query_error, error.text, sizeof error.text);
    return code;
}

static enum conclave_code ask(struct machine_fixture *fixture, const char *method, json_t *params,
                              struct buffer *answer)
{
    struct buffer packed;
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    machine_pack(&packed, params);
    enum conclave_code code =
        machine_ask_packed(fixture, slice_of_text(method), buffer_slice(&packed), answer);
    buffer_close(&packed);
    return code;
}

json_t *machine_ask(struct machine_fixture *fixture, const char *method, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    json_t *params = machine_json_of(format, arguments);
    va_end(arguments);
    struct buffer answer;
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    enum conclave_code code = ask(fixture, method, params, &answer);
    if (code != CONCLAVE_OK) {
        fail_msg("%s: %s: %s", method, conclave_code_name(code), fixture->query_error);
    }
    json_t *value = machine_unpack(buffer_slice(&answer));
    buffer_close(&answer);
    json_decref(params);
    return value;
}

void machine_ask_refused(struct machine_fixture *fixture, enum conclave_code code,
                         const char *method, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    json_t *params = machine_json_of(format, arguments);
    va_end(arguments);
    struct buffer answer;
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    assert_int_equal(ask(fixture, method, params, &answer), code);
    assert_int_equal(answer.size, 0);
    assert_true(strlen(fixture->query_error) > 8);
    buffer_close(&answer);
    json_decref(params);
}

uint32_t machine_close_due(struct machine_fixture *fixture)
{
    struct kv_transaction *transaction;
    struct slice closes[64];
    uint32_t count;
    assert_int_equal(kv_begin(fixture->stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_due(transaction, machine_now(fixture), closes, 64, &count),
                     CONCLAVE_OK);
    json_t *ids = json_array();
    for (uint32_t i = 0; i < count; i++) {
        json_array_append_new(ids, json_stringn((const char *)closes[i].data, closes[i].size));
    }
    kv_abort(transaction);
    char *text = json_dumps(ids, 0);
    json_decref(ids);
    machine_apply_batch(fixture, text);
    free(text);
    return count;
}

uint64_t machine_now(const struct machine_fixture *fixture)
{
    return fixture->time_ms - fixture->back_ms;
}

void machine_set_back(struct machine_fixture *fixture, uint64_t ms)
{
    machine_set_back_as(fixture, "chair", ms);
}

void machine_set_back_as(struct machine_fixture *fixture, const char *author, uint64_t ms)
{
    const json_t *result = machine_ok(fixture, author, "cluster.time", "{'time': %llu}",
                                      (unsigned long long)(machine_now(fixture) - ms));
    const char *epoch = text_at(result, "epoch");
    assert_int_equal(sodium_hex2bin(fixture->epoch, sizeof fixture->epoch, epoch + 4,
                                    strlen(epoch) - 4, NULL, NULL, NULL),
                     0);
    fixture->back_ms += ms;
}

/* --- Dumps --- */

char *machine_dump(struct kv *kv, const char *but)
{
    struct buffer dump;
    struct key_copy {
        size_t size;
        uint8_t bytes[KV_KEY_BYTES + 1];
    } next = {.size = 1, .bytes = {0}};
    buffer_init(&dump, SIZE_MAX / 2);
    struct kv_transaction *transaction;
    struct slice key;
    struct slice value;
    assert_int_equal(kv_begin(kv, false, &transaction), CONCLAVE_OK);
    while (kv_seek(transaction, slice_of(next.bytes, next.size), &key, &value) == CONCLAVE_OK) {
        if (but == NULL || memchr(but, key.data[0], strlen(but)) == NULL) {
            char *line = malloc(2 * (key.size + value.size) + 3);
            assert_non_null(line);
            sodium_bin2hex(line, 2 * key.size + 1, key.data, key.size);
            line[2 * key.size] = ' ';
            sodium_bin2hex(line + 2 * key.size + 1, 2 * value.size + 1, value.data, value.size);
            buffer_append(&dump, line, 2 * (key.size + value.size) + 1);
            buffer_append(&dump, "\n", 1);
            free(line);
        }
        memcpy(next.bytes, key.data, key.size);
        next.bytes[key.size] = 0;
        next.size = key.size + 1;
    }
    kv_abort(transaction);
    char *text = malloc(dump.size + 1);
    assert_non_null(text);
    if (dump.size > 0) {
        memcpy(text, dump.data, dump.size);
    }
    text[dump.size] = '\0';
    buffer_close(&dump);
    return text;
}

int machine_set_up(void **state)
{
    const struct machine_setup *setup = *state;
    if (setup->rules == STATE_VERSION_2) {
        machine_open(setup->fixture, NULL);
    } else {
        machine_open_rules(setup->fixture, NULL, setup->rules);
    }
    return 0;
}

int machine_tear_down(void **state)
{
    const struct machine_setup *setup = *state;
    machine_close(setup->fixture);
    return 0;
}
