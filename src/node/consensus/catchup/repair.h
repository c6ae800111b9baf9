/* Repairs a log entry with corrupt data from another node's log.
 *
 * The stored header of an entry has its own checksum, and contains the term, size and checksum of
 * the data. While the header is valid, the node knows what it has acknowledged; only the bytes are
 * missing. Entries with the same index and term are identical in all logs (Raft's Log Matching
 * property). So any node with an entry of this term has the missing bytes, and the checksum
 * confirms them. Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST'18)
 * has the general case. A corrupt header is not repaired: the node no longer knows what it has
 * acknowledged, and stops.
 *
 * Until the entry is valid again, the node does not vote, stands for no election and acknowledges
 * nothing; a leader transfers leadership. The node still handles appends: if the corrupt entry was
 * never committed, no other node may have it, and the leader's entry replaces it.
 */
#ifndef CONSENSUS_REPAIR_H
#define CONSENSUS_REPAIR_H

#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"

struct repair {
    uint64_t index; /* the corrupt entry; 0: none is known */
    uint64_t term;
    uint64_t ask_ms;   /* time of the next request */
    uint64_t asked_id; /* the node that was asked last */
};

/* Begins the repair of an entry whose read returned CORRUPT. Returns false if it cannot be
 * repaired. */
bool repair_request(struct replica *replica, uint64_t index);

/* Sends the next request, if it is time. */
void repair_run(struct replica *replica);
uint64_t repair_deadline_ms(const struct replica *replica);

/* Handle the messages of other nodes. */
void repair_asked(struct replica *replica, uint64_t node_id, const struct message_repair *ask);
void repair_answered(struct replica *replica, const struct message_repair *answer);

#endif
