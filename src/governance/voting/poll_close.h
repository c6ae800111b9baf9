/* Closes the polls that are due, and cancels polls for other commands. */
#ifndef GOVERNANCE_POLL_CLOSE_H
#define GOVERNANCE_POLL_CLOSE_H

#include "governance/poll/poll.h"

/* Closes a poll that the leader found to be due. Does nothing if it is not due by log time. Returns
 * only failures (store_failed). */
enum conclave_code poll_close_due(struct machine_context *context, struct slice id) MUST_USE;

/* Cancels an open poll in the name of the member `by`, and makes it context->poll. No slice may
 * point into the store. Refuses a poll that has ended. */
enum conclave_code poll_cancel_requested(struct machine_context *context, struct slice id,
                                         struct slice by, struct slice reason) MUST_USE;

#endif
