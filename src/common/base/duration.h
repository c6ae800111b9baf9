/* Writes durations and clock offsets as text for users. */
#ifndef BASE_DURATION_H
#define BASE_DURATION_H

#include <stdint.h>

#define DURATION_BYTES       48u
#define DURATION_CLOCK_BYTES 80u

/* Writes a duration by its two largest units, rounded: "2 h", "1 min 30 s", "350 ms". Omits the
 * second unit if it is 0. */
void duration_words(uint64_t duration_ms, char text[DURATION_BYTES]);

/* Writes how far a clock is ahead of the cluster's time (negative: behind): "2 h ahead of the
 * cluster's" or "2 h behind the cluster's". */
void duration_clock_words(int64_t offset_ms, char text[DURATION_CLOCK_BYTES]);

/* Returns the absolute value. */
static inline uint64_t duration_size(int64_t offset_ms)
{
    return offset_ms < 0 ? 0 - (uint64_t)offset_ms : (uint64_t)offset_ms;
}

#endif
