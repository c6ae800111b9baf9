/* Tracks which part of a log entry is being applied: a command, the closing of a poll, a timer or
 * an internal command (common/codec/part.h). So a failure can name the part that caused it. Also
 * tells the state machine to skip the parts that a chair has set aside. */
#ifndef GOVERNANCE_PARTS_H
#define GOVERNANCE_PARTS_H

#include "governance/state/context.h"

/* A point at which tests can inject a fault that is attributed to the whole entry, not to one part.
 * Called before each command. Returns OK, unless a test has injected a fault. */
enum conclave_code part_outside(struct machine_context *context, struct slice command) MUST_USE;

/* Begins a part. `subject` is the command, or the id of the poll. Returns OK; SET_ASIDE if the
 * caller must not run the part; or a failure. */
enum conclave_code part_begin(struct machine_context *context, enum part_kind kind, uint32_t number,
                              struct slice subject) MUST_USE;

/* Ends the part with the result `code`, and returns it. Returns a failure instead if the part has
 * overflowed a buffer. After a failure the part stays the current one. */
enum conclave_code part_end(struct machine_context *context, enum conclave_code code) MUST_USE;

#endif
