/* Blames the nodes that have sent forged commands, in the log, the metrics and the status. This is
 * one node's claim, and no proof for outsiders.
 *
 * The leader blames a node that forwards a forgery (forwarded.h). All nodes blame the leader whose
 * entry contains a forgery. If it still leads, they ignore its messages for some election timeouts.
 * To Raft these are lost messages, so it elects another leader.
 *
 * That leader may have accepted the forgery. Its Merkle tree then differs, and its next checkpoint
 * would quarantine the honest nodes. It can also request cosignatures later, as long as it is not
 * quarantined itself. So a node that is asked to sign a root other than its own ignores the
 * requester instead, if it has blamed the requester or the recent entries have a forgery. A final
 * checkpoint then quarantines the node that differs from the majority. */
#ifndef CONSENSUS_SIGNATURE_BLAME_H
#define CONSENSUS_SIGNATURE_BLAME_H

#include "node/consensus/replica.h"
#include "governance/machine.h"

#define BLAME_TERMS 8u /* terms whose leaders are remembered */

struct blame_culprit {
    uint64_t node_id; /* 0: free */
    uint64_t forgeries;
    uint64_t last_ms; /* time of the last forgery (monotonic) */
    uint64_t ignored_until_ms;
};

struct signature_blame {
    struct blame_culprit culprits[LIMIT_NODES];
    struct {
        uint64_t term, leader_id;
    } leaders[BLAME_TERMS]; /* a ring, addressed by term */
    /* The place of the last forgery in the log. An entry can be applied more than once. */
    uint64_t index;
    uint32_t position;
};

/* Records the leader of a term. */
void blame_note_leader(struct replica *replica, uint64_t term, uint64_t leader_id);

/* Blame the sender of a forwarded forgery, or the leader that proposed the entry `index`. */
void blame_sender(struct replica *replica, uint64_t node_id, struct slice author);
void blame_entry(struct replica *replica, uint64_t index, uint64_t term,
                 const struct machine_decided *decided);

/* Returns true if the node's messages must be dropped, and do not count as contact. A final
 * checkpoint is still accepted from it, because that has the signatures of a majority. */
bool blame_ignores(const struct replica *replica, uint64_t node_id);

/* Handles a node that has signed another root than this node has. Returns true, and ignores the
 * node, if a forgery explains the difference. */
bool blame_explains_root(struct replica *replica, uint64_t node_id);

/* Returns the number of forgeries by a node, or 0 if the last one was more than a day ago. */
uint64_t blame_forgeries(const struct replica *replica, uint64_t node_id);

#endif
