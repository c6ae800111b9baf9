/* Finds the end of one MessagePack value in a growing input, without allocating.
 *
 * msgpack-c's unpacker cannot do this safely, because it allocates as many elements as an array
 * declares before it has read any of them. Once this scan has found a value complete, all its
 * declared lengths are backed by real input.
 */
#include "common/codec/reader.h"

#include <conclave/limits.h>

static_assert(sizeof((struct codec_scan *)0)->remaining / sizeof(uint32_t) == LIMIT_NESTING + 1,
              "one count for each depth, and one for the value itself");

/* Limit of a declared length. No input is longer, so no value can have more bytes or elements. */
#define SCAN_DECLARED_MAX LIMIT_PEER_FRAME_BYTES

/* For the functions that read a head, where a call would cost more than the work. */
#define ALWAYS_INLINE inline __attribute__((always_inline))

/* The head of a value. After its `head_bytes` come `payload_bytes` of data, and then `children`
 * values. */
struct scan_head {
    size_t head_bytes;
    size_t payload_bytes;
    uint32_t children;
    bool container;
};

/* The meaning of the first bytes 0xc0 to 0xdf (MessagePack specification, "Formats"). */
enum scan_shape {
    SHAPE_NONE,
    SHAPE_FIXED,
    SHAPE_PAYLOAD,
    SHAPE_ARRAY,
    SHAPE_MAP
};

static const struct {
    enum scan_shape shape;
    uint8_t argument_bytes; /* bytes of the value (FIXED) or length after the first byte */
} scan_formats[32] = {
    [0x00] = {SHAPE_FIXED, 0},   /* nil */
    [0x02] = {SHAPE_FIXED, 0},   /* false */
    [0x03] = {SHAPE_FIXED, 0},   /* true */
    [0x04] = {SHAPE_PAYLOAD, 1}, /* bin 8 */
    [0x05] = {SHAPE_PAYLOAD, 2}, /* bin 16 */
    [0x06] = {SHAPE_PAYLOAD, 4}, /* bin 32 */
    [0x0a] = {SHAPE_FIXED, 4},   /* float 32 */
    [0x0b] = {SHAPE_FIXED, 8},   /* float 64 */
    [0x0c] = {SHAPE_FIXED, 1},   /* uint 8 */
    [0x0d] = {SHAPE_FIXED, 2},   /* uint 16 */
    [0x0e] = {SHAPE_FIXED, 4},   /* uint 32 */
    [0x0f] = {SHAPE_FIXED, 8},   /* uint 64 */
    [0x10] = {SHAPE_FIXED, 1},   /* int 8 */
    [0x11] = {SHAPE_FIXED, 2},   /* int 16 */
    [0x12] = {SHAPE_FIXED, 4},   /* int 32 */
    [0x13] = {SHAPE_FIXED, 8},   /* int 64 */
    [0x19] = {SHAPE_PAYLOAD, 1}, /* str 8 */
    [0x1a] = {SHAPE_PAYLOAD, 2}, /* str 16 */
    [0x1b] = {SHAPE_PAYLOAD, 4}, /* str 32 */
    [0x1c] = {SHAPE_ARRAY, 2},   /* array 16 */
    [0x1d] = {SHAPE_ARRAY, 4},   /* array 32 */
    [0x1e] = {SHAPE_MAP, 2},     /* map 16 */
    [0x1f] = {SHAPE_MAP, 4},     /* map 32 */
};

static ALWAYS_INLINE enum codec_scan_result head_of(enum scan_shape shape, size_t head_bytes,
                                                    uint64_t declared, struct scan_head *head)
{
    ASSERT(shape != SHAPE_NONE);
    uint64_t children = shape == SHAPE_MAP ? declared * 2 : declared;
    bool container = shape == SHAPE_ARRAY || shape == SHAPE_MAP;
    if (shape != SHAPE_FIXED && children > SCAN_DECLARED_MAX) {
        return CODEC_SCAN_MALFORMED;
    }
    *head = (struct scan_head){
        .head_bytes = head_bytes,
        .payload_bytes = shape == SHAPE_PAYLOAD ? (size_t)declared : 0,
        .children = container ? (uint32_t)children : 0,
        .container = container,
    };
    return CODEC_SCAN_COMPLETE;
}

static ALWAYS_INLINE enum codec_scan_result read_head(struct slice at, struct scan_head *head)
{
    ASSERT(at.size > 0);
    uint8_t first = at.data[0];
    if (first < 0x80 || first >= 0xe0) {
        return head_of(SHAPE_FIXED, 1, 0, head);
    }
    if (first < 0x90) {
        return head_of(SHAPE_MAP, 1, first & 0x0fu, head);
    }
    if (first < 0xa0) {
        return head_of(SHAPE_ARRAY, 1, first & 0x0fu, head);
    }
    if (first < 0xc0) {
        return head_of(SHAPE_PAYLOAD, 1, first & 0x1fu, head);
    }
    if ((first == 0xc4 || first == 0xd9) && at.size > 1) { /* frequent: keys, hashes, titles */
        return head_of(SHAPE_PAYLOAD, 2, at.data[1], head);
    }
    enum scan_shape shape = scan_formats[first - 0xc0].shape;
    size_t argument_bytes = scan_formats[first - 0xc0].argument_bytes;
    if (shape == SHAPE_NONE) {
        return CODEC_SCAN_MALFORMED;
    }
    if (at.size < 1 + argument_bytes) {
        return CODEC_SCAN_INCOMPLETE;
    }
    uint64_t declared = 0;
    for (size_t i = 0; i < argument_bytes; i++) {
        declared = declared << 8 | at.data[1 + i];
    }
    return head_of(shape, 1 + argument_bytes, declared, head);
}

/* The size of each value whose first byte tells it: nil, booleans, numbers, and texts with at most
 * 31 bytes. Most values are of these kinds. Any other value has LONG, which exceeds every input, so
 * that one comparison finds both such a value and the end of the input. */
#define LONG         (SIZE_MAX / 2)
#define TIMES_8(n_)  n_, n_, n_, n_, n_, n_, n_, n_
#define TIMES_32(n_) TIMES_8(n_), TIMES_8(n_), TIMES_8(n_), TIMES_8(n_)
#define FROM_8(n_)   n_, n_ + 1, n_ + 2, n_ + 3, n_ + 4, n_ + 5, n_ + 6, n_ + 7
/* clang-format off */
static const size_t short_value_bytes[256] = {
    [0x00] = TIMES_32(1), TIMES_32(1), TIMES_32(1), TIMES_32(1), /* positive fixint */
    [0x80] = TIMES_32(LONG),                                     /* fixmap, fixarray */
    [0xa0] = FROM_8(1), FROM_8(9), FROM_8(17), FROM_8(25),       /* fixstr */
    [0xc0] = 1, LONG, 1, 1,                                      /* nil, unused, false, true */
    [0xc4] = LONG, LONG, LONG, LONG, LONG, LONG,                 /* bin, ext */
    [0xca] = 5, 9, 2, 3, 5, 9, 2, 3, 5, 9,                       /* float, uint, int */
    [0xd4] = TIMES_8(LONG), LONG, LONG, LONG, LONG,              /* fixext, str, array, map */
    [0xe0] = TIMES_32(1),                                        /* negative fixint */
};
/* clang-format on */

/* Skips the short values that follow at the current depth. */
static void pass_short_values(struct codec_scan *scan, struct slice input)
{
    if (scan->offset == input.size) {
        return; /* an empty input may have a NULL pointer */
    }
    const uint8_t *at = input.data + scan->offset, *end = input.data + input.size;
    uint32_t left = scan->remaining[scan->depth];
    while (left > 0 && at < end) {
        size_t bytes = short_value_bytes[*at];
        if (bytes > (size_t)(end - at)) {
            break;
        }
        at += bytes;
        left--;
    }
    scan->remaining[scan->depth] = left;
    scan->offset = (size_t)(at - input.data);
}

/* Skips one value of any kind. For an array or map, skips only the header. */
static enum codec_scan_result pass_value(struct codec_scan *scan, struct slice rest)
{
    struct scan_head head;
    enum codec_scan_result result = read_head(rest, &head);
    if (result != CODEC_SCAN_COMPLETE) {
        return result;
    }
    if (head.container && scan->depth == LIMIT_NESTING) {
        return CODEC_SCAN_MALFORMED;
    }
    if (head.payload_bytes > rest.size - head.head_bytes) {
        return CODEC_SCAN_INCOMPLETE;
    }
    scan->offset += head.head_bytes + head.payload_bytes;
    ASSERT(scan->remaining[scan->depth] > 0);
    scan->remaining[scan->depth]--;
    if (head.children > 0) {
        scan->depth++;
        scan->remaining[scan->depth] = head.children;
    }
    return CODEC_SCAN_COMPLETE;
}

enum codec_scan_result codec_scan(struct codec_scan *scan, struct slice input)
{
    ASSERT(scan != NULL);
    ASSERT(scan->offset <= input.size);
    if (!scan->started) {
        scan->started = true;
        scan->remaining[0] = 1;
    }
    for (;;) {
        pass_short_values(scan, input);
        while (scan->depth > 0 && scan->remaining[scan->depth] == 0) {
            scan->depth--;
        }
        if (scan->remaining[scan->depth] == 0) {
            return CODEC_SCAN_COMPLETE;
        }
        if (scan->offset == input.size) {
            return CODEC_SCAN_INCOMPLETE;
        }
        enum codec_scan_result result =
            pass_value(scan, slice_of(input.data + scan->offset, input.size - scan->offset));
        if (result != CODEC_SCAN_COMPLETE) {
            return result;
        }
    }
}

bool codec_count_values(struct slice input, size_t *count)
{
    size_t offset = 0, heads = 0, nested = 0;
    size_t complete_at = 0; /* the value of `heads` at which all containers so far are complete */
    while (offset < input.size) {
        do {
            offset += short_value_bytes[input.data[offset]];
            heads++;
        } while (offset < input.size);
        if (offset < LONG) {
            break;
        }
        offset -= LONG;
        struct scan_head head;
        if (read_head(slice_of(input.data + offset, input.size - offset), &head) !=
            CODEC_SCAN_COMPLETE) {
            return false;
        }
        offset += head.head_bytes + head.payload_bytes;
        nested += head.children;
        complete_at = (complete_at > heads ? complete_at : heads) + head.children;
    }
    *count = heads - nested;
    return offset == input.size && complete_at <= heads;
}
