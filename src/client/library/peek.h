/* Reads single fields of a node's answer. The library has no JSON, unlike client/answer.
 *
 * A missing value, or one of another type, reads as NULL, empty, 0 or false. */
#ifndef CLIENT_PEEK_H
#define CLIENT_PEEK_H

#include "common/base/buffer.h"
#include "common/codec/reader.h"

/* A parsed copy of an answer, which outlives the client's next call. It may be all zeros. */
struct peek {
    struct buffer bytes;
    struct codec_tree tree;
};

/* Replaces the contents. Returns BAD_REQUEST or NO_MEMORY, as codec_parse does. */
enum conclave_code peek_set(struct peek *peek, struct slice bytes) MUST_USE;
void peek_close(struct peek *peek);

/* Returns the value at a path of keys, such as "rule.veto.class". Nil counts as missing. The path
 * "" is the value itself, and `value` may be NULL. */
const msgpack_object *peek_at(const msgpack_object *value, const char *path);

struct slice peek_text(const msgpack_object *value, const char *path);
struct slice peek_bytes(const msgpack_object *value, const char *path);
uint64_t peek_number(const msgpack_object *value, const char *path);
bool peek_flag(const msgpack_object *value, const char *path);
bool peek_is(const msgpack_object *value, const char *path, const char *text);

/* Return the size of an array, one of its items, and whether it has a text. */
uint32_t peek_count(const msgpack_object *value, const char *path);
const msgpack_object *peek_item(const msgpack_object *value, const char *path, uint32_t index);
bool peek_contains(const msgpack_object *value, const char *path, struct slice text);

#endif
