/* The values at the edges of a field's range, and values that no field takes. */
#ifndef TESTS_GENERATOR_EDGES_H
#define TESTS_GENERATOR_EDGES_H

#include "common/schema/schema.h"
#include "sim/sim_random.h"

enum edge {
    /* The value of a number, or the size of a text or a list: */
    EDGE_ZERO,
    EDGE_ONE,
    EDGE_LIMIT,
    EDGE_OVER, /* one more than the limit */
    /* Numbers: */
    EDGE_SIGN,    /* 2^63 */
    EDGE_LARGEST, /* 2^64-1 */
    EDGE_OTHER,   /* such as the minimum, 2^32 or 2^64-2 */
    /* Texts: */
    EDGE_STRANGE, /* control characters, invalid UTF-8, or wide characters up to the limit */
    /* Lists: */
    EDGE_REPEATED, /* the same item twice */
    /* All fields: */
    EDGE_MALFORMED, /* another type, or the field is missing, unknown or given twice */
    EDGE_NONE
};

/* Returns a bit for each edge that the field must have had in a complete run. */
uint32_t edges_at_limits(const struct schema_field *field);

/* Returns the edges of the field in turn, as `turn` counts up. */
enum edge edges_next(const struct schema_field *field, uint64_t turn);

/* Returns the number at an edge of the range from `min` to `limit`. */
uint64_t edges_number(enum edge edge, uint64_t min, uint64_t limit, struct sim_random *random);

/* Cuts or pads a text to the size of the edge, or makes it strange. */
void edges_text(enum edge edge, size_t limit, struct buffer *text, struct sim_random *random);

/* Writes a value of a type that hardly any field has. */
void edges_write_malformed(struct buffer *out, struct sim_random *random);

#endif
