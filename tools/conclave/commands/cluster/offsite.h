/* Copies incremental backups to a remote of rclone, and fetches the best one back.
 *
 * Each directory of parts, a chain, has a folder CLUSTER-ID of its own below the remote. No part
 * there is ever replaced or deleted. A folder is an ordinary backup with one more file,
 * OFFSITE_LABEL. That file is written last, and describes the last complete copy, so that a restore
 * can choose a chain before it downloads any. Nobody signs it, so the replay must confirm it. */
#ifndef CONCLAVE_OFFSITE_H
#define CONCLAVE_OFFSITE_H

#include "commands/cluster/rclone.h"
#include "proof/audit/audit.h"
#include "proof/backup/backup_parts.h"

#define OFFSITE_LABEL "chain.json"
/* In a mailer's directory: the setting of rclone.h, and the time at which it was `given`. */
#define OFFSITE_SETTING "offsite.json"

#define OFFSITE_CONFIG_OPTION                                                         \
    {                                                                                 \
        .name = "rclone-config", .argument = "FILE",                                  \
        .help = "The file that defines the remote (default: that of `rclone config`)" \
    }

/* Returns the facts by which chains are compared: {origin, cluster, restores, time, to}. `origin`
 * is the id of the assembly's first cluster. */
struct answer offsite_facts(struct scope *scope, const struct audit_summary *summary);

/* Copies verified parts to the remote of --copy-to, or else to that of the assembly's setting, if
 * there is one. `private_ms` is the time of their private part, or 0 if they have no valid one. The
 * caller has locked their directory. Returns NULL if there is no remote, "" after a copy, or else
 * the problem. */
const char *offsite_copy(struct cli *cli, const struct backup_parts *parts,
                         const struct audit_summary *summary, uint64_t private_ms) MUST_USE;

/* Sets `backup` to a local copy of the newest backup among `sources`. Each of these texts names a
 * backup, a remote, one of its folders, or a download of these. Sets `all` to the local paths of
 * all the cluster's backups there, of which the others may have only their private parts. Honours
 * --cluster and --name. Downloads into directories that end with cli->scope. Returns 0, or the exit
 * status. */
int offsite_fetch(struct cli *cli, struct answer sources, const char **backup, struct answer *all)
    MUST_USE;

/* Like offsite_fetch, for the cluster and the remote of this host's assembly. */
int offsite_fetch_own(struct cli *cli, const char **backup, struct answer *all) MUST_USE;

#endif
