/* The internal command "raise", by which the leader puts a later state machine version into force.
 * It takes no member's key, so the corrections of a release reach every group.
 *
 * Only the leader knows whether all programs are ready (node/consensus/propose/consent.h). If it
 * raises too early, old nodes and trustees stop until they are upgraded, and nothing is decided
 * wrongly. The state machine checks the one thing by which a raise could give somebody a power.
 *
 * The beginning of this command must never change: by it, a program learns that it is too old.
 */
#ifndef GOVERNANCE_RAISE_H
#define GOVERNANCE_RAISE_H

#include "governance/state/context.h"

/* [8, version] or [8, version, shut_out_ms], as the only part of its entry. The version is at least
 * STATE_VERSION_8. Members' programs refuse a cluster below STATE_VERSION_7, so for such a cluster
 * the time from `shut_out_ms` on is an outage. */
constexpr uint64_t RAISE_INTERNAL_TYPE = 8;

/* The command is ignored if the version is not later than the present one, or if
 * raise_finds_operator finds a member. While raise_owes_time, it only gives the time back. */
[[nodiscard]] enum conclave_code raise_apply(struct machine_context *context,
                                             const struct internal_command *internal_command);

/* Call this when a member has raised the version by hand from `former`. Only the leader knows since
 * when members were shut out, so its own raise may still follow once. */
[[nodiscard]] enum conclave_code raise_note_by_hand(struct machine_context *context,
                                                    uint32_t former);

/* Sets `owes` to whether a raise by hand still waits for that of the leader. */
[[nodiscard]] enum conclave_code raise_owes_time(struct kv_transaction *transaction, bool *owes);

/* Sets `found` to whether a raise would give somebody the power `nodes`. Versions before 5 accept
 * any word as a role, so a member may have the role `operator` with another meaning. Under such a
 * version this reads all members. */
[[nodiscard]] enum conclave_code raise_finds_operator(struct kv_transaction *transaction,
                                                      bool *found);

/* Calls `visit` with the key of each trustee that is named, or serves an unfinished poll. Trustees
 * replay the log, so these must support a version before it is raised. */
[[nodiscard]] enum conclave_code raise_visit_trustees(struct kv_transaction *transaction,
                                                      void (*visit)(void *context,
                                                                    const uint8_t *key),
                                                      void *context);

/* `shut_out_ms` is 0 if members were not shut out. */
void raise_write_internal_command(struct buffer *buffer, uint32_t version, uint64_t shut_out_ms);

#endif
