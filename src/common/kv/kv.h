/* An ordered key-value store with transactions. Its backends are behind a table of functions.
 *
 * Keys have 1 to KV_KEY_BYTES bytes, in the order of memcmp. A key sorts before longer keys that
 * begin with it. Values have 0 to KV_VALUE_BYTES bytes. The caller ensures that there is only one
 * write transaction at a time. A read transaction sees the state committed at its begin, and must
 * end in the same iteration of the event loop. A transaction may only be used by the thread that
 * began it.
 *
 * The store owns the slices returned by kv_get, kv_seek and kv_seek_last. They are valid until the
 * next kv_put or kv_remove in that transaction, or its end. They may be passed to that kv_put or
 * kv_remove. Callers that do not need a returned value may pass NULL for it.
 *
 * Errors: NOT_FOUND; NO_MEMORY; DISK_FULL; IO; CORRUPT. After a write has failed with an error
 * other than NOT_FOUND, the transaction can only be aborted: kv_commit then aborts it and returns
 * the same error. After IO from a commit, a store may return IO for everything until it is opened
 * again. */
#ifndef KV_KV_H
#define KV_KV_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"
#include "common/base/tree_walk.h"

#define KV_KEY_BYTES   255u
#define KV_VALUE_BYTES (4u * 1024u * 1024u)

struct kv;
struct kv_transaction;

/* The size of the memory map, up to which the store can grow without remapping, and the bytes in
 * use. */
struct kv_usage {
    uint64_t map_bytes, used_bytes;
};

struct kv_operations {
    enum conclave_code (*begin)(struct kv *kv, bool write, struct kv_transaction **transaction);
    enum conclave_code (*get)(struct kv_transaction *transaction, struct slice key,
                              struct slice *value);
    enum conclave_code (*put)(struct kv_transaction *transaction, struct slice key,
                              struct slice value);
    enum conclave_code (*remove)(struct kv_transaction *transaction, struct slice key);
    enum conclave_code (*seek)(struct kv_transaction *transaction, struct slice from,
                               struct slice *key, struct slice *value);
    enum conclave_code (*seek_last)(struct kv_transaction *transaction, struct slice before,
                                    struct slice *key, struct slice *value);
    enum conclave_code (*commit)(struct kv_transaction *transaction);
    void (*abort)(struct kv_transaction *transaction);
    enum conclave_code (*sync)(struct kv *kv);
    enum conclave_code (*clear)(struct kv *kv); /* NULL: the keys are removed one by one */
    /* The next four may be NULL in a store that is not on a disk. */
    void (*usage)(struct kv *kv, struct kv_usage *usage);
    enum conclave_code (*reserve)(struct kv *kv, uint64_t bytes);
    uint64_t (*reserved_left)(struct kv *kv);
    enum conclave_code (*check_trees)(struct kv *kv, struct tree_place *place, uint64_t *bytes);
    void (*close)(struct kv *kv);
};

/* The first member of every backend. */
struct kv {
    const struct kv_operations *operations;
};

/* The first member of every backend's transaction. */
struct kv_transaction {
    struct kv *kv;
    const struct kv_operations *operations;
    bool write;
};

static inline MUST_USE enum conclave_code kv_begin(struct kv *kv, bool write,
                                                   struct kv_transaction **transaction)
{
    return kv->operations->begin(kv, write, transaction);
}

static inline MUST_USE enum conclave_code kv_get(struct kv_transaction *transaction,
                                                 struct slice key, struct slice *value)
{
    return transaction->operations->get(transaction, key, value);
}

static inline MUST_USE enum conclave_code kv_put(struct kv_transaction *transaction,
                                                 struct slice key, struct slice value)
{
    ASSERT(transaction->write);
    ASSERT(key.size > 0 && key.size <= KV_KEY_BYTES && value.size <= KV_VALUE_BYTES);
    return transaction->operations->put(transaction, key, value);
}

/* Removes a key. After NOT_FOUND the transaction can continue. */
static inline MUST_USE enum conclave_code kv_remove(struct kv_transaction *transaction,
                                                    struct slice key)
{
    ASSERT(transaction->write);
    return transaction->operations->remove(transaction, key);
}

/* Finds the first pair whose key is `from` or greater. Returns NOT_FOUND at the end. An empty
 * `from` is less than every key. To continue, pass the result of kv_key_after. */
static inline MUST_USE enum conclave_code kv_seek(struct kv_transaction *transaction,
                                                  struct slice from, struct slice *key,
                                                  struct slice *value)
{
    return transaction->operations->seek(transaction, from, key, value);
}

/* Writes the least key after `key` to `next`, to continue a scan. */
static inline struct slice kv_key_after(struct slice key, uint8_t next[KV_KEY_BYTES + 1])
{
    ASSERT(key.size <= KV_KEY_BYTES);
    if (key.size > 0) {
        memcpy(next, key.data, key.size);
    }
    next[key.size] = 0;
    return slice_of(next, key.size + 1);
}

/* Finds the last pair whose key is less than `before`. Returns NOT_FOUND if there is none. */
static inline MUST_USE enum conclave_code kv_seek_last(struct kv_transaction *transaction,
                                                       struct slice before, struct slice *key,
                                                       struct slice *value)
{
    return transaction->operations->seek_last(transaction, before, key, value);
}

/* Commits and ends the transaction. After an error nothing was stored. */
static inline MUST_USE enum conclave_code kv_commit(struct kv_transaction *transaction)
{
    return transaction->operations->commit(transaction);
}

static inline void kv_abort(struct kv_transaction *transaction)
{
    transaction->operations->abort(transaction);
}

/* Removes all keys, or none after an error. No transaction may be open. */
enum conclave_code kv_clear(struct kv *kv) MUST_USE;

/* Makes committed data durable. */
static inline MUST_USE enum conclave_code kv_sync(struct kv *kv)
{
    return kv->operations->sync(kv);
}

/* Reports the store's disk usage. Any thread may call this. */
static inline void kv_usage(struct kv *kv, struct kv_usage *usage)
{
    *usage = (struct kv_usage){0};
    if (kv->operations->usage != NULL) {
        kv->operations->usage(kv, usage);
    }
}

/* Reserves disk space for `bytes` more than are in use, so that later writes do not fail. Only for
 * the writing thread, outside a transaction. Errors: DISK_FULL, IO. */
static inline MUST_USE enum conclave_code kv_reserve(struct kv *kv, uint64_t bytes)
{
    return kv->operations->reserve == NULL ? CONCLAVE_OK : kv->operations->reserve(kv, bytes);
}

/* Returns how much of the reserved space is left. */
static inline uint64_t kv_reserved_left(struct kv *kv)
{
    return kv->operations->reserved_left == NULL ? UINT64_MAX : kv->operations->reserved_left(kv);
}

/* Checks the next part of the store's B-trees for damage, from `place` on, like tree_walk_part.
 * Only one thread may call this, outside a transaction. */
static inline MUST_USE enum conclave_code kv_check_trees(struct kv *kv, struct tree_place *place,
                                                         uint64_t *bytes)
{
    *bytes = 0;
    return kv->operations->check_trees == NULL ? CONCLAVE_NOT_FOUND
                                               : kv->operations->check_trees(kv, place, bytes);
}

/* Closes the store. No transaction may be open. NULL is allowed. */
static inline void kv_close(struct kv *kv)
{
    if (kv != NULL) {
        kv->operations->close(kv);
    }
}

#endif
