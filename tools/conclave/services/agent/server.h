/* Describes how an agent's client starts `conclave mcp` as this member. Clients start servers in
 * another directory, and drop most variables. So the description has absolute paths and options,
 * and names the variables for which there is no option. */
#ifndef CONCLAVE_AGENT_SERVER_H
#define CONCLAVE_AGENT_SERVER_H

#include "shell/frame/cli.h"

/* Looks for a program as a shell does. Returns its absolute path, or NULL. */
const char *server_find_program(struct scope *scope, const char *name);

/* Returns a new object {mcpServers: {conclave: {command, args, env}}}, or NULL after an error,
 * which sets cli->status. */
json_t *server_describe(struct cli *cli) MUST_USE;

/* Returns a new copy of a description, with the option --tools unless `tools` is NULL. */
json_t *server_with_tools(struct scope *scope, const json_t *server, const char *tools) MUST_USE;

#endif
