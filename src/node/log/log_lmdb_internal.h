/* Shared by log_lmdb.c (writing, reading), log_lmdb_archive.c, log_lmdb_trees.c and
 * log_lmdb_open.c. */
#ifndef LOG_LOG_LMDB_INTERNAL_H
#define LOG_LOG_LMDB_INTERNAL_H

#include <stdatomic.h>

#include "node/log/log_environment.h"
#include "node/log/log_lmdb.h"

#define LOG_LMDB_INDEX_KEY_BYTES 8u

struct log_lmdb {
    struct log base;
    struct log_environment environment;
    MDB_dbi entries; /* index, big-endian -> record */
    MDB_dbi meta;
    /* The unnamed database, with LMDB's list of the other two and the number of the commit. */
    MDB_dbi root;
    _Atomic uint64_t last_index;
    _Atomic uint64_t committed; /* value of log_note_committed */
    _Atomic bool poisoned;
    _Atomic bool full;        /* there was no disk space for the last entries */
    _Atomic(MDB_txn *) spare; /* a read transaction kept for reuse (mdb_txn_reset), or NULL */
};

extern const struct log_operations log_lmdb_operations;

/* Writes the index big-endian, so that LMDB's order is the numeric one. */
static inline MDB_val log_lmdb_index_key(uint64_t index, uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES])
{
    for (unsigned i = 0; i < LOG_LMDB_INDEX_KEY_BYTES; i++) {
        bytes[i] = (uint8_t)(index >> (8 * (LOG_LMDB_INDEX_KEY_BYTES - 1 - i)));
    }
    return (MDB_val){.mv_size = LOG_LMDB_INDEX_KEY_BYTES, .mv_data = bytes};
}

static inline MDB_val log_lmdb_val(struct slice slice)
{
    return (MDB_val){.mv_size = slice.size, .mv_data = (void *)(uintptr_t)slice.data};
}

/* Stores a record. Returns 0 or an error of LMDB. */
int log_lmdb_put_record(MDB_txn *txn, MDB_dbi database, MDB_val key, uint64_t index,
                        const struct log_record *record, unsigned flags);

/* Stores the number of this LMDB commit, and Raft's commit index as far as it is known. The number
 * shows when a damaged pointer has led LMDB to a valid page of an earlier commit. This needs no
 * extra page, because every commit writes the root. Returns 0 or an error of LMDB. */
int log_lmdb_put_commit(struct log_lmdb *lmdb, MDB_txn *txn);

/* The work of one write, within its transaction. It is repeated if the map had to grow. */
typedef int (*log_lmdb_work)(struct log_lmdb *lmdb, MDB_txn *txn, const void *context);

/* Runs `work` in one durable transaction, with disk space for `bytes` bytes of records. Errors are
 * those of a write. */
enum conclave_code log_lmdb_write(struct log_lmdb *lmdb, log_lmdb_work work, const void *context,
                                  uint64_t bytes) MUST_USE;

/* Begin and end a read transaction. `code` is the result of the read. */
enum conclave_code log_lmdb_begin_read(struct log_lmdb *lmdb, MDB_txn **txn) MUST_USE;
void log_lmdb_end_read(struct log_lmdb *lmdb, MDB_txn *txn, enum conclave_code code);

/* In log_lmdb_archive.c. log_lmdb_read_archived reads an entry whose archived header is `stored`.
 * The other two implement log_archive and log_archive_of. */
enum conclave_code log_lmdb_read_archived(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t index,
                                          struct slice stored, log_read_entry callback,
                                          void *context) MUST_USE;
enum conclave_code log_lmdb_archive(struct log *log, const struct log_archive *archive) MUST_USE;
enum conclave_code log_lmdb_archive_of(struct log *log, uint64_t index, struct log_archive *archive)
    MUST_USE;

/* In log_lmdb_trees.c. Implements log_check_trees. */
enum conclave_code log_lmdb_check_trees(struct log *log, struct tree_place *place, uint64_t *bytes)
    MUST_USE;

#define LOG_LMDB_COMMIT_KEY "commit" /* in the unnamed database */
/* Keys in `meta`. */
#define LOG_LMDB_VOTE_KEY     "vote"
#define LOG_LMDB_IDENTITY_KEY "identity"
#define LOG_LMDB_MARK_KEY     "journal"
#define LOG_LMDB_ARCHIVE_KEY  "archive" /* prefix of the keys of archives */

#endif
