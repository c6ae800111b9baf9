/* What recoveries demand of the commands that end keys (governance/membership). */
#ifndef GOVERNANCE_RECOVERY_KEYS_H
#define GOVERNANCE_RECOVERY_KEYS_H

#include "governance/member/member.h"

/* Refuses to end a key that was added at `from_index`, if it can stop a granted recovery. The rule
 * binds everybody, so it need not ask which key signed, and a stop always leaves a device key. With
 * the index 0, refuses during any granted recovery. */
enum conclave_code recovery_guard(struct machine_context *context, const struct member *member,
                                  uint64_t from_index) MUST_USE;

/* Sets `index` so that recovery_guard protects the keys that were added before it, or to 0. */
enum conclave_code recovery_guards_before(struct machine_context *context,
                                          const struct member *member, uint64_t *index) MUST_USE;

/* Records that a chair has removed a key of another member, so that it can still stop
 * recoveries. */
enum conclave_code recovery_key_taken(struct machine_context *context, const struct member *member,
                                      struct slice key) MUST_USE;

#endif
