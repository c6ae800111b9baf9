/* Converts the descriptions of answers, events and bodies (common/schema/shape.h) to JSON Schema
 * (draft 2020-12). OpenAPI, the types of the web pages and the tests of answers are made from it.
 *
 * Each function returns a new reference. It adds the named schemas that its result refers to, and
 * no others, to the object `named`, which becomes "#/components/schemas" in the OpenAPI document.
 *
 * Answers are described in their JSON form (convert.h): integers and bytes are strings, with the
 * named schemas `integer`, `time`, `hex` and `base64`. Bodies are always MessagePack, so their
 * integers are integers, and their bytes have the named schema `bytes`. A shape in a body is named
 * NAME_input.
 */
#ifndef JSON_SHAPE_SCHEMA_H
#define JSON_SHAPE_SCHEMA_H

#include <jansson.h>

#include "common/schema/schema.h"

#define SHAPE_SCHEMA_PREFIX "#/components/schemas/"

/* Returns the schema of the answer to a method. */
json_t *shape_schema_answer(json_t *named, const struct schema_query *query) MUST_USE;

/* Return a reference to the schema of a named shape, an event, a command's body or its result. */
json_t *shape_schema_named(json_t *named, const char *name) MUST_USE;
json_t *shape_schema_event(json_t *named, const struct schema_event *event) MUST_USE;
json_t *shape_schema_body(json_t *named, const struct schema_command *command) MUST_USE;
json_t *shape_schema_result(json_t *named, const struct schema_command *command) MUST_USE;

/* Returns a reference to the schema of a signed command of any kind. */
json_t *shape_schema_command(json_t *named) MUST_USE;

/* Returns the name that a schema refers to, or NULL if it is no reference. */
const char *shape_schema_reference(const json_t *schema);

#endif
