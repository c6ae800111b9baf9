/* Checkpoints (C2SP tlog-checkpoint): the text that nodes sign, and the signatures that it needs.
 *
 *   conclave/<cluster id, 32 hex digits>     the origin
 *   <size>
 *   <root, base64>
 *
 * The leader signs as the log: plain Ed25519, with the origin as key name. Every node with the same
 * root, including the leader, adds a cosignature with the key name origin/<node id>. Both
 * signatures are made with the node's key in the signer set (common/auth/signers.h). A checkpoint
 * is final when it has the log's signature and the cosignatures of a majority of one signer set.
 * docs/reference/RECORD.md, "Checkpoints", is the contract.
 */
#ifndef TLOG_CHECKPOINT_H
#define TLOG_CHECKPOINT_H

#include <conclave/limits.h>

#include "common/codec/reader.h"
#include "proof/tlog/merkle.h"
#include "proof/tlog/note.h"

#define CHECKPOINT_CLUSTER_BYTES   16u
#define CHECKPOINT_ORIGIN_BYTES    (9u + 32u + 1u)                 /* with its NUL */
#define CHECKPOINT_NODE_NAME_BYTES (CHECKPOINT_ORIGIN_BYTES + 21u) /* with its NUL */
#define CHECKPOINT_TEXT_BYTES_MAX  4096u
#define CHECKPOINT_NOTE_BYTES_MAX  (16u * 1024u) /* nodes write much smaller notes */

struct checkpoint {
    uint64_t size;
    struct merkle_hash root;
    struct slice origin;     /* set by decoding; points into the text */
    struct slice extensions; /* further lines, with their newlines; nodes write none */
};

void checkpoint_origin(const uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES],
                       char origin[CHECKPOINT_ORIGIN_BYTES]);
void checkpoint_node_name(const uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES], uint64_t node_id,
                          char name[CHECKPOINT_NODE_NAME_BYTES]);

/* Appends the text of a checkpoint: origin, size and root, one on each line. */
void checkpoint_write(struct buffer *buffer, const char *origin, uint64_t size,
                      const struct merkle_hash *root);

/* Decodes a note's text. Errors: BAD_REQUEST. */
enum conclave_code checkpoint_decode(struct checkpoint *checkpoint, struct slice text) MUST_USE;

/* A node of a signer set. `checkpoint_nodes` is the whole set, with the cluster's id. */
struct checkpoint_node {
    uint64_t id;
    uint8_t public_key[NOTE_PUBLIC_KEY_BYTES];
};
struct checkpoint_nodes {
    uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES];
    unsigned count;
    struct checkpoint_node nodes[LIMIT_NODES];
};

/* Returns the number of nodes that are a majority. */
static inline unsigned checkpoint_majority(const struct checkpoint_nodes *nodes)
{
    return nodes->count / 2 + 1;
}

/* Get the two note keys of the node at `position` in `nodes`: the one for the log's signature, and
 * the one for the node's cosignature. */
void checkpoint_log_key(struct note_key *key, const struct checkpoint_nodes *nodes,
                        unsigned position);
void checkpoint_cosigner_key(struct note_key *key, const struct checkpoint_nodes *nodes,
                             unsigned position);

/* The result of verifying a note. */
struct checkpoint_verdict {
    struct checkpoint checkpoint;
    uint64_t issuer; /* id of the node that made the log's signature; 0: none */
    unsigned cosigner_count;
    uint64_t cosigners[LIMIT_NODES];  /* node ids, in the order of `nodes` */
    uint64_t cosigned_s[LIMIT_NODES]; /* times of the cosignatures, by the nodes' clocks */
    /* it has the log's signature, and cosignatures of a majority */
    bool final;
};

/* Verifies a note. Ignores signatures by other keys. Errors, with `error` set: BAD_REQUEST if it is
 * not a checkpoint, or has a different origin; BAD_SIGNATURE if a node's signature is invalid, or a
 * signature in the name of the log or a node is by an unknown key; NO_MEMORY. */
enum conclave_code checkpoint_verify(struct checkpoint_verdict *verdict, const struct note *note,
                                     const struct checkpoint_nodes *nodes,
                                     struct codec_error *error) MUST_USE;

/* How far the time of a leaf may be ahead of a clock that is right. */
#define CHECKPOINT_AHEAD_MS UINT64_C(300000)

/* Returns a node that has cosigned more than CHECKPOINT_AHEAD_MS before `time_ms`, or 0. */
uint64_t checkpoint_find_earlier(const struct checkpoint_verdict *verdict, uint64_t time_ms);

#endif
