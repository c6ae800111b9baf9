/* A backend of kv.h for data that does not outlive the process and need not fit into memory: LMDB
 * in a temporary file without a name.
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

/* Returns the first failure of the store (DISK_FULL, IO, NO_MEMORY, CORRUPT), or OK. */
enum conclave_code kv_scratch_failure(struct kv *kv) MUST_USE;

#endif
