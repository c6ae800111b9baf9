/* Translates the notation of answers in src/common/schema to JSON Schema (draft 2020-12).
 *
 * The notation is written for people: `{id, at: ms or 0, poll: id or nil (the latest one), items:
 * [decision], next?: [index, position]}`. This module understands fields and whether they are
 * optional, nested objects and lists, the types of the protocol, lists of quoted words, and the
 * names of shapes (common/schema/shapes.h). A value that is only described in words may be
 * anything. */
#ifndef WEB_API_NOTATION_H
#define WEB_API_NOTATION_H

#include <jansson.h>

#include "common/base/assert.h"

/* Returns the JSON Schema of a text in this notation, as a new reference. Names of shapes become
 * references to "#/components/schemas/NAME". */
json_t *notation_schema(const char *text) MUST_USE;

#endif
