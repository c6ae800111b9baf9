/* The log store: entries by index, term and vote, and this node's identity. It has several backends
 * behind a table of functions: LMDB, memory, and the journal in front of LMDB. Those on a disk sync
 * every write.
 *
 * Entries have consecutive indexes from 1. They are never removed from the front. Every stored
 * value has a version and a checksum (XXH3-64), which every read verifies. So damage is always
 * reported as CORRUPT.
 *
 * log_append may run on its own thread, one call at a time. A concurrent log_read sees the log as
 * it was before the append. The caller must not change the entries until log_append returns.
 *
 * The data of old entries may be moved to archive files (log_archive.h). Their headers stay in the
 * log, and reads find the data in the file. ARCHIVED means that the file is missing. Nothing is
 * lost then: once the file is back, reads succeed again.
 *
 * Errors: NO_MEMORY; DISK_FULL; IO (a failed write or sync: the node must stop, never retry);
 * CORRUPT; NOT_FOUND. After a failed write none of its data is stored. After DISK_FULL the same
 * write, with the same entries, may be repeated. Appends leave some disk space free, so that terms
 * and votes can still be written on a full disk.
 */
#ifndef LOG_LOG_H
#define LOG_LOG_H

#include <conclave/codes.h>
#include <inttypes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"
#include "common/base/tree_walk.h"

/* Types of entries. The values are stored, and are those of libraft (consensus maps them). */
enum log_entry_type {
    LOG_ENTRY_COMMAND = 1,
    LOG_ENTRY_BARRIER = 2,
    LOG_ENTRY_CONFIGURATION = 3
};

struct log_entry {
    uint64_t term;
    enum log_entry_type type;
    struct slice data; /* may be empty */
};

/* Archives: ranges of entries whose data was moved to a file. */
#define LOG_ARCHIVE_HASH_BYTES 32u
/* Number of entries at the start of the log that are never archived, because every start of the
 * node reads them. */
#define LOG_ARCHIVE_KEEPS 2u
#define LOG_ARCHIVE_NAME  "archive/%020" PRIu64 "-%020" PRIu64 /* path in the data directory */
struct log_archive {
    uint64_t first, last;
    uint64_t keep; /* index of one more entry that is never archived; 0: none */
    uint8_t sha256[LOG_ARCHIVE_HASH_BYTES]; /* hash of the whole archive file */
};

struct log_vote {
    uint64_t term;
    uint64_t voted_for; /* node id, or 0 */
};

#define LOG_IDENTITY_BYTES 256u

struct log;

/* Called by log_read for each entry in order. The slice is valid only during the call. A result
 * other than OK ends the reading, and log_read returns it. The function may read the log, but not
 * write it. */
typedef enum conclave_code (*log_read_entry)(void *context, uint64_t index,
                                             const struct log_entry *entry);

/* Disk space: the size up to which the log can grow without a larger map, and the used part. */
struct log_usage {
    uint64_t map_bytes, used_bytes;
};

struct log_operations {
    uint64_t (*last_index)(struct log *log);
    enum conclave_code (*append)(struct log *log, uint64_t first_index,
                                 const struct log_entry *entries, size_t entry_count);
    enum conclave_code (*read)(struct log *log, uint64_t first_index, uint64_t last_index,
                               log_read_entry callback, void *context);
    enum conclave_code (*read_header)(struct log *log, uint64_t index, uint64_t *term,
                                      enum log_entry_type *type);
    enum conclave_code (*repair)(struct log *log, uint64_t index, const struct log_entry *entry);
    enum conclave_code (*archive)(struct log *log, const struct log_archive *archive);
    enum conclave_code (*archive_of)(struct log *log, uint64_t index, struct log_archive *archive);
    void (*note_committed)(struct log *log, uint64_t index);
    uint64_t (*committed)(struct log *log);
    enum conclave_code (*save_vote)(struct log *log, struct log_vote vote);
    enum conclave_code (*load_vote)(struct log *log, struct log_vote *vote);
    enum conclave_code (*save_identity)(struct log *log, struct slice identity);
    enum conclave_code (*load_identity)(struct log *log, uint8_t *identity, size_t *identity_size);
    void (*usage)(struct log *log, struct log_usage *usage); /* NULL: not on a disk */
    bool (*full)(struct log *log);                           /* NULL: never full */
    enum conclave_code (*check_trees)(struct log *log, struct tree_place *place,
                                      uint64_t *bytes); /* NULL: not on a disk */
    void (*close)(struct log *log);
};

struct log {
    const struct log_operations *operations;
};

/* Returns the index of the last durable entry, or 0 if the log is empty. */
static inline uint64_t log_last_index(struct log *log)
{
    return log->operations->last_index(log);
}

/* Removes all entries from `first_index` on, and stores the given entries there, in one durable
 * transaction. `first_index` is between 1 and log_last_index + 1, and `entry_count` at least 1. */
static inline MUST_USE enum conclave_code log_append(struct log *log, uint64_t first_index,
                                                     const struct log_entry *entries,
                                                     size_t entry_count)
{
    ASSERT(first_index >= 1 && entries != NULL && entry_count >= 1);
    return log->operations->append(log, first_index, entries, entry_count);
}

/* Reads the entries from `first_index` to `last_index`, inclusive, in order. Returns NOT_FOUND at
 * the first missing entry, after reading those before it. */
static inline MUST_USE enum conclave_code log_read(struct log *log, uint64_t first_index,
                                                   uint64_t last_index, log_read_entry callback,
                                                   void *context)
{
    ASSERT(first_index >= 1 && first_index <= last_index);
    return log->operations->read(log, first_index, last_index, callback, context);
}

/* Reads the term and the type of an entry. Verifies its header, but not its data. Errors:
 * NOT_FOUND, CORRUPT. */
static inline MUST_USE enum conclave_code log_read_header(struct log *log, uint64_t index,
                                                          uint64_t *term, enum log_entry_type *type)
{
    return log->operations->read_header(log, index, term, type);
}

/* Replaces the damaged data of an entry, durably. `entry` must be the entry that was stored: its
 * term, type, size and checksum are compared with the stored header. Returns CORRUPT if the header
 * is damaged too or does not match; NOT_FOUND; errors of a write. */
static inline MUST_USE enum conclave_code log_repair(struct log *log, uint64_t index,
                                                     const struct log_entry *entry)
{
    ASSERT(index >= 1 && entry != NULL);
    return log->operations->repair(log, index, entry);
}

/* Moves the data of command entries to an existing archive file (log_archive_write). Each entry is
 * compared with the file, and then only its header stays in the log. After a failure the entries
 * moved so far stay archived, and another call moves the rest. Nobody else may use the log
 * meanwhile. Errors: CORRUPT if the file or the log is damaged, or the file belongs to another log;
 * NOT_FOUND if the file or an entry is missing; errors of a write. */
static inline MUST_USE enum conclave_code log_archive(struct log *log,
                                                      const struct log_archive *archive)
{
    ASSERT(log->operations->archive != NULL && archive->first >= 1 &&
           archive->first <= archive->last);
    return log->operations->archive(log, archive);
}

/* Finds the archive with the data of an entry. Returns NOT_FOUND if the entry is not archived. */
static inline MUST_USE enum conclave_code log_archive_of(struct log *log, uint64_t index,
                                                         struct log_archive *archive)
{
    if (log->operations->archive_of == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    return log->operations->archive_of(log, index, archive);
}

/* Records that everything up to `index` is committed: stored on a majority, and never replaced. The
 * index becomes durable only with a later write, at the latest when a vote is saved. So after the
 * log is opened again, log_committed may return a lower index. It returns 0 if the last write was
 * made by an older release, which does not store the index. */
static inline void log_note_committed(struct log *log, uint64_t index)
{
    log->operations->note_committed(log, index);
}

static inline uint64_t log_committed(struct log *log)
{
    return log->operations->committed(log);
}

/* Saves the term and vote durably. log_load_vote returns {0, 0} for a new log. */
static inline MUST_USE enum conclave_code log_save_vote(struct log *log, struct log_vote vote)
{
    return log->operations->save_vote(log, vote);
}

static inline MUST_USE enum conclave_code log_load_vote(struct log *log, struct log_vote *vote)
{
    return log->operations->load_vote(log, vote);
}

/* Saves the identity of this disk durably: at most LOG_IDENTITY_BYTES bytes of any content.
 * log_load_identity returns NOT_FOUND if none was saved. */
static inline MUST_USE enum conclave_code log_save_identity(struct log *log, struct slice identity)
{
    ASSERT(identity.size > 0 && identity.size <= LOG_IDENTITY_BYTES);
    return log->operations->save_identity(log, identity);
}

static inline MUST_USE enum conclave_code log_load_identity(struct log *log,
                                                            uint8_t identity[LOG_IDENTITY_BYTES],
                                                            size_t *identity_size)
{
    return log->operations->load_identity(log, identity, identity_size);
}

/* Any thread may call this. */
static inline void log_usage(struct log *log, struct log_usage *usage)
{
    *usage = (struct log_usage){0};
    if (log->operations->usage != NULL) {
        log->operations->usage(log, usage);
    }
}

/* Returns true if there was no disk space for the last entries, even if the append itself
 * succeeded. Any thread may call this. */
static inline bool log_full(struct log *log)
{
    return log->operations->full != NULL && log->operations->full(log);
}

/* Checks the next part of the log's B-trees for damage, from `place` on, like tree_walk_part. Only
 * one thread may call this. */
static inline MUST_USE enum conclave_code log_check_trees(struct log *log, struct tree_place *place,
                                                          uint64_t *bytes)
{
    *bytes = 0;
    if (log->operations->check_trees == NULL) {
        return CONCLAVE_NOT_FOUND;
    }
    return log->operations->check_trees(log, place, bytes);
}

static inline void log_close(struct log *log)
{
    if (log != NULL) {
        log->operations->close(log);
    }
}

#endif
