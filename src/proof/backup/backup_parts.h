/* Incremental backups: a directory of parts, 000001.backup and so on. Each part has the entries
 * since the part before, and that part's checksum. The file `latest` names the newest part, so that
 * the loss of that part is noticed. docs/reference/RECORD.md, "Incremental backups", is the
 * contract.
 *
 * A path names such a backup in two ways: the directory means all parts, and the file of a part
 * means the parts up to that one.
 *
 * These functions read only the first and the last lines of the parts. Errors, with `error` set:
 * NOT_PROVEN if a part is missing, damaged, out of order or from another backup; BAD_REQUEST if
 * there is no such backup; BAD_VERSION; IO. */
#ifndef BACKUP_BACKUP_PARTS_H
#define BACKUP_BACKUP_PARTS_H

#include <jansson.h>
#include <limits.h>

#include "proof/backup/backup_file.h"

#define BACKUP_PARTS_MAX    999999u
#define BACKUP_PART_NAME    "%06u.backup" /* for printf, with the part's number */
#define BACKUP_PARTS_LATEST "latest"

/* A sequence of consecutive parts, from the first one on. */
struct backup_parts {
    char directory[PATH_MAX - 32u]; /* leaves room for the names of its files */
    unsigned count;
    uint64_t entries, commands, decisions, size_bytes; /* totals over all parts */
    /* These fields describe the last part. */
    /* its first line, and its end line (conclave.end.v1) */
    json_t *head, *end;
    char sha256[2 * BACKUP_SHA256_BYTES + 1]; /* its checksum */
};

/* Returns true if `path` is a directory, or a file that begins as a part does. */
bool backup_is_incremental(const char *path);

/* Finds the parts that `path` names. The caller closes them, also after an error. */
enum conclave_code backup_parts_open(struct backup_parts *parts, const char *path,
                                     struct codec_error *error) MUST_USE;

/* Like backup_parts_open, for a directory to which a part will be added. It may have no parts yet,
 * and may lack the file `latest`. */
enum conclave_code backup_parts_continue(struct backup_parts *parts, const char *directory,
                                         struct codec_error *error) MUST_USE;

void backup_parts_close(struct backup_parts *parts);

/* Writes the path of a part. The first one has the number 1. */
void backup_parts_path(const struct backup_parts *parts, unsigned number, char path[PATH_MAX]);

/* Reads the index of the last log entry that the parts up to this one have. */
enum conclave_code backup_parts_last_index(const struct backup_parts *parts, unsigned number,
                                           uint64_t *index, struct codec_error *error) MUST_USE;

/* Finds the part with this checksum in a directory. Returns false if there is none. */
bool backup_parts_find(const char *directory, const uint8_t sha256[BACKUP_SHA256_BYTES],
                       char path[PATH_MAX]) MUST_USE;

/* Verifies the checksum of one part, which reads all its bytes. */
enum conclave_code backup_parts_check(const struct backup_parts *parts, unsigned number,
                                      struct codec_error *error) MUST_USE;

/* Writes `number` to the file `latest`. Returns false on failure, with errno set. */
bool backup_parts_write_latest(const struct backup_parts *parts, unsigned number) MUST_USE;

/* Removes the fields of a decision that later votes can change, such as `superseded_by`. Parts
 * leave them out, because a part is never rewritten and they would become outdated. */
void backup_parts_drop_links(json_t *decision);

#endif
