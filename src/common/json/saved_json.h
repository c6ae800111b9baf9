/* Reads a user's file of JSON, and explains its mistakes. */
#ifndef JSON_SAVED_JSON_H
#define JSON_SAVED_JSON_H

#include <jansson.h>

#include "common/codec/saved_text.h"
#include "common/json/bounds.h"

/* Decodes `contents` as saved_text_decode does, and parses it as JSON. Returns a new reference, or
 * NULL with `problem` set. Refuses an object with a duplicate key, because the intended value is
 * unknown. Refuses text past the limits before it builds any value. */
json_t *saved_text_json_within(struct buffer *contents, const struct bounds_limits *limits,
                               struct saved_text_problem *problem) MUST_USE;

/* Like saved_text_json_within, but limits only the depth. For small files. */
json_t *saved_text_json(struct buffer *contents, struct saved_text_problem *problem) MUST_USE;

#endif
