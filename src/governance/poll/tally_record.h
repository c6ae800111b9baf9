/* Encodes tallies and verdicts in records. */
#ifndef GOVERNANCE_TALLY_RECORD_H
#define GOVERNANCE_TALLY_RECORD_H

#include "governance/state/encoding.h"
#include "governance/tally/tally.h"

void tally_encode(struct buffer *buffer, const struct tally *tally);
void tally_decode(struct decoder *decoder, struct tally *tally);
void verdict_encode(struct buffer *buffer, const struct tally_verdict *verdict);
void verdict_decode(struct decoder *decoder, struct tally_verdict *verdict);

/* A record that is being written or read. Exactly one of the two pointers is set. One function can
 * then list the figures of a record for both directions. */
struct figure_record {
    struct buffer *written;
    struct decoder *read;
};

/* Writes `count` figures to the record, or reads them from it. */
void figures_copy(const struct figure_record *record, uint64_t *figures, uint32_t count);

#endif
