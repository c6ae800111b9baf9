/* The stored parts of questions with several options, and of delegations in polls. */
#ifndef GOVERNANCE_POLL_CONTEST_H
#define GOVERNANCE_POLL_CONTEST_H

#include "governance/poll/poll.h"
#include "governance/state/store.h"

/* Encode and decode the fields that version 3 adds at the end of the record POLL. */
void poll_encode_options(struct buffer *buffer, const struct poll *poll);
void poll_decode_options(struct decoder *decoder, struct poll *poll);

/* Zeroes the fields that poll_decode_options reads, for a record without them. */
void poll_clear_options(struct poll *poll);

/* Allocates and zeroes poll->sums for all questions with options. Returns NO_MEMORY on failure. */
enum conclave_code poll_clear_sums(struct poll *poll) MUST_USE;

/* Load and save the sums of the options (records CONTEST), and the carried votes of a closed poll
 * (record CARRIED). poll_save_sums writes only those that have changed. */
enum conclave_code poll_load_sums(struct kv_transaction *transaction, struct poll *poll) MUST_USE;
enum conclave_code poll_save_sums(struct machine_context *context, struct poll *poll) MUST_USE;

/* Encode and decode the figures that the contest's rule needs. */
void poll_encode_sums(struct buffer *buffer, const struct contest *contest,
                      struct contest_sums *sums);
void poll_decode_sums(struct decoder *decoder, const struct contest *contest,
                      struct contest_sums *sums);

/* Writes the votes that were carried when the poll closed. */
enum conclave_code poll_save_carried(struct machine_context *context, const struct poll *poll)
    MUST_USE;

#endif
