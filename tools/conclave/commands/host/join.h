/* The parts of `conclave host join` that `found` also needs, when it is repeated.
 *
 * Functions that return `int` return 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_JOIN_H
#define CONCLAVE_HOST_JOIN_H

#include "common/auth/token.h"
#include "shared/hosts/host.h"

/* Refuses places that have the files of a node but no host.json. */
int host_check_unused(struct cli *cli, const struct host *host) MUST_USE;

/* Brings a host into its cluster and starts it. A host that has its node only gets the settings of
 * the options. `token` may be NULL. Prints only errors and warnings. */
int host_join(struct cli *cli, struct host *host, const struct token *token) MUST_USE;

/* Deletes the founding key if the cluster says that it has ended, because verifiers still trust
 * that key to appoint the signers of checkpoints. */
int host_drop_founding_key(struct cli *cli, const struct host *host) MUST_USE;

/* Prints the assembly and the node, or with --json these and the fields of `more`, which may be
 * NULL. */
void host_print(struct cli *cli, const struct host *host, json_t *more);

/* Prints the commands that run the parts, if the layout has not started them. */
void host_print_programs(struct cli *cli, const struct host *host);

#endif
