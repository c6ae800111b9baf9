/* Converts the descriptions of command and query fields (common/schema/schema.h) to JSON Schema
 * (draft 2020-12), for the HTTP API and for the tools of AI agents. */
#ifndef JSON_FIELD_SCHEMA_H
#define JSON_FIELD_SCHEMA_H

#include <jansson.h>

#include "common/schema/schema.h"

/* Returns the JSON Schema of a field's value, as a new reference. */
json_t *field_schema(const struct schema_field *field) MUST_USE;

/* Returns the JSON Schema of a text that is one of a list of words: "open, closed or cancelled". */
json_t *field_schema_words(const char *list) MUST_USE;

#endif
