/* Finds the command line's trust anchors (proof/audit/anchor.h). */
#ifndef CONCLAVE_ANCHOR_FILE_H
#define CONCLAVE_ANCHOR_FILE_H

#include "client/history/known.h"
#include "shell/frame/cli.h"

#define ANCHOR_FILE_OPTION                                                                        \
    {                                                                                             \
        .name = "anchor", .argument = "FILE",                                                     \
        .help = "A receipt that you trust: only its signers and their successors prove anything " \
                "newer (default: the checkpoint that this machine remembers)"                     \
    }

/* The results of these functions do not keep the receipt's text, so they need no known_close. */

/* Reads the receipt of --anchor, which must be of `cluster_id` unless that is NULL. Without the
 * option, `anchor` has no checkpoint. Returns 0, or the exit status. */
int anchor_file_named(struct cli *cli, const uint8_t *cluster_id, struct known *anchor) MUST_USE;

/* Reads a checkpoint that this machine keeps, with known_read_remembered or
 * known_read_newest_receipt. It must follow from `anchor`, which may be NULL. */
struct known anchor_file_kept(const struct cli *cli,
                              const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                              void (*read)(struct known *, const struct known_cluster *),
                              const struct known *anchor);

#endif
