/* The journal's file. It has a fixed size, is filled with zeros when it is created, and later only
 * overwritten, so that a write changes no metadata of the file system. It is opened with O_DSYNC,
 * and with O_DIRECT if the file system supports it: a write is then one command to the disk.
 * Otherwise (tmpfs, FUSE) writes go through the page cache. In both cases a write is durable when
 * it returns. */
#ifndef LOG_LOG_JOURNAL_FILE_H
#define LOG_LOG_JOURNAL_FILE_H

#include "node/log/log_frame.h"

#define LOG_JOURNAL_FILE_NAME "journal"

struct log_journal_file {
    int descriptor;
    bool direct;
    struct log_frame_file head;
};

/* Creates the file with `bytes` bytes (whole blocks) and this id. Replaces an existing one. Errors:
 * IO, DISK_FULL. */
enum conclave_code log_journal_file_make(const char *directory, uint64_t bytes, uint64_t id)
    MUST_USE;

/* Opens the file. With `buffered`, never uses O_DIRECT. Errors: NOT_FOUND; CORRUPT if it is not a
 * journal, or truncated; IO. */
enum conclave_code log_journal_file_open(struct log_journal_file *file, const char *directory,
                                         bool buffered) MUST_USE;
void log_journal_file_close(struct log_journal_file *file);

/* Reads the whole file. `bytes` must have head.bytes bytes. Marks sectors that the disk cannot read
 * (log_frame_mark_unreadable). Returns IO if no sector can be read: the disk is missing, and may
 * come back. */
enum conclave_code log_journal_file_read(const struct log_journal_file *file, const char *directory,
                                         uint8_t *bytes) MUST_USE;

/* Overwrites whole blocks, durably. `data` must be aligned to LOG_FRAME_BLOCK_BYTES. After a
 * failure the contents of these blocks are unknown. Errors: IO, DISK_FULL. */
enum conclave_code log_journal_file_write(const struct log_journal_file *file, const uint8_t *data,
                                          size_t size, uint64_t offset) MUST_USE;

#endif
