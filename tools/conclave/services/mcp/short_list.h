/* `conclave mcp --tools`: lists only some tools, because a model reads the whole list in every
 * session. The tool `other_tool` reaches the rest, so the option saves tokens and limits nothing.
 */
#ifndef CONCLAVE_MCP_SHORT_LIST_H
#define CONCLAVE_MCP_SHORT_LIST_H

#include "services/mcp/agent.h"

/* Returns a service with those tools of `whole` that are in `names`, and short instructions.
 * `tools` needs one place more than `whole` has tools. Both must outlive the result. */
struct mcp_service short_list_service(const struct mcp_service *whole, const char *names,
                                      struct mcp_tool *tools);

#endif
