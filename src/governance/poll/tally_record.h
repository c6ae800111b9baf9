/* Encodes tallies and verdicts in records. */
#ifndef GOVERNANCE_TALLY_RECORD_H
#define GOVERNANCE_TALLY_RECORD_H

#include "governance/state/encoding.h"
#include "governance/tally/tally.h"

void tally_encode(struct buffer *buffer, const struct tally *tally);
void tally_decode(struct decoder *decoder, struct tally *tally);
void verdict_encode(struct buffer *buffer, const struct tally_verdict *verdict);
void verdict_decode(struct decoder *decoder, struct tally_verdict *verdict);

#endif
