/* Divides the LIMIT_OPEN_POLLS places for open polls under a constitution. LIMIT_KEPT_POLLS of them
 * are kept for amendments, and as many for elections. These can use the common places, too.
 *
 * Straw polls and the votes of applicants get only a part of the common places. Otherwise a
 * minority could hold up a recall for a year, or one officer with invented applicants. */
#ifndef GOVERNANCE_POLL_POOL_H
#define GOVERNANCE_POLL_POOL_H

#include "governance/poll/poll.h"

/* Sets `has_place` to whether a poll of this pool can open now. */
enum conclave_code poll_pool_has_place(const struct machine_context *context, enum poll_pool pool,
                                       bool *has_place) MUST_USE;

/* Sets `wait` to whether votes of tracks wait in the queue, other than those of applicants. */
enum conclave_code poll_pool_votes_wait(struct kv_transaction *transaction, bool *wait) MUST_USE;

/* Counts a poll that has opened. */
enum conclave_code poll_pool_take(struct machine_context *context, const struct poll *poll)
    MUST_USE;

/* Frees the place of a poll that has ended, and sets the timer of the votes that wait. */
enum conclave_code poll_pool_release(struct machine_context *context, const struct poll *poll)
    MUST_USE;

#endif
