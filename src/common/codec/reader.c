/* Parses untrusted MessagePack and reads single values. */
#include "common/codec/reader.h"

#include <stdarg.h>
#include <stdio.h>

#include "common/base/memory.h"
#include "common/codec/utf8.h"

#define ZONE_MIN_BYTES 512u
#define ZONE_MAX_BYTES 8192u

/* Returns the chunk size for a tree's msgpack_zone. Most messages are small and get small chunks,
 * which malloc provides at a tenth of the cost of msgpack-c's default of 8 KiB. */
static size_t zone_bytes(size_t input_bytes)
{
    size_t bytes = input_bytes < ZONE_MAX_BYTES / 4 ? 4 * input_bytes : ZONE_MAX_BYTES;
    return bytes < ZONE_MIN_BYTES ? ZONE_MIN_BYTES : bytes;
}

enum conclave_code codec_parse(struct codec_tree *tree, struct slice input)
{
    ASSERT(tree != NULL);
    struct codec_scan scan = {0};
    struct codec_tree parsed = {0};
    if (codec_scan(&scan, input) != CODEC_SCAN_COMPLETE || scan.offset != input.size) {
        return CONCLAVE_BAD_REQUEST;
    }
    enum conclave_code rv = codec_parse_next(&parsed, input);
    if (rv == CONCLAVE_OK) {
        *tree = parsed;
    } else {
        codec_tree_close(&parsed);
    }
    return rv;
}

void codec_tree_close(struct codec_tree *tree)
{
    ASSERT(tree != NULL);
    if (tree->zone != NULL) {
        msgpack_zone_free(tree->zone);
    }
    *tree = (struct codec_tree){0};
}

enum conclave_code codec_parse_next(struct codec_tree *tree, struct slice input)
{
    ASSERT(tree != NULL && tree->root.type == MSGPACK_OBJECT_NIL);
    if (memory_fault_next()) {
        return CONCLAVE_NO_MEMORY;
    }
    if (tree->zone == NULL) {
        tree->zone = msgpack_zone_new(zone_bytes(input.size));
    }
    if (tree->zone == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    msgpack_object root;
    size_t offset = 0;
    msgpack_unpack_return rv =
        msgpack_unpack((const char *)input.data, input.size, &offset, tree->zone, &root);
    if (rv != MSGPACK_UNPACK_SUCCESS || offset != input.size) {
        codec_tree_empty(tree);
        return rv == MSGPACK_UNPACK_NOMEM_ERROR ? CONCLAVE_NO_MEMORY : CONCLAVE_BAD_REQUEST;
    }
    tree->root = root;
    return CONCLAVE_OK;
}

void codec_tree_empty(struct codec_tree *tree)
{
    ASSERT(tree != NULL);
    if (tree->zone != NULL) {
        msgpack_zone_clear(tree->zone);
    }
    tree->root = (msgpack_object){.type = MSGPACK_OBJECT_NIL};
}

enum conclave_code codec_get_u64(const msgpack_object *object, uint64_t *value)
{
    ASSERT(object != NULL && value != NULL);
    if (object->type != MSGPACK_OBJECT_POSITIVE_INTEGER) {
        return CONCLAVE_BAD_REQUEST;
    }
    *value = object->via.u64;
    return CONCLAVE_OK;
}

enum conclave_code codec_get_i64(const msgpack_object *object, int64_t *value)
{
    ASSERT(object != NULL && value != NULL);
    if (object->type == MSGPACK_OBJECT_NEGATIVE_INTEGER) {
        *value = object->via.i64;
        return CONCLAVE_OK;
    }
    if (object->type == MSGPACK_OBJECT_POSITIVE_INTEGER && object->via.u64 <= INT64_MAX) {
        *value = (int64_t)object->via.u64;
        return CONCLAVE_OK;
    }
    return CONCLAVE_BAD_REQUEST;
}

enum conclave_code codec_get_bool(const msgpack_object *object, bool *value)
{
    ASSERT(object != NULL && value != NULL);
    if (object->type != MSGPACK_OBJECT_BOOLEAN) {
        return CONCLAVE_BAD_REQUEST;
    }
    *value = object->via.boolean;
    return CONCLAVE_OK;
}

/* Returns a slice of msgpack-c's bytes. msgpack-c may use NULL for an empty string, so an empty
 * slice gets an address. Then callers need no special case. */
static struct slice slice_of_raw(const char *data, uint32_t size)
{
    return size == 0 ? slice_of_text("") : slice_of(data, size);
}

enum conclave_code codec_get_string(const msgpack_object *object, struct slice *value)
{
    ASSERT(object != NULL && value != NULL);
    if (object->type != MSGPACK_OBJECT_STR) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct slice text = slice_of_raw(object->via.str.ptr, object->via.str.size);
    if (!codec_utf8_valid(text)) {
        return CONCLAVE_BAD_REQUEST;
    }
    *value = text;
    return CONCLAVE_OK;
}

enum conclave_code codec_get_bytes(const msgpack_object *object, struct slice *value)
{
    ASSERT(object != NULL && value != NULL);
    if (object->type != MSGPACK_OBJECT_BIN) {
        return CONCLAVE_BAD_REQUEST;
    }
    *value = slice_of_raw(object->via.bin.ptr, object->via.bin.size);
    return CONCLAVE_OK;
}

enum conclave_code codec_get_array(const msgpack_object *object, uint32_t count_min,
                                   uint32_t count_max, const msgpack_object **items,
                                   uint32_t *count)
{
    ASSERT(object != NULL && items != NULL && count != NULL);
    ASSERT(count_min <= count_max);
    if (object->type != MSGPACK_OBJECT_ARRAY || object->via.array.size < count_min ||
        object->via.array.size > count_max) {
        return CONCLAVE_BAD_REQUEST;
    }
    *items = object->via.array.ptr;
    *count = object->via.array.size;
    return CONCLAVE_OK;
}

enum conclave_code codec_refuse_with(struct codec_error *error, enum refusal_reason reason,
                                     const struct refusal_details *details)
{
    ASSERT(error != NULL);
    refusal_pack(&error->refusal, reason, details);
    refusal_write_sentence(error->text, sizeof error->text, reason, details);
    return refusal_code(reason);
}

void codec_error_set(struct codec_error *error, const char *format, ...)
{
    ASSERT(error != NULL && format != NULL);
    error->refusal.reason = REFUSAL_NONE;
    va_list arguments;
    va_start(arguments, format);
    int written = vsnprintf(error->text, sizeof error->text, format, arguments);
    va_end(arguments);
    ASSERT(written >= 0);
}
