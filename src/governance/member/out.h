/* A member is out after leaving, a revocation, or a decision that suspends or retires them. Such a
 * member keeps their own ballots and approvals, but blocks nothing and votes for nobody else.
 *
 * A status that an officer sets by hand puts nobody out. Otherwise that officer could void
 * delegated votes, objections and concerns. Nobody is out before STATE_VERSION_6. */
#ifndef GOVERNANCE_OUT_H
#define GOVERNANCE_OUT_H

#include "governance/state/context.h"

enum conclave_code member_is_out(struct kv_transaction *transaction, uint32_t member, bool *is_out)
    MUST_USE;

/* The caller must also report that the reviewers have changed (run/review_sweep.h). */
enum conclave_code member_set_out(struct machine_context *context, uint32_t member, bool is_out)
    MUST_USE;

#endif
