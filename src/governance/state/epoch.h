/* Epochs. Each cluster.time command, which sets log time back, begins one (cluster/cluster_time.c).
 * A nonce ends with an epoch to show that its command is younger than that cluster.time.
 *
 * Under state machine version 4 an epoch is a part of the command's hash. So an author who sees the
 * command early can put its epoch into an earlier command, which can then take effect twice.
 *
 * From version 5 on, epochs are big-endian numbers that begin with the bytes ff ff, and count
 * upwards. So anybody can predict them. But the state machine recognises a nonce with a
 * future epoch, and never drops the reply to its command (replies.h). One in 65,536 random nonces
 * looks like that, which costs only the space for its reply. */
#ifndef GOVERNANCE_EPOCH_H
#define GOVERNANCE_EPOCH_H

#include "governance/state/context.h"

/* Begins the epoch of the cluster.time command that is being applied. */
void epoch_begin(struct machine_context *context);

/* Returns true if the nonce ends with an epoch that had not begun before this command. Call it
 * after the command was decided. Always false before state machine version 5. */
bool epoch_is_foreseen(const struct machine_head *head, const struct envelope *envelope);

#endif
