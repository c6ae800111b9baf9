/* A growable byte buffer with a size limit.
 *
 * `status` remembers the first failure, and later appends do nothing. So a writer can append many
 * parts and check the status once. The buffer owns its bytes until buffer_close.
 */
#ifndef BASE_BUFFER_H
#define BASE_BUFFER_H

#include <conclave/codes.h>

#include "common/base/assert.h"
#include "common/base/slice.h"

struct buffer {
    uint8_t *data;
    size_t size;
    size_t capacity;
    size_t limit;              /* the largest allowed `size` */
    enum conclave_code status; /* the first failure, such as NO_MEMORY or TOO_LARGE */
};

/* Initialises an empty buffer, without allocating memory. */
void buffer_init(struct buffer *buffer, size_t limit_bytes);

/* Frees the bytes. The buffer may be initialised again. */
void buffer_close(struct buffer *buffer);

/* Removes the bytes and the remembered failure, but keeps the memory. */
void buffer_clear(struct buffer *buffer);

/* Appends bytes, and grows the buffer if necessary. On failure only sets `status`. */
void buffer_append_grow(struct buffer *buffer, const void *data, size_t size);

/* Appends bytes. The usual case, in which the buffer need not grow, is inline. */
static inline void buffer_append(struct buffer *buffer, const void *data, size_t size)
{
    if (size > 0 && size <= buffer->capacity - buffer->size &&
        size <= buffer->limit - buffer->size && buffer->status == CONCLAVE_OK) {
        memcpy(buffer->data + buffer->size, data, size);
        buffer->size += size;
    } else {
        buffer_append_grow(buffer, data, size);
    }
}

/* Appends a text without its terminating NUL. */
static inline void buffer_append_text(struct buffer *buffer, const char *text)
{
    buffer_append(buffer, text, strlen(text));
}

/* Reserves memory for `size` more bytes. Returns a pointer to them, or NULL on failure, with
 * `status` set. The caller writes at most `size` bytes there, and adds their number to
 * buffer->size. */
uint8_t *buffer_reserve(struct buffer *buffer, size_t size) MUST_USE;

/* Removes the first `size` bytes. */
void buffer_consume(struct buffer *buffer, size_t size);

static inline struct slice buffer_slice(const struct buffer *buffer)
{
    return slice_of(buffer->data, buffer->size);
}

#endif
