/* Opens a sealed poll: the command trustee.share, and the timer that opens the ballots. */
#ifndef GOVERNANCE_UNSEAL_H
#define GOVERNANCE_UNSEAL_H

#include "common/hidden/sealed_box.h"
#include "governance/poll/poll.h"

/* Derives the key that opens the ballots of a round whose secret key is known. Returns false if it
 * opens none, which happens to one key in about 2^126. */
bool unseal_key(const struct poll_hidden *hidden, uint32_t round, struct sealed_box_key *key)
    MUST_USE;

/* Sets the timer that opens the next ballots. In case it never runs, the poll is due a day later.
 * Returns only failures. */
enum conclave_code unseal_resume(struct machine_context *context, struct poll *poll) MUST_USE;

#endif
