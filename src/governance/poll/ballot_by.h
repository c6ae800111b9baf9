/* Checks the key `by` of a ballot, in which an AI model states which model it is and which
 * questions it read (docs/reference/SEMANTICS.md, "Votes of models"). */
#ifndef GOVERNANCE_BALLOT_BY_H
#define GOVERNANCE_BALLOT_BY_H

#include "governance/poll/ballot.h"

/* Refuses `by` if it names another model than the member's record, or other questions than those of
 * the poll. Refuses a ballot without it (`by` is NULL) if the author is a model, and the ballot
 * answers a question whose policy requires it. */
enum conclave_code ballot_check_by(struct machine_context *context, const struct poll *poll,
                                   uint32_t author, const msgpack_object *by,
                                   const struct ballot *ballot) MUST_USE;

/* Likewise, with the author's record as the caller gives it. */
enum conclave_code ballot_check_by_member(struct machine_context *context, const struct poll *poll,
                                          const struct member *author, const msgpack_object *by,
                                          const struct ballot *ballot) MUST_USE;

#endif
