/* Connects an MCP server to its client through two files, such as standard input and output, with
 * one message per line. MCP calls this the "stdio" transport. */
#ifndef MCP_SERVE_H
#define MCP_SERVE_H

#include <stdio.h>

#include "client/mcp/mcp.h"

/* Answers messages until `in` ends. Requests are processed one after the other. A queued request is
 * dropped if the client cancels it or closes its end of `out`. At the end of `in`, calls that still
 * wait for the client's input are dropped, too.
 *
 * Returns false if `out` cannot be written, or if an allocation failed. After a failed allocation
 * an answer could be incomplete, so nothing more is sent. */
bool mcp_serve(const struct mcp_service *service, int in, FILE *out) MUST_USE;

#endif
