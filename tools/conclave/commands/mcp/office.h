/* The tools of `conclave mcp --office`, with which an agent uses its member's powers.
 *
 * A tool is offered only while the member holds its power under a constitution. A chair gets none,
 * because a chair's polls bind the group. The powers `recover`, `rules` and `nodes` have no tool,
 * and no tool confirms a join: an agent reads texts that may talk it into any call. */
#ifndef CONCLAVE_MCP_OFFICE_H
#define CONCLAVE_MCP_OFFICE_H

#include "services/mcp/contributing.h"

extern const struct agent_tool office_tools[];
extern const size_t office_tools_count;

/* Reads the member's powers. A failure keeps the last ones, and sets `result` unless it is NULL. */
void office_refresh(struct agent *agent, struct mcp_result *result);

/* Returns whether the member had the tool's power at the last office_refresh. */
bool office_offers(const struct agent *agent, const struct agent_tool *tool);

/* Begins a command about the argument `id`, whose body sent->check writes. If it `creates` that
 * object, a repeated call always gets the first reply. On failure sets `result`. */
bool office_begin(struct agent *agent, const struct mcp_call *call, bool creates,
                  struct outbox_call *sent, struct mcp_result *result) MUST_USE;

/* The arguments and the function of the tool `applicant_invite` (office_invite.c). */
void office_invite_arguments(json_t *properties, json_t *required);
void office_invite_run(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result);

#endif
