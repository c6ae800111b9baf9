/* `inactive_after`: holders who miss too many votes in a row become inactive.
 *
 * The closing of a poll counts the missed votes. A timer then changes the holders, because that can
 * be too much work for one log entry. */
#ifndef GOVERNANCE_MISSED_H
#define GOVERNANCE_MISSED_H

#include "governance/poll/poll.h"

/* Counts a poll that has just been decided. Does nothing for a straw poll, which any holder of the
 * power `polls` could open to tire others out. */
enum conclave_code missed_count(struct machine_context *context, const struct poll *poll) MUST_USE;

#endif
