/* See kv_scratch.h.
 *
 * LMDB keeps the changed pages of a transaction in memory, and reads the others through its map. A
 * commit writes the changed pages to the page cache, without fsync.
 *
 * In a file with a name, each value ends with the hash of its pair. A saved file also has a seal:
 * the sum of these hashes, which each write keeps up to date.
 * Each transaction begins by removing the seal, so only kv_scratch_save commits one. */
#include "common/kv/kv_scratch.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/buffer.h"
#include "common/base/memory.h"
#include "common/base/slice_order.h"
#include "common/base/tree_file.h"
#include "common/base/tree_meta.h"
#include "common/base/tree_page.h"
#include "common/kv/kv_environment.h"
#include "common/kv/kv_pair.h"

/* The map can only grow between two transactions, so it must be much larger than the CHANGED_BYTES
 * that one transaction may write. */
#define FIRST_MAP_BYTES ((size_t)512 << 20)

/* Commit once the dirty pages may have reached this size, assuming that each write dirties a
 * different page. */
#define CHANGED_BYTES ((size_t)32 << 20)
/* A saved file waits longer, because that commit loses what was saved. */
#define SAVED_CHANGED_BYTES (4 * CHANGED_BYTES)

#define SEAL_KEY slice_of("\0", 1)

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
    bool has_name, is_saved, checks_places;
    MDB_txn *stored;    /* with `checks_places`: reads the file as it is on disk */
    uint64_t sum;       /* only if the file has a name */
    struct buffer pair; /* copy of the pair to write, because LMDB may move the original */
    struct resident_limit *limit;
};

static const struct kv_operations scratch_operations;

static struct kv_scratch *scratch_of(struct kv *kv)
{
    ASSERT(kv != NULL && kv->operations == &scratch_operations);
    return (struct kv_scratch *)kv;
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

/* --- Damage --- */

/* Moves to a stored pair, and checks it, its leaf, and that it is on the right side of `place`. */
static int check_neighbour(MDB_cursor *cursor, MDB_cursor_op step, struct slice place)
{
    MDB_val key = kv_val(place);
    MDB_val value;
    TRY(mdb_cursor_get(cursor, &key, &value, step));
    struct slice found = slice_of(key.mv_data, key.mv_size);
    const uint8_t *leaf = found.data - (uintptr_t)found.data % TREE_FILE_PAGE_BYTES;
    if (!tree_page_is_valid(leaf, TREE_FILE_PAGE_BYTES, TREE_PAGE_LEAF) ||
        (slice_compare(found, place) >= 0) != (step == MDB_SET_RANGE)) {
        return MDB_CORRUPTED;
    }
    return slice_equal(found, SEAL_KEY) ? 0 : kv_pair_strip(key, &value);
}

/* Checks the stored pairs on both sides of a key, because damage there can hide a pair. */
static int check_place(const struct kv_scratch *scratch, struct slice key)
{
    MDB_cursor *cursor;
    if (scratch->stored == NULL || key.size == 0) {
        return 0;
    }
    TRY(mdb_cursor_open(scratch->stored, scratch->environment.database, &cursor));
    int rv = check_neighbour(cursor, MDB_SET_RANGE, key);
    if (rv == 0 || rv == MDB_NOTFOUND) {
        rv = check_neighbour(cursor, rv == 0 ? MDB_PREV : MDB_LAST, key);
    }
    mdb_cursor_close(cursor);
    return rv == MDB_NOTFOUND ? 0 : rv;
}

/* --- The transaction of LMDB --- */

static int begin_txn(struct kv_scratch *scratch)
{
    int rv = kv_environment_grow(&scratch->environment, false) == CONCLAVE_OK
                 ? mdb_txn_begin(scratch->environment.env, NULL, 0, &scratch->txn)
                 : ENOMEM;
    if (rv == 0) {
        rv = mdb_dbi_open(scratch->txn, NULL, 0, &scratch->environment.database);
    }
    if (rv == 0 && scratch->checks_places) {
        rv = mdb_txn_begin(scratch->environment.env, NULL, MDB_RDONLY, &scratch->stored);
    }
    scratch->changed_bytes = 0;
    memset(scratch->cursors, 0, sizeof scratch->cursors);
    return rv;
}

static int commit_txn(struct kv_scratch *scratch)
{
    mdb_txn_abort(scratch->stored);
    scratch->stored = NULL;
    int rv = mdb_txn_commit(scratch->txn); /* frees it and the cursors, even if it fails */
    scratch->txn = NULL;
    scratch->is_saved = false;
    return rv == 0 ? begin_txn(scratch) : rv;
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
    TRY(scratch->failure);
    return result_of(scratch, check_place(scratch, key));
}

/* Counts a write, and commits if the changed pages may have reached their limit. */
static enum conclave_code after_write(struct kv_scratch *scratch, size_t size)
{
    scratch->changed_bytes += scratch->environment.page_bytes + size;
    return scratch->changed_bytes < (scratch->is_saved ? SAVED_CHANGED_BYTES : CHANGED_BYTES)
               ? CONCLAVE_OK
               : result_of(scratch, commit_txn(scratch));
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
    MDB_val found_key = kv_val(to);
    MDB_val found_value = {0};
    MDB_cursor *cursor;
    TRY(find_cursor(scratch, to, &cursor));
    int rv = mdb_cursor_get(cursor, &found_key, &found_value, step);
    if (rv == 0 && step != MDB_SET_KEY) { /* it may have passed keys that were removed since */
        rv = check_place(scratch, slice_of(found_key.mv_data, found_key.mv_size));
    }
    if (rv == 0 && scratch->has_name) {
        rv = kv_pair_strip(found_key, &found_value);
    }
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
    if (scratch->has_name) {
        uint64_t hash = kv_pair_checksum(kv_val(key), kv_val(value));
        buffer_append(pair, &hash, sizeof hash);
        scratch->sum += hash;
    }
    if (pair->status != CONCLAVE_OK) {
        return result_of(scratch, ENOMEM);
    }
    MDB_val put_key = {.mv_size = key.size, .mv_data = pair->data};
    MDB_val put_value = {.mv_size = pair->size - key.size, .mv_data = pair->data + key.size};
    MDB_val old_value = put_value;
    int rv = mdb_cursor_put(cursor, &put_key, &old_value, scratch->has_name ? MDB_NOOVERWRITE : 0);
    if (rv == MDB_KEYEXIST) {
        TRY(result_of(scratch, kv_pair_strip(put_key, &old_value)));
        scratch->sum -= kv_pair_checksum(put_key, old_value);
        rv = mdb_cursor_put(cursor, &put_key, &put_value, 0);
    }
    return rv == 0 ? after_write(scratch, value.size) : result_of(scratch, rv);
}

static enum conclave_code scratch_remove(struct kv_transaction *transaction, struct slice key)
{
    struct kv_scratch *scratch = scratch_of(transaction->kv);
    MDB_cursor *cursor;
    TRY(find_cursor(scratch, key, &cursor));
    struct slice value = {.size = 0};
    TRY(scratch_get(transaction, key, &value));
    scratch->sum -= scratch->has_name ? kv_pair_checksum(kv_val(key), kv_val(value)) : 0;
    int rv = mdb_cursor_del(cursor, 0);
    return rv == 0 ? after_write(scratch, 0) : result_of(scratch, rv);
}

/* --- The seal --- */

static int take_seal(struct kv_scratch *scratch)
{
    MDB_val key = kv_val(SEAL_KEY);
    MDB_val seal;
    TRY(check_place(scratch, SEAL_KEY));
    if (mdb_get(scratch->txn, scratch->environment.database, &key, &seal) != 0 ||
        seal.mv_size != sizeof scratch->sum) {
        return MDB_CORRUPTED;
    }
    memcpy(&scratch->sum, seal.mv_data, sizeof scratch->sum);
    scratch->is_saved = true;
    return mdb_del(scratch->txn, scratch->environment.database, &key, NULL);
}

static int check_sum(struct kv_scratch *scratch)
{
    struct slice key = {.size = 0};
    struct slice value = {.size = 0};
    uint64_t sum = 0;
    while (move(scratch, MDB_NEXT, SEAL_KEY, &key, &value) == CONCLAVE_OK) {
        sum += kv_pair_checksum(kv_val(key), kv_val(value));
    }
    return scratch->failure == CONCLAVE_OK && sum == scratch->sum ? 0 : MDB_CORRUPTED;
}

enum conclave_code kv_scratch_save(struct kv *kv, struct slice key, struct slice value, bool syncs)
{
    struct kv_scratch *scratch = scratch_of(kv);
    ASSERT(scratch->has_name && !scratch->in_transaction && !scratch->aborted);
    TRY(scratch_put(&(struct kv_transaction){.kv = kv}, key, value));
    MDB_val seal_key = kv_val(SEAL_KEY);
    MDB_val seal = {.mv_size = sizeof scratch->sum, .mv_data = &scratch->sum};
    MDB_env *env = scratch->environment.env;
    TRY(result_of(scratch,
                  mdb_put(scratch->txn, scratch->environment.database, &seal_key, &seal, 0)));
    TRY(result_of(scratch, mdb_env_set_flags(env, MDB_NOSYNC, !syncs)));
    TRY(result_of(scratch, commit_txn(scratch)));
    TRY(result_of(scratch, mdb_env_set_flags(env, MDB_NOSYNC, true)));
    return result_of(scratch, take_seal(scratch));
}

/* --- The store --- */

static enum conclave_code scratch_sync(struct kv *kv)
{
    return scratch_of(kv)->failure; /* nothing has to be durable */
}

static void scratch_close(struct kv *kv)
{
    struct kv_scratch *scratch = scratch_of(kv);
    mdb_txn_abort(scratch->stored);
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

static int open_environment(struct kv_scratch *scratch, const char *path)
{
    struct kv_environment *environment = &scratch->environment;
    MDB_stat pages;
    TRY(mdb_env_create(&environment->env));
    TRY(mdb_env_set_mapsize(environment->env, FIRST_MAP_BYTES));
    /* Without MDB_WRITEMAP, because with it a full disk ends the process with SIGBUS. */
    TRY(mdb_env_open(environment->env, path, MDB_NOSUBDIR | MDB_NOLOCK | MDB_NOSYNC | MDB_NORDAHEAD,
                     0600));
    TRY(mdb_env_stat(environment->env, &pages));
    environment->page_bytes = pages.ms_psize;
    return begin_txn(scratch);
}

/* Creates a file that has a name only while LMDB opens it. */
static int open_temporary(struct kv_scratch *scratch, const char *directory)
{
    char path[PATH_MAX];
    if ((size_t)snprintf(path, sizeof path, "%s/conclave-XXXXXX", directory) >= sizeof path) {
        return ENAMETOOLONG;
    }
    int file = mkostemp(path, O_CLOEXEC);
    if (file < 0) {
        return errno;
    }
    int rv = open_environment(scratch, path);
    if (unlink(path) != 0 && rv == 0) {
        rv = errno;
    }
    (void)close(file); /* an error is harmless: nothing was written to this descriptor */
    return rv;
}

/* Creates the file with the meta pages that tree_walk_whole expects, or else checks its pages. */
static int prepare_file(const char *path, enum kv_scratch_mode mode)
{
    bool is_new = mode == KV_SCRATCH_CREATE;
    struct tree_found found;
    int file = open(path, O_RDWR | O_NOFOLLOW | O_CLOEXEC | (is_new ? O_CREAT | O_EXCL : 0), 0600);
    if (file < 0) {
        return errno;
    }
    enum conclave_code code = is_new ? tree_meta_make(file, TREE_FILE_PAGE_BYTES)
                                     : tree_walk_whole(file, mode == KV_SCRATCH_REOPEN, &found);
    (void)close(file); /* LMDB notices if the meta pages were not written */
    return code == CONCLAVE_OK ? 0 : code == CONCLAVE_DISK_FULL ? ENOSPC : EIO;
}

static int open_named(struct kv_scratch *scratch, const char *path, enum kv_scratch_mode mode)
{
    int file;
    struct stat status;
    scratch->has_name = true;
    scratch->checks_places = mode == KV_SCRATCH_REOPEN;
    TRY(prepare_file(path, mode));
    TRY(open_environment(scratch, path));
    TRY(mdb_env_get_fd(scratch->environment.env, &file)); /* the path may be another file by now */
    if (fstat(file, &status) != 0 || status.st_uid != geteuid() || (status.st_mode & 022) != 0) {
        return EACCES;
    }
    TRY(mode == KV_SCRATCH_CREATE ? 0 : take_seal(scratch));
    return mode == KV_SCRATCH_REOPEN ? 0 : check_sum(scratch);
}

enum conclave_code kv_scratch_open(const char *directory, struct resident_limit *limit,
                                   struct kv **kv)
{
    return kv_scratch_open_as(directory, KV_SCRATCH_TEMPORARY, limit, kv);
}

enum conclave_code kv_scratch_open_as(const char *path, enum kv_scratch_mode mode,
                                      struct resident_limit *limit, struct kv **kv)
{
    ASSERT(path != NULL && kv != NULL);
    struct kv_scratch *scratch = memory_allocate_zeroed(1, sizeof *scratch);
    if (scratch == NULL) {
        errno = ENOMEM;
        return CONCLAVE_NO_MEMORY;
    }
    scratch->base.operations = &scratch_operations;
    scratch->limit = limit;
    buffer_init(&scratch->pair, KV_KEY_BYTES + KV_VALUE_BYTES + sizeof scratch->sum);
    int rv = mode == KV_SCRATCH_TEMPORARY ? open_temporary(scratch, path)
                                          : open_named(scratch, path, mode);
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
