/* The steps of `conclave restore` for other commands. The functions return 0, or the exit status.
 * `records` gets the private part (services/mailer/records.h). It is missing, after a warning, if
 * the backup has none for the signer. */
#ifndef CONCLAVE_RESTORE_H
#define CONCLAVE_RESTORE_H

#include "commands/cluster/init.h"
#include "commands/cluster/restore_shares.h"

#define RESTORE_CODE_OPTION                                                                       \
    {                                                                                             \
        .name = "code", .help = "Use a recovery code, from standard input, instead of a key file" \
    }

#define RESTORE_DESPITE_OPTION                                                          \
    {                                                                                   \
        .name = "despite-entry", .argument = "INDEX",                                   \
        .help = "Go on although the auditor's second opinion differs at this log entry" \
    }

/* Reads the recovery code or the key file into cli->key, unless that is done. For a code, only the
 * following functions set cli->author. */
int restore_load_signer(struct cli *cli) MUST_USE;

/* Verifies the backup, makes the keys of the nodes in `init`, and signs its command. Writes no
 * other file. `own_parts` is the directory of the host's own backups (restore_reads.h). */
int restore_sign(struct cli *cli, const char *backup, const char *own_parts, struct init *init,
                 struct answer *records, struct restore_shares *shares) MUST_USE;

/* Makes the same checks, but signs and writes nothing. */
int restore_rehearse(struct cli *cli, const char *backup, struct audit_summary *summary,
                     struct backup_access *access, struct answer *records,
                     struct restore_shares *shares) MUST_USE;

#endif
