/* The stored form of an entry, the vote and the identity: a header of 32 bytes, then the data. All
 * numbers are little-endian.
 *
 *   0 version (1)   1 type   2 flags   3 zero   4 data size   8 term   16 XXH3-64 of the data
 *   24 XXH3-64 of bytes 0 to 23, seeded with the index
 *
 * Flag 1: archived. Only the header is stored. The data, with that size and checksum, is in an
 * archive file (log_archive.h). Only non-empty command entries are archived.
 *
 * The header's checksum covers that of the data. So a record with a wrong index, term, type or data
 * is detected, and the term can be trusted without reading the data.
 */
#ifndef LOG_LOG_RECORD_H
#define LOG_LOG_RECORD_H

#include "node/log/log.h"

#define LOG_RECORD_HEAD_BYTES 32u
#define LOG_RECORD_DATA_MAX   (UINT32_MAX - LOG_RECORD_HEAD_BYTES)

/* Types of the records that are not entries (see enum log_entry_type). Their index is 0. */
enum log_record_type {
    LOG_RECORD_VOTE = 16,
    LOG_RECORD_IDENTITY = 17,
    LOG_RECORD_COMMIT = 18,
    LOG_RECORD_MARK = 19,
    LOG_RECORD_ARCHIVE = 20
};

#define LOG_RECORD_VOTE_BYTES   16u
#define LOG_RECORD_COMMIT_BYTES 8u

struct log_record {
    uint8_t type;
    uint64_t term;
    struct slice data;  /* points into the stored bytes */
    bool archived;      /* set by reading: the data is not stored here */
    uint32_t data_size; /* size of the data, also if archived */
};

/* Writes the header of a record. The data must follow it. */
void log_record_write_head(uint8_t head[LOG_RECORD_HEAD_BYTES], uint64_t index,
                           const struct log_record *record);

/* Changes the header of an entry into that of an archived one. */
void log_record_archive_head(uint8_t head[LOG_RECORD_HEAD_BYTES], uint64_t index);

/* Read and verify a stored record. log_record_read_head does not verify the data. Errors: CORRUPT.
 * log_record_read also returns ARCHIVED if only a valid header is stored. */
enum conclave_code log_record_read(struct slice stored, uint64_t index, struct log_record *record)
    MUST_USE;
enum conclave_code log_record_read_head(struct slice stored, uint64_t index,
                                        struct log_record *record) MUST_USE;

/* Like log_record_read_head, for an entry. Returns CORRUPT also if the type is not that of an
 * entry. */
enum conclave_code log_record_read_entry(struct slice stored, uint64_t index,
                                         struct log_entry *entry) MUST_USE;

/* Checks that `entry` is the one from which the stored record was made. The stored data may be
 * damaged, but the header must be valid. Returns OK or CORRUPT. */
enum conclave_code log_record_check_origin(struct slice stored, uint64_t index,
                                           const struct log_entry *entry) MUST_USE;

void log_record_pack_vote(uint8_t data[LOG_RECORD_VOTE_BYTES], struct log_vote vote);
struct log_vote log_record_unpack_vote(const uint8_t data[LOG_RECORD_VOTE_BYTES]);

/* Encode and decode the data of a LOG_RECORD_COMMIT: the number of the LMDB commit. The term field
 * of its header holds Raft's commit index. Older releases write 0 there, and ignore the field. */
void log_record_pack_commit(uint8_t data[LOG_RECORD_COMMIT_BYTES], uint64_t commit);
uint64_t log_record_unpack_commit(const uint8_t data[LOG_RECORD_COMMIT_BYTES]);

/* The journal's mark, stored in LMDB. It says which frames have been moved to LMDB. */
struct log_mark {
    uint64_t journal_id;
    uint64_t sequence; /* sequence number of the first frame that is not in LMDB */
    uint64_t offset; /* offset of that frame in the journal's file, even if it is not written yet */
    bool open;       /* the journal may have frames that LMDB lacks, so its file must exist */
};
#define LOG_RECORD_MARK_BYTES 25u
void log_record_pack_mark(uint8_t data[LOG_RECORD_MARK_BYTES], const struct log_mark *mark);
struct log_mark log_record_unpack_mark(const uint8_t data[LOG_RECORD_MARK_BYTES]);

/* Returns true if the number is in enum log_entry_type. */
bool log_record_is_entry_type(uint8_t type);

#endif
