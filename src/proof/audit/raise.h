/* Follows the three ways in which the state machine version rises: a member's cluster.upgrade, a
 * restore, and the leader's internal command. */
#ifndef AUDIT_RAISE_H
#define AUDIT_RAISE_H

#include "proof/audit/core.h"

/* Apply an accepted cluster.upgrade or cluster.restore. */
[[nodiscard]] enum conclave_code audit_raise_by_command(struct audit *audit,
                                                        const struct audit_person *by,
                                                        const struct envelope *envelope);
[[nodiscard]] enum conclave_code audit_raise_by_restore(struct audit *audit,
                                                        const struct audit_person *by,
                                                        const struct envelope *envelope);

/* Returns whether the command is a cluster.upgrade without the notice of an act. It then has the
 * notice of the raise, or changes nothing. */
bool audit_raise_has_own_notice(const struct audit *audit, const struct envelope *envelope);

/* Applies the leader's raise, if the entry is a valid one. Call it at the entry's beginning. */
[[nodiscard]] enum conclave_code audit_raise_follow(struct audit *audit,
                                                    const struct audit_entry *entry);

#endif
