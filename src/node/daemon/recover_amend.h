/* Amends the entries of a surviving log that were set aside (node/consensus/halt/warrants.h), as a
 * node does, so that the backup has the amended entries. */
#ifndef DAEMON_RECOVER_AMEND_H
#define DAEMON_RECOVER_AMEND_H

#include "node/consensus/halt/warrants.h"

/* Amends the entry `index` into `amended`, which stays empty if no valid warrant names the entry.
 * `state` has the state before the entry, and stores the result for amended_load. */
enum conclave_code recover_amend(const struct warrants *warrants, struct kv *state, uint64_t index,
                                 struct slice data, struct buffer *amended) MUST_USE;

#endif
