/* Keeps a restore from opening a group that became private after the backup was saved. */
#ifndef CONCLAVE_RESTORE_READS_H
#define CONCLAVE_RESTORE_READS_H

#include "proof/audit/audit.h"
#include "shell/frame/cli.h"

/* Refuses a backup at whose end anybody may read, if a later backup of the same cluster sets
 * `reads` to members, or proposes to. Searches the files *.backup beside `backup`, which is an
 * absolute path, and in the directory `own_parts` (NULL: none). `audit` has replayed the backup.
 * Returns 0, or the exit status. */
[[nodiscard]] int restore_reads_check(struct cli *cli, struct audit *audit, const char *backup,
                                      const char *own_parts);

#endif
