/* Starts an election before the election timeout when the leader's process has most likely died.
 *
 * If both connections with the leader's node are lost, this node knows of the failure hundreds of
 * milliseconds before the election timeout. The host reports it (replica_peer_lost). Unless a
 * message from the leader arrives within a short random time, the core's election timer is set to
 * expired, and again after each pre-vote without a majority.
 *
 * This only saves time and does not affect safety. With pre-vote no term changes until a majority
 * has lost the same leader, so a single node whose connections were cut disturbs nobody. The early
 * election ends when the term changes, when there is a leader, or after two election timeouts.
 */
#ifndef CONSENSUS_ELECTION_H
#define CONSENSUS_ELECTION_H

#include <stdint.h>

struct replica;

struct election {
    uint64_t lost_id; /* the leader whose connections are lost; 0: no early election */
    uint64_t lost_term;
    uint64_t due_ms;   /* when to start the next attempt */
    uint64_t until_ms; /* end of the early election */
};

/* Handles the loss of both connections with a node. */
void election_peer_lost(struct replica *replica, uint64_t node_id);

/* Handles a message from any node. One from the leader cancels the early election. */
void election_contact(struct replica *replica, uint64_t node_id);

/* Starts an attempt at the early election when one is due. */
void election_tick(struct replica *replica);

/* Returns when the next attempt is due; UINT64_MAX if there is none. */
uint64_t election_deadline_ms(const struct replica *replica);

#endif
