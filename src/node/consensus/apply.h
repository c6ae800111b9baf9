/* Applies committed entries to the state machine. One transaction of the key-value store covers
 * several entries, together with the applied index and a digest of all writes.
 *
 * The digest is chained entry by entry, so it does not depend on how entries are grouped into
 * transactions. Replies and events are sent only after the transaction is committed. Replying
 * earlier would save a single client 0.1 ms, but the replica would then have to track two applied
 * indexes.
 */
#ifndef CONSENSUS_APPLY_H
#define CONSENSUS_APPLY_H

#include "node/consensus/core.h"

/* Applies entries that are committed and durable here, but only as many as keep the event loop
 * responsive. Sets work_pending if there are more. */
void apply_run(struct replica *replica);

/* Returns the time at which a follower applies the committed entries that it has been collecting
 * into one transaction, or UINT64_MAX if there are none. */
uint64_t apply_deadline_ms(const struct replica *replica);

/* Loads the values of the state that the replica caches: log time, state machine version, the next
 * poll deadline. */
enum conclave_code apply_refresh(struct replica *replica, struct kv_transaction *transaction)
    MUST_USE;

#endif
