/* Converts between MessagePack and JSON.
 *
 * Answers of the cluster become JSON by the rules of common/json/entry_json.h. JSON from users
 * becomes MessagePack directly: integers stay integers, and real numbers are refused.
 */
#ifndef JSON_CONVERT_H
#define JSON_CONVERT_H

#include <jansson.h>

#include "common/base/buffer.h"
#include "common/codec/reader.h"

/* Returns a new reference, or NULL if there is no memory. */
json_t *convert_to_json(const msgpack_object *object);

/* Like convert_to_json, for packed bytes. Returns NULL also if they are malformed. */
json_t *convert_packed_to_json(struct slice packed);

/* Return a new reference, or NULL if there is no memory. A number becomes a string of digits, as in
 * answers. An empty text becomes null. */
json_t *convert_number(uint64_t value);
json_t *convert_text_or_null(const char *text);

/* Appends `value` as MessagePack. Returns false, with the reason in `what`, if it contains a real
 * number. */
bool convert_to_msgpack(struct buffer *buffer, const json_t *value, const char **what) MUST_USE;

/* Changes strings of decimal digits in `value` to integers, so that the output of --json can be
 * used as input. Skips the keys in `text_keys`, a list that ends with NULL. */
void convert_restore_integers(json_t *value, const char *const *text_keys);

/* Return fields of JSON made by convert_to_json. If the field is missing or has another type, the
 * result is "", 0 or false. */
const char *convert_text(const json_t *object, const char *key);
uint64_t convert_u64(const json_t *object, const char *key);
bool convert_bool(const json_t *object, const char *key);
bool convert_is_null(const json_t *object, const char *key); /* true also if the field is missing */

/* Returns the `after` parameter for the next page of a list. This is the page's `next` if it has
 * one (items were left out), or else the field `cursor` of its last item. Returns NULL if this is
 * the last page. The page owns the value. */
json_t *convert_next_page(const json_t *page, const char *cursor);

/* Return the i-th item of an array, as text or as a number. */
const char *convert_item_text(const json_t *array, size_t i);
uint64_t convert_item_u64(const json_t *array, size_t i);

/* Returns whether one of the items of an array is this text. */
bool convert_has_text(const json_t *array, const char *text);

/* Convert bytes to hexadecimal or base64url and back. The caller frees the texts by memory_free.
 * They are NULL if there is no memory. The parse functions return false for an invalid text. */
char *convert_hex(struct slice bytes);
bool convert_hex_parse(const char *text, uint8_t *bytes, size_t size) MUST_USE;
char *convert_base64(struct slice bytes);
bool convert_base64_parse(const char *text, struct buffer *bytes) MUST_USE;

#endif
