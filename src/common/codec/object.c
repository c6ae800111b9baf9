/* See object.h. */
#include "common/codec/object.h"

static int append(void *argument, const char *data, size_t size)
{
    struct buffer *buffer = argument;
    buffer_append(buffer, data, size);
    return buffer->status == CONCLAVE_OK ? 0 : -1;
}

void codec_write_object(struct buffer *buffer, const msgpack_object *object)
{
    msgpack_packer packer;
    msgpack_packer_init(&packer, buffer, append);
    (void)msgpack_pack_object(&packer, *object); /* fails only if `append` does */
}

msgpack_object codec_text_object(struct slice text)
{
    return (msgpack_object){.type = MSGPACK_OBJECT_STR,
                            .via.str = {(uint32_t)text.size, (const char *)text.data}};
}

bool codec_is_text(const msgpack_object *object, struct slice text)
{
    return object != NULL && object->type == MSGPACK_OBJECT_STR &&
           slice_equal(slice_of(object->via.str.ptr, object->via.str.size), text);
}
