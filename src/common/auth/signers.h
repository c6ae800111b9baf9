/* Signer sets: the nodes, with their keys, whose signatures make a checkpoint final.
 * docs/reference/RECORD.md, "Signers", is the contract.
 *
 * Set 0 is that of the genesis command. Each later set is signed ("endorsed") by a majority of an
 * earlier one, or by a chair. The set with its endorsement is called a link. The log has it as an
 * internal command, or as the command cluster.signers:
 *
 *   [4, [number, [[node id, key: bin 32], ...]], [[node id, signature: bin 64], ...]]
 *   [envelope, signature]
 *
 * With the genesis command, a verifier can follow the links to the set that signed a checkpoint,
 * without the log. The state machine, the auditor and the verifier of receipts all use this code.
 */
#ifndef AUTH_SIGNERS_H
#define AUTH_SIGNERS_H

#include <conclave/limits.h>

#include "common/auth/auth.h"
#include "common/auth/genesis.h"
#include "common/base/buffer.h"
#include "common/codec/reader.h"

#define SIGNERS_INTERNAL_TYPE 4u /* type of the internal command */
#define SIGNERS_KIND          "cluster.signers"
/* The largest size of an encoded link. A link that is an internal command is also limited to
 * LIMIT_NOTICE_BYTES. */
#define SIGNERS_LINK_BYTES 4096u
#define SIGNERS_SET_BYTES  512u

struct signer {
    uint64_t node_id;
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
};

/* A signer set. `nodes` is sorted by node id, and has no duplicate ids or keys. */
struct signer_set {
    uint64_t number; /* 0: the set of genesis */
    unsigned count;
    struct signer nodes[LIMIT_NODES];
};

/* The signature of a set by a node of an earlier set. */
struct signers_endorsement {
    uint64_t node_id;
    uint8_t signature[AUTH_SIGNATURE_BYTES];
};

static inline unsigned signers_majority(const struct signer_set *set)
{
    return set->count / 2 + 1;
}

/* Returns set 0 of a cluster. */
void signers_of_genesis(const struct genesis *genesis, struct signer_set *set);

/* Returns the node with this id, or NULL. */
const struct signer *signers_find(const struct signer_set *set, uint64_t node_id);

/* Returns true if both sets have the same nodes and keys. Ignores their numbers. */
bool signers_equal(const struct signer_set *a, const struct signer_set *b);

/* Appends [number, [[node id, key], ...]]. */
void signers_write_set(struct buffer *buffer, const struct signer_set *set);

/* Read a set, or only its nodes. Return BAD_REQUEST if the form is wrong, or the nodes are missing
 * or not sorted. */
enum conclave_code signers_read_set(const msgpack_object *object, struct signer_set *set) MUST_USE;
enum conclave_code signers_read_nodes(const msgpack_object *object, struct signer_set *set)
    MUST_USE;

/* --- Statements signed by node keys besides checkpoints. Each begins with its own line. --- */

/* Writes the statement by which a node proves that it has its key. */
void signers_key_statement(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                           uint64_t node_id);

/* Writes the statement that endorses a set. */
void signers_set_statement(struct buffer *text, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                           const struct signer_set *set);

/* --- Links --- */

void signers_write_internal_command(struct buffer *buffer, const struct signer_set *set,
                                    const struct signers_endorsement *endorsements, unsigned count);

struct signers_link {
    struct signer_set set; /* the set that the link puts in force */
    /* True: the link is a chair's command. False: it is an internal command with the endorsements
     * below. */
    bool by_chair;
    unsigned endorsement_count;
    struct signers_endorsement endorsements[LIMIT_NODES];
    /* For a command: its author, and the bytes and signature to verify with the author's key. */
    char chair[LIMIT_ID_BYTES + 1];
    struct slice envelope, signature; /* point into the link */
};

/* Decodes a link without verifying signatures. Returns BAD_REQUEST with `error` set if the form is
 * wrong, or the link belongs to another cluster. Other errors: NO_MEMORY. */
enum conclave_code signers_read_link(struct signers_link *link, struct slice bytes,
                                     const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                                     struct codec_error *error) MUST_USE;

/* Returns true if the link may directly follow `set` in the log: its set has the next number, and
 * all its endorsements are by nodes of `set`. Verifies no signatures. The second condition ensures
 * that the log has no endorsements that signers_check_endorsed would ignore. */
bool signers_may_succeed(const struct signers_link *link, const struct signer_set *set);

/* Checks that a majority of `set` has endorsed the internal command. Ignores endorsements by other
 * nodes. Returns BAD_SIGNATURE with `error` set if an endorsement by a node of `set` is invalid, or
 * there are too few. Other errors: NO_MEMORY. */
enum conclave_code signers_check_endorsed(const struct signers_link *link,
                                          const struct signer_set *set,
                                          const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                                          struct codec_error *error) MUST_USE;

/* The key of a chair who may sign signer sets. */
struct signers_chair {
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
};

/* Verifies a link against the trusted `set`, and then replaces `set` by the link's set, which must
 * have a greater number. Returns NOT_PROVEN with `error` set if neither a majority of `set` nor one
 * of `chairs` has signed the link. Other errors: NO_MEMORY. */
enum conclave_code signers_follow(struct signer_set *set, const struct signers_link *link,
                                  const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                                  const struct signers_chair *chairs, unsigned chair_count,
                                  struct codec_error *error) MUST_USE;

#endif
