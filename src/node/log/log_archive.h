/* Archive files: a range of log entries outside LMDB. All numbers are little-endian, with 8 bytes.
 *
 *   0 "conclave-archive"   16 version (1)   24 first index   32 last index   40 offset of the table
 *   48 XXH3-64 of bytes 0 to 47   56 the complete records (log_record.h), one after the other
 *   then the table: the offset of each record, and the end of the last one
 *
 * The table needs no checksum, because a record's own checksums show whether it belongs to the
 * index. Committed entries are equal on all nodes, and so are the archive files: one SHA-256 is
 * valid for all copies. A read opens the file, and reads two offsets and one record. Nothing is
 * cached, so memory use does not depend on the length of the log, and a file that was put back is
 * found at once.
 */
#ifndef LOG_LOG_ARCHIVE_H
#define LOG_LOG_ARCHIVE_H

#include "node/log/log.h"

#define LOG_ARCHIVE_PATH_BYTES 1024u

/* Writes the path of an archive file of the log in `directory`. Returns CONFIG if the path is too
 * long. */
enum conclave_code log_archive_path(const char *directory, const struct log_archive *archive,
                                    char path[LOG_ARCHIVE_PATH_BYTES]) MUST_USE;

/* Writes the entries from archive->first to archive->last to a new file, and sets the hash. The
 * file is written under a temporary name, synced and renamed. An existing file with its name is
 * replaced, because its contents must be the same. Errors: IO, DISK_FULL, and those of reading. */
enum conclave_code log_archive_write(struct log *log, const char *path, struct log_archive *archive)
    MUST_USE;

/* Reads the record of an entry. The caller frees `*bytes` by memory_free. Errors: ARCHIVED if the
 * file is missing; CORRUPT if the file holds another archive, or the entry's record is damaged; IO;
 * NO_MEMORY. */
enum conclave_code log_archive_read(const char *path, const struct log_archive *archive,
                                    uint64_t index, uint8_t **bytes, size_t *size) MUST_USE;

#endif
