/* The present nodes in this node's state, and which of them a session speaks for. */
#ifndef RPC_LISTED_NODES_H
#define RPC_LISTED_NODES_H

#include "node/rpc/state.h"

/* An item of `node.list`. Only a pinned node has a key there, and only a host's node a reader and a
 * trustee. */
struct listed_node {
    uint64_t id;
    struct slice role, peer, client, key, reader, trustee;
};

/* The slices point into `answer`. */
struct listed_nodes {
    struct buffer answer;
    struct codec_tree tree;
    uint32_t count;
    struct listed_node nodes[LIMIT_NODE_IDS];
};

/* Reads the list. The caller closes it, also after an error. */
enum conclave_code listed_nodes_open(struct rpc *rpc, struct listed_nodes *list) MUST_USE;
void listed_nodes_close(struct listed_nodes *list);

/* Sets `host` to the node whose reader key has proved the session, or to 0. `is_own` says whether
 * it is this node, which counts first if several have announced the key. */
enum conclave_code listed_nodes_find_host(struct rpc *rpc, const struct rpc_connection *connection,
                                          uint64_t *host, bool *is_own) MUST_USE;

/* Sets `is_own` to whether the session is that of the trustee of this node's host. */
[[nodiscard]] enum conclave_code listed_nodes_find_trustee(struct rpc *rpc,
                                                           const struct rpc_connection *connection,
                                                           bool *is_own);

#endif
