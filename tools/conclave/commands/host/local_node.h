/* A node that a service of this machine runs: its state, as its cluster sees it.
 *
 * The command's endpoints must be those of the node's cluster. Functions that return `int` return
 * 0, or the exit status of an error that they have reported. */
#ifndef CONCLAVE_HOST_LOCAL_NODE_H
#define CONCLAVE_HOST_LOCAL_NODE_H

#include "commands/cluster/cluster_view.h"

struct local_node {
    const char *unit;
    const char *id;
};

/* Returns NULL if a condition holds for the node, and otherwise the reason why it does not. */
typedef const char *local_node_condition(struct scope *scope, struct cluster_view *view,
                                         const char *id);

/* The node answers, has a leader, and has caught up. */
local_node_condition local_node_why_not_ready;

/* The node is ready, and votes unless it is meant to be a standby. */
local_node_condition local_node_why_not_in_service;

/* The cluster keeps its quorum if the node stops. A cluster of one or two voters cannot, so all its
 * voters must only be ready. */
local_node_condition local_node_why_needed;

/* Returns true if the node does not vote, or if the other voters that are ready are a majority. */
bool local_node_is_spare(const struct cluster_view *view, const char *id);

/* Returns true if the cluster has a leader, and no longer lists the node. */
bool local_node_is_removed(const struct cluster_view *view, const char *id);

/* Returns true if another voter answers, and has the log. */
bool local_node_has_copies(const struct cluster_view *view, const char *id);

/* Asks all nodes of the cluster for their status. Call cluster_view_close in any case. */
int local_node_look(struct cli *cli, struct cluster_view *view) MUST_USE;

/* Returns how long the commands wait for a service: --timeout, or five minutes. */
uint64_t local_node_patience_ms(const struct cli *cli);

/* Waits until the condition holds. Sets `why` to NULL then, or to the last reason after
 * local_node_patience_ms, or at once if the other nodes refuse the node. */
int local_node_await(struct cli *cli, const struct local_node *node,
                     local_node_condition *condition, const char **why) MUST_USE;

/* Like local_node_await, but reports a timeout as an error that names the node's journal. */
int local_node_require(struct cli *cli, const struct local_node *node,
                       local_node_condition *condition) MUST_USE;

#endif
