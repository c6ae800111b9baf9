/* Decides how soon one checkpoint follows another.
 *
 * Each checkpoint costs every node signatures and synced writes. So a node makes one a second,
 * unless a client waits for a receipt. The node of that client tells the signers, and the next
 * checkpoint follows the last one after a short pause. The pause grows with the load, so receipts
 * take only a small part of the time of a busy cluster.
 *
 * The pace does not affect safety. If a message is lost or a checkpoint fails, the next one is made
 * after a second.
 */
#ifndef CONSENSUS_CHECKPOINT_PACE_H
#define CONSENSUS_CHECKPOINT_PACE_H

#include <stdint.h>

struct replica;

struct checkpoint_pace {
    /* largest tree size for which a client of any node has awaited a checkpoint */
    uint64_t wanted_size;
    /* largest checkpoint size for which checkpoint_pace_run has asked for the commit index */
    uint64_t sought_size;
    uint64_t last_ms;    /* when this node last asked for cosignatures */
    uint64_t next_ms;    /* earliest time of the next checkpoint or repetition */
    uint64_t hurried_ms; /* replaces `next_ms` while a client waits */
};

/* Records that this node asks for cosignatures now. */
void checkpoint_pace_began(struct replica *replica);

/* Records that this node resends the final checkpoint now. Leaves `hurried_ms` alone, because
 * resending continues while a node is down, and must not delay receipts. */
void checkpoint_pace_resent(struct replica *replica);

/* Records that a checkpoint has become final, with `new_leaves` more than the previous one. */
void checkpoint_pace_finished(struct replica *replica, uint64_t new_leaves);

/* Records that a client of this node waits for a checkpoint of `size` leaves, and tells the
 * signers. */
void checkpoint_pace_expedite(struct replica *replica, uint64_t size);

/* Handles another node's message that a client waits for a checkpoint of `size` leaves. */
void checkpoint_pace_wanted(struct replica *replica, uint64_t size);

/* Asks the leader for its commit index if a client waits, and this node has received a checkpoint
 * that is ahead of its own tree. A follower usually has the missing entries by then, but would
 * learn that they are committed only with the next heartbeat. */
void checkpoint_pace_run(struct replica *replica);

/* Returns the earliest time at which this node may make or repeat a checkpoint. */
uint64_t checkpoint_pace_next_ms(const struct replica *replica);

#endif
