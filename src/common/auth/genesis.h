/* The command that founds a cluster, with its nodes, their keys, and the first chair. The cluster's
 * id is the hash of its envelope. So the id is enough to verify the command, wherever it comes
 * from.
 *
 * A cluster begins with a `genesis`, or with the backup of another cluster and a `cluster.restore`.
 * The latter has the same fields, and also describes the restored log. */
#ifndef AUTH_GENESIS_H
#define AUTH_GENESIS_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "common/codec/envelope.h"

struct genesis_node {
    uint64_t id;
    struct slice address; /* for peers */
    struct slice client_address;
    struct slice key; /* AUTH_PUBLIC_KEY_BYTES; verifies the node's checkpoints */
};

/* The most restores in the history of a log. Each cluster.restore lists the ids of all earlier
 * clusters. */
#define GENESIS_FORMER_MAX   16u
#define GENESIS_DIGEST_BYTES 16u
#define GENESIS_HASH_BYTES   32u
#define GENESIS_NODE_UNKNOWN UINT64_MAX /* not a valid node id */

/* The cluster whose backup was restored. */
struct genesis_former {
    /* Number of earlier clusters; 0 for a `genesis` command. */
    uint32_t count;
    uint8_t clusters[GENESIS_FORMER_MAX][AUTH_CLUSTER_ID_BYTES]; /* oldest first */
    uint64_t index;                       /* last entry of the backup; this command follows it */
    uint8_t digest[GENESIS_DIGEST_BYTES]; /* digest of the state after entry `index` */
    /* The number of leaves in the transparency log after entry `index`. `root` is its Merkle
     * root. */
    uint64_t leaves;
    uint8_t root[GENESIS_HASH_BYTES];
    uint8_t backup[GENESIS_HASH_BYTES]; /* the SHA-256 in the backup's last line */
    /* True if the backup's last entries come from a single node, and no majority is known to have
     * signed them. Either the majority was lost (`conclaved recover`), or no checkpoint was made in
     * time. */
    bool recovered;
    uint64_t recovered_node; /* that single node, or GENESIS_NODE_UNKNOWN */
    /* `decided_index` is the last entry that a majority is known to have had. Later entries may
     * never have been decided. `signed_leaves` is the largest size of the transparency log that
     * nodes are known to have signed. If it exceeds `leaves`, the backup lacks the leaves in
     * between, and they are lost. */
    uint64_t decided_index, signed_leaves;
};

/* A decoded genesis command. Slices point into the command. */
struct genesis {
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    struct slice name;
    uint64_t created_ms;
    uint32_t node_count;
    struct genesis_node nodes[LIMIT_NODES];
    struct slice chair, chair_key;
    /* Initial state machine version (common/base/state_version.h). A restored log keeps its own
     * if that is later, or if this is 0. */
    uint32_t rules;
    struct genesis_former former;
};

/* The kinds of the two commands that found a cluster. */
#define GENESIS_KIND         "genesis"
#define GENESIS_RESTORE_KIND "cluster.restore"

/* A cluster.restore whose nonce begins with this text raises an older log to STATE_VERSION_8. It is
 * no field, because released clients refuse unknown fields, and need the command for receipts. */
#define GENESIS_UPGRADE_MARK "version8"

/* The file of such a command has this line. It stops released nodes, which would miss the mark. */
#define GENESIS_UPGRADE_LINE "needs a conclaved that knows state machine version 8"

/* The mark and line of 1.0.0 and 1.1.0, whose restores raise a log to STATE_VERSION_6. */
#define GENESIS_UPGRADE_MARK_6 "version6"
#define GENESIS_UPGRADE_LINE_6 "needs a conclaved that knows state machine version 6"

/* Returns true if the envelope's kind is GENESIS_KIND or GENESIS_RESTORE_KIND, and its cluster id
 * is zero. */
bool genesis_founds(const struct envelope *envelope);

/* Decodes a genesis command. Checks its form, that the cluster id is zero, the nodes (ids not 0,
 * addresses of 1 to LIMIT_ADDRESS_BYTES bytes, no duplicate ids, addresses or keys), the restored
 * log, and the signature with the chair's key. Errors: BAD_REQUEST, TOO_LARGE, BAD_VERSION or
 * BAD_SIGNATURE, with `error` set; NO_MEMORY. */
enum conclave_code genesis_decode(struct genesis *genesis, struct slice command,
                                  struct codec_error *error) MUST_USE;

#endif
