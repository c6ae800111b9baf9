/* Writes the task of a run with --lean. It has the items as the tool `todo` shows them, each with
 * the answer of the tool that reads it, so that one call settles an item. An item is one line of
 * JSON, in which the texts of members are quotes (services/mcp/quote.h) and cannot begin a line. */
#ifndef CONCLAVE_AGENT_LEAN_TASK_H
#define CONCLAVE_AGENT_LEAN_TASK_H

#include "services/agent/wake.h"

/* Returns the task for the planned `items` of the cluster's list `todo`, and sets `tools` to the
 * value for `conclave mcp --tools`. An answer that cannot be read now is left to the agent. */
const char *lean_task(struct cli *cli, const struct wake_settings *settings, struct answer todo,
                      struct answer items, const char **tools);

#endif
