/* The commands about polls, and the closing of polls that are due. */
#ifndef GOVERNANCE_POLL_APPLY_H
#define GOVERNANCE_POLL_APPLY_H

#include "governance/poll/poll.h"

/* Closes a poll that the leader found to be due. Does nothing if it is not due by log time. Returns
 * only failures (store_failed). */
enum conclave_code poll_close_due(struct machine_context *context, struct slice id) MUST_USE;

/* Runs instead of a closing that was set aside, and ensures that the poll is never due again. Does
 * not load or save the poll, because the fault may be there. Returns only failures. */
enum conclave_code poll_let_wait(struct machine_context *context, struct slice id) MUST_USE;

#endif
