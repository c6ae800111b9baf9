/* Keeps polls and their decisions in the index RECENT (state/recent.h). Open polls are sorted by
 * their opening. Other polls and all decisions are sorted by the time at which the poll ended. */
#ifndef GOVERNANCE_POLL_RECENT_H
#define GOVERNANCE_POLL_RECENT_H

#include "governance/poll/poll.h"

/* Updates the index after a poll has opened or ended. */
enum conclave_code poll_recent_put(struct machine_context *context, const struct poll *poll)
    MUST_USE;

/* Adds all earlier polls, when version 4 comes into force. */
enum conclave_code poll_recent_begin(struct machine_context *context) MUST_USE;

#endif
