/* Encodes the result of a question with options in the record of its decision. */
#ifndef GOVERNANCE_CONTEST_RECORD_H
#define GOVERNANCE_CONTEST_RECORD_H

#include "governance/state/encoding.h"
#include "governance/tally/contest.h"

/* Encode and decode a result, except for its verdict and leaders. The caller sets those two before
 * decoding. Decoding fails if the result names options that the question does not have. */
void contest_result_encode(struct buffer *buffer, const struct contest *contest,
                           const struct contest_result *result);
void contest_result_decode(struct decoder *decoder, const struct contest *contest,
                           struct contest_result *result);

#endif
