/* Recomputes the deadlines that a pulse moves, and compares them with the state machine's. The
 * auditor cannot know whether the nodes or the gateways were really down. */
#ifndef AUDIT_PULSE_H
#define AUDIT_PULSE_H

#include "proof/audit/core.h"

/* Follows the pulse with which the entry begins, if it has one. `from_ms` is the start of the gap
 * before the entry. */
enum conclave_code audit_pulse_follow(struct audit *audit, const struct audit_entry *entry,
                                      uint64_t from_ms) MUST_USE;

/* Follows an outage of the nodes from `from_ms` until this entry. Ends the entry's first internal
 * command if the outage is material. */
[[nodiscard]] enum conclave_code audit_pulse_make_up(struct audit *audit, uint64_t from_ms);

/* Compares the deadlines at the end of an entry whose pulse may have moved any. */
enum conclave_code audit_pulse_check(struct audit *audit) MUST_USE;

#endif
