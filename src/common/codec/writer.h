/* Writes MessagePack into a buffer, always in the shortest format.
 *
 * The buffer's status records failures (no memory, or over the buffer's limit). So the caller
 * writes everything, and then checks `buffer->status` once. A value that failed leaves no bytes
 * behind.
 */
#ifndef CODEC_WRITER_H
#define CODEC_WRITER_H

#include "common/base/buffer.h"

void codec_write_nil(struct buffer *buffer);
void codec_write_bool(struct buffer *buffer, bool value);
void codec_write_u64(struct buffer *buffer, uint64_t value);
void codec_write_i64(struct buffer *buffer, int64_t value);
void codec_write_string(struct buffer *buffer, struct slice text); /* str */
void codec_write_bytes(struct buffer *buffer, struct slice bytes); /* bin */
void codec_write_array(struct buffer *buffer, uint32_t count);     /* then `count` values */
void codec_write_raw(struct buffer *buffer, struct slice packed);  /* already MessagePack */

/* Writes the header of a map whose size is that of a collection. `count` keys and values follow.
 * For a map of fields, use codec_map_begin. */
void codec_write_map(struct buffer *buffer, uint32_t count);

/* A map that is being written, and counts its own pairs:
 *
 *     struct codec_map map = codec_map_begin(buffer);
 *     ... write keys and values to the buffer ...
 *     codec_map_end(map);
 */
struct codec_map {
    struct buffer *buffer;
    size_t start;       /* offset of the header */
    size_t counted_end; /* the keys and values before this offset are counted in `values` */
    size_t values;
};

struct codec_map codec_map_begin(struct buffer *buffer) MUST_USE;

/* Counts all that was written from the offset `value_start` on as one value, so that codec_map_end
 * does not scan it. Only saves time, for a large value. */
void codec_map_skip(struct codec_map *map, size_t value_start);

/* Counts the pairs written since codec_map_begin, and completes the header. The bytes are the same
 * as with codec_write_map, because replies are stored and hashed. So the pairs move if there are
 * more than 15. Fails the buffer with CORRUPT if the last pair is incomplete. */
void codec_map_end(struct codec_map map);

#define CODEC_SHORT_TEXT_BYTES 31u /* longest text whose head is one byte */

/* Writes a NUL-terminated text as str. Most are field names, whose size the compiler knows, so that
 * it copies them with a few instructions. */
static inline void codec_write_text(struct buffer *buffer, const char *text)
{
    size_t size = strlen(text);
    if (__builtin_constant_p(size) && size <= CODEC_SHORT_TEXT_BYTES &&
        size < buffer->capacity - buffer->size && size < buffer->limit - buffer->size &&
        buffer->status == CONCLAVE_OK) {
        uint8_t *at = buffer->data + buffer->size;
        at[0] = (uint8_t)(0xa0 | size);
        memcpy(at + 1, text, size);
        buffer->size += 1 + size;
    } else {
        codec_write_string(buffer, slice_of(text, size));
    }
}

/* Write a key of a map, and its value. */
static inline void codec_pair_u64(struct buffer *buffer, const char *key, uint64_t value)
{
    codec_write_text(buffer, key);
    codec_write_u64(buffer, value);
}

static inline void codec_pair_text(struct buffer *buffer, const char *key, const char *text)
{
    codec_write_text(buffer, key);
    codec_write_text(buffer, text);
}

static inline void codec_pair_string(struct buffer *buffer, const char *key, struct slice text)
{
    codec_write_text(buffer, key);
    codec_write_string(buffer, text);
}

static inline void codec_pair_bytes(struct buffer *buffer, const char *key, struct slice bytes)
{
    codec_write_text(buffer, key);
    codec_write_bytes(buffer, bytes);
}

#endif
