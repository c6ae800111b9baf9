/* The steps that --restore adds to `conclave host found`.
 *
 * The file `restored` in the host's home has the checksum of the backup. It tells a repeated
 * command from a second restore, which the node's data stands in the way of.
 *
 * The functions return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_RESTORING_H
#define CONCLAVE_HOST_RESTORING_H

#include "commands/cluster/init.h"
#include "shared/hosts/host.h"

/* Sets `backup` to a local path for the newest backup that --restore names, and `all` as
 * offsite_fetch does. Sets `is_repeated` if the host was restored from that backup already. Fails
 * if the node has any other data. */
int host_restore_fetch(struct cli *cli, const struct host *host, const char **backup,
                       struct answer *all, bool *is_repeated) MUST_USE;

/* Signs the genesis as restore_sign does, and gives the private part to the host's mailer. The
 * host's trustee gets the key shares in `all`. */
int host_restore_sign(struct cli *cli, struct host *host, const char *backup, struct answer all,
                      struct init *init) MUST_USE;

/* Calls `work` with cli->client acting for the member who restores. A recovery code signs no other
 * commands, so it adds a device key for that time, which is never stored. */
int host_restore_act(struct cli *cli, host_work *work, void *context) MUST_USE;

/* Moves an earlier incremental backup aside, because that may belong to another cluster. */
int host_keep_former_backup(struct cli *cli, const struct host *host) MUST_USE;

#endif
