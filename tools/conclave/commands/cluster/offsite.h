/* Copies incremental backups to a remote of rclone, encrypted, and fetches the best one back.
 *
 * Each directory of parts, a chain, has a folder of its own below the remote. No part there is ever
 * replaced or deleted. A folder has:
 *
 *     OFFSITE_KEY_SEALED  the folder's key, sealed to the restorers (offsite_key.h)
 *     OFFSITE_DATA        an ordinary backup and its OFFSITE_LABEL, encrypted by rclone's `crypt`
 *     OFFSITE_LABEL       only the offsite_facts of that label, not encrypted
 *
 * The labels are written last, and describe the last complete copy, so that a restore can choose a
 * chain before it downloads any. The outer one lets a restore notice a newer folder that it cannot
 * open. Nobody signs a label, so the replay must confirm it.
 *
 * A folder of 1.1.0 is a plain backup with its whole label. */
#ifndef CONCLAVE_OFFSITE_H
#define CONCLAVE_OFFSITE_H

#include "commands/cluster/rclone.h"
#include "commands/proof/backup_access.h"
#include "proof/audit/audit.h"
#include "proof/backup/backup_parts.h"

#define OFFSITE_LABEL "chain.json"
#define OFFSITE_DATA  "data"
/* In a mailer's directory: the setting of rclone.h, and the time at which it was `given`. */
#define OFFSITE_SETTING "offsite.json"

#define OFFSITE_PLAIN_ADVICE                                                                    \
    "the store can read the copies of an earlier release. Rehearse a restore, and then delete " \
    "these folders there, with their old versions: "

#define OFFSITE_CONFIG_OPTION                                                         \
    {                                                                                 \
        .name = "rclone-config", .argument = "FILE",                                  \
        .help = "The file that defines the remote (default: that of `rclone config`)" \
    }

/* Returns the facts by which chains are compared: {origin, cluster, restores, time, to}. `origin`
 * is the id of the assembly's first cluster. */
struct answer offsite_facts(struct scope *scope, const struct audit_summary *summary);

/* Copies verified parts to the remote of --copy-to, or else to that of the assembly's setting, if
 * there is one. The caller has locked their directory. Returns NULL if there is no remote, "" after
 * a copy, or else the problem. After a copy, sets `plain` to a list of the assembly's folders that
 * the store can read, if there are any. */
const char *offsite_copy(struct cli *cli, const struct backup_parts *parts,
                         const struct audit_summary *summary, const struct backup_access *access,
                         const char **plain) MUST_USE;

/* Sets `backup` to a local copy of the newest backup among `sources`. Each of these texts names a
 * backup, a remote, one of its folders, or a download of these. Sets `all` to the local paths of
 * all the cluster's backups there, of which the others may have only their private parts. Honours
 * --cluster and --name. Decrypts with the key of restore_load_signer, and fails if that does not
 * open the newest copy. Downloads into directories that end with cli->scope. Returns 0, or the exit
 * status. */
int offsite_fetch(struct cli *cli, struct answer sources, const char **backup, struct answer *all)
    MUST_USE;

/* Like offsite_fetch, for the cluster and the remote of this host's assembly. */
int offsite_fetch_own(struct cli *cli, const char **backup, struct answer *all) MUST_USE;

/* Decrypts one folder into a new directory. Keeps the intact files even if others are damaged. */
[[nodiscard]] int offsite_download(struct cli *cli, const char *folder, const char *directory);

#endif
