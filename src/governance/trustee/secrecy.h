/* Decides whether votes with `hidden: secret-if-possible` are secret, from STATE_VERSION_8 on.
 *
 * They are secret for ever once the group could have voted in secret: trustees were named, and it
 * had LIMIT_SECRET_LEAST to LIMIT_HIDDEN_ROLL active members, all of equal weight. So nobody can
 * make them public again by removing trustees or changing a weight.
 *
 * Only the state between two parts of a log entry counts (state/parts.h). Otherwise a vote that
 * admits several members with unequal weights could meet the condition halfway through them. */
#ifndef GOVERNANCE_SECRECY_H
#define GOVERNANCE_SECRECY_H

#include "governance/member/member.h"

/* Records whether any trustees are named. Call this when the list changes, and when the cluster
 * reaches version 8. Reads all members once, when it first hears of trustees. */
[[nodiscard]] enum conclave_code secrecy_follow_trustees(struct machine_context *context,
                                                         bool are_named);

/* Records the change of a member. `before` is nullptr for an admission. */
[[nodiscard]] enum conclave_code secrecy_follow_member(struct machine_context *context,
                                                       const struct member *before,
                                                       const struct member *after);

/* Sets `has_begun` to whether the group can vote in secret, or ever could. */
[[nodiscard]] enum conclave_code secrecy_has_begun(struct kv_transaction *transaction,
                                                   bool *has_begun);

#endif
