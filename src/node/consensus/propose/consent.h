/* Decides when the leader raises the state machine version (governance/cluster/raise.h).
 *
 * While a node supports a later version than the one in force, it asks its host for its consent
 * (replica_host.consent), and sends that to the other nodes. So every node knows what the raise
 * waits for, and shows it in its status. The leader raises when nothing is left:
 *
 * - Every node of the configuration supports the version, and has just consented.
 * - Some node has heard each trustee in service say that it supports the version.
 * - The raise gives nobody a power.
 *
 * The programs of this release refuse members while their cluster is below STATE_VERSION_7. So the
 * leader lets no deadline pass meanwhile, and the raise gives that time back. After a raise by
 * hand, the leader proposes its own raise all the same, which then only gives the time back.
 *
 * Nothing of this is stored, so a new leader or a restarted node needs no recovery.
 */
#ifndef CONSENSUS_CONSENT_H
#define CONSENSUS_CONSENT_H

#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"

struct consent_of_node {
    uint64_t node_id;  /* 0: the place is free */
    uint64_t heard_ms; /* monotonic time */
    struct replica_consent consent;
};

struct consents {
    struct consent_of_node nodes[LIMIT_NODES]; /* this node's own is among them */
    struct replica_raise raise;
    uint64_t checked_index;  /* the configuration for which `raise` was found */
    uint64_t next_ms;        /* when this node asks its host again */
    uint64_t proposed_index; /* the last entry in which this node has proposed a raise */
    uint64_t shut_out_ms;    /* since when members are owed time, or 0 */
};

/* Sends this node's consent and finds what the raise waits for, if it is time. */
void consent_run(struct replica *replica);

void consent_received(struct replica *replica, uint64_t node_id,
                      const struct message_consent *message);

/* Returns the latest deadline at which the leader may close a poll or run a timer. */
uint64_t consent_due_until_ms(const struct replica *replica);

/* Returns true if the leader should propose the raise now. */
bool consent_is_reached(const struct replica *replica);

#endif
