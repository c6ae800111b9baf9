/* The LMDB environment of a store: opening, growth of the map, and error codes. */
#ifndef KV_KV_ENVIRONMENT_H
#define KV_KV_ENVIRONMENT_H

#include <conclave/codes.h>
#include <lmdb.h>
#include <stddef.h>

#include "common/base/file_space.h"

struct kv_environment {
    MDB_env *env;
    MDB_dbi database; /* the unnamed database */
    size_t page_bytes;
    /* A failed resize has left no memory map, so LMDB must not be called any more. */
    bool map_lost;
    struct file_space space; /* reserved disk space of the data file */
};

/* Opens or creates the environment in `directory`. Errors are those of kv_lmdb_open. */
enum conclave_code kv_environment_open(struct kv_environment *environment, const char *directory,
                                       size_t map_bytes) MUST_USE;
void kv_environment_close(struct kv_environment *environment);

/* Doubles the map if more than six tenths of it are in use, or in any case if `full` is set. No
 * transaction may be open. If the map cannot grow, the result is still OK, and the write that needs
 * the space fails. Returns NO_MEMORY if a failed resize has lost the old map too. */
enum conclave_code kv_environment_grow(struct kv_environment *environment, bool full) MUST_USE;

/* kv_environment_end returns the number of bytes in use. kv_environment_reserve_space reserves disk
 * space for `bytes` more. Errors: DISK_FULL, IO. */
uint64_t kv_environment_end(const struct kv_environment *environment);
enum conclave_code kv_environment_reserve_space(struct kv_environment *environment, uint64_t bytes)
    MUST_USE;

/* Returns true if the disk is full, after a commit has failed with EIO. If the disk becomes full
 * during a write, the write is truncated, which LMDB reports as EIO. */
bool kv_environment_is_full(struct kv_environment *environment);

/* Returns the code for an error of LMDB. */
enum conclave_code kv_environment_code(int error);

#endif
