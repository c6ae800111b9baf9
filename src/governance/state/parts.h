/* Notes which part of an entry is being applied (common/codec/part.h), so that a failure can be
 * named, and tells the state machine which parts are set aside. */
#ifndef GOVERNANCE_PARTS_H
#define GOVERNANCE_PARTS_H

#include "governance/state/context.h"

/* Marks work on a command that is attributed to the whole entry, not to one part. Returns OK,
 * unless a test has injected a fault. */
enum conclave_code part_outside(struct machine_context *context, struct slice command) MUST_USE;

/* Begins a part. `subject` is the command, or the id of the poll. Returns OK; SET_ASIDE if the
 * caller must not run the part; or a failure. */
enum conclave_code part_begin(struct machine_context *context, enum part_kind kind, uint32_t number,
                              struct slice subject) MUST_USE;

/* Ends the part with the result `code`, and returns it. Returns a failure instead if the part has
 * overflowed a buffer. After a failure the part stays the current one. */
enum conclave_code part_end(struct machine_context *context, enum conclave_code code) MUST_USE;

#endif
