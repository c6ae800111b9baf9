/* Packs a parsed MessagePack value again. */
#ifndef CODEC_OBJECT_H
#define CODEC_OBJECT_H

#include <msgpack.h>

#include "common/base/buffer.h"

/* Appends the value in the shortest form, with the pairs of maps in their order. A failure sets the
 * buffer's status. */
void codec_write_object(struct buffer *buffer, const msgpack_object *object);

#endif
