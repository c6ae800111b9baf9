/* Prints how to start a node that was added to the cluster, and makes its certificate. */
#ifndef CONCLAVE_CLUSTER_START_H
#define CONCLAVE_CLUSTER_START_H

#include "common/auth/join.h"
#include "shell/frame/cli.h"

/* Prints the command that starts the node of `ticket` for the first time, and the files that the
 * node needs. `path` is the ticket's file. With TLS it also makes the node's certificate, or prints
 * the command for that if the CA's key is not beside the CA's certificate. Does nothing with
 * --quiet or --json. */
void cluster_start_print(struct cli *cli, const struct join_ticket *ticket, const char *path);

#endif
