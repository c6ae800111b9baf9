/* Writes MessagePack. A value has a first byte with its format, then its number or length in
 * big-endian order if that does not fit into the first byte, and then its data (MessagePack
 * specification, "Formats"). */
#include "common/codec/writer.h"

#include <string.h>

#include "common/codec/reader.h"

#define HEAD_BYTES 9u /* the longest header: a format byte and a 64-bit number */

/* The MessagePack format bytes of one type, by the size of the number (a value or a length) that
 * follows. */
struct formats {
    uint8_t fixed;       /* base of the one-byte format; the number is added to it */
    uint8_t fixed_count; /* numbers below this one fit into the first byte */
    uint8_t bits_8;      /* format with an 8-bit number; 0: the type has none */
    uint8_t bits_16, bits_32, bits_64;
};

static const struct formats formats_u64 = {0x00, 0x80, 0xcc, 0xcd, 0xce, 0xcf};
static const struct formats formats_string = {0xa0, 0x20, 0xd9, 0xda, 0xdb, 0};
static const struct formats formats_bytes = {0, 0, 0xc4, 0xc5, 0xc6, 0};
static const struct formats formats_array = {0x90, 0x10, 0, 0xdc, 0xdd, 0};
static const struct formats formats_map = {0x80, 0x10, 0, 0xde, 0xdf, 0};

/* Writes the format byte, and then the lowest `bytes` bytes of the number. */
static inline size_t put_long(uint8_t *at, uint8_t format, uint64_t number, size_t bytes)
{
    uint64_t big = __builtin_bswap64(number << (64 - 8 * bytes)); /* machines are little-endian */
    at[0] = format;
    memcpy(at + 1, &big, bytes);
    return 1 + bytes;
}

static inline size_t put_head(uint8_t *at, const struct formats *formats, uint64_t number)
{
    if (number < formats->fixed_count) {
        at[0] = (uint8_t)(formats->fixed | number);
        return 1;
    }
    if (number <= UINT8_MAX && formats->bits_8 != 0) {
        return put_long(at, formats->bits_8, number, 1);
    }
    if (number <= UINT16_MAX) {
        return put_long(at, formats->bits_16, number, 2);
    }
    if (number <= UINT32_MAX) {
        return put_long(at, formats->bits_32, number, 4);
    }
    return put_long(at, formats->bits_64, number, 8);
}

/* The slow path, for a buffer that may lack space for the longest header. Appends the value at its
 * exact size, so that it fails only if the value really does not fit. */
static __attribute__((noinline)) void write_near_end(struct buffer *buffer,
                                                     const struct formats *formats, uint64_t number,
                                                     struct slice payload)
{
    uint8_t head[HEAD_BYTES];
    /* cppcheck-suppress uninitvar ; put_head fills it */
    buffer_append(buffer, head, put_head(head, formats, number));
    buffer_append(buffer, payload.data, payload.size);
}

static inline void write_value(struct buffer *buffer, const struct formats *formats,
                               uint64_t number, struct slice payload)
{
    ASSERT(buffer != NULL);
    size_t most = HEAD_BYTES + payload.size;
    if (most > buffer->capacity - buffer->size || most > buffer->limit - buffer->size ||
        buffer->status != CONCLAVE_OK) {
        write_near_end(buffer, formats, number, payload);
        return;
    }
    uint8_t *at = buffer->data + buffer->size;
    size_t head_bytes = put_head(at, formats, number);
    if (payload.size > 0) {
        memcpy(at + head_bytes, payload.data, payload.size);
    }
    buffer->size += head_bytes + payload.size;
}

static inline void write_byte(struct buffer *buffer, uint8_t byte)
{
    ASSERT(buffer != NULL);
    buffer_append(buffer, &byte, 1);
}

void codec_write_nil(struct buffer *buffer)
{
    write_byte(buffer, 0xc0);
}

void codec_write_bool(struct buffer *buffer, bool value)
{
    write_byte(buffer, value ? 0xc3 : 0xc2);
}

void codec_write_u64(struct buffer *buffer, uint64_t value)
{
    write_value(buffer, &formats_u64, value, (struct slice){0});
}

/* Writes zero and positive numbers in the unsigned formats, which are the shortest. */
void codec_write_i64(struct buffer *buffer, int64_t value)
{
    uint8_t bytes[HEAD_BYTES];
    uint64_t number = (uint64_t)value;
    if (value >= 0) {
        codec_write_u64(buffer, number);
    } else if (value >= -32) {
        write_byte(buffer, (uint8_t)number);
    } else if (value >= INT8_MIN) {
        buffer_append(buffer, bytes, put_long(bytes, 0xd0, number, 1));
    } else if (value >= INT16_MIN) {
        buffer_append(buffer, bytes, put_long(bytes, 0xd1, number, 2));
    } else if (value >= INT32_MIN) {
        buffer_append(buffer, bytes, put_long(bytes, 0xd2, number, 4));
    } else {
        buffer_append(buffer, bytes, put_long(bytes, 0xd3, number, 8));
    }
}

void codec_write_string(struct buffer *buffer, struct slice text)
{
    ASSERT(text.size <= UINT32_MAX);
    write_value(buffer, &formats_string, text.size, text);
}

void codec_write_bytes(struct buffer *buffer, struct slice bytes)
{
    ASSERT(bytes.size <= UINT32_MAX);
    write_value(buffer, &formats_bytes, bytes.size, bytes);
}

void codec_write_array(struct buffer *buffer, uint32_t count)
{
    write_value(buffer, &formats_array, count, (struct slice){0});
}

void codec_write_map(struct buffer *buffer, uint32_t count)
{
    write_value(buffer, &formats_map, count, (struct slice){0});
}

struct codec_map codec_map_begin(struct buffer *buffer)
{
    struct codec_map map = {
        .buffer = buffer, .start = buffer->size, .counted_end = buffer->size + 1};
    write_byte(buffer, formats_map.fixed);
    return map;
}

/* Counts the keys and values up to the offset `end`. Returns false if the buffer has failed. */
static inline bool count_up_to(struct codec_map *map, size_t end)
{
    struct buffer *buffer = map->buffer;
    size_t values;
    if (buffer->status != CONCLAVE_OK) {
        return false;
    }
    ASSERT(map->counted_end <= end && buffer->data[map->start] == formats_map.fixed);
    if (!codec_count_values(slice_of(buffer->data + map->counted_end, end - map->counted_end),
                            &values)) {
        buffer->status = CONCLAVE_CORRUPT;
        return false;
    }
    map->values += values;
    return true;
}

void codec_map_skip(struct codec_map *map, size_t value_start)
{
    if (count_up_to(map, value_start)) {
        map->values++;
        map->counted_end = map->buffer->size;
    }
}

void codec_map_end(struct codec_map map)
{
    struct buffer *buffer = map.buffer;
    if (!count_up_to(&map, buffer->size)) {
        return;
    }
    if (map.values % 2 != 0) {
        buffer->status = CONCLAVE_CORRUPT;
        return;
    }
    uint8_t head[HEAD_BYTES];
    size_t head_bytes = put_head(head, &formats_map, map.values / 2);
    if (head_bytes == 1) {
        buffer->data[map.start] = head[0];
    } else if (buffer_reserve(buffer, head_bytes - 1) != NULL) {
        uint8_t *at = buffer->data + map.start;
        memmove(at + head_bytes, at + 1, buffer->size - map.start - 1);
        memcpy(at, head, head_bytes);
        buffer->size += head_bytes - 1;
    }
}

void codec_write_raw(struct buffer *buffer, struct slice packed)
{
    ASSERT(buffer != NULL);
    ASSERT(packed.size > 0);
    buffer_append(buffer, packed.data, packed.size);
}
