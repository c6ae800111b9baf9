/* Signs the genesis of a cluster that continues from a backup, for `conclave host found`. */
#ifndef CONCLAVE_RESTORE_H
#define CONCLAVE_RESTORE_H

#include "commands/cluster/init.h"

/* Verifies the backup as `conclave restore` does, makes the keys of the nodes in `init`, and signs
 * its command with the user's key. Writes no other file. Returns 0, or the exit status. */
int restore_sign(struct cli *cli, const char *backup, struct init *init) MUST_USE;

#endif
