/* Finds the way to a node that conclaved.service or conclaved@NAME.service runs. Such a node was
 * set up from the files of `conclave init`, possibly by an earlier release. */
#ifndef CONCLAVE_HOST_INIT_NODE_H
#define CONCLAVE_HOST_INIT_NODE_H

#include "commands/host/local_node.h"

/* Directs the command's further requests to the running node of node->unit, and sets node->id.
 * Returns 0, or the exit status of an error that it has reported. */
int init_node_use(struct cli *cli, struct local_node *node) MUST_USE;

#endif
