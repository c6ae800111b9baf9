/* Sealed and secret polls (docs/reference/HIDDEN.md). */
#ifndef GOVERNANCE_HIDDEN_H
#define GOVERNANCE_HIDDEN_H

#include "governance/poll/poll.h"

/* Lets the poll with this number take ballots, because all seats have confirmed the key of its
 * present round. Makes it the current poll. Returns only failures. */
enum conclave_code hidden_key_ready(struct machine_context *context, uint32_t number) MUST_USE;

#endif
