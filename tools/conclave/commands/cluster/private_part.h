/* Saves the mailers' records as the private part of a backup, and gets them back. */
#ifndef CONCLAVE_PRIVATE_PART_H
#define CONCLAVE_PRIVATE_PART_H

#include "commands/proof/backup_access.h"

/* Replaces the private part in the directory of the parts. `part` has its cluster, checksum and
 * time, and `restorers` are those at the backup's end. A failure is only a warning and leaves the
 * old file, so that the log is still verified and copied. Returns whether the file was written. */
bool private_part_save(struct cli *cli, const char *directory, struct backup_private *part,
                       struct answer restorers, bool has_mail);

/* Returns whether a verified backup should have a current private part, and has none. */
bool private_part_is_lacking(const struct cli *cli, const struct backup_access *access);

/* Decrypts the records with cli->key. If there are none for this key, warns of what is lacking, and
 * leaves `records` missing. Returns 0, or the exit status if the file is damaged. */
int private_part_open(struct cli *cli, const struct backup_access *access, struct answer *records)
    MUST_USE;

#endif
