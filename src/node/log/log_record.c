/* Encodes and verifies stored records. */
#include "node/log/log_record.h"

#include <xxhash.h>

#include "common/base/mutant.h"
#include "node/log/little_endian.h"

#define RECORD_VERSION      1u
#define RECORD_COVERED_SIZE 24u /* bytes of the header covered by its checksum */
#define FLAG_ARCHIVED       1u

bool log_record_is_entry_type(uint8_t type)
{
    return type == LOG_ENTRY_COMMAND || type == LOG_ENTRY_BARRIER ||
           type == LOG_ENTRY_CONFIGURATION;
}

void log_record_write_head(uint8_t head[LOG_RECORD_HEAD_BYTES], uint64_t index,
                           const struct log_record *record)
{
    ASSERT(head != NULL && record != NULL);
    ASSERT(record->data.size <= LOG_RECORD_DATA_MAX);
    head[0] = RECORD_VERSION;
    head[1] = record->type;
    head[2] = 0;
    head[3] = 0;
    for (unsigned i = 0; i < 4; i++) {
        head[4 + i] = (uint8_t)(record->data.size >> (8 * i));
    }
    store_le64(head + 8, record->term);
    store_le64(head + 16, XXH3_64bits(record->data.data, record->data.size));
    store_le64(head + 24, XXH3_64bits_withSeed(head, RECORD_COVERED_SIZE, index));
}

void log_record_archive_head(uint8_t head[LOG_RECORD_HEAD_BYTES], uint64_t index)
{
    ASSERT(head != NULL && head[1] == LOG_ENTRY_COMMAND && load_le(head + 4, 4) > 0);
    head[2] = FLAG_ARCHIVED;
    store_le64(head + 24, XXH3_64bits_withSeed(head, RECORD_COVERED_SIZE, index));
}

/* Returns true if the stored size matches the header. */
static bool size_fits(struct slice stored)
{
    uint64_t size = load_le(stored.data + 4, 4);
    switch (stored.data[2]) {
    case 0:
        return size == stored.size - LOG_RECORD_HEAD_BYTES;
    case FLAG_ARCHIVED:
        return stored.size == LOG_RECORD_HEAD_BYTES && size > 0 &&
               stored.data[1] == LOG_ENTRY_COMMAND;
    default:
        return false;
    }
}

enum conclave_code log_record_read_head(struct slice stored, uint64_t index,
                                        struct log_record *record)
{
    ASSERT(record != NULL);
    if (stored.size < LOG_RECORD_HEAD_BYTES || stored.data[0] != RECORD_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    uint64_t checksum = load_le(stored.data + 24, 8);
    /* Read the data size only from a valid header. */
    if (checksum != XXH3_64bits_withSeed(stored.data, RECORD_COVERED_SIZE, index) ||
        !size_fits(stored)) {
        return CONCLAVE_CORRUPT;
    }
    *record = (struct log_record){
        .type = stored.data[1],
        .term = load_le(stored.data + 8, 8),
        .data = slice_of(stored.data + LOG_RECORD_HEAD_BYTES, stored.size - LOG_RECORD_HEAD_BYTES),
        .archived = stored.data[2] == FLAG_ARCHIVED,
        .data_size = (uint32_t)load_le(stored.data + 4, 4),
    };
    return CONCLAVE_OK;
}

enum conclave_code log_record_read(struct slice stored, uint64_t index, struct log_record *record)
{
    TRY(log_record_read_head(stored, index, record));
    if (record->archived) {
        return CONCLAVE_ARCHIVED;
    }
    uint64_t checksum = load_le(stored.data + 16, 8);
    bool valid = MUTANT(checksum_ignored) ||
                 checksum == XXH3_64bits(record->data.data, record->data.size);
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code log_record_read_entry(struct slice stored, uint64_t index,
                                         struct log_entry *entry)
{
    ASSERT(entry != NULL);
    struct log_record record;
    TRY(log_record_read(stored, index, &record));
    if (!log_record_is_entry_type(record.type)) {
        return CONCLAVE_CORRUPT;
    }
    *entry = (struct log_entry){
        .term = record.term, .type = (enum log_entry_type)record.type, .data = record.data};
    return CONCLAVE_OK;
}

enum conclave_code log_record_check_origin(struct slice stored, uint64_t index,
                                           const struct log_entry *entry)
{
    ASSERT(entry != NULL);
    struct log_record record;
    TRY(log_record_read_head(stored, index, &record));
    bool same = record.type == (uint8_t)entry->type && record.term == entry->term &&
                record.data_size == entry->data.size &&
                load_le(stored.data + 16, 8) == XXH3_64bits(entry->data.data, entry->data.size);
    return same ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

void log_record_pack_vote(uint8_t data[LOG_RECORD_VOTE_BYTES], struct log_vote vote)
{
    store_le64(data, vote.term);
    store_le64(data + 8, vote.voted_for);
}

struct log_vote log_record_unpack_vote(const uint8_t data[LOG_RECORD_VOTE_BYTES])
{
    return (struct log_vote){.term = load_le(data, 8), .voted_for = load_le(data + 8, 8)};
}

void log_record_pack_commit(uint8_t data[LOG_RECORD_COMMIT_BYTES], uint64_t commit)
{
    store_le64(data, commit);
}

uint64_t log_record_unpack_commit(const uint8_t data[LOG_RECORD_COMMIT_BYTES])
{
    return load_le(data, 8);
}

void log_record_pack_mark(uint8_t data[LOG_RECORD_MARK_BYTES], const struct log_mark *mark)
{
    store_le64(data, mark->journal_id);
    store_le64(data + 8, mark->sequence);
    store_le64(data + 16, mark->offset);
    data[24] = mark->open ? 1 : 0;
}

struct log_mark log_record_unpack_mark(const uint8_t data[LOG_RECORD_MARK_BYTES])
{
    return (struct log_mark){.journal_id = load_le(data, 8),
                             .sequence = load_le(data + 8, 8),
                             .offset = load_le(data + 16, 8),
                             .open = data[24] != 0};
}
