/* Converts tool arguments to the type that the JSON Schema requires. AI models often write a wrong
 * one, such as "12" instead of 12. */
#ifndef CONCLAVE_MCP_ARGUMENT_VALUE_H
#define CONCLAVE_MCP_ARGUMENT_VALUE_H

#include <jansson.h>

#include "common/base/assert.h"

/* Converts a value to the type of the schema. Returns a new reference:
 *
 *   integer     "12" and 12.0 become 12
 *   string      7 becomes "7"
 *   enum        "Yes" becomes "yes" if the schema spells it so
 *   boolean     "true" becomes true
 *   array       a string with JSON becomes this array, and a single item becomes [item]
 *   object      a string with JSON becomes this object
 *   date-time   "2026-12-22T17:00:00Z" becomes an integer, milliseconds since 1970
 *
 * Returns the value unchanged if it has the right type already, or if it cannot be converted. */
json_t *argument_convert(const json_t *schema, const json_t *value) MUST_USE;

/* Returns whether the value has this type, a name from JSON Schema such as "integer". */
bool argument_has_type(const json_t *value, const char *type);

#endif
