/* Opens a sealed poll: the command trustee.share, and the timer that opens the ballots. */
#ifndef GOVERNANCE_UNSEAL_H
#define GOVERNANCE_UNSEAL_H

#include "common/hidden/sealed_ballot.h"
#include "governance/poll/poll.h"

/* Opens a ballot, as sealed_ballot_open does. Also returns BAD_VALUE if the secret key of the
 * owner's round is not known. */
enum conclave_code unseal_ballot(const struct poll_hidden *hidden,
                                 const struct sealed_ballot_owner *owner, struct slice box,
                                 struct sealed_ballot *ballot) MUST_USE;

/* Likewise, for the ballot in a ballot.cast of this round. Queries need it, because only the log
 * has the rationales and `by`. */
enum conclave_code unseal_command(const struct poll_hidden *hidden, const struct envelope *envelope,
                                  uint32_t round, struct sealed_ballot *ballot) MUST_USE;

/* Sets the timer that opens the next ballots. In case it never runs, the poll is due a day later.
 * Returns only failures. */
enum conclave_code unseal_resume(struct machine_context *context, struct poll *poll) MUST_USE;

#endif
