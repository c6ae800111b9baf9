/* Makes the directories of a new cluster's trustees, each with the file `enrolment`
 * (services/trustee/enrolment.h). */
#ifndef CONCLAVE_INIT_TRUSTEES_H
#define CONCLAVE_INIT_TRUSTEES_H

#include "commands/cluster/init.h"

/* Returns the number of trustees of a new cluster: one for each node, and at least three. */
size_t init_trustees_count(const struct init *init);

/* Returns the id of trustee `i`, from 0, which is also the name of its directory. It has the number
 * of node `i`. */
const char *init_trustees_id(struct scope *scope, const struct init *init, size_t i);

/* Makes the directories, and signs the commands with cli->key. Returns 0, or the exit status. */
int init_trustees_write(struct cli *cli, const struct init *init) MUST_USE;

#endif
