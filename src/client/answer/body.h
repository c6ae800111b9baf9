/* Writes the bodies of commands and the params of queries, as packed maps.
 *
 * The header of a MessagePack map has the number of its pairs. With optional fields this number is
 * known only at the end, so the pairs are collected first. */
#ifndef CONCLAVE_BODY_H
#define CONCLAVE_BODY_H

#include <jansson.h>

#include "client/answer/scope.h"

struct body {
    struct buffer pairs;
    uint32_t count;
    const char *problem; /* a static text, set if a JSON value cannot be converted */
};

void body_init(struct body *body);
void body_close(struct body *body);

/* Returns an empty body that the scope closes, or NULL if memory runs out. */
struct body *body_new(struct scope *scope) MUST_USE;

/* Adds the fields of `other` (NULL: none). */
void body_append(struct body *body, const struct body *other);

/* Starts `copy` with the fields of `body` (NULL: none). More fields can be added. */
void body_copy(struct body *copy, const struct body *body);

void body_text(struct body *body, const char *key, const char *value); /* NULL: omit the field */
void body_u64(struct body *body, const char *key, uint64_t value);
void body_bool(struct body *body, const char *key, bool value);
void body_bytes(struct body *body, const char *key, struct slice value);
void body_json(struct body *body, const char *key, const json_t *value); /* NULL: omit the field */

/* Writes all fields of a JSON object. */
void body_fields(struct body *body, const json_t *object);

/* Writes only the key. The caller then writes one value to body->pairs. */
void body_key(struct body *body, const char *key);

/* Writes the complete map to `packed`. Returns the first error that occurred while fields were
 * added, or OK. */
enum conclave_code body_finish(const struct body *body, struct buffer *packed) MUST_USE;

/* Returns the fields so far in the form of an answer, as a new reference, or NULL after an error.
 */
json_t *body_to_json(const struct body *body) MUST_USE;

#endif
