/* Keeps the set of nodes that sign checkpoints up to date. docs/reference/RECORD.md, "Signers", has
 * the rules; governance/cluster/signers.h is the replicated part. Nothing here runs before
 * STATE_VERSION_4.
 *
 * The happy path is: a new node sends its key to all others -> the leader writes the key into the
 * state with an internal command -> when the wanted set differs from the one in force, the leader
 * asks the signers in force to endorse it -> each compares the set with the one that its own state
 * wants, and the new keys with those it received from the nodes themselves, so that no leader can
 * insert a key of its own; then it signs -> with the signatures of a majority the leader proposes
 * another internal command, and every node that applies it uses the new set.
 *
 * The failure modes are:
 * - A message or the leader is lost: the present leader asks again in every period.
 * - The wanted set changes meanwhile: the endorsements are collected again. A set that was endorsed
 *   already is still put in force, and the next one follows.
 * - No majority of the signers in force is left: no checkpoint becomes final. replica_status
 *   reports it, and a chair can replace the signers with the command cluster.signers.
 */
#ifndef CONSENSUS_SIGNER_SET_H
#define CONSENSUS_SIGNER_SET_H

#include "common/auth/signers.h"
#include "node/consensus/raft/message.h"
#include "common/kv/kv.h"

struct replica;

/* The links in a receipt or a checkpoint: signatures that lead from genesis to the present
 * signers. */
struct signing_links {
    uint32_t count;
    struct buffer packed; /* a sequence of MessagePack bins; the caller closes it */
};

#define SIGNING_LINKS_BYTES (256u * 1024u)

static inline void signing_links_init(struct signing_links *links)
{
    links->count = 0;
    buffer_init(&links->packed, SIGNING_LINKS_BYTES);
}

struct signing {
    bool changed; /* the signers or their endorsements may have changed: check at once */
    bool refused; /* the key that the state has for this node is not the one that it signs with */
    uint64_t next_ms; /* time of the next check */
    uint64_t number;  /* number of the signer set that this node has adopted */
    /* since when a promotion or removal has been waiting for the next signer set */
    uint64_t wait_ms;
    uint64_t waited_ms; /* when such a change of the configuration was last attempted */
    uint64_t begun_ms;  /* since when the leader has been collecting endorsements of `wanted` */
    struct signer keys[LIMIT_NODES]; /* public keys, each received directly from its node */
    /* the set for which the leader collects endorsements; count 0: none */
    struct signer_set wanted;
    unsigned endorsement_count;
    struct signers_endorsement endorsements[LIMIT_NODES]; /* sorted by node id */

    struct signing_links links; /* links of the newest final checkpoint */
    uint64_t links_size;        /* size of that checkpoint; 0: links are not loaded */
};

void signing_open(struct signing *signing);
void signing_close(struct signing *signing);

/* Advances the signer set after entries were applied: adopts the set in force, announces this
 * node's key if needed, and on the leader works towards the wanted set. */
void signing_run(struct replica *replica);

/* Handle the messages of other nodes. */
void signing_receive_key(struct replica *replica, uint64_t node_id,
                         const struct message_node_key *node_key);
void signing_received(struct replica *replica, uint64_t node_id,
                      const struct message_signers *signers);

/* Returns false while the promotion of a standby should wait until the standby is a signer. The
 * promotion makes the replaced voter leave the cluster, and if too many signers have left, the rest
 * cannot endorse another set. The wait lasts a few seconds at most. */
bool signing_may_vote(struct replica *replica, uint64_t node_id);

/* Returns true if a node that is up may leave the cluster. A signer should first endorse the next
 * set, because too few signers may be left for that once it has gone. Delays the removal by a few
 * seconds at most. */
bool signing_may_leave(struct replica *replica, uint64_t node_id);

/* Returns how many nodes of the set in force are in the cluster. */
unsigned signing_present(const struct replica *replica);

/* Finds the links from genesis to the signer set that made this checkpoint final. Returns NOT_FINAL
 * if the state knows no such set; NO_MEMORY; CORRUPT; store errors. */
enum conclave_code signing_links_of(struct kv_transaction *transaction, const uint8_t *cluster_id,
                                    struct slice note, struct signing_links *links) MUST_USE;

/* Loads the links of this node's newest final checkpoint into `signing->links`. */
enum conclave_code signing_find_links(struct replica *replica, struct kv_transaction *transaction)
    MUST_USE;

#endif
