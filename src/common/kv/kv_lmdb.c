/* The LMDB backend of kv.h.
 *
 * The happy path is: begin a transaction (a read reuses a cached one) -> get, seek, put and
 * remove -> commit writes and syncs. The failure modes are: a full map (the transaction
 * fails, and the next write begins with a larger map), a full or broken disk (LMDB aborts the whole
 * transaction), and a damaged data file. A truncated file is extended when it is opened, so that no
 * read causes SIGBUS. LMDB detects some damage itself. Each value ends with a checksum of key and
 * value, which detects the rest, so a wrong value is never returned.
 */
#include "common/kv/kv_lmdb.h"

#include <errno.h>
#include <fcntl.h>
#include <pthread.h>
#include <stdatomic.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/base/slice_order.h"
#include "common/base/tree_file.h"
#include "common/base/tree_page.h"
#include "common/kv/kv_environment.h"
#include "common/kv/kv_pair.h"

#define VALID_LEAVES 32u

struct lmdb_transaction {
    struct kv_transaction base;
    MDB_txn *txn;
    MDB_cursor *cursor;                        /* opened at the first read */
    enum conclave_code failure;                /* first failure of a write, or OK */
    const uint8_t *valid_leaves[VALID_LEAVES]; /* some that check_leaf has passed */
};

struct kv_lmdb {
    struct kv base;
    /* Copy of the value to put, because a value owned by LMDB may move during the put. */
    uint8_t *value;
    size_t value_capacity;
    _Atomic bool map_full;             /* the last write did not fit into the map */
    pthread_mutex_t mutex;             /* protects the fields below */
    uint32_t transaction_count;        /* open transactions */
    struct lmdb_transaction *spare;    /* a reset read transaction for reuse, or NULL */
    struct kv_environment environment; /* the mutex protects its growth */
};

static const struct kv_operations lmdb_operations;

static struct kv_lmdb *lmdb_of(struct kv *kv)
{
    ASSERT(kv != NULL && kv->operations == &lmdb_operations);
    return (struct kv_lmdb *)kv;
}

static struct lmdb_transaction *transaction_of(struct kv_transaction *transaction)
{
    ASSERT(transaction != NULL && transaction->operations == &lmdb_operations);
    return (struct lmdb_transaction *)transaction;
}

static void lock(struct kv_lmdb *lmdb)
{
    int rv = pthread_mutex_lock(&lmdb->mutex);
    ASSERT(rv == 0);
}

static void unlock(struct kv_lmdb *lmdb)
{
    int rv = pthread_mutex_unlock(&lmdb->mutex);
    ASSERT(rv == 0);
}

/* --- Transactions --- */

static enum conclave_code open_transaction(struct kv_lmdb *lmdb, bool write,
                                           struct lmdb_transaction **transaction)
{
    struct lmdb_transaction *opened = memory_allocate_zeroed(1, sizeof *opened);
    if (opened == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    opened->base =
        (struct kv_transaction){.kv = &lmdb->base, .operations = &lmdb_operations, .write = write};
    int rv = memory_fault_next()
                 ? ENOMEM
                 : mdb_txn_begin(lmdb->environment.env, NULL, write ? 0 : MDB_RDONLY, &opened->txn);
    if (rv != 0) {
        memory_free(opened);
        return kv_environment_code(rv);
    }
    *transaction = opened;
    return CONCLAVE_OK;
}

static void discard_transaction(struct lmdb_transaction *transaction)
{
    if (transaction->cursor != NULL) {
        mdb_cursor_close(transaction->cursor);
    }
    if (transaction->txn != NULL) {
        mdb_txn_abort(transaction->txn);
    }
    memory_free(transaction);
}

/* Renews the spare read transaction. Returns NULL if that fails. */
static struct lmdb_transaction *renew(struct lmdb_transaction *spare)
{
    if (mdb_txn_renew(spare->txn) != 0) {
        discard_transaction(spare);
        return NULL;
    }
    if (spare->cursor != NULL && mdb_cursor_renew(spare->txn, spare->cursor) != 0) {
        discard_transaction(spare);
        return NULL;
    }
    memset(spare->valid_leaves, 0, sizeof spare->valid_leaves);
    return spare;
}

/* Registers a new transaction. Grows the map first if necessary. For a read, moves the spare
 * transaction to `*spare`. */
static enum conclave_code enter(struct kv_lmdb *lmdb, bool write, struct lmdb_transaction **spare)
{
    enum conclave_code rv = CONCLAVE_OK;
    *spare = NULL;
    lock(lmdb);
    if (lmdb->environment.map_lost) {
        rv = CONCLAVE_NO_MEMORY;
    } else if (write && lmdb->transaction_count == 0) {
        rv = kv_environment_grow(&lmdb->environment, atomic_exchange(&lmdb->map_full, false));
    }
    if (rv == CONCLAVE_OK) {
        lmdb->transaction_count++;
        if (!write) {
            *spare = lmdb->spare;
            lmdb->spare = NULL;
        }
    }
    unlock(lmdb);
    return rv;
}

/* Unregisters an ended transaction. `spare` is a reset read transaction or NULL. It is kept for
 * reuse if the store has no spare transaction yet. */
static void leave(struct kv_lmdb *lmdb, struct lmdb_transaction *spare)
{
    lock(lmdb);
    ASSERT(lmdb->transaction_count > 0);
    lmdb->transaction_count--;
    if (spare != NULL && lmdb->spare == NULL) {
        lmdb->spare = spare;
        spare = NULL;
    }
    unlock(lmdb);
    if (spare != NULL) {
        discard_transaction(spare);
    }
}

/* Begins a transaction. Releases the mutex first, because LMDB may wait for its writer lock. */
static enum conclave_code lmdb_begin(struct kv *kv, bool write, struct kv_transaction **transaction)
{
    struct kv_lmdb *lmdb = lmdb_of(kv);
    ASSERT(transaction != NULL);
    struct lmdb_transaction *begun;
    TRY(enter(lmdb, write, &begun));
    if (begun != NULL) {
        begun = renew(begun);
    }
    if (begun == NULL) {
        enum conclave_code rv = open_transaction(lmdb, write, &begun);
        if (rv != CONCLAVE_OK) {
            leave(lmdb, NULL);
            return rv;
        }
    }
    *transaction = &begun->base;
    return CONCLAVE_OK;
}

/* Ends the transaction without storing anything. Keeps a read transaction as the spare one. */
static void lmdb_abort(struct kv_transaction *base)
{
    struct lmdb_transaction *transaction = transaction_of(base);
    struct kv_lmdb *lmdb = lmdb_of(base->kv);
    if (base->write || transaction->failure != CONCLAVE_OK) {
        discard_transaction(transaction);
        transaction = NULL;
    } else {
        mdb_txn_reset(transaction->txn);
    }
    leave(lmdb, transaction);
}

static bool is_full(struct kv_lmdb *lmdb)
{
    lock(lmdb);
    bool full = kv_environment_is_full(&lmdb->environment);
    unlock(lmdb);
    return full;
}

static enum conclave_code lmdb_commit(struct kv_transaction *base)
{
    struct lmdb_transaction *transaction = transaction_of(base);
    struct kv_lmdb *lmdb = lmdb_of(base->kv);
    enum conclave_code failure = transaction->failure;
    if (!base->write || failure != CONCLAVE_OK) {
        lmdb_abort(base);
        return failure;
    }
    if (transaction->cursor != NULL) {
        mdb_cursor_close(transaction->cursor);
        transaction->cursor = NULL;
    }
    int rv = mdb_txn_commit(transaction->txn); /* frees the transaction, even if it fails */
    transaction->txn = NULL;
    if (rv == MDB_MAP_FULL) {
        atomic_store(&lmdb->map_full, true);
    }
    discard_transaction(transaction);
    leave(lmdb, NULL);
    if (rv == EIO && is_full(lmdb)) {
        return CONCLAVE_DISK_FULL;
    }
    return rv == MDB_NOTFOUND ? CONCLAVE_CORRUPT : kv_environment_code(rv);
}

/* --- Reading --- */

/* Returns the code for the result of a read. Remembers the transaction's first failure, because
 * after damage LMDB rejects all later calls without a reason. */
static enum conclave_code read_result(struct lmdb_transaction *transaction, int rv)
{
    if (rv == 0 || rv == MDB_NOTFOUND) {
        return kv_environment_code(rv);
    }
    if (transaction->failure == CONCLAVE_OK) {
        transaction->failure = rv == MDB_BAD_TXN ? CONCLAVE_CORRUPT : kv_environment_code(rv);
    }
    return transaction->failure;
}

static enum conclave_code open_cursor(struct lmdb_transaction *transaction)
{
    if (transaction->cursor != NULL) {
        return CONCLAVE_OK;
    }
    int rv = memory_fault_next()
                 ? ENOMEM
                 : mdb_cursor_open(transaction->txn,
                                   lmdb_of(transaction->base.kv)->environment.database,
                                   &transaction->cursor);
    return kv_environment_code(rv);
}

/* A pair that the cursor has found. Its key is empty if there is none. */
struct pair {
    struct slice key, value;
};

/* Moves the cursor, and checks the pair there. */
static enum conclave_code move_cursor(struct lmdb_transaction *transaction, MDB_cursor_op step,
                                      struct slice wanted, struct pair *pair)
{
    MDB_val key = kv_val(wanted), value = {0};
    *pair = (struct pair){0};
    int rv = mdb_cursor_get(transaction->cursor, &key, &value, step);
    if (rv != 0) {
        return rv == MDB_NOTFOUND ? CONCLAVE_OK : read_result(transaction, rv);
    }
    rv = kv_pair_strip(key, &value);
    *pair =
        (struct pair){slice_of(key.mv_data, key.mv_size), slice_of(value.mv_data, value.mv_size)};
    return read_result(transaction, rv);
}

/* Checks the page of a pair, because damage to its header can hide other pairs. In a read, a key
 * points into the map. That is aligned to the machine's pages, so larger ones cannot be located. */
static enum conclave_code check_leaf(struct lmdb_transaction *transaction, const struct pair *pair)
{
    const size_t page_bytes = lmdb_of(transaction->base.kv)->environment.page_bytes;
    if (transaction->base.write || pair->key.size == 0 || page_bytes != TREE_FILE_PAGE_BYTES) {
        return CONCLAVE_OK;
    }
    const uint8_t *leaf = pair->key.data - (uintptr_t)pair->key.data % page_bytes;
    const uint8_t **known = &transaction->valid_leaves[(uintptr_t)leaf / page_bytes % VALID_LEAVES];
    if (*known != leaf && !tree_page_is_valid(leaf, page_bytes, TREE_PAGE_LEAF)) {
        return read_result(transaction, MDB_CORRUPTED);
    }
    *known = leaf;
    return CONCLAVE_OK;
}

/* Finds the first pair from `key` on. */
static enum conclave_code find_after(struct lmdb_transaction *transaction, struct slice key,
                                     struct pair *after)
{
    TRY(open_cursor(transaction));
    return move_cursor(transaction, key.size == 0 ? MDB_FIRST : MDB_SET_RANGE, key, after);
}

/* Steps back from the result of find_after. A flipped bit in any stored key can mislead LMDB's
 * search. Then one of the two pairs has a wrong checksum, or is on the wrong side of `key`. */
static enum conclave_code find_before(struct lmdb_transaction *transaction, struct slice key,
                                      const struct pair *after, struct pair *before)
{
    TRY(move_cursor(transaction, after->key.size == 0 ? MDB_LAST : MDB_PREV, key, before));
    if ((before->key.size > 0 && slice_compare(before->key, key) >= 0) ||
        (after->key.size > 0 && slice_compare(after->key, key) < 0)) {
        return read_result(transaction, MDB_CORRUPTED);
    }
    TRY(check_leaf(transaction, before));
    return check_leaf(transaction, after);
}

static enum conclave_code return_pair(const struct pair *pair, struct slice *key,
                                      struct slice *value)
{
    ASSERT(key != NULL);
    if (pair->key.size == 0) {
        return CONCLAVE_NOT_FOUND;
    }
    *key = pair->key;
    if (value != NULL) {
        *value = pair->value;
    }
    return CONCLAVE_OK;
}

static enum conclave_code lmdb_get(struct kv_transaction *base, struct slice key,
                                   struct slice *value)
{
    struct pair before, after;
    TRY(find_after(transaction_of(base), key, &after));
    if (slice_equal(after.key, key)) {
        return return_pair(&after, &key, value);
    }
    TRY(find_before(transaction_of(base), key, &after, &before));
    return CONCLAVE_NOT_FOUND;
}

static enum conclave_code lmdb_seek(struct kv_transaction *base, struct slice from,
                                    struct slice *key, struct slice *value)
{
    struct pair before, after;
    TRY(find_after(transaction_of(base), from, &after));
    TRY(find_before(transaction_of(base), from, &after, &before));
    return return_pair(&after, key, value);
}

static enum conclave_code lmdb_seek_last(struct kv_transaction *base, struct slice end,
                                         struct slice *key, struct slice *value)
{
    struct pair before, after;
    TRY(find_after(transaction_of(base), end, &after));
    TRY(find_before(transaction_of(base), end, &after, &before));
    return return_pair(&before, key, value);
}

/* --- Writing --- */

static enum conclave_code fail_write(struct lmdb_transaction *transaction, int rv)
{
    ASSERT(rv != 0);
    if (rv == MDB_MAP_FULL) {
        atomic_store(&lmdb_of(transaction->base.kv)->map_full, true);
    }
    transaction->failure = rv == MDB_NOTFOUND ? CONCLAVE_CORRUPT : kv_environment_code(rv);
    return transaction->failure;
}

/* Copies `value` to a place that LMDB does not move, and appends the checksum. */
static enum conclave_code copy_value(struct kv_lmdb *lmdb, struct slice key, struct slice value)
{
    size_t size = value.size + KV_PAIR_CHECKSUM_BYTES;
    if (size > lmdb->value_capacity) {
        size_t capacity = lmdb->value_capacity == 0 ? 4096 : lmdb->value_capacity;
        while (capacity < size) {
            capacity *= 2; /* bounded: a value has at most KV_VALUE_BYTES */
        }
        uint8_t *grown = memory_resize(lmdb->value, capacity);
        if (grown == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        lmdb->value = grown;
        lmdb->value_capacity = capacity;
    }
    const uint64_t checksum = kv_pair_checksum(kv_val(key), kv_val(value));
    if (value.size > 0) {
        memcpy(lmdb->value, value.data, value.size);
    }
    memcpy(lmdb->value + value.size, &checksum, KV_PAIR_CHECKSUM_BYTES);
    return CONCLAVE_OK;
}

static enum conclave_code lmdb_put(struct kv_transaction *base, struct slice key,
                                   struct slice value)
{
    struct lmdb_transaction *transaction = transaction_of(base);
    struct kv_lmdb *lmdb = lmdb_of(base->kv);
    if (transaction->failure != CONCLAVE_OK) {
        return transaction->failure;
    }
    uint8_t key_copy[KV_KEY_BYTES];
    ASSERT(key.size <= sizeof key_copy && value.size <= KV_VALUE_BYTES);
    memcpy(key_copy, key.data, key.size);
    transaction->failure = copy_value(lmdb, key, value);
    if (transaction->failure != CONCLAVE_OK) {
        return transaction->failure;
    }
    MDB_val put_key = {.mv_size = key.size, .mv_data = key_copy};
    MDB_val put_value = {.mv_size = value.size + KV_PAIR_CHECKSUM_BYTES, .mv_data = lmdb->value};
    int rv = memory_fault_next()
                 ? ENOMEM
                 : mdb_put(transaction->txn, lmdb->environment.database, &put_key, &put_value, 0);
    return rv == 0 ? CONCLAVE_OK : fail_write(transaction, rv);
}

static enum conclave_code lmdb_remove(struct kv_transaction *base, struct slice key)
{
    struct lmdb_transaction *transaction = transaction_of(base);
    if (transaction->failure != CONCLAVE_OK) {
        return transaction->failure;
    }
    if (key.size == 0 || key.size > KV_KEY_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    uint8_t key_copy[KV_KEY_BYTES];
    memcpy(key_copy, key.data, key.size);
    MDB_val removed = {.mv_size = key.size, .mv_data = key_copy};
    int rv = memory_fault_next() ? ENOMEM
                                 : mdb_del(transaction->txn,
                                           lmdb_of(base->kv)->environment.database, &removed, NULL);
    if (rv == 0 || rv == MDB_NOTFOUND) {
        return kv_environment_code(rv);
    }
    return fail_write(transaction, rv);
}

/* --- The store --- */

/* Reports a sector that the disk cannot read as damage, because trying again does not help. */
static enum conclave_code unreadable_as_damage(enum conclave_code code)
{
    return code == CONCLAVE_IO && errno == EIO ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code lmdb_sync(struct kv *kv)
{
    (void)kv;
    return CONCLAVE_OK; /* each commit is synced */
}

static void lmdb_usage(struct kv *kv, struct kv_usage *usage)
{
    struct kv_lmdb *lmdb = lmdb_of(kv);
    MDB_envinfo info;
    lock(lmdb);
    int rv = lmdb->environment.map_lost ? ENOMEM : mdb_env_info(lmdb->environment.env, &info);
    if (rv == 0) {
        usage->map_bytes = info.me_mapsize;
        usage->used_bytes = (info.me_last_pgno + 1) * lmdb->environment.page_bytes;
    }
    unlock(lmdb);
}

static enum conclave_code lmdb_reserve(struct kv *kv, uint64_t bytes)
{
    struct kv_lmdb *lmdb = lmdb_of(kv);
    lock(lmdb);
    enum conclave_code rv = lmdb->environment.map_lost
                                ? CONCLAVE_NO_MEMORY
                                : kv_environment_reserve_space(&lmdb->environment, bytes);
    unlock(lmdb);
    return rv;
}

static uint64_t lmdb_reserved_left(struct kv *kv)
{
    struct kv_lmdb *lmdb = lmdb_of(kv);
    uint64_t room = 0;
    lock(lmdb);
    if (!lmdb->environment.map_lost) {
        uint64_t end = kv_environment_end(&lmdb->environment);
        room = lmdb->environment.space.end > end ? lmdb->environment.space.end - end : 0;
    }
    unlock(lmdb);
    return room;
}

static enum conclave_code renew_snapshot(void *context, uint64_t *snapshot)
{
    struct lmdb_transaction *transaction = context;
    mdb_txn_reset(transaction->txn);
    transaction->failure = kv_environment_code(mdb_txn_renew(transaction->txn));
    *snapshot = mdb_txn_id(transaction->txn);
    return transaction->failure;
}

static enum conclave_code lmdb_check_trees(struct kv *kv, struct tree_place *place, uint64_t *bytes)
{
    struct kv_transaction *transaction;
    struct tree_store store = {.renew = renew_snapshot};
    const char *directory;
    int rv = mdb_env_get_fd(lmdb_of(kv)->environment.env, &store.file);
    ASSERT(rv == 0);
    rv = mdb_env_get_path(lmdb_of(kv)->environment.env, &directory);
    ASSERT(rv == 0);
    *bytes = 0;
    TRY(lmdb_begin(kv, false, &transaction));
    store.context = transaction_of(transaction);
    errno = 0;
    enum conclave_code code =
        unreadable_as_damage(tree_file_check_part(directory, &store, place, bytes));
    lmdb_abort(transaction);
    return code;
}

static void lmdb_close(struct kv *kv)
{
    struct kv_lmdb *lmdb = lmdb_of(kv);
    ASSERT(lmdb->transaction_count == 0);
    if (lmdb->spare != NULL) {
        discard_transaction(lmdb->spare);
    }
    kv_environment_close(&lmdb->environment);
    int rv = pthread_mutex_destroy(&lmdb->mutex);
    ASSERT(rv == 0);
    memory_free(lmdb->value);
    memory_free(lmdb);
}

static const struct kv_operations lmdb_operations = {
    .begin = lmdb_begin,
    .get = lmdb_get,
    .put = lmdb_put,
    .remove = lmdb_remove,
    .seek = lmdb_seek,
    .seek_last = lmdb_seek_last,
    .commit = lmdb_commit,
    .abort = lmdb_abort,
    .sync = lmdb_sync,
    .usage = lmdb_usage,
    .reserve = lmdb_reserve,
    .reserved_left = lmdb_reserved_left,
    .check_trees = lmdb_check_trees,
    .close = lmdb_close,
};

enum conclave_code kv_lmdb_open(const char *directory, size_t map_bytes, struct kv **kv)
{
    ASSERT(directory != NULL && kv != NULL);
    struct kv_lmdb *lmdb = memory_allocate_zeroed(1, sizeof *lmdb);
    if (lmdb == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    lmdb->base.operations = &lmdb_operations;
    int rv = pthread_mutex_init(&lmdb->mutex, NULL);
    ASSERT(rv == 0);
    errno = 0;
    enum conclave_code code =
        unreadable_as_damage(kv_environment_open(&lmdb->environment, directory, map_bytes));
    if (code != CONCLAVE_OK) {
        rv = pthread_mutex_destroy(&lmdb->mutex);
        ASSERT(rv == 0);
        memory_free(lmdb);
        return code;
    }
    *kv = &lmdb->base;
    return CONCLAVE_OK;
}
