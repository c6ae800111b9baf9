/* Helpers for parsed MessagePack values. */
#ifndef CODEC_OBJECT_H
#define CODEC_OBJECT_H

#include <msgpack.h>

#include "common/base/buffer.h"
#include "common/base/slice.h"

/* Appends the value in the shortest form, with the pairs of maps in their order. A failure sets the
 * buffer's status. */
void codec_write_object(struct buffer *buffer, const msgpack_object *object);

/* Returns a value that points to the text. */
msgpack_object codec_text_object(struct slice text);

/* Returns whether the value, which may be NULL, is this text. */
bool codec_is_text(const msgpack_object *object, struct slice text);

#endif
