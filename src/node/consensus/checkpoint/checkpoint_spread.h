/* Sends the newest final checkpoint to the nodes of the cluster until each has confirmed it. */
#ifndef CONSENSUS_CHECKPOINT_SPREAD_H
#define CONSENSUS_CHECKPOINT_SPREAD_H

#include "node/consensus/core.h"

/* Forgets all confirmations, so that every node gets the newest final checkpoint again. */
void checkpoint_spread_reset(struct checkpoints *checkpoints);

/* Returns true if a node of the cluster has not confirmed the newest final checkpoint. */
bool checkpoint_spread_lacking(const struct replica *replica);

/* Sends the newest final checkpoint to the nodes that have not confirmed it. */
void checkpoint_spread_run(struct replica *replica);

/* Sends the newest final checkpoint to one node. */
void checkpoint_spread_to(struct replica *replica, uint64_t node_id);

#endif
