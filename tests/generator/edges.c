/* See edges.h. */
#include "generator/edges.h"

#include "common/codec/writer.h"

#define BIT(edge)    (1u << (edge))
#define SIZES        (BIT(EDGE_ZERO) | BIT(EDGE_ONE) | BIT(EDGE_LIMIT) | BIT(EDGE_OVER))
#define PICK(array_) (array_)[sim_random_below(random, sizeof(array_) / sizeof((array_)[0]))]
#define BYTES(text_)                                \
    {                                               \
        (const uint8_t *)(text_), sizeof(text_) - 1 \
    }

uint32_t edges_at_limits(const struct schema_field *field)
{
    if (schema_is_number(field->type)) {
        return SIZES | BIT(EDGE_SIGN) | BIT(EDGE_LARGEST);
    }
    bool has_size = field->type != SCHEMA_FLAG && field->type != SCHEMA_MAP &&
                    field->type != SCHEMA_WORD;
    return has_size ? SIZES : 0;
}

enum edge edges_next(const struct schema_field *field, uint64_t turn)
{
    uint32_t edges = edges_at_limits(field) | BIT(EDGE_MALFORMED);
    if (schema_is_number(field->type)) {
        edges |= BIT(EDGE_OTHER);
    } else if (schema_is_slice(field->type)) {
        edges |= BIT(EDGE_STRANGE);
    } else if (field->type != SCHEMA_FLAG) {
        edges |= field->type == SCHEMA_MAP ? SIZES : BIT(EDGE_REPEATED);
    }
    for (turn %= (unsigned)__builtin_popcount(edges); turn > 0; turn--) {
        edges &= edges - 1;
    }
    return (enum edge)__builtin_ctz(edges);
}

uint64_t edges_number(enum edge edge, uint64_t min, uint64_t limit, struct sim_random *random)
{
    const uint64_t values[] = {[EDGE_ZERO] = 0,
                               [EDGE_ONE] = 1,
                               [EDGE_LIMIT] = limit,
                               [EDGE_OVER] = limit + 1,
                               [EDGE_SIGN] = UINT64_C(1) << 63,
                               [EDGE_LARGEST] = UINT64_MAX};
    const uint64_t others[] = {min,        min - 1,           limit - 1,
                               UINT32_MAX, UINT64_C(1) << 32, (UINT64_C(1) << 32) + 1,
                               INT64_MAX,  UINT64_MAX - 1};
    return edge <= EDGE_LARGEST ? values[edge] : PICK(others);
}

static void pad(struct buffer *text, size_t size, struct slice filler)
{
    text->size = text->size < size ? text->size : size;
    while (text->size + filler.size <= size && text->status == CONCLAVE_OK) {
        buffer_append(text, filler.data, filler.size);
    }
}

void edges_text(enum edge edge, size_t limit, struct buffer *text, struct sim_random *random)
{
    static const struct slice strange[] = {
        BYTES("\0"),   BYTES("\0x"),      BYTES("\x1b[2J"),      BYTES("\r\n"),
        BYTES("\xff"), BYTES("\xe2\x82"), BYTES("\xe2\x80\xae"), BYTES("\xed\xa0\x80"),
        BYTES("/"),    BYTES("%s%n"),     BYTES("\"\\"),         BYTES(" ")};
    if (edge != EDGE_STRANGE) {
        pad(text, edges_number(edge, 0, limit, random), slice_of_text("x"));
    } else if (sim_random_below(random, 4) == 0) {
        pad(text, limit, slice_of_text("\xe2\x82\xac"));
    } else if (sim_random_below(random, 8) == 0) {
        pad(text, LIMIT_BALLOT_BYTES + 1, slice_of_text("x"));
    } else {
        struct slice tail = PICK(strange);
        buffer_append(text, tail.data, tail.size);
    }
}

void edges_write_malformed(struct buffer *out, struct sim_random *random)
{
    static const struct slice values[] = {
        BYTES("\xc0"),                     /* nil */
        BYTES("\xc0"),                     /* again, because some fields take it */
        BYTES("\xc3"),                     /* true */
        BYTES("\xff"),                     /* -1 */
        BYTES("\xd3\x80\0\0\0\0\0\0\0"),   /* -2^63 */
        BYTES("\xd3\0\0\0\0\0\0\0\x01"),   /* 1 as a signed number */
        BYTES("\xca\x3f\xc0\0\0"),         /* 1.5 */
        BYTES("\xcb\x7f\xf8\0\0\0\0\0\0"), /* not a number */
        BYTES("\xa0"),                     /* "" */
        BYTES("\xc4\x05"
              "chair"),                                /* an id as bytes */
        BYTES("\x90"),                                 /* [] */
        BYTES("\x91\x91\x91\x91\x91\x91\x91\x91\x01"), /* arrays in arrays */
        BYTES("\x80"),                                 /* {} */
        BYTES("\x81\x01\x02"),                         /* a key that is a number */
        BYTES("\x81\xa1\xff\x02"),                     /* a key that is not UTF-8 */
        BYTES("\x82\xa1\0\x01\xa1\0\x02"),             /* the key NUL, twice */
    };
    codec_write_raw(out, PICK(values));
}
