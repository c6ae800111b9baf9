/* The tool `todo_wait`, which waits until the to-do list has an item that is new to the agent.
 *
 * The happy path is: read the list -> nothing is new, so the server stores the call (mcp.h) ->
 * watch the cluster's events -> an event can have changed the list -> read it again -> answer. The
 * list is read at most once a second, and once more at the end, because some items appear by time
 * alone.
 *
 * If the watch or a later query fails, it is tried again until the time is over. Nothing is missed
 * by this, because the whole list is read after each new connection. */
#ifndef CONCLAVE_MCP_TODO_WAIT_H
#define CONCLAVE_MCP_TODO_WAIT_H

#include "services/mcp/agent.h"

/* The default and the longest time to wait. With the last query, a call stays below the 60 s after
 * which Codex and the official client libraries give up. */
#define TODO_WAIT_SECONDS 50

void todo_wait_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                   struct mcp_result *result);

/* The callbacks `has_news` and `end_waiting` of the MCP server. `context` is the agent. */
bool todo_wait_has_news(void *context);
void todo_wait_end(void *context);

#endif
