/* Describes the arguments of tools by JSON Schema, and checks the arguments of calls by it. */
#ifndef CONCLAVE_MCP_ARGUMENTS_H
#define CONCLAVE_MCP_ARGUMENTS_H

#include "services/mcp/agent.h"

/* Adds an argument to the properties of a JSON Schema. An "array" has strings. */
void arguments_add(json_t *properties, const char *name, const char *type, const char *description);

/* Adds the required argument `action`, which is one of `words`: "add or remove". */
void arguments_add_action(json_t *properties, json_t *required, const char *words);

/* Returns the JSON Schema of a tool's arguments, as a new reference. */
json_t *arguments_schema(const struct agent_tool *tool) MUST_USE;

/* Returns the shorter schema that clients get. It leaves out limits, which the errors name, and
 * redundant parts, because the model has to read the schemas of all tools in each session.
 * tests/mcp/test_size.mjs holds the whole list below 6,000 tokens. */
json_t *arguments_short_schema(const struct agent_tool *tool) MUST_USE;

/* Checks the arguments of a call by a schema, and returns them in the schema's scope. Converts
 * values of a wrong type if possible (argument_value.h). Treats null as a missing argument. If an
 * argument is not valid, returns NULL and sets `result` to the error.
 *
 * Supports only the keywords that arguments_schema and field_schema write: type, properties,
 * required, additionalProperties, items, enum, format, minimum, maximum, minLength, maxLength,
 * minItems and maxItems. */
json_t *arguments_check(struct answer schema, const json_t *arguments, struct mcp_result *result)
    MUST_USE;

/* Returns whether `names`, a list separated by spaces or commas, contains `name`. */
bool arguments_has(const char *names, const char *name);

#endif
