/* See kv_scratch.h.
 *
 * LMDB keeps the changed pages of a transaction in memory, and reads the others through its map. A
 * commit writes the changed pages to the page cache, without fsync. */
#include "common/kv/kv_scratch.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "common/base/buffer.h"
#include "common/base/memory.h"
#include "common/kv/kv_environment.h"

/* The map can only grow between two transactions, so it must be much larger than the CHANGED_BYTES
 * that one transaction may write. */
#define FIRST_MAP_BYTES ((size_t)512 << 20)

/* Commit once the dirty pages may have reached this size, assuming that each write dirties a
 * different page. */
#define CHANGED_BYTES ((size_t)32 << 20)

struct kv_scratch {
    struct kv base;
    struct kv_transaction transaction; /* the handle that kv_begin returns */
    bool in_transaction, aborted;
    enum conclave_code failure;
    struct kv_environment environment;
    MDB_txn *txn; /* NULL after a failure */
    /* One cursor for each first byte of a key, or NULL. This is faster, because a cursor searches
     * its current page first, and consecutive keys of one kind are mostly neighbours. */
    MDB_cursor *cursors[UINT8_MAX + 1];
    size_t changed_bytes;
    struct buffer pair; /* copy of the pair to write, because LMDB may move the original */
    struct resident_limit *limit;
};

static const struct kv_operations scratch_operations;

static struct kv_scratch *scratch_of(struct kv *kv)
{
    ASSERT(kv != NULL && kv->operations == &scratch_operations);
    return (struct kv_scratch *)kv;
}

static MDB_val val_of(struct slice slice)
{
    return (MDB_val){.mv_size = slice.size, .mv_data = (void *)(uintptr_t)slice.data};
}

/* Returns the code for a result of LMDB, and remembers a failure. */
static enum conclave_code result_of(struct kv_scratch *scratch, int rv)
{
    if (rv == 0 || rv == MDB_NOTFOUND) {
        return rv == 0 ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
    }
    bool full = rv == EIO && kv_environment_is_full(&scratch->environment);
    scratch->failure = full ? CONCLAVE_DISK_FULL : kv_environment_code(rv);
    return scratch->failure;
}

/* --- The transaction of LMDB --- */

static int begin_txn(struct kv_scratch *scratch)
{
    int rv = mdb_txn_begin(scratch->environment.env, NULL, 0, &scratch->txn);
    if (rv == 0) {
        rv = mdb_dbi_open(scratch->txn, NULL, 0, &scratch->environment.database);
    }
    scratch->changed_bytes = 0;
    memset(scratch->cursors, 0, sizeof scratch->cursors);
    return rv;
}

/* Finds the cursor for a key. Every operation begins with this. */
static enum conclave_code find_cursor(struct kv_scratch *scratch, struct slice key,
                                      MDB_cursor **cursor)
{
    MDB_cursor **own = &scratch->cursors[key.size == 0 ? 0 : key.data[0]];
    resident_limit_enforce(scratch->limit);
    if (scratch->failure == CONCLAVE_OK && *own == NULL) {
        (void)result_of(scratch, mdb_cursor_open(scratch->txn, scratch->environment.database, own));
    }
    *cursor = *own;
    return scratch->failure;
}

/* Counts a write, and commits if the changed pages may have reached their limit. */
static enum conclave_code after_write(struct kv_scratch *scratch, size_t size)
{
    scratch->changed_bytes += scratch->environment.page_bytes + size;
    if (scratch->changed_bytes < CHANGED_BYTES) {
        return CONCLAVE_OK;
    }
    int rv = mdb_txn_commit(scratch->txn); /* frees it and the cursors, even if it fails */
    scratch->txn = NULL;
    if (rv == 0 && kv_environment_grow(&scratch->environment, false) != CONCLAVE_OK) {
        rv = ENOMEM;
    }
    return result_of(scratch, rv == 0 ? begin_txn(scratch) : rv);
}

/* --- The caller's transactions --- */

static enum conclave_code scratch_begin(struct kv *kv, bool write,
                                        struct kv_transaction **transaction)
{
    struct kv_scratch *scratch = scratch_of(kv);
    ASSERT(!scratch->in_transaction);
    if (scratch->failure != CONCLAVE_OK || scratch->aborted) {
        return scratch->failure != CONCLAVE_OK ? scratch->failure : CONCLAVE_INTERNAL;
    }
    scratch->in_transaction = true;
    scratch->transaction =
        (struct kv_transaction){.kv = kv, .operations = &scratch_operations, .write = write};
    *transaction = &scratch->transaction;
    return CONCLAVE_OK;
}

static enum conclave_code scratch_commit(struct kv_transaction *transaction)
{
    struct kv_scratch *scratch = scratch_of(transaction->kv);
    scratch->in_transaction = false;
    return scratch->failure;
}

static void scratch_abort(struct kv_transaction *transaction)
{
    struct kv_scratch *scratch = scratch_of(transaction->kv);
    scratch->in_transaction = false;
    scratch->aborted = transaction->write;
}

/* --- Reading --- */

/* Runs the cursor operation `step` with the key `to`, and returns the pair found. `key` and `value`
 * may be NULL. */
static enum conclave_code move(struct kv_scratch *scratch, MDB_cursor_op step, struct slice to,
                               struct slice *key, struct slice *value)
{
    MDB_val found_key = val_of(to);
    MDB_val found_value = {0};
    MDB_cursor *cursor;
    TRY(find_cursor(scratch, to, &cursor));
    int rv = mdb_cursor_get(cursor, &found_key, &found_value, step);
    if (rv == 0 && key != NULL) {
        *key = slice_of(found_key.mv_data, found_key.mv_size);
    }
    if (rv == 0 && value != NULL) {
        *value = slice_of(found_value.mv_data, found_value.mv_size);
    }
    return result_of(scratch, rv);
}

static enum conclave_code scratch_get(struct kv_transaction *transaction, struct slice key,
                                      struct slice *value)
{
    return key.size == 0 ? CONCLAVE_NOT_FOUND
                         : move(scratch_of(transaction->kv), MDB_SET_KEY, key, NULL, value);
}

static enum conclave_code scratch_seek(struct kv_transaction *transaction, struct slice from,
                                       struct slice *key, struct slice *value)
{
    return move(scratch_of(transaction->kv), from.size == 0 ? MDB_FIRST : MDB_SET_RANGE, from, key,
                value);
}

static enum conclave_code scratch_seek_last(struct kv_transaction *transaction, struct slice before,
                                            struct slice *key, struct slice *value)
{
    struct kv_scratch *scratch = scratch_of(transaction->kv);
    if (before.size == 0) {
        return CONCLAVE_NOT_FOUND;
    }
    enum conclave_code code = move(scratch, MDB_SET_RANGE, before, NULL, NULL);
    return move(scratch, code == CONCLAVE_OK ? MDB_PREV : MDB_LAST, before, key, value);
}

/* --- Writing --- */

static enum conclave_code scratch_put(struct kv_transaction *transaction, struct slice key,
                                      struct slice value)
{
    struct kv_scratch *scratch = scratch_of(transaction->kv);
    struct buffer *pair = &scratch->pair;
    MDB_cursor *cursor;
    TRY(find_cursor(scratch, key, &cursor));
    buffer_clear(pair);
    buffer_append(pair, key.data, key.size);
    buffer_append(pair, value.data, value.size);
    if (pair->status != CONCLAVE_OK) {
        return result_of(scratch, ENOMEM);
    }
    MDB_val put_key = {.mv_size = key.size, .mv_data = pair->data};
    MDB_val put_value = {.mv_size = value.size, .mv_data = pair->data + key.size};
    int rv = mdb_cursor_put(cursor, &put_key, &put_value, 0);
    return rv == 0 ? after_write(scratch, value.size) : result_of(scratch, rv);
}

static enum conclave_code scratch_remove(struct kv_transaction *transaction, struct slice key)
{
    struct kv_scratch *scratch = scratch_of(transaction->kv);
    MDB_cursor *cursor;
    TRY(find_cursor(scratch, key, &cursor));
    TRY(scratch_get(transaction, key, NULL));
    int rv = mdb_cursor_del(cursor, 0);
    return rv == 0 ? after_write(scratch, 0) : result_of(scratch, rv);
}

/* --- The store --- */

static enum conclave_code scratch_sync(struct kv *kv)
{
    return scratch_of(kv)->failure; /* nothing has to be durable */
}

static void scratch_close(struct kv *kv)
{
    struct kv_scratch *scratch = scratch_of(kv);
    if (scratch->txn != NULL) {
        mdb_txn_abort(scratch->txn);
    }
    if (scratch->environment.env != NULL) {
        mdb_env_close(scratch->environment.env);
    }
    buffer_close(&scratch->pair);
    memory_free(scratch);
}

static const struct kv_operations scratch_operations = {
    .begin = scratch_begin,
    .get = scratch_get,
    .put = scratch_put,
    .remove = scratch_remove,
    .seek = scratch_seek,
    .seek_last = scratch_seek_last,
    .commit = scratch_commit,
    .abort = scratch_abort,
    .sync = scratch_sync,
    .close = scratch_close,
};

/* Creates the environment in a new file. The file has a name only while LMDB opens it. */
static int open_environment(struct kv_environment *environment, const char *directory)
{
    char path[PATH_MAX];
    MDB_stat pages;
    if ((size_t)snprintf(path, sizeof path, "%s/conclave-XXXXXX", directory) >= sizeof path) {
        return ENAMETOOLONG;
    }
    int file = mkostemp(path, O_CLOEXEC);
    if (file < 0) {
        return errno;
    }
    int rv = mdb_env_create(&environment->env);
    if (rv == 0) {
        rv = mdb_env_set_mapsize(environment->env, FIRST_MAP_BYTES);
    }
    if (rv == 0) {
        /* Without MDB_WRITEMAP, because with it a full disk ends the process with SIGBUS. */
        rv = mdb_env_open(environment->env, path,
                          MDB_NOSUBDIR | MDB_NOLOCK | MDB_NOSYNC | MDB_NORDAHEAD, 0600);
    }
    if (unlink(path) != 0 && rv == 0) {
        rv = errno;
    }
    (void)close(file); /* an error is harmless: nothing was written to this descriptor */
    if (rv == 0) {
        rv = mdb_env_stat(environment->env, &pages);
        environment->page_bytes = pages.ms_psize;
    }
    return rv;
}

enum conclave_code kv_scratch_open(const char *directory, struct resident_limit *limit,
                                   struct kv **kv)
{
    ASSERT(directory != NULL && kv != NULL);
    struct kv_scratch *scratch = memory_allocate_zeroed(1, sizeof *scratch);
    if (scratch == NULL) {
        errno = ENOMEM;
        return CONCLAVE_NO_MEMORY;
    }
    scratch->base.operations = &scratch_operations;
    scratch->limit = limit;
    buffer_init(&scratch->pair, KV_KEY_BYTES + KV_VALUE_BYTES);
    int rv = open_environment(&scratch->environment, directory);
    if (rv == 0) {
        rv = begin_txn(scratch);
    }
    if (rv != 0) {
        scratch_close(&scratch->base);
        errno = rv > 0 ? rv : EIO; /* LMDB's own errors are negative */
        return kv_environment_code(errno);
    }
    *kv = &scratch->base;
    return CONCLAVE_OK;
}

enum conclave_code kv_scratch_failure(struct kv *kv)
{
    return scratch_of(kv)->failure;
}
