/* Finds out who could restore a verified backup, and who could read its private part. */
#ifndef CONCLAVE_BACKUP_ACCESS_H
#define CONCLAVE_BACKUP_ACCESS_H

#include "proof/audit/audit.h"
#include "proof/backup/backup_private.h"
#include "shell/frame/cli.h"

enum private_state {
    PRIVATE_MISSING,
    PRIVATE_DAMAGED,  /* or unreadable, or not signed by a host of the backup's cluster */
    PRIVATE_OUTDATED, /* valid, but saved with another part than the backup's last */
    PRIVATE_VALID
};

/* cli->scope owns everything. */
struct backup_access {
    /* The items of cluster.restorers. Each also has the flags `code`, if one of its keys is a
     * recovery code, and `private`, if one can decrypt. */
    struct answer restorers;
    const char *new_operators; /* ids of those whose role gets its power only by a restore */
    bool has_mail;
    bool shows_names;     /* only at a terminal, because a service's output goes into a journal */
    struct answer sealed; /* the result of key_shares_survey */
    enum private_state state;
    const char *path;           /* of the private part; NULL: the backup is one file */
    bool is_read;               /* false if the file is too large, or cannot be opened */
    const char *damage;         /* with PRIVATE_DAMAGED: what is wrong with that file */
    struct backup_private part; /* from PRIVATE_OUTDATED on */
};

/* Returns whether the assembly sends mail, so that its backups need a private part. `cluster` is
 * the answer of cluster.get. CONCLAVE_HAS_MAIL stands for a relay that only the mailers know. */
bool backup_access_has_mail(struct answer cluster);

/* `audit` has replayed the backup at `path`. Returns 0 or the exit status. */
int backup_access_read(struct cli *cli, struct audit *audit, const char *path,
                       struct backup_access *access) MUST_USE;

/* Names the restorers, or the first of many, with their kinds of keys. */
const char *backup_access_names(const struct backup_access *access, bool must_decrypt);

/* Prints the lines of `backup verify`, or adds its fields to `result` unless that is NULL. Warns if
 * the backup is not enough for a restore. */
void backup_access_print(struct cli *cli, const struct backup_access *access, json_t *result);

#endif
