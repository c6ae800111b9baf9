/* Checkpoints of the transparency log: signed tree heads. docs/reference/RECORD.md, "Checkpoints".
 *
 * The happy path is: the tree has grown and a checkpoint is due (checkpoint_pace.h) -> the leader
 * signs the root -> host->save makes the signed root durable, and only then the signature is sent
 * -> each other signer compares the root with its own at that size, saves it, and cosigns -> with
 * the signatures of a majority the checkpoint is final, and the leader sends it to every node.
 *
 * The signers are the nodes of genesis, or of a later set (signer_set.h). If the leader is not a
 * signer, or has lost its key, its followers that are signers make the checkpoints: they take
 * turns, and each acts only if the signers before it have not.
 *
 * The failure modes are:
 * - A message is lost: the leader asks again every second.
 * - No majority answers: a newer checkpoint replaces this one after some seconds.
 * - The leader is lost: the next leader makes the next checkpoint, perhaps of the same size. A node
 *   may sign one root twice, but never two roots of one size.
 * - The signed root cannot be saved: the signature is not sent, and the node tries again after a
 *   second.
 * - The roots differ: this node is quarantined (replica_quarantine), and stays so while its tree
 *   differs. Soon after a forged command, only a final checkpoint causes a quarantine
 *   (signature/blame.h). */
#ifndef CONSENSUS_CHECKPOINT_H
#define CONSENSUS_CHECKPOINT_H

#include "common/auth/genesis.h"
#include "common/auth/signers.h"
#include "node/consensus/checkpoint/checkpoint_pace.h"
#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"
#include "proof/tlog/checkpoint.h"

/* A tree size and the root claimed for it. Size 0: none. */
struct checkpoint_claim {
    uint64_t size;
    struct merkle_hash root;
};

/* A checkpoint for which this node collects cosignatures. */
struct checkpoint_proposal {
    bool active; /* signed by this node, and not yet final */
    bool saved;  /* the signed root is durable, so the others may be asked */
    uint64_t made_ms;
    uint64_t size;
    struct merkle_hash root;
    uint8_t log_signature[NOTE_ED25519_BYTES];
    struct {
        bool there;
        uint64_t time_s;
        uint8_t signature[NOTE_ED25519_BYTES];
    } cosigned[LIMIT_NODES]; /* in the order of checkpoints.nodes */
};

/* A cosignature that will be sent when the signed root is durable. */
struct checkpoint_answer {
    uint64_t node_id; /* 0: none */
    uint64_t time_s;
    uint8_t signature[NOTE_ED25519_BYTES];
};

/* A node, and the size of its newest final checkpoint. */
struct checkpoint_holder {
    uint64_t node_id; /* 0: none */
    uint64_t size;
};

/* This node's promise not to apply an entry unless this part is set aside (halt/endorse.h). */
struct checkpoint_promise {
    uint64_t entry; /* 0: none */
    struct part part;
    bool durable;
};

struct checkpoint_waiter {
    struct checkpoint_waiter *next;
    uint64_t token;
    uint64_t deadline_ms;
    uint64_t size;
};

struct checkpoints {
    struct buffer genesis;         /* the genesis command, for receipts */
    struct checkpoint_nodes nodes; /* the nodes that sign checkpoints now */
    /* index of this node in `nodes`; nodes.count if it is not a signer */
    unsigned position;

    struct checkpoint_claim signed_last;
    bool signed_checked; /* `signed_last` has been compared with the tree since the node started */
    /* `signed_last` may cover an entry that was amended afterwards, so a difference from the tree
     * is no reason for a quarantine */
    bool signed_excused;
    struct checkpoint_promise promise;
    struct checkpoint_claim final;
    struct buffer final_note;
    bool diverged; /* this node's root differs from another node's; saved across restarts */
    struct checkpoint_claim own, other; /* if `diverged`: the two roots, for the same tree size */

    bool saving;     /* host->save is in progress */
    bool save_again; /* new data must be saved when host->save has ended */

    struct checkpoint_claim asked; /* a request to cosign; waits until the tree has its size */
    uint64_t asked_by;
    uint64_t asked_ms;          /* when the last request to cosign arrived */
    struct buffer offered_note; /* a received final checkpoint; waits for the tree to grow */
    struct checkpoint_claim offered;
    uint64_t offered_by;
    struct checkpoint_answer answer;

    /* The cluster was restored from a backup, and this node has not yet applied the entry that
     * founds it. */
    bool awaits_restore;
    uint64_t led_term; /* last term in which this node made checkpoints */
    struct checkpoint_proposal proposal;
    struct checkpoint_pace pace;
    /* checkpoint_stuck counts from this time at the earliest: when a checkpoint last became final,
     * or the state last lagged far behind the commit index */
    uint64_t patient_ms;
    uint64_t grown_ms; /* since when the tree is larger than the final checkpoint; 0: it is not */
    /* the newest final checkpoint of each other node */
    struct checkpoint_holder holders[LIMIT_NODES];

    struct checkpoint_waiter *waiters;
    size_t waiter_count;
    /* the root last reported by replica_status, cached to save hashing */
    struct checkpoint_claim shown;
    uint64_t disagreements; /* how often another node reported a different root */
};

/* Reads the genesis from the log, and the saved checkpoint state. Returns CONFIG if the signer's
 * key is not that of the node in the genesis, or if the saved bytes are corrupt or belong to
 * another cluster; CORRUPT; NO_MEMORY. */
enum conclave_code checkpoint_open(struct replica *replica) MUST_USE;

/* Gets the id of the cluster that the entry `index` founds (0: the genesis of the log). Returns
 * CORRUPT if the entry founds no cluster, or log errors. */
enum conclave_code checkpoint_founder(const struct replica *replica, uint64_t index,
                                      uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES]) MUST_USE;
void checkpoint_close(struct replica *replica);

/* Converts a signer set to the form in which notes are verified. */
void checkpoint_nodes_of(struct checkpoint_nodes *nodes,
                         const uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES],
                         const struct signer_set *set);

/* Replaces the signers. */
void checkpoint_adopt_signers(struct replica *replica, const struct signer_set *set);

/* Advances the checkpoints after entries were applied: adopts an offered final checkpoint, answers
 * requests to cosign, and makes the next checkpoint if it is due. */
void checkpoint_run(struct replica *replica);

/* Handles the end of host->save. */
void checkpoint_saved(struct replica *replica, enum conclave_code code);

/* checkpoint_serve answers the waiters whose checkpoint is final. checkpoint_expire also answers
 * those whose deadlines have passed. checkpoint_give_up answers all waiters, as if their deadlines
 * had passed. */
void checkpoint_serve(struct replica *replica);
void checkpoint_expire(struct replica *replica);
void checkpoint_give_up(struct replica *replica);

/* Returns true if no checkpoint has become final for long although the tree has grown. */
bool checkpoint_stuck(const struct replica *replica);

uint64_t checkpoint_deadline_ms(const struct replica *replica);

/* Handle the messages of other nodes. */
void checkpoint_asked(struct replica *replica, uint64_t node_id,
                      const struct message_checkpoint *ask);
void checkpoint_cosigned(struct replica *replica, uint64_t node_id,
                         const struct message_checkpoint *cosigned);
void checkpoint_offered(struct replica *replica, uint64_t node_id, struct slice note);
void checkpoint_held(struct replica *replica, uint64_t node_id, uint64_t size);

#endif
