/* Prepares the next part of an incremental backup, for conclave backup save --incremental. */
#ifndef CONCLAVE_BACKUP_NEXT_H
#define CONCLAVE_BACKUP_NEXT_H

#include "proof/backup/backup_parts.h"
#include "shell/frame/cli.h"

struct backup_next {
    struct backup_parts earlier;
    unsigned number;
    char path[PATH_MAX];
    uint64_t first;  /* log index of the new part's first entry */
    uint64_t leaves; /* number of leaves in the earlier parts */
    int lock;        /* descriptor of the locked directory; -1: none */
};

/* These functions return 0, or the exit status of an error that they have reported. */

/* Creates the directory if it is missing, locks it, and finds the earlier parts. The caller closes
 * `next`, also after an error. */
int backup_next_open(struct cli *cli, struct backup_next *next, const char *directory) MUST_USE;

/* Checks that the cluster's log begins with the earlier parts. `cluster` is the answer to
 * cluster.get. */
int backup_next_check(struct cli *cli, const struct backup_next *next, struct answer cluster)
    MUST_USE;

/* Adds the part's number and the previous part's hash to `head`, the first line. */
int backup_next_link(struct cli *cli, const struct backup_next *next, json_t *head) MUST_USE;

/* Adds the size and root of the Merkle tree to the end line, for backup_next_check in the next run.
 * `leaves` is the number of leaves in all parts. */
int backup_next_mark_end(struct cli *cli, uint64_t leaves, json_t *end) MUST_USE;

/* Records the written part as the newest one. */
int backup_next_finish(struct cli *cli, const struct backup_next *next) MUST_USE;

void backup_next_close(struct backup_next *next);

#endif
