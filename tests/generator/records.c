/* See records.h. */
#include "generator/records.h"

#include <stdlib.h>

#include "generator/loaders.h"
#include "generator/sweep.h"
#include "governance/state/keys.h"
#include "governance/timer_command.h"

#define FUTURE_MS  (2 * LIMIT_POLL_DURATION_MS)
#define CLOSES_MAX 256u

/* A transaction that notes which records were read. */
struct watched {
    struct kv_transaction base;
    struct kv_transaction *state;    /* gets the writes */
    struct kv_transaction *snapshot; /* owns the keys */
    struct slice *keys;              /* all keys of the state, in order */
    bool *was_read;
    size_t count;
};

static int compare_keys(const void *first, const void *second)
{
    const struct slice *a = first;
    const struct slice *b = second;
    int order = memcmp(a->data, b->data, a->size < b->size ? a->size : b->size);
    return order != 0 ? order : (a->size > b->size) - (a->size < b->size);
}

static void note(struct watched *watched, struct slice key)
{
    const struct slice *found =
        bsearch(&key, watched->keys, watched->count, sizeof key, compare_keys);
    if (found != NULL) { /* otherwise the transaction has written it */
        watched->was_read[found - watched->keys] = true;
    }
}

static enum conclave_code watched_get(struct kv_transaction *base, struct slice key,
                                      struct slice *value)
{
    struct watched *watched = (struct watched *)base;
    enum conclave_code code = kv_get(watched->state, key, value);
    if (code == CONCLAVE_OK && value != NULL) {
        note(watched, key);
    }
    return code;
}

static enum conclave_code watched_seek(struct kv_transaction *base, struct slice from,
                                       struct slice *key, struct slice *value)
{
    struct watched *watched = (struct watched *)base;
    enum conclave_code code = kv_seek(watched->state, from, key, value);
    if (code == CONCLAVE_OK && key->data[0] == from.data[0]) { /* otherwise a scan has ended */
        note(watched, *key);
    }
    return code;
}

static enum conclave_code watched_seek_last(struct kv_transaction *base, struct slice before,
                                            struct slice *key, struct slice *value)
{
    struct watched *watched = (struct watched *)base;
    enum conclave_code code = kv_seek_last(watched->state, before, key, value);
    if (code == CONCLAVE_OK && key->data[0] == before.data[0]) {
        note(watched, *key);
    }
    return code;
}

static enum conclave_code watched_put(struct kv_transaction *base, struct slice key,
                                      struct slice value)
{
    return kv_put(((struct watched *)base)->state, key, value);
}

static enum conclave_code watched_remove(struct kv_transaction *base, struct slice key)
{
    return kv_remove(((struct watched *)base)->state, key);
}

static void watch(const struct history *history, struct watched *watched)
{
    static const struct kv_operations operations = {.get = watched_get,
                                                    .put = watched_put,
                                                    .remove = watched_remove,
                                                    .seek = watched_seek,
                                                    .seek_last = watched_seek_last};
    uint8_t next[KV_KEY_BYTES + 1] = {KEY_HEAD};
    struct slice key;
    size_t capacity = 0;
    *watched = (struct watched){
        .base = {.kv = history->replay.kv, .operations = &operations, .write = true}};
    history_expect(history, kv_begin(history->replay.kv, false, &watched->snapshot),
                   "reading the state");
    history_expect(history, kv_begin(history->replay.kv, true, &watched->state),
                   "writing the state");
    for (struct slice from = slice_of(next, 1);
         kv_seek(watched->snapshot, from, &key, NULL) == CONCLAVE_OK;
         from = kv_key_after(key, next)) {
        if (watched->count == capacity) {
            capacity = 2 * capacity + 1024;
            struct slice *keys = realloc(watched->keys, capacity * sizeof *keys);
            ASSERT(keys != NULL);
            watched->keys = keys;
        }
        watched->keys[watched->count++] = key;
    }
    watched->was_read = calloc(watched->count + 1, sizeof *watched->was_read);
    ASSERT(watched->was_read != NULL);
}

/* Lets all deadlines pass. That reads the records which only closings, timers and the cleaning of
 * replies need. */
static void play_future(const struct history *history, struct watched *watched)
{
    struct slice closes[CLOSES_MAX];
    struct buffer timers;
    buffer_init(&timers, LIMIT_NOTICE_BYTES);
    timer_write_internal_command(&timers, TIMER_RUN_MAX);
    const struct slice internal_command = buffer_slice(&timers);
    struct batch_parts parts = {.version = BATCH_WITH_INTERNAL_COMMANDS,
                                .time_ms = history->times.stamp_ms,
                                .closes = closes,
                                .internal_commands = &internal_command,
                                .internal_count = history->version >= STATE_VERSION_4};
    uint64_t rounds = 3 + history->command_total / LIMIT_REPLIES_EXPIRED_PER_BATCH;
    for (uint64_t round = 1; round <= rounds; round++) {
        parts.time_ms += FUTURE_MS;
        history_expect(history,
                       machine_due(&watched->base, parts.time_ms - history->times.offset_ms, closes,
                                   CLOSES_MAX, &parts.close_count),
                       "finding the polls that are due");
        (void)history_try(history, &watched->base, history->index + round, &parts);
    }
    buffer_close(&timers);
}

void records_check(struct history *history)
{
    struct watched watched;
    watch(history, &watched);
    history->reading = &watched.base;
    sweep_all(history);
    history->reading = NULL;
    play_future(history, &watched);
    kv_abort(watched.state);
    for (size_t i = 0; i < watched.count; i++) {
        const struct slice key = watched.keys[i];
        enum conclave_code code = loaders_load(watched.snapshot, key, watched.was_read[i]);
        if (code == CONCLAVE_NOT_SUPPORTED) {
            history_fail(history,
                         "nothing reads a record of the key space 0x%02x: add a loader to "
                         "tests/generator/loaders.c",
                         key.data[0]);
        }
        if (code != CONCLAVE_OK) {
            history_fail(history, "a record of the key space 0x%02x does not decode: %s",
                         key.data[0], conclave_code_name(code));
        }
    }
    history->counts->records += watched.count;
    kv_abort(watched.snapshot);
    free(watched.keys);
    free(watched.was_read);
}
