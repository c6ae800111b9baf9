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
