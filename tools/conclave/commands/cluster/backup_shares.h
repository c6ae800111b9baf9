/* Fetches a host's key shares for its backup (shared/hidden/key_shares.h). `survey` is the result
 * of key_shares_survey at the backup's end. */
#ifndef CONCLAVE_BACKUP_SHARES_H
#define CONCLAVE_BACKUP_SHARES_H

#include "shell/frame/cli.h"

/* Returns whether the backup of the host whose reader key this command has needs key shares. */
bool backup_shares_are_due(struct cli *cli, struct answer survey);

/* Sets `parcels` to an array with the parcel of each trustee that this backup is for. Waits until
 * the trustees have replayed the backup's `leaves`. Returns NULL, or the problem. */
[[nodiscard]] const char *backup_shares_fetch(struct cli *cli, struct answer survey,
                                              uint64_t leaves, struct answer *parcels);

#endif
