/* When members leave or change their groups, a review may become impossible, or need fewer
 * approvals. A sweep then counts all open reviews again, one in each timer. */
#ifndef GOVERNANCE_REVIEW_SWEEP_H
#define GOVERNANCE_REVIEW_SWEEP_H

#include "governance/state/context.h"

/* Reports that the reviewers of any step may have changed. Does nothing before STATE_VERSION_5. */
enum conclave_code reviews_changed(struct machine_context *context) MUST_USE;

/* Reports that a member was admitted or has joined. Under a constitution, starts a sweep if a
 * proposal is stuck, because a review with `at_least` begins again when it has reviewers. */
enum conclave_code reviews_gained_member(struct machine_context *context) MUST_USE;

/* Sets `pending` to whether a sweep has begun and not ended. */
enum conclave_code reviews_pending(struct kv_transaction *transaction, bool *pending) MUST_USE;

/* Advances the sweep, and sets `number` to the proposal whose reviews must be counted now, or to 0.
 */
enum conclave_code reviews_advance(struct machine_context *context, uint32_t *number) MUST_USE;

#endif
