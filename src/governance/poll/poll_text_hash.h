/* The hash of everything that a poll asks, which a ballot can name to show what its voter read
 * (docs/reference/SEMANTICS.md, "Votes of models"). */
#ifndef GOVERNANCE_POLL_TEXT_HASH_H
#define GOVERNANCE_POLL_TEXT_HASH_H

#include "governance/poll/poll.h"

/* Sets poll->asked and has_asked. Does nothing before state machine version 4. */
enum conclave_code poll_set_text_hash(struct machine_context *context, struct poll *poll) MUST_USE;

#endif
