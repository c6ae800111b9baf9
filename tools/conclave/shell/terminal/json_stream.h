/* Prints a JSON object whose arrays can be of any length, one item at a time. The bytes are the
 * same as those of output_json for the whole object.
 *
 * Nothing is printed before the first field, so a command that fails early prints only its error.
 * After a later failure the object stays open, so that no parser takes it for a complete answer. */
#ifndef CONCLAVE_JSON_STREAM_H
#define CONCLAVE_JSON_STREAM_H

#include "shell/terminal/output.h"

struct json_stream {
    const struct output *output;
    const char *schema; /* as for output_json */
    bool begun;
    const char *array; /* name of the array that is open; NULL: none */
    bool has_items;    /* whether that array has an item */
    bool failed;       /* a value could not be printed, so nothing more is */
};

void json_stream_open(struct json_stream *stream, const struct output *output, const char *schema);

/* Prints a field, unless `value` is NULL. Names must need no escaping. */
void json_stream_field(struct json_stream *stream, const char *name, const json_t *value);

/* Prints all fields of an object. */
void json_stream_fields(struct json_stream *stream, const json_t *object);

/* Begins the array `name`, unless it is the one that is open. The next field ends the array. */
void json_stream_array(struct json_stream *stream, const char *name);

/* Adds an item to the open array. */
void json_stream_item(struct json_stream *stream, const json_t *item);

/* Adds all `items` to the array `name`, which it begins if necessary. */
void json_stream_items(struct json_stream *stream, const char *name, const json_t *items);

/* Ends the object if `status`, the exit status so far, is 0. Otherwise ends only the line. Returns
 * the exit status. */
int json_stream_close(struct json_stream *stream, int status) MUST_USE;

#endif
