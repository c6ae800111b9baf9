/* Sends the messages of the Raft core: adds the entries, corrects known faults, and encodes
 * them. */
#ifndef CONSENSUS_OUTBOUND_H
#define CONSENSUS_OUTBOUND_H

#include "node/consensus/core.h"

/* Sends one message of the core. The entries of an append come from the cache or the log. An append
 * of more than LIMIT_APPEND_BYTES is sent as several messages. */
void outbound_send(struct replica *replica, const struct raft_message *message);

#endif
