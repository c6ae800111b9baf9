/* Facts about the cluster that the RPC server needs: its id, name and nodes. */
#ifndef RPC_VIEW_H
#define RPC_VIEW_H

#include "node/rpc/answer.h"
#include "node/rpc/state.h"

/* Returns the cluster id, AUTH_CLUSTER_ID_BYTES bytes that are valid as long as the RPC server. */
const uint8_t *view_cluster_id(struct rpc *rpc);

/* Returns the reason why the other nodes refuse this one, or "". A refused node takes no part in
 * the cluster. The text is valid until the host is asked again. */
const char *view_refusal(const struct rpc *rpc);

/* Sets the error for a full disk, of this node or of the leader. `what` is the consequence, for
 * example "the command is not in the log". */
void view_disk_full(struct rpc *rpc, struct answer_error *error, const char *what);

/* Sets the error for a `cluster` that is not this node's: "<subject> cluster <hex>, this node
 * serves <hex>". */
void view_wrong_cluster(struct rpc *rpc, struct answer_error *error, const char *subject,
                        struct slice cluster);

/* Sets the error for a halted cluster. `what` is the consequence. */
void view_halted(struct rpc *rpc, struct answer_error *error, const char *what);

/* The cluster in this node's current state, an answer of `cluster.get`. Before genesis is applied,
 * the name is empty and nodes is NULL. */
struct view_cluster {
    struct slice id, name;
    const msgpack_object *restored; /* a map if the cluster was restored; else nil or NULL */
    const msgpack_object *way_back; /* NULL without a constitution */
    struct slice acme, privacy;     /* empty: not set */
    const msgpack_object *nodes;    /* an array of [id, peer address, client address, key or nil] */
    struct buffer answer;           /* the memory of the fields above */
    struct codec_tree tree;
};

/* Reads the cluster from the state. After OK, view_cluster_close frees it. Errors: NO_MEMORY, and
 * those of the store. */
enum conclave_code view_cluster_open(struct rpc *rpc, struct view_cluster *cluster) MUST_USE;
void view_cluster_close(struct view_cluster *cluster);

/* Writes `nodes` in the form of `hello` (PROTOCOL.md). Returns INTERNAL if they have a different
 * shape. */
enum conclave_code view_write_nodes(struct buffer *buffer, const struct view_cluster *cluster)
    MUST_USE;

#endif
