/* Records a lower bound for each node's term and log. With it, the other nodes detect at a node's
 * next start that its disk was restored from an old snapshot (common/net/disk.h).
 *
 * Every PROGRESS_PERIOD_MS each node sends the others its term and the last committed entry that it
 * has stored. The leader also knows this of its followers from their acknowledgements, and a
 * candidate knows the term of each node that votes for it. On a disk that has lost nothing, neither
 * value ever decreases: a term is durable before a message of that term is sent, and a committed
 * entry is never replaced. Uncommitted entries may be replaced, so they do not count.
 *
 * Nothing here waits for the disk: the host keeps the values in memory and saves them now and then.
 */
#ifndef CONSENSUS_KNOWN_PROGRESS_H
#define CONSENSUS_KNOWN_PROGRESS_H

#include "node/consensus/raft/message.h"
#include "node/consensus/replica.h"

#define PROGRESS_PERIOD_MS 1000u

/* Sends this node's position to the others, if it is time. */
void progress_run(struct replica *replica);

/* Records the position that another node sent, or that its vote implies. */
void progress_record(struct replica *replica, uint64_t node_id,
                     const struct message_log_held *held);

#endif
