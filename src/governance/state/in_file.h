/* The ids of the policies and tracks that the constitution in force lists. All others stay stored,
 * but are not in force. Without a constitution, all are in force.
 *
 * `space` is the key space of the ids: KEY_POLICY_ID or KEY_TRACK_ID. */
#ifndef GOVERNANCE_IN_FILE_H
#define GOVERNANCE_IN_FILE_H

#include "governance/state/store.h"

/* Starts the list of a new constitution, which is empty. */
enum conclave_code in_file_begin(struct kv_transaction *transaction, enum key_space space) MUST_USE;

enum conclave_code in_file_add(struct kv_transaction *transaction, enum key_space space,
                               struct slice id) MUST_USE;

/* Returns NOT_FOUND if there is a constitution and it omits the id. */
enum conclave_code in_file_find(struct kv_transaction *transaction, enum key_space space,
                                struct slice id) MUST_USE;

/* Begins a scan of the ids in force. */
enum conclave_code in_file_scan(struct kv_transaction *transaction, enum key_space space,
                                struct scan *scan) MUST_USE;

#endif
