/* A small MCP server for tests, with the tool and the prompt of the examples in the specification.
 *
 *   get_weather     {location}. Asks for the user's name at GitHub first if the location is "home".
 *   code_review     a prompt {code} */
#ifndef TESTS_SUPPORT_MCP_EXAMPLE_H
#define TESTS_SUPPORT_MCP_EXAMPLE_H

#include "client/mcp/mcp.h"

extern const struct mcp_service mcp_example;

/* Parses JSON in which ' stands for ". The program ends if it is malformed. */
json_t *mcp_json(const char *text);

#endif
