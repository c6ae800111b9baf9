/* Reads applied log entries for queries. */
#ifndef CONSENSUS_ENTRY_READ_H
#define CONSENSUS_ENTRY_READ_H

#include "node/consensus/core.h"

/* Works like log_read, but passes an amended entry (halt/warrants.h) in place of the original, and
 * uses the cache for a single entry. Sets halt.log_damaged if the log itself returns CORRUPT. An
 * assertion that fails in `visit` ends the read with INTERNAL, and sets halt.assertion. */
enum conclave_code entry_read(struct replica *replica, struct kv_transaction *transaction,
                              uint64_t first_index, uint64_t last_index, log_read_entry visit,
                              void *context) MUST_USE;

#endif
