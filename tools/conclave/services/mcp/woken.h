/* Lets a `conclave mcp` that runs below `conclave agent` serve the woken member, with the agent's
 * limits. So one registration in a client serves attended and unattended use, also in clients that
 * cannot read the file CONCLAVE_MCP_CONFIG themselves. */
#ifndef CONCLAVE_MCP_WOKEN_H
#define CONCLAVE_MCP_WOKEN_H

#include "shell/frame/cli.h"

/* Without CONCLAVE_MCP_CONFIG, returns 0. Otherwise, a process without options replaces itself by
 * the server that the file describes. One with options keeps them, and is refused if it lacks a
 * limit that the file has. Returns 0 or the exit status. */
int woken_apply(struct cli *cli) MUST_USE;

#endif
