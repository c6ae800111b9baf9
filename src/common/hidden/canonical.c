/* See canonical.h. */
#include "common/hidden/canonical.h"

#include "common/codec/envelope.h"
#include "common/codec/object.h"

bool canonical_number(const msgpack_object *object, uint32_t least, uint32_t most, uint32_t *number)
{
    uint64_t value;
    if (codec_get_u64(object, &value) != CONCLAVE_OK || value < least || value > most) {
        return false;
    }
    *number = (uint32_t)value;
    return true;
}

bool canonical_bytes(const msgpack_object *object, void *bytes, size_t size)
{
    struct slice value;
    if (codec_get_bytes(object, &value) != CONCLAVE_OK || value.size != size) {
        return false;
    }
    memcpy(bytes, value.data, size);
    return true;
}

bool canonical_id(const msgpack_object *object, struct slice *id)
{
    return codec_get_string(object, id) == CONCLAVE_OK && envelope_id_valid(*id);
}

bool canonical_array(const msgpack_object *object, uint32_t least, uint32_t most,
                     msgpack_object_array *array)
{
    if (object->type != MSGPACK_OBJECT_ARRAY) {
        return false;
    }
    *array = object->via.array;
    return array->size >= least && array->size <= most;
}

enum conclave_code canonical_parse(struct codec_tree *tree, struct slice packed, size_t limit)
{
    if (packed.size == 0 || packed.size > limit) {
        return CONCLAVE_BAD_VALUE;
    }
    enum conclave_code code = codec_parse(tree, packed);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_BAD_VALUE;
    }
    struct buffer shortest;
    buffer_init(&shortest, packed.size);
    codec_write_object(&shortest, &tree->root);
    if (shortest.status == CONCLAVE_NO_MEMORY) {
        code = CONCLAVE_NO_MEMORY;
    } else if (shortest.status != CONCLAVE_OK || !slice_equal(buffer_slice(&shortest), packed)) {
        code = CONCLAVE_BAD_VALUE;
    }
    buffer_close(&shortest);
    if (code != CONCLAVE_OK) {
        codec_tree_close(tree);
    }
    return code;
}
