/* The invariants of a replica. They are asserted after each event, in constant time.
 *
 * Log:
 * - The cache ends where the Raft core's log ends, and has every entry that is not durable.
 * - The entries after the last durable one are in the one write in progress, or wait for the next.
 * - Only the write in progress is repeated, or has its acknowledgement postponed.
 * - A leader's term begins in its log, or with its next entry.
 * State:
 * - Applied entries are durable here, committed, and were searched for warrants.
 * - Only committed entries are searched for warrants.
 * - A halted node is halted at the next entry.
 * Checkpoints:
 * - A node collects cosignatures only as a signer, for a root of its own tree that it has signed.
 * - A save waits only for another save.
 * Requests:
 * - Counts and byte totals agree with their lists, at least in whether these are empty.
 * - Reads are in a round, and a chunk is requested, only while that round or catch-up lasts.
 * History:
 * - The commit index, the signed tree size and the final tree size never decrease.
 *
 * driver.c asserts the rules for term and vote after each step, and phase.c those for phases.
 *
 * A failed assertion stops the node, and the same message may stop all nodes. So an invariant must
 * hold whatever peers send and disks return. For example, the commit index may be beyond the last
 * entry, because a faulty leader can replace committed entries that are not applied yet.
 */
#ifndef CONSENSUS_INVARIANTS_H
#define CONSENSUS_INVARIANTS_H

#include <stdint.h>

struct replica;

/* The values that never decrease, as of the last check. */
struct invariants {
    uint64_t commit_index;
    uint64_t signed_size;
    uint64_t final_size;
};

/* Asserts the invariants. Does nothing if the replica has failed or is quarantined, because it may
 * have stopped in the middle of an event. */
void invariants_check(struct replica *replica);

#endif
