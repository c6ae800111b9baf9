/* Moves entries of the LMDB log to an archive file, and reads them from there.
 *
 * The happy path is: record the archive in `meta` -> for a few entries per transaction, compare
 * each with the archive file, byte for byte, and replace it by its header, marked as archived. The
 * failure modes are: a file that is missing or differs, or a full disk (the entry stays, and the
 * move ends), and a crash (every entry is complete in the log or in the file; the next run moves
 * the others). A read finds the file through `meta`, and checks that the record belongs to the
 * stored header. */
#include <errno.h>

#include "common/base/memory.h"
#include "node/log/little_endian.h"
#include "node/log/log_archive.h"
#include "node/log/log_lmdb_internal.h"

#define CHUNK_ENTRIES 256u
/* key of an archive in `meta`: a prefix, then the last index big-endian, so that keys sort in log
 * order */
#define NOTE_KEY_BYTES 15u
#define NOTE_BYTES     48u /* its value: first index, last index, SHA-256 */

static void note_key(uint64_t last_index, uint8_t key[NOTE_KEY_BYTES])
{
    memcpy(key, LOG_LMDB_ARCHIVE_KEY, sizeof LOG_LMDB_ARCHIVE_KEY - 1);
    (void)log_lmdb_index_key(last_index, key + sizeof LOG_LMDB_ARCHIVE_KEY - 1);
}

static int put_note(struct log_lmdb *lmdb, MDB_txn *txn, const struct log_archive *archive)
{
    uint8_t key[NOTE_KEY_BYTES], data[NOTE_BYTES];
    note_key(archive->last, key);
    for (unsigned i = 0; i < 8; i++) {
        data[i] = (uint8_t)(archive->first >> (8 * i));
        data[8 + i] = (uint8_t)(archive->last >> (8 * i));
    }
    memcpy(data + 16, archive->sha256, sizeof archive->sha256);
    const struct log_record record = {.type = LOG_RECORD_ARCHIVE,
                                      .data = slice_of(data, sizeof data)};
    return log_lmdb_put_record(txn, lmdb->meta, (MDB_val){.mv_size = sizeof key, .mv_data = key}, 0,
                               &record, 0);
}

/* Finds the archive with the entry `index`: the first one that ends at `index` or later. */
static enum conclave_code find_note(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t index,
                                    struct log_archive *archive)
{
    uint8_t bytes[NOTE_KEY_BYTES];
    MDB_cursor *cursor;
    MDB_val value;
    struct log_record record;
    note_key(index, bytes);
    MDB_val key = {.mv_size = sizeof bytes, .mv_data = bytes};
    int rv = memory_fault_next() ? ENOMEM : mdb_cursor_open(txn, lmdb->meta, &cursor);
    if (rv != 0) {
        return log_environment_code(rv);
    }
    rv = mdb_cursor_get(cursor, &key, &value, MDB_SET_RANGE);
    enum conclave_code code = log_environment_code(rv);
    if (code == CONCLAVE_OK && (key.mv_size != NOTE_KEY_BYTES ||
                                memcmp(key.mv_data, bytes, sizeof LOG_LMDB_ARCHIVE_KEY - 1) != 0)) {
        code = CONCLAVE_NOT_FOUND;
    }
    if (code == CONCLAVE_OK) {
        code = log_record_read(slice_of(value.mv_data, value.mv_size), 0, &record);
    }
    mdb_cursor_close(cursor);
    TRY(code);
    if (record.type != LOG_RECORD_ARCHIVE || record.data.size != NOTE_BYTES) {
        return CONCLAVE_CORRUPT;
    }
    *archive = (struct log_archive){.first = load_le64(record.data.data),
                                    .last = load_le64(record.data.data + 8)};
    memcpy(archive->sha256, record.data.data + 16, sizeof archive->sha256);
    return archive->first <= index && index <= archive->last ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

static enum conclave_code read_file(struct log_lmdb *lmdb, const struct log_archive *archive,
                                    uint64_t index, uint8_t **bytes, size_t *size)
{
    char path[LOG_ARCHIVE_PATH_BYTES];
    const char *directory;
    int rv = mdb_env_get_path(lmdb->environment.env, &directory);
    ASSERT(rv == 0);
    TRY(log_archive_path(directory, archive, path));
    return log_archive_read(path, archive, index, bytes, size);
}

/* --- Reading --- */

enum conclave_code log_lmdb_read_archived(struct log_lmdb *lmdb, MDB_txn *txn, uint64_t index,
                                          struct slice stored, log_read_entry callback,
                                          void *context)
{
    struct log_archive archive;
    struct log_entry entry;
    uint8_t *bytes;
    size_t size;
    enum conclave_code code = find_note(lmdb, txn, index, &archive);
    if (code == CONCLAVE_NOT_FOUND) {
        return CONCLAVE_CORRUPT; /* the archive is recorded before any header is marked */
    }
    TRY(code);
    code = read_file(lmdb, &archive, index, &bytes, &size);
    if (code != CONCLAVE_OK) {
        /* An archive file that cannot be read counts as missing: it may be on another disk or
         * belong to another user. IO would mean that the node's own disk has failed. */
        return code == CONCLAVE_IO ? CONCLAVE_ARCHIVED : code;
    }
    code = log_record_read_entry(slice_of(bytes, size), index, &entry);
    if (code == CONCLAVE_OK) {
        code = log_record_check_origin(stored, index, &entry);
    }
    if (code == CONCLAVE_OK) {
        code = callback(context, index, &entry);
    }
    memory_free(bytes);
    return code;
}

enum conclave_code log_lmdb_archive_of(struct log *log, uint64_t index, struct log_archive *archive)
{
    struct log_lmdb *lmdb = (struct log_lmdb *)log;
    MDB_txn *txn;
    TRY(log_lmdb_begin_read(lmdb, &txn));
    enum conclave_code code = find_note(lmdb, txn, index, archive);
    log_lmdb_end_read(lmdb, txn, code);
    return code;
}

/* --- Moving --- */

struct moving {
    const struct log_archive *archive;
    uint64_t first, last; /* entries of this transaction */
    bool noted;
    enum conclave_code failed; /* a failure outside LMDB */
};

/* Compares a stored entry with the archive file. If they are equal, sets `moves`, and `head` to the
 * header that replaces the entry. */
static enum conclave_code compare(struct log_lmdb *lmdb, const struct log_archive *archive,
                                  uint64_t index, MDB_val found, uint8_t *head, bool *moves)
{
    struct slice stored = slice_of(found.mv_data, found.mv_size);
    struct log_record record;
    uint8_t *bytes;
    size_t size;
    *moves = false;
    enum conclave_code code = log_record_read(stored, index, &record);
    if (code == CONCLAVE_ARCHIVED ||
        (code == CONCLAVE_OK && (record.type != LOG_ENTRY_COMMAND || record.data.size == 0 ||
                                 index <= LOG_ARCHIVE_KEEPS || index == archive->keep))) {
        return CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        code = read_file(lmdb, archive, index, &bytes, &size);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_ARCHIVED ? CONCLAVE_NOT_FOUND : code;
    }
    *moves = slice_equal(slice_of(bytes, size), stored);
    memory_free(bytes);
    if (!*moves) {
        return CONCLAVE_CORRUPT;
    }
    memcpy(head, stored.data, LOG_RECORD_HEAD_BYTES);
    log_record_archive_head(head, index);
    return CONCLAVE_OK;
}

static int move_work(struct log_lmdb *lmdb, MDB_txn *txn, const void *context)
{
    struct moving *moving = *(struct moving *const *)context;
    int rv = moving->noted ? 0 : put_note(lmdb, txn, moving->archive);
    for (uint64_t index = moving->first; rv == 0 && index <= moving->last; index++) {
        uint8_t bytes[LOG_LMDB_INDEX_KEY_BYTES];
        uint8_t head[LOG_RECORD_HEAD_BYTES];
        bool moves;
        MDB_val key = log_lmdb_index_key(index, bytes);
        MDB_val value;
        rv = mdb_get(txn, lmdb->entries, &key, &value);
        if (rv != 0) {
            return rv;
        }
        moving->failed = compare(lmdb, moving->archive, index, value, head, &moves);
        if (moving->failed != CONCLAVE_OK) {
            /* Abort the transaction. The caller reads the reason from `failed`. */
            return moving->failed == CONCLAVE_NO_MEMORY ? ENOMEM : MDB_CORRUPTED;
        }
        if (moves) {
            value = (MDB_val){.mv_size = sizeof head, .mv_data = head};
            rv = memory_fault_next() ? ENOMEM : mdb_put(txn, lmdb->entries, &key, &value, 0);
        }
    }
    return rv;
}

enum conclave_code log_lmdb_archive(struct log *log, const struct log_archive *archive)
{
    struct log_lmdb *lmdb = (struct log_lmdb *)log;
    if (archive->last > atomic_load(&lmdb->last_index)) {
        return CONCLAVE_NOT_FOUND;
    }
    struct moving moving = {.archive = archive, .first = archive->first};
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK && moving.first <= archive->last) {
        const struct moving *given = &moving;
        uint64_t left = archive->last - moving.first;
        moving.last = moving.first + (left < CHUNK_ENTRIES ? left : CHUNK_ENTRIES - 1);
        moving.failed = CONCLAVE_OK;
        code = log_lmdb_write(lmdb, move_work, &given, CHUNK_ENTRIES * LOG_RECORD_HEAD_BYTES);
        code = moving.failed != CONCLAVE_OK ? moving.failed : code;
        moving.noted = true;
        moving.first = moving.last + 1;
    }
    return code;
}
