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

/* How a membership has ended. The count of a poll depends on this, because an officer who has seen
 * the votes must not be able to let the runner-up win. */
enum member_exit : uint8_t {
    MEMBER_STAYS,
    MEMBER_LEFT,   /* by the member's own act, or by a vote */
    MEMBER_REMOVED /* by officers */
};

/* Records from STATE_VERSION_8 on that the member leaves by their own act, or by a vote. */
[[nodiscard]] enum conclave_code member_note_left(struct machine_context *context, uint32_t member);

/* Finds how the membership has ended since the poll with this number opened. A member who has left
 * since then is MEMBER_LEFT even after an officer has made them active again. */
[[nodiscard]] enum conclave_code member_find_exit(struct kv_transaction *transaction,
                                                  struct slice id, uint32_t poll,
                                                  enum member_exit *exit);

#endif
