/* The LMDB backend of log.h.
 *
 * The happy path is: an append reserves space in the map and on the disk -> deletes the entries
 * that it replaces -> puts the records at the end of the tree -> commits, which syncs. A read
 * renews a spare transaction and verifies each record. The failure modes are:
 * - A full map. Nothing was written yet, so the map is doubled and the write repeated.
 * - A full disk. This is checked before anything is written, because LMDB cannot tell a truncated
 *   write from a failed one.
 * - A failed write or sync. Every later write then fails with IO, because after a failed sync the
 *   contents of the disk are unknown.
 * - Damage. The records' checksums detect it. LMDB's own checks detect some of it too.
 *
 * In a node, appends reach a journal first (log_journal.h), which moves them here in large groups
 * (log_lmdb_drain). Votes are written here at once.
 *
 * Functions that return `int` return 0, or an error of LMDB or of errno.
 */
#include <conclave/limits.h>
#include <errno.h>
#include <stdatomic.h>

#include "common/base/memory.h"
#include "node/log/log_lmdb_internal.h"

#define GROW_TRIES 64u /* most attempts at a write; each doubles the map, so 64 always suffice */

/* Upper limits for the space of records in the tree. Small records may leave half of a page empty,
 * and a record larger than half a page has its own pages. TREE_EXTRA_BYTES is for the other changes
 * of a transaction. */
#define RECORD_SMALL_BYTES 1536u
#define RECORD_EXTRA_BYTES 64u
#define PAGE_BYTES_MAX     4096u
#define TREE_EXTRA_BYTES   ((uint64_t)256 * 1024)

static const struct slice vote_key = {(const uint8_t *)LOG_LMDB_VOTE_KEY, 4};
static const struct slice identity_key = {(const uint8_t *)LOG_LMDB_IDENTITY_KEY, 8};
static const struct slice mark_key = {(const uint8_t *)LOG_LMDB_MARK_KEY, 7};

static struct log_lmdb *lmdb_of(struct log *log)
{
    ASSERT(log != NULL && log->operations == &log_lmdb_operations);
    return (struct log_lmdb *)log;
}

static uint64_t lmdb_last_index(struct log *log)
{
    return atomic_load(&lmdb_of(log)->last_index);
}

static void lmdb_note_committed(struct log *log, uint64_t index)
{
    struct log_lmdb *lmdb = lmdb_of(log);
    if (index > atomic_load(&lmdb->committed)) {
        atomic_store(&lmdb->committed, index);
    }
}

static uint64_t lmdb_committed(struct log *log)
{
    return atomic_load(&lmdb_of(log)->committed);
}

/* LMDB allocates memory by itself, so tests let these two calls fail in its place. */
static int begin_transaction(struct log_lmdb *lmdb, unsigned flags, MDB_txn **txn)
{
    if (memory_fault_next()) {
        return ENOMEM;
    }
    return mdb_txn_begin(lmdb->environment.env, NULL, flags, txn);
}

static int put(MDB_txn *txn, MDB_dbi database, MDB_val key, MDB_val *value, unsigned flags)
{
    if (memory_fault_next()) {
        return ENOMEM;
    }
    return mdb_put(txn, database, &key, value, flags);
}

/* --- Writing --- */

/* The disk space to reserve before a write. If `bytes` is 0, nothing is reserved, and the write may
 * use the space kept for votes (LIMIT_DISK_RESERVE_BYTES). */
struct write_room {
    uint64_t bytes;
    /* the log is being opened: may use the space kept for votes if the disk is full */
    bool opening;
};

static uint64_t disk_space_of_record(uint64_t record_bytes)
{
    if (record_bytes <= RECORD_SMALL_BYTES) {
        return 2 * (record_bytes + RECORD_EXTRA_BYTES);
    }
    return record_bytes + PAGE_BYTES_MAX + 2ull * RECORD_EXTRA_BYTES;
}

/* Reserves disk space. Called within the transaction, so that there is no other writer. */
static int reserve_space(struct log_lmdb *lmdb, const struct write_room *room)
{
    if (room->bytes == 0) {
        return 0; /* a vote must be saved even on a full disk, or no leader could be elected */
    }
    struct log_environment *environment = &lmdb->environment;
    enum conclave_code code =
        log_environment_reserve_space(environment, room->bytes + LIMIT_DISK_RESERVE_BYTES);
    if (code == CONCLAVE_DISK_FULL && room->opening) {
        code = log_environment_reserve_space(environment, room->bytes);
    }
    if (code == CONCLAVE_DISK_FULL) {
        return ENOSPC;
    }
    if (code != CONCLAVE_OK) {
        return EIO;
    }
    return 0;
}

int log_lmdb_put_record(MDB_txn *txn, MDB_dbi database, MDB_val key, uint64_t index,
                        const struct log_record *record, unsigned flags)
{
    /* MDB_RESERVE returns the place in the page, which saves a copy of the record. */
    MDB_val place = {.mv_size = LOG_RECORD_HEAD_BYTES + record->data.size};
    TRY(put(txn, database, key, &place, flags | MDB_RESERVE));
    uint8_t *bytes = place.mv_data;
    log_record_write_head(bytes, index, record);
    if (record->data.size > 0) {
        memcpy(bytes + LOG_RECORD_HEAD_BYTES, record->data.data, record->data.size);
    }
    return 0;
}

int log_lmdb_put_commit(struct log_lmdb *lmdb, MDB_txn *txn)
{
    uint8_t data[LOG_RECORD_COMMIT_BYTES];
    log_record_pack_commit(data, mdb_txn_id(txn));
    struct log_record record = {.type = LOG_RECORD_COMMIT,
                                .term = atomic_load(&lmdb->committed),
                                .data = slice_of(data, sizeof data)};
    return log_lmdb_put_record(txn, lmdb->root, log_lmdb_val(slice_of_text(LOG_LMDB_COMMIT_KEY)), 0,
                               &record, 0);
}

/* Returns true if the disk has failed, or may have. Damage that a write has found does not count,
 * because nothing was written then.
 *
 * Nor does a full disk. If a commit fails because the disk is full after all, the previous tree is
 * unchanged, and the next commit writes all its pages again. So it may be repeated. If the meta
 * page was written only in part, LMDB rejects every further transaction, and the next one then
 * marks the log as failed. */
static bool is_disk_failure(int rv)
{
    return rv != 0 && rv != ENOMEM && log_environment_code(rv) != CONCLAVE_DISK_FULL &&
           log_environment_code(rv) != CONCLAVE_CORRUPT;
}

static int fill_transaction(struct log_lmdb *lmdb, MDB_txn *txn, log_lmdb_work work,
                            const void *context, const struct write_room *room)
{
    TRY(reserve_space(lmdb, room));
    TRY(work(lmdb, txn, context));
    return log_lmdb_put_commit(lmdb, txn);
}

/* Tries a write once. A failure of the disk poisons the log: a later sync could report success
 * although the kernel has dropped the pages of this one. */
static int try_write(struct log_lmdb *lmdb, log_lmdb_work work, const void *context,
                     const struct write_room *room)
{
    MDB_txn *txn;
    TRY(begin_transaction(lmdb, 0, &txn));
    /* Check again, because the writer that this one has waited for may have failed. */
    if (atomic_load(&lmdb->poisoned)) {
        mdb_txn_abort(txn);
        return EIO;
    }
    int rv = fill_transaction(lmdb, txn, work, context, room);
    if (rv == 0) {
        rv = log_environment_commit(&lmdb->environment, txn);
    } else {
        mdb_txn_abort(txn);
    }
    if (is_disk_failure(rv)) {
        atomic_store(&lmdb->poisoned, true);
    }
    return rv;
}

/* Runs `work` in one durable transaction. Repeats it with a larger map while the map is full. */
static enum conclave_code run_write(struct log_lmdb *lmdb, log_lmdb_work work, const void *context,
                                    const struct write_room *room)
{
    int rv = 0;
    for (unsigned i = 0; i < GROW_TRIES; i++) {
        if (atomic_load(&lmdb->poisoned)) {
            return CONCLAVE_IO;
        }
        TRY(log_environment_grow(&lmdb->environment, rv == MDB_MAP_FULL));
        TRY(log_environment_enter(&lmdb->environment));
        rv = try_write(lmdb, work, context, room);
        log_environment_leave(&lmdb->environment);
        if (rv != MDB_MAP_FULL) {
            break;
        }
    }
    if (rv == MDB_NOTFOUND) {
        return CONCLAVE_CORRUPT; /* a write looks up only keys that must exist */
    }
    return log_environment_code(rv);
}

/* Writes entries. Records whether there was disk space. */
static enum conclave_code run_entries(struct log_lmdb *lmdb, log_lmdb_work work,
                                      const void *context, const struct write_room *room)
{
    enum conclave_code code = run_write(lmdb, work, context, room);
    if (code == CONCLAVE_OK || code == CONCLAVE_DISK_FULL) {
        atomic_store(&lmdb->full, code == CONCLAVE_DISK_FULL);
    }
    return code;
}

enum conclave_code log_lmdb_write(struct log_lmdb *lmdb, log_lmdb_work work, const void *context,
                                  uint64_t bytes)
{
    const struct write_room room = {.bytes = TREE_EXTRA_BYTES + 4u * bytes};
    return run_write(lmdb, work, context, &room);
}

struct append {
    uint64_t first_index;
    uint64_t last_index; /* last index of the log before this append */
    const struct log_entry *entries;
    size_t entry_count;
};

/* Deletes entries from the end, so that an interrupted deletion never leaves a gap. */
static int drop_entries(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t first_index,
                        uint64_t last_index)
{
    ASSERT(first_index >= 1 && first_index <= last_index + 1);
    uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES];
    for (uint64_t index = last_index; index >= first_index; index--) {
        MDB_val key = log_lmdb_index_key(index, bytes);
        int rv = mdb_del(txn, lmdb->entries, &key, NULL);
        if (rv == MDB_NOTFOUND) {
            return MDB_CORRUPTED;
        }
        TRY(rv);
    }
    return 0;
}

static int append_work(struct log_lmdb *lmdb, MDB_txn *txn, const void *context)
{
    const struct append *append = context;
    uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES];
    TRY(drop_entries(lmdb, txn, append->first_index, append->last_index));
    for (size_t i = 0; i < append->entry_count; i++) {
        const struct log_entry *entry = &append->entries[i];
        struct log_record record = {
            .type = (uint8_t)entry->type, .term = entry->term, .data = entry->data};
        ASSERT(log_record_is_entry_type(record.type));
        uint64_t index = append->first_index + i;
        TRY(log_lmdb_put_record(txn, lmdb->entries, log_lmdb_index_key(index, bytes), index,
                                &record, MDB_APPEND));
    }
    return 0;
}

static enum conclave_code lmdb_append(struct log *log, uint64_t first_index,
                                      const struct log_entry *entries, size_t entry_count)
{
    struct log_lmdb *lmdb = lmdb_of(log);
    struct append append = {
        .first_index = first_index,
        .last_index = atomic_load(&lmdb->last_index),
        .entries = entries,
        .entry_count = entry_count,
    };
    ASSERT(first_index <= append.last_index + 1);
    ASSERT(entry_count <= UINT64_MAX - first_index);
    struct write_room room = {.bytes = TREE_EXTRA_BYTES};
    for (size_t i = 0; i < entry_count; i++) {
        room.bytes += disk_space_of_record(LOG_RECORD_HEAD_BYTES + entries[i].data.size);
    }
    TRY(run_entries(lmdb, append_work, &append, &room));
    /* Only now, because other threads take every entry up to this index for durable. */
    atomic_store(&lmdb->last_index, first_index + entry_count - 1);
    return CONCLAVE_OK;
}

struct repair {
    uint64_t index;
    const struct log_entry *entry;
};

static int repair_work(struct log_lmdb *lmdb, MDB_txn *txn, const void *context)
{
    const struct repair *repair = context;
    const struct log_entry *entry = repair->entry;
    uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES];
    MDB_val key = log_lmdb_index_key(repair->index, bytes);
    MDB_val found;
    TRY(mdb_get(txn, lmdb->entries, &key, &found));
    /* The copy comes from another node, so the stored header must confirm it. */
    struct slice stored = slice_of(found.mv_data, found.mv_size);
    if (log_record_check_origin(stored, repair->index, entry) != CONCLAVE_OK) {
        return MDB_CORRUPTED;
    }
    struct log_record record = {
        .type = (uint8_t)entry->type, .term = entry->term, .data = entry->data};
    return log_lmdb_put_record(txn, lmdb->entries, key, repair->index, &record, 0);
}

static enum conclave_code lmdb_repair(struct log *log, uint64_t index,
                                      const struct log_entry *entry)
{
    struct log_lmdb *lmdb = lmdb_of(log);
    if (index > atomic_load(&lmdb->last_index)) {
        return CONCLAVE_NOT_FOUND;
    }
    const struct repair repair = {.index = index, .entry = entry};
    const struct write_room room = {
        .bytes = TREE_EXTRA_BYTES + disk_space_of_record(LOG_RECORD_HEAD_BYTES + entry->data.size)};
    return run_write(lmdb, repair_work, &repair, &room);
}

static const struct write_room from_reserve = {.bytes = 0};

struct save {
    struct slice key;
    struct log_record record;
};

static int save_work(struct log_lmdb *lmdb, MDB_txn *txn, const void *context)
{
    const struct save *save = context;
    return log_lmdb_put_record(txn, lmdb->meta, log_lmdb_val(save->key), 0, &save->record, 0);
}

static enum conclave_code lmdb_save_vote(struct log *log, struct log_vote vote)
{
    uint8_t data[LOG_RECORD_VOTE_BYTES];
    log_record_pack_vote(data, vote);
    struct save save = {
        .key = vote_key,
        .record = {.type = LOG_RECORD_VOTE, .data = slice_of(data, sizeof data)},
    };
    return run_write(lmdb_of(log), save_work, &save, &from_reserve);
}

static enum conclave_code lmdb_save_identity(struct log *log, struct slice identity)
{
    struct save save = {
        .key = identity_key,
        .record = {.type = LOG_RECORD_IDENTITY, .data = identity},
    };
    return run_write(lmdb_of(log), save_work, &save, &from_reserve);
}

/* --- Moving entries from the journal --- */

struct drain {
    uint64_t first_index;
    uint64_t last_index; /* last index of the log before this transaction */
    const struct slice *records;
    size_t record_count;
    const struct log_mark *mark;
};

/* Stores the journal's records as they are, with their checksums. The mark says how far the journal
 * has been moved. It is in the same transaction, so no crash can separate the two. */
static int drain_work(struct log_lmdb *lmdb, MDB_txn *txn, const void *context)
{
    const struct drain *drain = context;
    uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES];
    if (drain->record_count > 0) {
        TRY(drop_entries(lmdb, txn, drain->first_index, drain->last_index));
    }
    for (size_t i = 0; i < drain->record_count; i++) {
        MDB_val key = log_lmdb_index_key(drain->first_index + i, bytes);
        MDB_val value = log_lmdb_val(drain->records[i]);
        TRY(put(txn, lmdb->entries, key, &value, MDB_APPEND));
    }
    uint8_t data[LOG_RECORD_MARK_BYTES];
    log_record_pack_mark(data, drain->mark);
    struct log_record record = {.type = LOG_RECORD_MARK, .data = slice_of(data, sizeof data)};
    return log_lmdb_put_record(txn, lmdb->meta, log_lmdb_val(mark_key), 0, &record, 0);
}

enum conclave_code log_lmdb_drain(struct log *log, uint64_t first_index,
                                  const struct slice *records, size_t record_count,
                                  const struct log_mark *mark, bool opening)
{
    struct log_lmdb *lmdb = lmdb_of(log);
    struct drain drain = {
        .first_index = first_index,
        .last_index = atomic_load(&lmdb->last_index),
        .records = records,
        .record_count = record_count,
        .mark = mark,
    };
    /* A round without entries may overlap a direct append that shortens the log. */
    ASSERT(first_index >= 1 && (record_count == 0 || first_index <= drain.last_index + 1));
    ASSERT(mark != NULL && (records != NULL || record_count == 0));
    struct write_room room = {.opening = opening};
    if (record_count > 0) {
        room.bytes = TREE_EXTRA_BYTES;
    }
    for (size_t i = 0; i < record_count; i++) {
        room.bytes += disk_space_of_record(records[i].size);
    }
    TRY(run_entries(lmdb, drain_work, &drain, &room));
    if (record_count > 0) {
        atomic_store(&lmdb->last_index, first_index + record_count - 1);
    }
    return CONCLAVE_OK;
}

static bool lmdb_full(struct log *log)
{
    return atomic_load(&lmdb_of(log)->full);
}

bool log_lmdb_poisoned(struct log *log)
{
    return atomic_load(&lmdb_of(log)->poisoned);
}

/* --- Reading --- */

enum conclave_code log_lmdb_begin_read(struct log_lmdb *lmdb, MDB_txn **txn)
{
    TRY(log_environment_enter(&lmdb->environment));
    /* Renewing a finished transaction saves its allocation. Taking it out of `spare` keeps other
     * threads from using it too. */
    MDB_txn *begun = atomic_exchange(&lmdb->spare, NULL);
    if (begun != NULL && mdb_txn_renew(begun) != 0) {
        mdb_txn_abort(begun);
        begun = NULL;
    }
    if (begun == NULL) {
        int rv = begin_transaction(lmdb, MDB_RDONLY, &begun);
        if (rv != 0) {
            log_environment_leave(&lmdb->environment);
            return log_environment_code(rv);
        }
    }
    *txn = begun;
    return CONCLAVE_OK;
}

/* Ends a read. Keeps the transaction for reuse, unless it found damage, because LMDB rejects its
 * later calls. */
void log_lmdb_end_read(struct log_lmdb *lmdb, MDB_txn *txn, enum conclave_code code)
{
    MDB_txn *none = NULL;
    bool kept = false;
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND || code == CONCLAVE_ARCHIVED) {
        mdb_txn_reset(txn);
        kept = atomic_compare_exchange_strong(&lmdb->spare, &none, txn);
    }
    if (!kept) {
        mdb_txn_abort(txn);
    }
    log_environment_leave(&lmdb->environment);
}

/* Finds the stored bytes of a key. Does not verify them: in a damaged page even their size may be
 * wrong, so log_record.h checks it before the data is read. */
static enum conclave_code find(MDB_txn *txn, MDB_dbi database, MDB_val key, struct slice *stored)
{
    MDB_val found;
    int rv = mdb_get(txn, database, &key, &found);
    if (rv != 0) {
        return log_environment_code(rv);
    }
    *stored = slice_of(found.mv_data, found.mv_size);
    return CONCLAVE_OK;
}

/* Finds an entry. Indexes are consecutive, so a missing entry before a later one means damage. */
static enum conclave_code find_entry(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t index,
                                     struct slice *stored)
{
    uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES];
    enum conclave_code code = find(txn, lmdb->entries, log_lmdb_index_key(index, bytes), stored);
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    MDB_stat entries;
    int rv = mdb_stat(txn, lmdb->entries, &entries);
    if (rv != 0) {
        return log_environment_code(rv);
    }
    if (index >= 1 && index <= entries.ms_entries) {
        return CONCLAVE_CORRUPT;
    }
    return CONCLAVE_NOT_FOUND;
}

/* Verifies one entry, and passes it to `callback`. */
static enum conclave_code read_entry(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t index,
                                     log_read_entry callback, void *context)
{
    struct slice stored;
    struct log_entry entry;
    TRY(find_entry(lmdb, txn, index, &stored));
    enum conclave_code code = log_record_read_entry(stored, index, &entry);
    if (code == CONCLAVE_ARCHIVED) {
        return log_lmdb_read_archived(lmdb, txn, index, stored, callback, context);
    }
    TRY(code);
    return callback(context, index, &entry);
}

static enum conclave_code lmdb_read(struct log *log, uint64_t first_index, uint64_t last_index,
                                    log_read_entry callback, void *context)
{
    ASSERT(callback != NULL);
    struct log_lmdb *lmdb = lmdb_of(log);
    MDB_txn *txn;
    TRY(log_lmdb_begin_read(lmdb, &txn));
    enum conclave_code code = CONCLAVE_OK;
    for (uint64_t index = first_index; code == CONCLAVE_OK && index <= last_index; index++) {
        code = read_entry(lmdb, txn, index, callback, context);
    }
    log_lmdb_end_read(lmdb, txn, code);
    return code;
}

static enum conclave_code read_header(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t index,
                                      uint64_t *term, enum log_entry_type *type)
{
    struct slice stored;
    struct log_record record;
    TRY(find_entry(lmdb, txn, index, &stored));
    TRY(log_record_read_head(stored, index, &record));
    if (!log_record_is_entry_type(record.type)) {
        return CONCLAVE_CORRUPT;
    }
    *term = record.term;
    *type = (enum log_entry_type)record.type;
    return CONCLAVE_OK;
}

static enum conclave_code lmdb_read_header(struct log *log, uint64_t index, uint64_t *term,
                                           enum log_entry_type *type)
{
    ASSERT(term != NULL && type != NULL);
    struct log_lmdb *lmdb = lmdb_of(log);
    MDB_txn *txn;
    TRY(log_lmdb_begin_read(lmdb, &txn));
    enum conclave_code code = read_header(lmdb, txn, index, term, type);
    log_lmdb_end_read(lmdb, txn, code);
    return code;
}

/* Copies the value of a key of `meta`: at most `size_max` bytes, with the given type. */
static enum conclave_code load(struct log_lmdb *lmdb, struct slice key, uint8_t type, uint8_t *data,
                               size_t size_max, size_t *size)
{
    MDB_txn *txn;
    struct slice stored;
    struct log_record record;
    TRY(log_lmdb_begin_read(lmdb, &txn));
    enum conclave_code code = find(txn, lmdb->meta, log_lmdb_val(key), &stored);
    if (code != CONCLAVE_OK) {
        goto end_read;
    }
    code = log_record_read(stored, 0, &record);
    if (code != CONCLAVE_OK) {
        goto end_read;
    }
    if (record.type != type || record.data.size > size_max) {
        code = CONCLAVE_CORRUPT;
        goto end_read;
    }
    memcpy(data, record.data.data, record.data.size);
    *size = record.data.size;
end_read:
    log_lmdb_end_read(lmdb, txn, code);
    return code;
}

static enum conclave_code lmdb_load_vote(struct log *log, struct log_vote *vote)
{
    ASSERT(vote != NULL);
    uint8_t data[LOG_RECORD_VOTE_BYTES];
    size_t size;
    enum conclave_code code =
        load(lmdb_of(log), vote_key, LOG_RECORD_VOTE, data, sizeof data, &size);
    if (code == CONCLAVE_NOT_FOUND) {
        *vote = (struct log_vote){0};
        return CONCLAVE_OK;
    }
    TRY(code);
    if (size != sizeof data) {
        return CONCLAVE_CORRUPT;
    }
    *vote = log_record_unpack_vote(data);
    return CONCLAVE_OK;
}

static enum conclave_code lmdb_load_identity(struct log *log, uint8_t *identity,
                                             size_t *identity_size)
{
    ASSERT(identity != NULL && identity_size != NULL);
    return load(lmdb_of(log), identity_key, LOG_RECORD_IDENTITY, identity, LOG_IDENTITY_BYTES,
                identity_size);
}

enum conclave_code log_lmdb_load_mark(struct log *log, struct log_mark *mark)
{
    ASSERT(mark != NULL);
    uint8_t data[LOG_RECORD_MARK_BYTES];
    size_t size;
    TRY(load(lmdb_of(log), mark_key, LOG_RECORD_MARK, data, sizeof data, &size));
    if (size != sizeof data) {
        return CONCLAVE_CORRUPT;
    }
    *mark = log_record_unpack_mark(data);
    return CONCLAVE_OK;
}

/* --- Closing --- */

static void lmdb_usage(struct log *log, struct log_usage *usage)
{
    struct log_environment *environment = &lmdb_of(log)->environment;
    MDB_envinfo info;
    if (log_environment_enter(environment) != CONCLAVE_OK) {
        return; /* there is no map any more: report zeros */
    }
    int rv = mdb_env_info(environment->env, &info);
    ASSERT(rv == 0);
    usage->map_bytes = info.me_mapsize;
    usage->used_bytes = (info.me_last_pgno + 1) * environment->page_bytes;
    log_environment_leave(environment);
}

static void lmdb_close(struct log *log)
{
    struct log_lmdb *lmdb = lmdb_of(log);
    MDB_txn *spare = atomic_exchange(&lmdb->spare, NULL);
    if (spare != NULL) {
        mdb_txn_abort(spare);
    }
    log_environment_close(&lmdb->environment);
    memory_free(lmdb);
}

const struct log_operations log_lmdb_operations = {
    .last_index = lmdb_last_index,
    .append = lmdb_append,
    .read = lmdb_read,
    .read_header = lmdb_read_header,
    .repair = lmdb_repair,
    .archive = log_lmdb_archive,
    .archive_of = log_lmdb_archive_of,
    .note_committed = lmdb_note_committed,
    .committed = lmdb_committed,
    .save_vote = lmdb_save_vote,
    .load_vote = lmdb_load_vote,
    .save_identity = lmdb_save_identity,
    .load_identity = lmdb_load_identity,
    .usage = lmdb_usage,
    .full = lmdb_full,
    .check_trees = log_lmdb_check_trees,
    .close = lmdb_close,
};
