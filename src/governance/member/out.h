/* Members who are out keep their own ballots and approvals, but block nothing and vote for nobody
 * else. Once a file has been adopted under STATE_VERSION_6, these are all suspended, retired and
 * revoked members.
 *
 * Until then, only leaving, a revocation or a vote under that version puts a member out. Otherwise
 * the upgrade would let an officer void delegated votes, objections and concerns. */
#ifndef GOVERNANCE_OUT_H
#define GOVERNANCE_OUT_H

#include "governance/state/context.h"

#define MEMBER_ALL_INACTIVE 0u /* for member_set_out: all who are or become inactive */

enum conclave_code member_is_out(struct kv_transaction *transaction, uint32_t member, bool *is_out)
    MUST_USE;

/* The caller must also report that the reviewers have changed (run/review_sweep.h). */
enum conclave_code member_set_out(struct machine_context *context, uint32_t member, bool is_out)
    MUST_USE;

#endif
