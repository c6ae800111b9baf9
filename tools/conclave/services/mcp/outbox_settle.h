/* Determines the outcome of a command in the outbox whose reply did not arrive. See outbox.h. */
#ifndef CONCLAVE_MCP_OUTBOX_SETTLE_H
#define CONCLAVE_MCP_OUTBOX_SETTLE_H

#include "services/mcp/outbox_file.h"

/* The outcome of a command. */
enum outbox_settled {
    OUTBOX_ACCEPTED, /* accepted: entry->reply is set */
    OUTBOX_NOTHING,  /* refused or expired: it has no effect and never will */
    OUTBOX_UNKNOWN,  /* still unknown: `result` is set to the reason */
    OUTBOX_LOST      /* expired long ago: it may have taken effect, but its reply was deleted */
};

/* Sends the command again, to get its first reply. Returns the outcome. */
enum outbox_settled outbox_settle(struct agent *agent, struct outbox_entry *entry,
                                  struct mcp_result *result) MUST_USE;

/* Prevents the command from taking effect later: sends an empty command with the same nonce. The
 * cluster executes only the first of two commands with the same nonce. So once the empty command
 * has a reply, the original one has either taken effect already or never will. If there is no
 * reply, returns false and sets `result` to the reason. */
bool outbox_withdraw(struct agent *agent, const struct outbox_entry *entry,
                     struct mcp_result *result) MUST_USE;

/* Returns the time at which the command was signed if the log does not have it yet, or else 0. If
 * no node answers, returns 0 and sets `result` to the error. */
uint64_t outbox_undecided_since(struct agent *agent, const struct outbox_entry *entry,
                                struct mcp_result *result);

#endif
