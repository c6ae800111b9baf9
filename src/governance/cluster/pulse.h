/* The internal command "pulse", by which members get back the time of an outage.
 *
 * Log time comes from the entries, so an outage shows as a gap between two of them. But a quiet
 * cluster has gaps too, and only the leader knows the difference (node/consensus/propose/pulses.h):
 *
 * - While a deadline is ahead, it writes plain pulses, which do nothing but keep the gaps short.
 * - After a time in which it could take no commands, its first entry has a pulse with `resumed`.
 *   Each period that was running then gets time by the rule of state/period.h, and members are
 * told.
 * - After cluster.time, it writes a pulse with its corrected time. That takes away the time which
 *   periods got while a clock was wrong. cluster.time cannot do that itself, because its author
 *   could then shorten a vote by naming a time in the past.
 *
 * From STATE_VERSION_8 on, it is also an outage if all web gateways have stopped. The log goes on
 * then, so a pulse with `silent_ms` tells of them (node/consensus/propose/gateway_watch.h). Each
 * such pulse makes up for the outage so far. Members get one notice, when they can read it again.
 *
 * One entry changes all periods, as after a restore (resume.h), because nothing may be decided by a
 * deadline that is about to move. It reads no ballots.
 */
#ifndef GOVERNANCE_PULSE_H
#define GOVERNANCE_PULSE_H

#include "governance/state/context.h"

/* [7, resumed: bool, offset_ms: the amount by which the leader knows log time to be set back], or
 * [7, false, offset_ms, silent_ms: for how long no gateway has reported; 0: one has] */
#define PULSE_INTERNAL_TYPE 7u

/* Call it in every entry, before the first of its parts. */
[[nodiscard]] enum conclave_code pulse_prepare(struct machine_context *context,
                                               const struct batch *batch);

/* A pulse is ignored unless it is the first part of its entry, and has the present offset. */
enum conclave_code pulse_apply(struct machine_context *context,
                               const struct internal_command *internal_command) MUST_USE;

/* Makes up for the time from `from_ms` until this entry, in which nobody could vote. */
[[nodiscard]] enum conclave_code pulse_make_up(struct machine_context *context, uint64_t from_ms);

/* Finds the first time after `time_ms` from which a poll that gets time back can close early, or
 * UINT64_MAX. Such a time ends a period, but machine_next_due may not know it. Reads all open
 * polls. */
enum conclave_code pulse_next_least(struct kv_transaction *transaction, uint64_t time_ms,
                                    uint64_t *least_ms) MUST_USE;

void pulse_write_internal_command(struct buffer *buffer, bool is_resumed, uint64_t offset_ms);
void pulse_write_gateways(struct buffer *buffer, uint64_t offset_ms, uint64_t silent_ms);

#endif
