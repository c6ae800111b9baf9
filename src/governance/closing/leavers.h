/* Candidates whose membership has ended since their poll opened. One who has left wins nothing. One
 * whom officers have removed is counted, but gets no seat. Otherwise an officer who has seen the
 * votes could let the runner-up win. */
#ifndef GOVERNANCE_LEAVERS_H
#define GOVERNANCE_LEAVERS_H

#include "governance/poll/poll.h"

/* Withdraws the candidates of the current poll who have left. Sets `has_changed` if there were any.
 * The poll then no longer closes early. Does nothing unless the poll has the rules of version 8. */
[[nodiscard]] enum conclave_code leavers_withdraw(struct machine_context *context,
                                                  struct poll *poll, bool *has_changed);

/* Does the same for the final count, and also marks the removed candidates. Those of an election
 * are left to its enactment (workflow/election/election_seat.c). */
[[nodiscard]] enum conclave_code leavers_settle(struct machine_context *context, struct poll *poll);

#endif
