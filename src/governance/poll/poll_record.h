/* The record PROGRESS. */
#ifndef GOVERNANCE_POLL_RECORD_H
#define GOVERNANCE_POLL_RECORD_H

#include "governance/poll/poll.h"

void poll_encode_progress(struct buffer *buffer, const struct poll *poll);

#endif
