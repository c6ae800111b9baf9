/* Reads the body of a command by its description (common/schema/schema.h). */
#ifndef GOVERNANCE_BODY_H
#define GOVERNANCE_BODY_H

#include "common/schema/schema.h"
#include "governance/state/context.h"

/* Decodes and checks the body. `body` is the struct that the schema declares for the command, such
 * as `struct proposal_withdraw_body`. Refuses a malformed body with BAD_REQUEST, as schema_decode
 * does. Refuses an invalid new id, and a value that is too short, too long or out of range, with
 * BAD_VALUE and the field's name. The handler checks enumerated values, labels, and whether ids
 * exist. */
enum conclave_code body_decode(struct machine_context *context, const struct command *command,
                               void *body) MUST_USE;

/* Decodes as body_decode does, for a state machine version that lacks the field `first_unknown` and
 * those after it. Refuses them as unknown, and leaves their members of `body` as they are. */
enum conclave_code body_decode_until(struct machine_context *context, const struct command *command,
                                     const char *first_unknown, void *body) MUST_USE;

/* Copies the descriptions of the command's fields before `first_unknown`, for schema_decode. */
void body_fields_until(const struct command *command, const char *first_unknown,
                       struct schema_field known[SCHEMA_FIELDS_MAX]);

/* Refuses the number 2^64-1 anywhere in a body, from STATE_VERSION_5 on. Decoders use this value
 * for a number that is missing, so under earlier versions it can pass their range checks. */
enum conclave_code body_check_numbers(struct machine_context *context, const msgpack_object *body)
    MUST_USE;

#endif
