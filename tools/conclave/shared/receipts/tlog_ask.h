/* Queries a cluster's transparency log. The nodes are not trusted: each answer is verified with the
 * cluster's id. */
#ifndef CONCLAVE_TLOG_ASK_H
#define CONCLAVE_TLOG_ASK_H

#include "proof/audit/anchor.h"
#include "client/answer/body.h"
#include "shared/session/session.h"

/* Reads the cluster id that the user has given with --cluster or CONCLAVE_CLUSTER. Returns 0, or
 * the exit status. */
int tlog_named_cluster(struct cli *cli, uint8_t id[AUTH_CLUSTER_ID_BYTES], bool *named) MUST_USE;

/* Connects, and returns the cluster id that the user has given, or else the one that the nodes
 * report. Refuses nodes of another cluster than the given one. Returns 0, or the exit status. */
int tlog_cluster(struct cli *cli, uint8_t id[AUTH_CLUSTER_ID_BYTES]) MUST_USE;

/* Reads the first signers from the genesis command, and checks that command against the cluster's
 * id. Unless `genesis` is NULL, it must be an empty buffer, and receives the command's bytes.
 * Returns 0, or the exit status. */
int tlog_nodes(struct cli *cli, const uint8_t id[AUTH_CLUSTER_ID_BYTES],
               struct audit_signers *signers, struct buffer *genesis) MUST_USE;

/* A final checkpoint from the cluster. */
struct tlog_checkpoint {
    struct buffer note; /* the signed text */
    json_t *links;      /* the changes of the signer set since genesis, in base64url; NULL: none */
    struct checkpoint_verdict verdict;
    struct signer_set set; /* to which the links lead; empty if they are not valid */
};
void tlog_checkpoint_init(struct tlog_checkpoint *checkpoint);
void tlog_checkpoint_close(struct tlog_checkpoint *checkpoint);

/* Verifies a checkpoint. It must be final for the signers to which `links` lead from `genesis`,
 * which may also be a trust anchor. `links` may be NULL. Returns NOT_PROVEN with `error`, or
 * NO_MEMORY on failure. */
enum conclave_code tlog_checkpoint_verify(struct tlog_checkpoint *checkpoint, struct slice note,
                                          json_t *links, const struct audit_signers *genesis,
                                          struct codec_error *error) MUST_USE;

/* Checks that a verified checkpoint follows from a trust anchor. Fails likewise. */
enum conclave_code tlog_checkpoint_admit(const struct tlog_checkpoint *checkpoint,
                                         struct audit_signers anchor, struct codec_error *error)
    MUST_USE;

/* Gets the cluster's newest final checkpoint. Returns NOT_FINAL if there is none yet, NOT_PROVEN if
 * it is not valid, or the client's error. `error` has the reason. */
enum conclave_code tlog_newest(struct cli *cli, const struct audit_signers *genesis,
                               struct tlog_checkpoint *checkpoint, struct codec_error *error)
    MUST_USE;

/* Lists the nodes that cosigned: "1, 2 and 3". */
const char *tlog_signers(struct scope *scope, const struct checkpoint_verdict *verdict);

/* Returns the first 16 digits of a root, for messages. */
const char *tlog_root(struct scope *scope, const struct merkle_hash *root);

/* The answer to record.proof. */
struct tlog_proof {
    struct merkle_hash from_root; /* for a consistency proof: the node's root at size `from` */
    struct merkle_hash root;
    struct merkle_proof proof;
};

/* Requests a consistency proof, or the inclusion proof of `leaf` (UINT64_MAX: none). Waits if the
 * node lags. Returns OK, the client's error, or INTERNAL if the answer is not valid. */
enum conclave_code tlog_prove(struct cli *cli, uint64_t leaf, uint64_t from, uint64_t to,
                              struct tlog_proof *proof) MUST_USE;

#endif
