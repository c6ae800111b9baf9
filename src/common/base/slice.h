/* A slice: a pointer and a length. It does not own the bytes. */
#ifndef BASE_SLICE_H
#define BASE_SLICE_H

#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct slice {
    const uint8_t *data; /* NULL only when size is 0 */
    size_t size;
};

static inline struct slice slice_of(const void *data, size_t size)
{
    return (struct slice){.data = data, .size = size};
}

static inline struct slice slice_of_text(const char *text)
{
    return slice_of(text, strlen(text));
}

static inline bool slice_equal(struct slice a, struct slice b)
{
    return a.size == b.size && (a.size == 0 || memcmp(a.data, b.data, a.size) == 0);
}

/* Returns whether the slice equals `text`. Compares the first byte separately, because most
 * compared names differ there. */
static inline bool slice_is_text(struct slice slice, const char *text)
{
    if (slice.size > 0 && slice.data[0] != (uint8_t)text[0]) {
        return false;
    }
    return slice_equal(slice, slice_of_text(text));
}

/* Converts an ASCII capital letter to lower case. Returns every other byte unchanged. */
static inline uint8_t slice_lower_case(uint8_t letter)
{
    return letter >= 'A' && letter <= 'Z' ? (uint8_t)(letter - 'A' + 'a') : letter;
}

#endif
