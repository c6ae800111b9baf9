/* See marked.h. */
#include "generator/marked.h"

#include "common/base/sha256.h"
#include "common/base/state_version.h"
#include "generator/sweep.h"
#include "governance/poll/poll.h"
#include "governance/state/encoding.h"
#include "governance/state/head.h"
#include "governance/state/store.h"
#include "governance/text/withheld.h"

/* The number that the state's withholdings would reach only after this many commands. */
#define NUMBER 1000000u

static bool is_running;

static bool has_mark(struct slice bytes)
{
    return bytes.size > 0 &&
           (memmem(bytes.data, bytes.size, MARKED_LINE, strlen(MARKED_LINE)) != NULL ||
            memmem(bytes.data, bytes.size, MARKED_PROSE, strlen(MARKED_PROSE)) != NULL);
}

/* Writes the index entries of a withholding by a vote (keys.h), which needs no officer. */
static void withhold(const struct history *history, const msgpack_object *value)
{
    for (uint32_t i = 0; value->type == MSGPACK_OBJECT_MAP && i < value->via.map.size; i++) {
        withhold(history, &value->via.map.ptr[i].val);
    }
    for (uint32_t i = 0; value->type == MSGPACK_OBJECT_ARRAY && i < value->via.array.size; i++) {
        withhold(history, &value->via.array.ptr[i]);
    }
    if (has_mark(value_bytes(value))) {
        uint8_t digest[SHA256_BYTES];
        struct key key;
        sha256(value_bytes(value), digest);
        key_begin(&key, KEY_WITHHELD);
        key_bytes(&key, slice_of(digest, sizeof digest));
        key_bytes(&key, slice_of("\0", 2));
        key_u32(&key, NUMBER);
        history_expect(history, store_put_empty(history->reading, &key), "withholding a text");
    }
}

/* Makes queries use the filter, also if the history has withheld nothing. */
static void start_filter(const struct history *history)
{
    bool any;
    struct key key;
    struct buffer counts;
    history_expect(history, withheld_any(history->reading, &any), "counting withholdings");
    buffer_init(&counts, KV_KEY_BYTES);
    encode_u8(&counts, 1);
    encode_u32(&counts, 0);
    encode_u32(&counts, 1);
    key_begin(&key, KEY_WITHHOLDING);
    history_expect(history, any ? CONCLAVE_OK : store_put(history->reading, &key, &counts),
                   "counting withholdings");
    buffer_close(&counts);
}

static void withhold_command(const struct history *history, struct slice command)
{
    struct envelope envelope;
    struct codec_error error;
    if (envelope_decode(&envelope, command, &error) == CONCLAVE_OK) {
        withhold(history, envelope.body);
        envelope_close(&envelope);
    }
}

static void check_command(const struct history *history, struct slice command)
{
    struct buffer masked;
    uint32_t number;
    buffer_init(&masked, LIMIT_ANSWER_BYTES);
    history_expect(history,
                   withheld_from_command(history->reading, command, true, &number, &masked),
                   "masking a command");
    struct slice shown = number == 0 ? command : buffer_slice(&masked);
    struct slice kind = envelope_kind(command);
    if (has_mark(shown) && !slice_is_text(kind, "genesis")) {
        history_fail(history, "log.read shows a withheld text in a %.*s", (int)kind.size,
                     (const char *)kind.data);
    }
    buffer_close(&masked);
}

/* Withholds the texts of each accepted command, and checks what log.read then shows of it. */
static void withhold_entry(const struct history *history, uint64_t index)
{
    static enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    uint32_t count = 0;
    struct batch batch;
    history_expect(history, batch_decode(&batch, buffer_slice(&history->batches[index])),
                   "decoding a batch");
    if (batch.command_count > 0) {
        history_expect(history,
                       machine_codes(history->reading, index, codes, LIMIT_BATCH_COMMANDS, &count),
                       "reading the codes of a batch");
    }
    for (uint32_t i = 0; i < batch.command_count; i++) {
        if (codes[i] == CONCLAVE_OK) {
            withhold_command(history, value_bytes(&batch.commands[i]));
            check_command(history, value_bytes(&batch.commands[i]));
        }
    }
    batch_close(&batch);
}

/* Withholds the texts inside sealed ballots, which the log has only encrypted. */
static void withhold_sealed(const struct history *history)
{
    msgpack_unpacked body;
    size_t offset = 0;
    msgpack_unpacked_init(&body);
    while (offset < history->sealed.size) {
        ASSERT(msgpack_unpack_next(&body, (const char *)history->sealed.data, history->sealed.size,
                                   &offset) == MSGPACK_UNPACK_SUCCESS);
        withhold(history, &body.data);
    }
    msgpack_unpacked_destroy(&body);
}

void marked_check(struct history *history)
{
    static struct counts before;
    before = *history->counts; /* the sweep counts events, which records_check has counted */
    history_expect(history, kv_begin(history->replay.kv, true, &history->reading),
                   "writing the state");
    start_filter(history);
    for (uint64_t index = 2; index <= history->index; index++) {
        withhold_entry(history, index);
    }
    withhold_sealed(history);
    is_running = true;
    sweep_all(history);
    is_running = false;
    kv_abort(history->reading);
    history->reading = NULL;
    *history->counts = before;
}

/* Returns whether a map shows an undecided proposal, or an open binding vote but no ballot. */
static bool is_being_decided(const struct history *history, const msgpack_object *map)
{
    const msgpack_object *stage = value_get(map, "stage");
    const msgpack_object *id = value_get(map, value_get(map, "poll") != NULL ? "poll" : "id");
    uint32_t number;
    if (stage != NULL) {
        return value_is(stage, "submitted") || value_is(stage, "voting");
    }
    if (value_get(map, "member") != NULL ||
        poll_find(history->reading, value_bytes(id), &number) != CONCLAVE_OK) {
        return false;
    }
    struct poll *poll = poll_new();
    ASSERT(poll != NULL);
    history_expect(history, poll_load(history->reading, number, poll), "reading a poll");
    bool is_binding = poll->state == POLL_STATE_OPEN && !poll_is_straw(poll);
    poll_free(poll);
    return is_binding;
}

/* Returns whether the value has a mark outside of the texts that a constitution protects. */
static bool leaks(const struct history *history, const msgpack_object *value,
                  const struct machine_head *head)
{
    bool found = has_mark(value_bytes(value));
    if (value->type == MSGPACK_OBJECT_MAP && value_get(value, "sha256") != NULL &&
        value_u64(value_get(value, "version"), UINT64_MAX) == head->constitution) {
        return false;
    }
    if (value->type == MSGPACK_OBJECT_MAP && head->constitution > 0 &&
        head->state_version >= STATE_VERSION_6 && is_being_decided(history, value)) {
        return false;
    }
    for (uint32_t i = 0; !found && value->type == MSGPACK_OBJECT_MAP && i < value->via.map.size;
         i++) {
        found = leaks(history, &value->via.map.ptr[i].val, head);
    }
    for (uint32_t i = 0; !found && value->type == MSGPACK_OBJECT_ARRAY && i < value->via.array.size;
         i++) {
        found = leaks(history, &value->via.array.ptr[i], head);
    }
    return found;
}

void marked_check_answer(const struct history *history, const char *method,
                         const msgpack_object *answer, struct slice packed)
{
    struct machine_head head;
    if (!is_running || !has_mark(packed)) {
        return;
    }
    history_expect(history, head_load(history->reading, &head), "reading the head");
    if (leaks(history, answer, &head)) {
        history_show(method, packed);
        history_fail(history,
                     "the answer to %s has a withheld text: see src/governance/text/withheld.h",
                     method);
    }
}
