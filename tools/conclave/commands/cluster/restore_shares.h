/* Collects the key shares of open sealed polls from the backups of several hosts
 * (shared/hidden/key_shares.h). */
#ifndef CONCLAVE_RESTORE_SHARES_H
#define CONCLAVE_RESTORE_SHARES_H

#include "commands/proof/backup_access.h"

struct restore_shares {
    struct answer backups; /* paths of the backups whose private parts are searched */
    bool refuses_loss;     /* too few shares are an error, and not only a warning */
    struct answer found;   /* the result: a set of valid shares */
};

/* Decrypts with cli->key, and keeps the shares that fit the log which `audit` has replayed. Says
 * which polls have too few. Returns 0, or the exit status. */
[[nodiscard]] int restore_shares_collect(struct cli *cli, struct audit *audit,
                                         const struct backup_access *access,
                                         struct restore_shares *shares);

#endif
