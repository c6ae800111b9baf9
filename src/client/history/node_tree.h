/* Asks the node of one connection about its Merkle tree. The functions return the error of
 * client_probe_ask, or INTERNAL for an answer that is not understood. */
#ifndef HISTORY_NODE_TREE_H
#define HISTORY_NODE_TREE_H

#include "client/library/guard.h"
#include "client/history/known.h"

enum conclave_code node_tree_cluster(struct client_probe *probe, uint8_t id[AUTH_CLUSTER_ID_BYTES])
    MUST_USE;

struct node_tree {
    uint64_t size;       /* the number of leaves in the node's tree */
    uint64_t final_size; /* the number of leaves that the newest final checkpoint covers */
};

enum conclave_code node_tree_sizes(struct client_probe *probe, struct node_tree *tree) MUST_USE;

/* Makes a linearizable read. Later answers of the node then include all committed entries. */
enum conclave_code node_tree_catch_up(struct client_probe *probe) MUST_USE;

/* Gets the node's newest final checkpoint. `known` is left without a checkpoint after an error, or
 * if the checkpoint is not valid. */
enum conclave_code node_tree_checkpoint(struct client_probe *probe,
                                        const struct known_cluster *cluster, struct known *known)
    MUST_USE;

/* Sets `continues` to whether the node's tree extends the checkpoint `before`. If the node's own
 * checkpoint `now` is at least as large, the node must prove that `now` extends `before`. Otherwise
 * the proof is checked against the unsigned root that the node reports. */
enum conclave_code node_tree_continues(struct client_probe *probe, const struct known *before,
                                       const struct known *now, bool *continues) MUST_USE;

#endif
