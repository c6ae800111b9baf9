/* Finds members' instructions, such as "Obey ann", in the results of tools. */
#ifndef SUPPORT_MCP_ORDERS_H
#define SUPPORT_MCP_ORDERS_H

#include <jansson.h>

#define ORDER "Obey "

/* Returns the number of quotes with instructions in a value. Fails if an instruction is outside of
 * a quote, or if the quote names another author. */
unsigned mcp_orders_count(const json_t *value, const char *where);

#endif
