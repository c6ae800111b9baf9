/* The phase of a replica decides what it may do.
 *
 *   running      takes part in the cluster
 *   suspended    its disk has no space for term and vote: it neither sends nor handles messages,
 *                like a node that is down, until they are saved (disk_space.h)
 *   quarantined  its Merkle tree differs from the cluster's: it only answers queries and ends
 *                waiting requests (checkpoint.h)
 *   failed       it cannot go on, and the host must stop the node
 *
 * A running or suspended replica can enter any other phase. The last two phases last until the
 * process ends. phase.c has the tables.
 */
#ifndef CONSENSUS_PHASE_H
#define CONSENSUS_PHASE_H

struct replica;

enum replica_phase {
    PHASE_RUNNING, /* a new replica begins in this phase */
    PHASE_SUSPENDED,
    PHASE_QUARANTINED,
    PHASE_FAILED
};

enum phase_activity {
    PHASE_REPLIES = 1, /* ending requests when their deadlines pass */
    PHASE_STEPS = 2,   /* steps of the Raft core, and all work that follows from them */
    PHASE_MESSAGES = 4 /* exchanging messages, accepting requests and writing entries */
};

/* The activities that each phase allows. Use phase_allows (core.h). */
extern const unsigned phase_activities[];

/* Enters another phase. The transition must be in the table. */
void phase_enter(struct replica *replica, enum replica_phase next);

#endif
