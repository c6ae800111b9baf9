/* The LMDB environment of a log: its lock, growth of the map, and error codes.
 *
 * Every transaction must be between log_environment_enter and log_environment_leave. The map is
 * only resized while no transaction is open.
 */
#ifndef LOG_LOG_ENVIRONMENT_H
#define LOG_LOG_ENVIRONMENT_H

#include <conclave/codes.h>
#include <lmdb.h>
#include <pthread.h>

#include "common/base/file_space.h"

struct log_environment {
    MDB_env *env;
    size_t page_bytes;
    int lock_file;             /* open and locked by flock */
    pthread_rwlock_t map_lock; /* read lock: transactions; write lock: growth */
    bool map_lost;             /* resizing has failed, so LMDB has no memory map any more */
    /* Disk space reserved for the data file. Used only within a write transaction. */
    struct file_space space;
};

/* Opens or creates a directory for `database_count` databases. Errors are those of
 * log_lmdb_open. */
enum conclave_code log_environment_open(struct log_environment *environment, const char *directory,
                                        size_t map_bytes, unsigned database_count) MUST_USE;
void log_environment_close(struct log_environment *environment);

/* log_environment_enter returns NO_MEMORY, without entering, if there is no map any more. A thread
 * may nest the calls. */
enum conclave_code log_environment_enter(struct log_environment *environment) MUST_USE;
void log_environment_leave(struct log_environment *environment);

/* Doubles the map if more than six tenths of it are in use, or in any case if `full` is set. Do not
 * call it within a transaction. Errors: DISK_FULL if the map cannot grow; NO_MEMORY if no map is
 * left. */
enum conclave_code log_environment_grow(struct log_environment *environment, bool full) MUST_USE;

/* Reserves disk space so that the data file can grow by `bytes` beyond its used part. Call it only
 * within a write transaction. Errors: DISK_FULL, IO. */
enum conclave_code log_environment_reserve_space(struct log_environment *environment,
                                                 uint64_t bytes) MUST_USE;

/* Commits, and returns LMDB's result. If writing the meta page fails, restores the page's former
 * contents. LMDB itself restores only the page's transaction number, so the page would look like a
 * newer one whose number is damaged. */
int log_environment_commit(struct log_environment *environment, MDB_txn *txn);

/* Returns the code for an error of LMDB. */
enum conclave_code log_environment_code(int error);

#endif
