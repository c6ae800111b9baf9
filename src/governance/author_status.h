/* What members who are not active may send, from state machine version 5 on. A node asks this
 * before a command enters the log (screen.c), and the state machine gives the same answer. */
#ifndef GOVERNANCE_AUTHOR_STATUS_H
#define GOVERNANCE_AUTHOR_STATUS_H

#include "governance/member/member.h"

/* Refuses a command that the status of its author, who is not active, rules out. Not for ballots,
 * because the poll's roll decides about them. */
enum conclave_code author_status_check(struct machine_context *context,
                                       const struct envelope *envelope,
                                       const struct schema_command *schema,
                                       const struct member *author) MUST_USE;

#endif
