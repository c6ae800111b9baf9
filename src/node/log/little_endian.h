/* The byte order of numbers in the log's records, frames and archives. */
#ifndef LOG_LITTLE_ENDIAN_H
#define LOG_LITTLE_ENDIAN_H

#include <stdint.h>

static inline void store_le(uint8_t *at, unsigned byte_count, uint64_t value)
{
    for (unsigned i = 0; i < byte_count; i++) {
        at[i] = (uint8_t)(value >> (8 * i));
    }
}

static inline uint64_t load_le(const uint8_t *at, unsigned byte_count)
{
    uint64_t value = 0;
    for (unsigned i = 0; i < byte_count; i++) {
        value |= (uint64_t)at[i] << (8 * i);
    }
    return value;
}

static inline void store_le64(uint8_t *at, uint64_t value)
{
    store_le(at, 8, value);
}

static inline uint64_t load_le64(const uint8_t *at)
{
    return load_le(at, 8);
}

#endif
