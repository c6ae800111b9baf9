/* Reads a backup of either kind as the lines of one full backup.
 *
 * The parts of an incremental backup (backup_parts.h) become: the first line and the checkpoint of
 * the last part, the entries of all parts, their decisions, the proof of the last part, and an end
 * line and a checksum for these lines. */
#ifndef BACKUP_BACKUP_SOURCE_H
#define BACKUP_BACKUP_SOURCE_H

#include "proof/backup/backup_parts.h"
#include "common/json/bounds.h"

/* The limits of a line in a backup or an export. They follow from LIMIT_FRAME_BYTES: a line is the
 * JSON form of one MessagePack message, each value takes at least one byte of that message, and
 * each byte becomes at most six characters of JSON. */
#define BACKUP_LINE_BYTES_MAX   (32u * 1024u * 1024u)
#define BACKUP_LINE_VALUE_BYTES (8u * 1024u * 1024u)
#define BACKUP_LINE_VALUES_MAX  2000000u

#define BACKUP_LINE_TOO_LONG "this line is longer than any line of an export: the limit is 32 MiB"

/* Returns false with `problem` set if a line of JSON is past a limit of depth or of values. */
bool backup_line_check(struct slice line, char problem[BOUNDS_PROBLEM_BYTES]) MUST_USE;

struct backup_source {
    FILE *file;          /* cannot seek, and may have no descriptor; close it with fclose */
    uint64_t size_bytes; /* the backup's size on disk; 0: unknown */
    unsigned parts;      /* number of parts; 0: a full backup in a single file */
    char sha256[2 * BACKUP_SHA256_BYTES + 1]; /* the checksum of the last part */
    /* If set before the first read, the lines of so many parts are left out. */
    unsigned skipped;
    enum conclave_code failure; /* after a failed read: IO, or NOT_PROVEN for a damaged part */
    struct codec_error error;
};

/* Opens a backup, or any other file. `source` must stay in place until the file is closed. Errors,
 * with source->error set: NOT_FOUND, IO, NO_MEMORY, and those of backup_parts_open. */
enum conclave_code backup_source_open(struct backup_source *source, const char *path) MUST_USE;

/* Returns why reading has failed, for example because a part is damaged. Call it right after the
 * failure, because it uses errno. */
const char *backup_source_failure(const struct backup_source *source);

/* Like backup_file_check, for a full or an incremental backup. The checksum of an incremental
 * backup is that of its last part, which depends on all others. */
enum conclave_code backup_source_check(const char *path, uint8_t sha256[BACKUP_SHA256_BYTES],
                                       struct codec_error *error) MUST_USE;

/* Writes an absolute path that names the same backup, even if its directory gets further parts.
 * Returns false on failure. */
bool backup_source_pin(const char *path, char pinned[PATH_MAX]) MUST_USE;

#endif
