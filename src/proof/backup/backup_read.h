/* Reads the log entries of a backup, to create a log from them (docs/reference/RECORD.md,
 * "Backups"). Checks only the entries' form, not their proofs, because the caller passes the
 * checksum of a backup that was verified before. */
#ifndef BACKUP_BACKUP_READ_H
#define BACKUP_BACKUP_READ_H

#include "proof/backup/backup_file.h"

enum backup_entry_type {
    BACKUP_BATCH,
    BACKUP_BARRIER,
    BACKUP_CONFIGURATION
};

struct backup_entry {
    uint64_t index, term;
    enum backup_entry_type type;
    uint64_t time_ms;
    const struct slice *closes;
    uint32_t close_count;
    const struct slice *commands;
    uint32_t command_count;
    bool with_internal_commands; /* a batch of version 2 */
    const struct slice *internal_commands;
    uint32_t internal_count;
};

/* Called for each entry, in the order of the file. Slices are valid only during the call. A result
 * other than OK ends the reading; `error` must then be set. */
typedef enum conclave_code (*backup_on_entry)(void *context, const struct backup_entry *entry,
                                              struct codec_error *error);

/* Reads a backup. First verifies the checksum of the whole file, and compares it with `sha256`. For
 * an incremental backup, reads the parts up to the one with this checksum. Errors: NOT_PROVEN if
 * the checksums differ; those of backup_source_check; BAD_REQUEST for an invalid line; NO_MEMORY;
 * the result of `on_entry`. */
enum conclave_code backup_read(const char *path, const uint8_t sha256[BACKUP_SHA256_BYTES],
                               backup_on_entry on_entry, void *context, struct codec_error *error)
    MUST_USE;

#endif
