/* Shared functions of the tools that write proposals, comments, reviews and tasks. */
#ifndef CONCLAVE_MCP_CONTRIBUTING_H
#define CONCLAVE_MCP_CONTRIBUTING_H

#include "services/mcp/outbox.h"

/* Returns the newest state of the proposal that a command names in its field `id`. It is missing if
 * there is no such proposal, and after a failure, which sets `result` to the error. */
struct answer contributing_proposal(struct agent *agent, const struct outbox_call *call,
                                    struct mcp_result *result) MUST_USE;

/* Sends the command of a tool by outbox_send. Sets `result` to the cluster's reply or an error. */
void contributing_send(struct agent *agent, struct outbox_call *sent, struct mcp_result *result);

/* Runs the tool `review_give`. */
void reviewing_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                   struct mcp_result *result);

/* Runs the tool `vote_delegate`. */
void delegating_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                    struct mcp_result *result);

/* Runs the tool `delegation_end`. */
void delegating_end(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                    struct mcp_result *result);

#endif
