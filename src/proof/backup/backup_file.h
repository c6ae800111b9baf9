/* Backup files: the lines of an export, and a last line with the SHA-256 of all bytes before it:
 * {"schema":"conclave.sha256.v1","bytes":"<number>","sha256":"<hexadecimal>"}, in exactly this
 * form. docs/reference/RECORD.md, "Backups", is the contract. */
#ifndef BACKUP_BACKUP_FILE_H
#define BACKUP_BACKUP_FILE_H

#include <conclave/codes.h>
#include <sodium.h>
#include <stdint.h>
#include <stdio.h>

#include "common/base/assert.h"
#include "common/base/sha256.h"
#include "common/codec/envelope.h"

#define BACKUP_HEAD_SCHEMA     "conclave.backup.v1"
#define BACKUP_PART_SCHEMA     "conclave.backup.part.v1"
#define BACKUP_CHECKSUM_SCHEMA "conclave.sha256.v1"
#define BACKUP_SHA256_BYTES    32u

/* --- Checksum --- */

struct backup_hash {
    struct sha256_stream stream;
    uint64_t bytes;
    uint8_t digest[BACKUP_SHA256_BYTES]; /* set by backup_hash_line */
};
void backup_hash_begin(struct backup_hash *hash);
void backup_hash_add(struct backup_hash *hash, const void *bytes, size_t size);

/* Ends the hash, and writes the backup's checksum line, with its newline and a NUL. */
#define BACKUP_CHECKSUM_LINE_BYTES 160u
void backup_hash_line(struct backup_hash *hash, char line[BACKUP_CHECKSUM_LINE_BYTES]);

/* Frees a hash that may not have been ended. */
void backup_hash_close(struct backup_hash *hash);

/* --- Files --- */

/* Appends the checksum line to a completely written file, and syncs it. Errors: IO, with errno
 * set. */
enum conclave_code backup_file_seal(FILE *file) MUST_USE;

/* Checks the form of a backup file and its checksum. Sets `sha256` to the checksum, unless it is
 * NULL. Errors, with `error` set: NOT_FOUND and IO (with errno set); BAD_VERSION if this program
 * does not support the backup's version; BAD_REQUEST if it is not a backup; NOT_PROVEN if it is
 * truncated or damaged. */
enum conclave_code backup_file_check(const char *path, uint8_t sha256[BACKUP_SHA256_BYTES],
                                     struct codec_error *error) MUST_USE;

/* Like backup_file_check, for a file whose first line has another schema. */
enum conclave_code backup_file_check_as(const char *path, const char *schema,
                                        uint8_t sha256[BACKUP_SHA256_BYTES],
                                        struct codec_error *error) MUST_USE;

#endif
