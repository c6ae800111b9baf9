/* The format of the journal's file. Pure functions. All numbers are little-endian.
 *
 * The file consists of blocks of 4,096 bytes. The first block identifies the file. The others hold
 * frames. An append writes one frame, which fills whole blocks. Frames have consecutive sequence
 * numbers. A frame is divided into sectors of 512 bytes, the unit that a disk writes atomically:
 *
 *   0 sequence of the frame (8)   8 payload (496)
 *   504 XXH3-64 of bytes 0 to 503, seeded with the file's id plus the sector's number in the file
 *
 * So each sector shows whether it belongs to this frame, to an earlier one, or is damaged. That
 * distinguishes a frame interrupted by a crash (some sectors belong to earlier frames or were never
 * written) from a damaged one. The concatenated payloads of a frame's sectors are
 *
 *   0 version (1)   1 three zero bytes   4 number of entries (4)   8 size of all this (8)
 *   16 index of the first entry (8)      24 the entries as records (log_record.h), one by one
 *
 * and zeros to the end of the last block.
 */
#ifndef LOG_LOG_FRAME_H
#define LOG_LOG_FRAME_H

#include "node/log/log_record.h"

#define LOG_FRAME_BLOCK_BYTES   4096u
#define LOG_FRAME_SECTOR_BYTES  512u
#define LOG_FRAME_PAYLOAD_BYTES 496u /* in each sector */
#define LOG_FRAME_HEAD_BYTES    24u

/* The first block of a file. */
struct log_frame_file {
    uint64_t id;    /* random */
    uint64_t bytes; /* size of the whole file */
};
void log_frame_write_file(uint8_t block[LOG_FRAME_BLOCK_BYTES], const struct log_frame_file *file);
enum conclave_code log_frame_read_file(const uint8_t block[LOG_FRAME_BLOCK_BYTES],
                                       struct log_frame_file *file) MUST_USE;

/* Returns the size in the file of a frame whose records have `record_bytes` bytes. */
uint64_t log_frame_bytes(uint64_t record_bytes);

/* Builds a frame that will be written at `offset`. `frame` must have log_frame_bytes bytes. Call
 * log_frame_begin, then log_frame_add for every record in order, then log_frame_end. */
struct log_frame_writer {
    uint8_t *frame;
    uint64_t used; /* bytes of payload so far */
};
void log_frame_begin(struct log_frame_writer *writer, uint8_t *frame, uint64_t first_index,
                     uint32_t entry_count, uint64_t record_bytes);
void log_frame_add(struct log_frame_writer *writer, struct slice record);
void log_frame_end(struct log_frame_writer *writer, uint64_t id, uint64_t sequence,
                   uint64_t offset);

/* Marks a sector in the buffer as unreadable, after the disk has failed to read it. */
void log_frame_mark_unreadable(uint8_t sector[LOG_FRAME_SECTOR_BYTES]);

/* What log_frame_look finds at `offset`, where the frame with the number `sequence` is expected
 * next. Its argument `bytes` is the whole file. */
enum log_frame_state {
    LOG_FRAME_NONE, /* older data, or nothing */
    /* A crash interrupted the write: at least one sector still has older data, so the frame was
     * never acknowledged. Other sectors may be unreadable. A frame with unreadable sectors but no
     * older data counts as DAMAGED, because it may have been acknowledged. */
    LOG_FRAME_TORN,
    LOG_FRAME_WHOLE, /* complete, with `*frame_bytes` bytes */
    LOG_FRAME_DAMAGED
};
enum log_frame_state log_frame_look(struct slice bytes, uint64_t id, uint64_t offset,
                                    uint64_t sequence, uint64_t *frame_bytes);

/* Returns true if any valid sector of the file belongs to a frame after `sequence`. */
bool log_frame_any_after(struct slice bytes, uint64_t id, uint64_t sequence);

/* Reads a complete frame. Copies its payload to `payload`, which needs as many bytes as the frame.
 * `records` then has the concatenated records. Errors: CORRUPT. */
struct log_frame {
    uint64_t first_index;
    uint32_t entry_count;
    struct slice records;
};
enum conclave_code log_frame_read(struct slice frame_bytes, uint8_t *payload,
                                  struct log_frame *frame) MUST_USE;

/* Removes the next record from the front of `records`. Errors: CORRUPT. */
enum conclave_code log_frame_next(struct slice *records, struct slice *record) MUST_USE;

#endif
