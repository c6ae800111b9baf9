/* Receives messages from peers: decodes and checks them, and passes them to the Raft core or
 * another part. */
#ifndef CONSENSUS_INBOUND_H
#define CONSENSUS_INBOUND_H

#include "node/consensus/core.h"

/* Handles a message. Malformed messages are counted and dropped. */
void inbound_receive(struct replica *replica, uint64_t node_id, struct slice bytes);

/* Passes an append to the core as if it came from the leader of its term. */
void inbound_append(struct replica *replica, uint64_t leader_id,
                    const struct raft_message *message);

#endif
