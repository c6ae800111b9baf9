/* Counts missed votes: for the silence of members (run/duty.h), and to make holders inactive who
 * have missed too many in a row (the key `inactive_after`).
 *
 * The closing of a poll counts the missed votes. A timer then changes the holders, because that can
 * be too much work for one log entry. */
#ifndef GOVERNANCE_MISSED_H
#define GOVERNANCE_MISSED_H

#include "governance/poll/poll.h"

/* Counts a poll that has just been decided. Does nothing for a straw poll, which any holder of the
 * power `polls` could open many times to make others inactive. */
enum conclave_code missed_count(struct machine_context *context, const struct poll *poll) MUST_USE;

#endif
