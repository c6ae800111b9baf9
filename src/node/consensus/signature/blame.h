/* Blames the nodes that have sent forged commands, in the log, the metrics and the status. The
 * blame is only this node's claim, and proves nothing to outsiders.
 *
 * The leader blames a node that forwards a forgery (forwarded.h). All nodes blame the leader whose
 * entry contains a forgery. If it still leads, they ignore its messages for some election timeouts.
 * To Raft these are lost messages, so it elects another leader.
 *
 * The blamed leader may have applied the forgery as a valid command. Its Merkle tree then differs,
 * and its requests to cosign checkpoints would quarantine the honest nodes, even after it has lost
 * leadership. So if a node is asked to sign a root other than its own, and has blamed the requester
 * or finds a forgery in the recent entries, it ignores the requester and is not quarantined. A
 * final checkpoint then quarantines the node that differs from the majority. */
#ifndef CONSENSUS_SIGNATURE_BLAME_H
#define CONSENSUS_SIGNATURE_BLAME_H

#include "node/consensus/replica.h"
#include "governance/machine.h"

#define BLAME_TERMS 8u /* number of recent terms whose leaders are remembered */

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
    } leaders[BLAME_TERMS]; /* the leader of each recent term, at term % BLAME_TERMS */
    /* The log index of the last forgery, and its position in that entry. They keep a forgery from
     * being counted twice if its entry is applied again. */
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

/* Handles a node whose signed root differs from this node's. If a forgery explains the difference,
 * starts to ignore that node and returns true. */
bool blame_explains_root(struct replica *replica, uint64_t node_id);

/* Returns the number of forgeries by a node, or 0 if the last one was more than a day ago. */
uint64_t blame_forgeries(const struct replica *replica, uint64_t node_id);

#endif
