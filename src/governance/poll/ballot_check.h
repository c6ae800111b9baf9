/* Checks the answers of a ballot against the questions and the voter. */
#ifndef GOVERNANCE_BALLOT_CHECK_H
#define GOVERNANCE_BALLOT_CHECK_H

#include "governance/poll/ballot.h"
#include "governance/poll/roll.h"

/* Reads the `answers` array of a ballot's body into `ballot->answers`. Refuses answers that the
 * poll's questions or the voter's place on the roll do not allow. */
enum conclave_code ballot_check_answers(struct machine_context *context, const struct poll *poll,
                                        const struct roll_voter *voter,
                                        const msgpack_object *answers, struct ballot *ballot)
    MUST_USE;

#endif
