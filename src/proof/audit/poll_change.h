/* Checks and applies later deadlines, withdrawals and statements (docs/reference/SEMANTICS.md,
 * "Changing an open poll"). constitution/powers.c checks the powers that they need. */
#ifndef AUDIT_POLL_CHANGE_H
#define AUDIT_POLL_CHANGE_H

#include "proof/audit/rights.h"

/* Returns true for poll.extend, poll.withdraw and decision.state. */
bool audit_changes_poll(struct slice kind);

/* Applies an accepted command of these kinds. Returns BAD_REQUEST if the rules do not allow it. */
enum conclave_code audit_poll_change_apply(const struct audit_action *action) MUST_USE;

/* Returns true if `body`, of a poll.withdraw, names an option for which `author` stands. */
bool audit_is_own_withdrawal(const struct audit_polls *polls, const struct audit_person *author,
                             const msgpack_object *body);

/* Without a constitution, returns BAD_REQUEST unless the author of a poll.withdraw is the candidate
 * or a chair. Changes nothing. */
enum conclave_code audit_withdrawal_check(const struct audit_action *action) MUST_USE;

/* Returns the deadline with which a poll opened, from its answer to poll.get. That answer shows the
 * end of the entry, in which a later command may have extended the poll. */
uint64_t audit_first_deadline(const msgpack_object *shown);

/* Extends the polls that took ballots at `from_ms`, when a backup ended, because the restored
 * cluster runs from `now_ms` on. */
void audit_polls_resume(struct audit_polls *polls, uint64_t from_ms, uint64_t now_ms);

#endif
