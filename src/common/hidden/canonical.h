/* Takes the fields of terms and results from parsed MessagePack. Each function returns false for
 * another type or a value out of range, so that a reader can chain them. */
#ifndef HIDDEN_CANONICAL_H
#define HIDDEN_CANONICAL_H

#include "common/base/buffer.h"
#include "common/codec/reader.h"

bool canonical_number(const msgpack_object *object, uint32_t least, uint32_t most, uint32_t *number)
    MUST_USE;
bool canonical_bytes(const msgpack_object *object, void *bytes, size_t size) MUST_USE;
bool canonical_id(const msgpack_object *object, struct slice *id) MUST_USE;
bool canonical_array(const msgpack_object *object, uint32_t least, uint32_t most,
                     msgpack_object_array *array) MUST_USE;

/* Parses `packed`, and returns BAD_VALUE unless it is one value of at most `limit` bytes, in the
 * shortest form. Or NO_MEMORY. After success the caller closes the tree. */
enum conclave_code canonical_parse(struct codec_tree *tree, struct slice packed, size_t limit)
    MUST_USE;

#endif
