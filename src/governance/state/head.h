/* The head record of the state: log time and counters. It is read and written once for each
 * batch. */
#ifndef GOVERNANCE_HEAD_H
#define GOVERNANCE_HEAD_H

#include "governance/state/context.h"

/* Loads the head. Before the first batch it has zeros and STATE_VERSION_2. Returns BAD_VERSION if
 * the state has a state machine version that this program does not know, or CORRUPT. */
enum conclave_code head_load(struct kv_transaction *transaction, struct machine_head *head)
    MUST_USE;
enum conclave_code head_save(struct machine_context *context) MUST_USE;

/* Reads the state machine version in force, for callers without a context. */
enum conclave_code head_state_version(struct kv_transaction *transaction, uint32_t *version)
    MUST_USE;

#endif
