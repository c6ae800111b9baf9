/* The LMDB backend of log.h: one environment in a directory, synced at every commit.
 *
 * Databases: `entries` (64-bit index, big-endian -> record) and `meta` (vote and identity, as
 * records). log_record.h has the format. The number of the last commit is stored beside them, to
 * detect a damaged pointer that leads to the B-tree of an earlier commit. The map is doubled before
 * a write if more than six tenths of it are in use, and when a write does not fit. Doubling waits
 * for readers on other threads.
 *
 * After a failed write or sync, every later write fails with IO until the log is opened again.
 * Reads still work. A full disk is not such a failure: disk space for entries is reserved before
 * they are written, and LIMIT_DISK_RESERVE_BYTES more are kept for terms, votes and identities.
 */
#ifndef LOG_LOG_LMDB_H
#define LOG_LOG_LMDB_H

#include "node/log/log_record.h"

/* Opens or creates `directory` (mode 0750); its parent must exist. An exclusive lock (flock on a
 * file in it) prevents a second opening by any process. Removes stale readers. `map_bytes` is the
 * initial size of the map, or 0 for the default. Errors: IO, NO_MEMORY, DISK_FULL, CORRUPT,
 * BUSY. */
enum conclave_code log_lmdb_open(const char *directory, size_t map_bytes, struct log **log)
    MUST_USE;

/* Stores entries from the journal (log_journal.h), together with the journal's mark, in one durable
 * transaction. Works like log_append, but takes the entries as encoded records. If `record_count`
 * is 0, only the mark is stored and no entry is removed. With `opening`, the write may use the disk
 * space reserved for votes. */
enum conclave_code log_lmdb_drain(struct log *log, uint64_t first_index,
                                  const struct slice *records, size_t record_count,
                                  const struct log_mark *mark, bool opening) MUST_USE;

/* Returns NOT_FOUND if the log never had a journal. */
enum conclave_code log_lmdb_load_mark(struct log *log, struct log_mark *mark) MUST_USE;

/* Returns true if a write has failed, so that every later one fails. */
bool log_lmdb_poisoned(struct log *log);

#endif
