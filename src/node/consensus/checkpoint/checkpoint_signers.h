/* Decides which node makes the next checkpoint: the leader, or the signers in turn if the leader is
 * not a signer or requests no signatures. Internal to checkpoint.c. */
#ifndef CONSENSUS_CHECKPOINT_SIGNERS_H
#define CONSENSUS_CHECKPOINT_SIGNERS_H

#include "node/consensus/replica.h"

struct checkpoints;

/* Returns true if this node is a signer. */
bool checkpoint_signs(const struct replica *replica);

/* Returns the index of a node among the signers, or their number if it is not a signer. */
unsigned checkpoint_position_of(const struct checkpoints *checkpoints, uint64_t node_id);

/* Returns when this node may make a checkpoint, or send it again; UINT64_MAX if another node
 * does. */
uint64_t checkpoint_due_ms(struct replica *replica);

#endif
