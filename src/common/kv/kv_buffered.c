/* See kv_buffered.h. */
#include "common/kv/kv_buffered.h"

#include <pthread.h>
#include <stdatomic.h>

#include "common/base/memory.h"
#include "common/base/portable.h"
#include "common/kv/kv_memory.h"
#include "common/kv/kv_overlay.h"

#define WRITE_OVERHEAD_BYTES 80u /* memory of a write, besides its key and value */

/* Changes in memory, as kv_overlay.h keeps them. */
struct layer {
    struct kv *written, *removed;
    size_t bytes; /* of all writes; 0: there were none */
};

struct kv_buffered {
    struct kv base;
    struct kv *durable;
    struct layer recent, frozen;
    struct kv_changes frozen_changes; /* read transactions of `frozen`, if that has writes */
    uint32_t transaction_count;       /* open transactions */
    uint64_t due_ms;                  /* earliest time of the next flush */
    enum conclave_code failure;       /* the final error of a flush, or OK */
    bool is_full;                     /* the last flush found no space */
    uint64_t refused_bytes;           /* what could not be reserved lately, or UINT64_MAX */

    bool is_flushing; /* `thread` has not been joined yet */
    pthread_t thread;
    atomic_bool has_flushed;
    enum conclave_code flush_code; /* belongs to `thread` until that is joined */
};

struct buffered_transaction {
    struct kv_transaction base;
    struct kv_transaction *durable;
    struct kv_overlay frozen, recent;
    size_t bytes;
    enum conclave_code failure; /* first failure of a write, or OK */
};

static const struct kv_operations buffered_operations;

static struct kv_buffered *buffered_of(struct kv *kv)
{
    ASSERT(kv != NULL && kv->operations == &buffered_operations);
    return (struct kv_buffered *)kv;
}

static struct buffered_transaction *transaction_of(struct kv_transaction *transaction)
{
    ASSERT(transaction != NULL && transaction->operations == &buffered_operations);
    return (struct buffered_transaction *)transaction;
}

/* --- Layers --- */

static void layer_close(struct layer *layer)
{
    kv_close(layer->written);
    kv_close(layer->removed);
    *layer = (struct layer){0};
}

static enum conclave_code layer_open(struct layer *layer)
{
    uint64_t seed;
    *layer = (struct layer){0};
    if (!portable_random(&seed, sizeof seed)) {
        return CONCLAVE_IO;
    }
    TRY(kv_memory_open(&layer->written));
    enum conclave_code code = kv_memory_open(&layer->removed);
    if (code != CONCLAVE_OK) {
        layer_close(layer);
        return code;
    }
    kv_memory_seed(layer->written, seed);
    kv_memory_seed(layer->removed, seed);
    return CONCLAVE_OK;
}

static enum conclave_code layer_begin(struct layer *layer, bool write, struct kv_changes *changes)
{
    TRY(kv_begin(layer->written, write, &changes->written));
    enum conclave_code code = kv_begin(layer->removed, write, &changes->removed);
    if (code != CONCLAVE_OK) {
        kv_abort(changes->written);
    }
    return code;
}

static enum conclave_code freeze(struct kv_buffered *buffered)
{
    struct layer empty;
    TRY(layer_open(&empty));
    enum conclave_code code = layer_begin(&buffered->recent, false, &buffered->frozen_changes);
    if (code != CONCLAVE_OK) {
        layer_close(&empty);
        return code;
    }
    buffered->frozen = buffered->recent;
    buffered->recent = empty;
    return CONCLAVE_OK;
}

static void drop_frozen(struct kv_buffered *buffered)
{
    kv_abort(buffered->frozen_changes.written);
    kv_abort(buffered->frozen_changes.removed);
    layer_close(&buffered->frozen);
}

static size_t unflushed_bytes(const struct kv_buffered *buffered)
{
    return buffered->recent.bytes + buffered->frozen.bytes;
}

/* --- Flushing --- */

/* Seeks each of `keys` in the durable store, which checks the pages there. A write could otherwise
 * turn a damaged page into valid ones that lack pairs. */
static enum conclave_code check_places(struct kv *durable, struct kv_transaction *keys)
{
    uint8_t next[KV_KEY_BYTES + 1];
    struct kv_transaction *transaction;
    struct slice from = slice_of("", 0), key, stored;
    TRY(kv_begin(durable, false, &transaction));
    enum conclave_code code;
    while ((code = kv_seek(keys, from, &key, NULL)) == CONCLAVE_OK &&
           (code = kv_seek(transaction, key, &stored, NULL)) == CONCLAVE_OK) {
        from = kv_key_after(stored, next); /* the keys up to there have the same place */
    }
    kv_abort(transaction);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code write_frozen(const struct kv_buffered *buffered)
{
    struct kv_transaction *transaction;
    struct kv_overlay overlay;
    TRY(check_places(buffered->durable, buffered->frozen_changes.written));
    TRY(check_places(buffered->durable, buffered->frozen_changes.removed));
    TRY(kv_begin(buffered->durable, true, &transaction));
    kv_overlay_init(&overlay, transaction, buffered->frozen_changes);
    enum conclave_code code = kv_overlay_write_down(&overlay);
    if (code != CONCLAVE_OK) {
        kv_abort(transaction);
        return code;
    }
    return kv_commit(transaction);
}

static void *flush_thread(void *context)
{
    struct kv_buffered *buffered = context;
    buffered->flush_code = write_frozen(buffered);
    atomic_store(&buffered->has_flushed, true);
    return NULL;
}

static enum conclave_code end_flush(struct kv_buffered *buffered, enum conclave_code code)
{
    buffered->is_full = code == CONCLAVE_DISK_FULL;
    if (code == CONCLAVE_OK) {
        drop_frozen(buffered);
    } else if (code != CONCLAVE_DISK_FULL) {
        buffered->failure = code;
    }
    return code;
}

/* Starts to flush the recent commits, or again those for which the disk was full. */
static enum conclave_code start_flush(struct kv_buffered *buffered)
{
    ASSERT(!buffered->is_flushing && buffered->transaction_count == 0);
    TRY(buffered->failure);
    if (buffered->frozen.bytes == 0) {
        TRY(freeze(buffered));
    }
    ASSERT(buffered->frozen.bytes > 0);
    /* An empty write lets LMDB's map grow, before this thread reads again. */
    struct kv_transaction *empty;
    TRY(kv_begin(buffered->durable, true, &empty));
    kv_abort(empty);
    atomic_store(&buffered->has_flushed, false);
    buffered->is_flushing = pthread_create(&buffered->thread, NULL, flush_thread, buffered) == 0;
    return buffered->is_flushing ? CONCLAVE_OK : end_flush(buffered, write_frozen(buffered));
}

/* Waits for the flush, if one runs. Returns its result. */
static enum conclave_code await_flush(struct kv_buffered *buffered)
{
    ASSERT(buffered->transaction_count == 0);
    if (!buffered->is_flushing) {
        return buffered->failure;
    }
    int rv = pthread_join(buffered->thread, NULL);
    ASSERT(rv == 0);
    buffered->is_flushing = false;
    return end_flush(buffered, buffered->flush_code);
}

enum conclave_code kv_buffered_run(struct kv *kv, uint64_t now_ms)
{
    struct kv_buffered *buffered = buffered_of(kv);
    enum conclave_code code = buffered->failure;
    if (buffered->is_flushing && atomic_load(&buffered->has_flushed)) {
        buffered->due_ms = now_ms + KV_BUFFERED_PAUSE_MS;
        code = await_flush(buffered);
    } else if (!buffered->is_flushing && unflushed_bytes(buffered) > 0 &&
               now_ms >= buffered->due_ms) {
        buffered->due_ms = now_ms + KV_BUFFERED_PAUSE_MS;
        code = start_flush(buffered);
    }
    return code == CONCLAVE_DISK_FULL ? CONCLAVE_OK : code;
}

/* Limits the memory of the recent commits, before a write. */
static enum conclave_code make_room(struct kv_buffered *buffered)
{
    while (buffered->recent.bytes > KV_BUFFERED_BYTES_MAX && buffered->transaction_count == 0) {
        TRY(await_flush(buffered));
        TRY(start_flush(buffered));
    }
    return buffered->failure;
}

/* --- Transactions --- */

static enum conclave_code open_layers(struct kv_buffered *buffered,
                                      struct buffered_transaction *transaction)
{
    struct kv_changes recent;
    TRY(kv_begin(buffered->durable, false, &transaction->durable));
    enum conclave_code code = layer_begin(&buffered->recent, transaction->base.write, &recent);
    if (code != CONCLAVE_OK) {
        kv_abort(transaction->durable);
        return code;
    }
    struct kv_transaction *below = transaction->durable;
    if (buffered->frozen.bytes > 0) {
        kv_overlay_init(&transaction->frozen, below, buffered->frozen_changes);
        below = &transaction->frozen.base;
    }
    kv_overlay_init(&transaction->recent, below, recent);
    return CONCLAVE_OK;
}

static enum conclave_code buffered_begin(struct kv *kv, bool write,
                                         struct kv_transaction **transaction)
{
    struct kv_buffered *buffered = buffered_of(kv);
    if (write) {
        TRY(make_room(buffered));
    }
    struct buffered_transaction *begun = memory_allocate(sizeof *begun);
    if (begun == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *begun = (struct buffered_transaction){
        .base = {.kv = kv, .operations = &buffered_operations, .write = write}};
    enum conclave_code code = open_layers(buffered, begun);
    if (code != CONCLAVE_OK) {
        memory_free(begun);
        return code;
    }
    buffered->transaction_count++;
    *transaction = &begun->base;
    return CONCLAVE_OK;
}

/* Commits a part of a transaction if `code` is OK, and otherwise aborts it. */
static enum conclave_code end_part(struct kv_transaction *part, enum conclave_code code)
{
    if (code == CONCLAVE_OK) {
        return kv_commit(part);
    }
    kv_abort(part);
    return code;
}

/* Ends all parts. The read of the durable store fails if it has met damage. The last part can only
 * have failed in a write, which `failure` records. So either all changes are kept, or none. */
static enum conclave_code buffered_commit(struct kv_transaction *base)
{
    struct buffered_transaction *transaction = transaction_of(base);
    struct kv_buffered *buffered = buffered_of(base->kv);
    enum conclave_code code = end_part(transaction->durable, transaction->failure);
    code = end_part(transaction->recent.changes.removed, code);
    enum conclave_code last = end_part(transaction->recent.changes.written, code);
    ASSERT(last == code);
    buffered->recent.bytes += code == CONCLAVE_OK ? transaction->bytes : 0;
    buffered->transaction_count--;
    memory_free(transaction);
    return code;
}

static void buffered_abort(struct kv_transaction *base)
{
    struct buffered_transaction *transaction = transaction_of(base);
    kv_abort(transaction->durable);
    kv_abort(transaction->recent.changes.removed);
    kv_abort(transaction->recent.changes.written);
    buffered_of(base->kv)->transaction_count--;
    memory_free(transaction);
}

static enum conclave_code buffered_get(struct kv_transaction *base, struct slice key,
                                       struct slice *value)
{
    return kv_get(&transaction_of(base)->recent.base, key, value);
}

static enum conclave_code buffered_seek(struct kv_transaction *base, struct slice from,
                                        struct slice *key, struct slice *value)
{
    return kv_seek(&transaction_of(base)->recent.base, from, key, value);
}

static enum conclave_code buffered_seek_last(struct kv_transaction *base, struct slice before,
                                             struct slice *key, struct slice *value)
{
    return kv_seek_last(&transaction_of(base)->recent.base, before, key, value);
}

static enum conclave_code buffered_put(struct kv_transaction *base, struct slice key,
                                       struct slice value)
{
    struct buffered_transaction *transaction = transaction_of(base);
    TRY(transaction->failure);
    transaction->bytes += key.size + value.size + WRITE_OVERHEAD_BYTES;
    transaction->failure = kv_put(&transaction->recent.base, key, value);
    return transaction->failure;
}

static enum conclave_code buffered_remove(struct kv_transaction *base, struct slice key)
{
    struct buffered_transaction *transaction = transaction_of(base);
    TRY(transaction->failure);
    enum conclave_code code = kv_remove(&transaction->recent.base, key);
    if (code != CONCLAVE_NOT_FOUND) {
        transaction->bytes += key.size + WRITE_OVERHEAD_BYTES;
        transaction->failure = code;
    }
    return code;
}

/* --- The store --- */

static enum conclave_code buffered_sync(struct kv *kv)
{
    struct kv_buffered *buffered = buffered_of(kv);
    TRY(await_flush(buffered));
    while (unflushed_bytes(buffered) > 0) {
        TRY(start_flush(buffered));
        TRY(await_flush(buffered));
    }
    return CONCLAVE_OK;
}

/* Bypasses the memory, which would have to hold every removed key. */
static enum conclave_code buffered_clear(struct kv *kv)
{
    TRY(buffered_sync(kv));
    return kv_clear(buffered_of(kv)->durable);
}

/* Reserving may write zeros behind the end of the file. So during a flush this only repeats the
 * last answer. */
static enum conclave_code buffered_reserve(struct kv *kv, uint64_t bytes)
{
    struct kv_buffered *buffered = buffered_of(kv);
    if (buffered->is_full || buffered->is_flushing) {
        return buffered->is_full || bytes >= buffered->refused_bytes ? CONCLAVE_DISK_FULL
                                                                     : CONCLAVE_OK;
    }
    enum conclave_code code = kv_reserve(buffered->durable, bytes);
    if (code == CONCLAVE_DISK_FULL) {
        buffered->refused_bytes = bytes;
    } else if (bytes >= buffered->refused_bytes) {
        buffered->refused_bytes = UINT64_MAX;
    }
    return code;
}

static uint64_t buffered_reserved_left(struct kv *kv)
{
    const struct kv_buffered *buffered = buffered_of(kv);
    return buffered->is_full ? 0 : kv_reserved_left(buffered->durable);
}

static void buffered_close(struct kv *kv)
{
    struct kv_buffered *buffered = buffered_of(kv);
    if (await_flush(buffered) != CONCLAVE_OK || buffered->frozen.bytes > 0) {
        drop_frozen(buffered);
    }
    layer_close(&buffered->recent);
    memory_free(buffered);
}

static const struct kv_operations buffered_operations = {
    .begin = buffered_begin,
    .get = buffered_get,
    .put = buffered_put,
    .remove = buffered_remove,
    .seek = buffered_seek,
    .seek_last = buffered_seek_last,
    .commit = buffered_commit,
    .abort = buffered_abort,
    .sync = buffered_sync,
    .clear = buffered_clear,
    .reserve = buffered_reserve,
    .reserved_left = buffered_reserved_left,
    .close = buffered_close,
};

enum conclave_code kv_buffered_open(struct kv *durable, struct kv **kv)
{
    ASSERT(durable != NULL && kv != NULL);
    struct kv_buffered *buffered = memory_allocate_zeroed(1, sizeof *buffered);
    enum conclave_code code = buffered == NULL ? CONCLAVE_NO_MEMORY : layer_open(&buffered->recent);
    if (code != CONCLAVE_OK) {
        memory_free(buffered);
        return code;
    }
    buffered->refused_bytes = UINT64_MAX;
    buffered->base.operations = &buffered_operations;
    buffered->durable = durable;
    *kv = &buffered->base;
    return CONCLAVE_OK;
}
