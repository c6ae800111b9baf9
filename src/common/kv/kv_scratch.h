/* A backend of kv.h for data that can be rebuilt and need not fit into memory: LMDB in a temporary
 * file without a name, or in a file that can be saved and opened again.
 *
 * It is for one thread with one transaction at a time. Transactions cost nothing, because they are
 * all part of one transaction of LMDB, which is committed whenever it has grown large. So writes
 * cannot be undone: after the abort of a write transaction, kv_begin returns INTERNAL. After a
 * failure, all operations return that failure. */
#ifndef KV_KV_SCRATCH_H
#define KV_KV_SCRATCH_H

#include "common/base/resident.h"
#include "common/kv/kv.h"

/* Creates an empty store in an existing directory. The store keeps its mapped pages within `limit`,
 * which must outlive it, or may be NULL. kv_close frees the store and its disk space. Errors, with
 * errno set: IO, DISK_FULL, NO_MEMORY. */
enum conclave_code kv_scratch_open(const char *directory, struct resident_limit *limit,
                                   struct kv **kv) MUST_USE;

enum kv_scratch_mode {
    KV_SCRATCH_TEMPORARY, /* the path is a directory */
    KV_SCRATCH_CREATE,    /* the file must not exist */
    KV_SCRATCH_CHECK,     /* open a saved file, after checking all its pages and pairs */
    KV_SCRATCH_REOPEN     /* open a saved file, and check its leaves when they are used */
};

/* Like kv_scratch_open. The caller locks the file. A saved file is refused if it is damaged, if
 * another user can write it, or if later changes were so many that some had to be written. */
enum conclave_code kv_scratch_open_as(const char *path, enum kv_scratch_mode mode,
                                      struct resident_limit *limit, struct kv **kv) MUST_USE;

/* Puts one more pair, and writes all changes to the file. No transaction may be open. */
enum conclave_code kv_scratch_save(struct kv *kv, struct slice key, struct slice value, bool syncs)
    MUST_USE;

/* Returns the first failure of the store (DISK_FULL, IO, NO_MEMORY, CORRUPT), or OK. */
enum conclave_code kv_scratch_failure(struct kv *kv) MUST_USE;

#endif
