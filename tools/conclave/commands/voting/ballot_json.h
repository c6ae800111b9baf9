/* Reads a ballot from JSON into a draft. */
#ifndef CONCLAVE_BALLOT_JSON_H
#define CONCLAVE_BALLOT_JSON_H

#include "shared/ballots/ballot_draft.h"

/* Reads a ballot {"answers": [{q, a?, why?, veto?, review?}], "by"?}, in the form of ballot.cast or
 * of `conclave ballot show --json`. Hashes are hexadecimal. `veto` may be the
 * justification itself instead of true. Returns false with `problem` set if any value is invalid;
 * no value is skipped. */
bool draft_read_json(struct draft *draft, const json_t *ballot) MUST_USE;

#endif
