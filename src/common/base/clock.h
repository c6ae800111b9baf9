/* Clocks and random numbers as interfaces, so that a simulator can replace them. */
#ifndef BASE_CLOCK_H
#define BASE_CLOCK_H

#include <stddef.h>
#include <stdint.h>

/* A clock. `context` is passed to its functions. */
struct clock {
    void *context;
    uint64_t (*monotonic_ms)(void *context); /* never goes back; for timers */
    uint64_t (*wall_ms)(void *context);      /* ms since 1970 UTC; may jump */
    uint64_t (*monotonic_us)(void *context); /* for measurements; NULL: derived from monotonic_ms */
};

/* A source of random 64-bit numbers. Keys use libsodium instead. */
struct random {
    void *context;
    uint64_t (*next)(void *context);
};

static inline uint64_t clock_monotonic_ms(const struct clock *clock)
{
    return clock->monotonic_ms(clock->context);
}

static inline uint64_t clock_wall_ms(const struct clock *clock)
{
    return clock->wall_ms(clock->context);
}

static inline uint64_t clock_monotonic_us(const struct clock *clock)
{
    return clock->monotonic_us != NULL ? clock->monotonic_us(clock->context)
                                       : 1000u * clock->monotonic_ms(clock->context);
}

static inline uint64_t random_next(const struct random *random)
{
    return random->next(random->context);
}

/* The clock and random numbers of the system, for the daemon and the command line. */
extern const struct clock clock_system;
extern const struct random random_system;

/* Reads the system's monotonic clock, in code that no simulator runs. */
static inline uint64_t monotonic_now_ms(void)
{
    return clock_monotonic_ms(&clock_system);
}

#endif
