/* See the header. */
#include "common/base/duration.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdio.h>

#include "common/base/assert.h"

/* Units of time, the largest first. A duration is shown in two neighbouring units. */
static const struct {
    const char *name;
    uint64_t ms;
} units[] = {
    {"d", 86400000}, {"h", 3600000}, {"min", 60000}, {"s", 1000}, {"ms", 1},
};

#define UNITS (sizeof units / sizeof units[0])

static uint64_t rounded(uint64_t value, uint64_t unit)
{
    return value / unit * unit + (value % unit >= unit - unit / 2 ? unit : 0);
}

void duration_words(uint64_t duration_ms, char text[DURATION_BYTES])
{
    ASSERT(text != NULL);
    for (size_t i = 0; i < UNITS; i++) {
        bool alone = i + 2 >= UNITS; /* seconds and milliseconds get no second unit */
        uint64_t value_ms = rounded(duration_ms, alone ? units[i].ms : units[i + 1].ms);
        if ((alone ? duration_ms : value_ms) < units[i].ms && i + 1 < UNITS) {
            continue;
        }
        /* cppcheck-suppress arrayIndexOutOfBoundsCond ; the last unit is `alone` */
        uint64_t rest = alone ? 0 : value_ms % units[i].ms / units[i + 1].ms;
        int size =
            snprintf(text, DURATION_BYTES, "%" PRIu64 " %s", value_ms / units[i].ms, units[i].name);
        ASSERT(size > 0 && (size_t)size < DURATION_BYTES);
        if (rest > 0) {
            (void)snprintf(text + size, DURATION_BYTES - (size_t)size, " %" PRIu64 " %s", rest,
                           units[i + 1].name);
        }
        return;
    }
}

void duration_clock_words(int64_t offset_ms, char text[DURATION_CLOCK_BYTES])
{
    char words[DURATION_BYTES];
    duration_words(duration_size(offset_ms), words);
    (void)snprintf(text, DURATION_CLOCK_BYTES, "%s %s the cluster's", words,
                   offset_ms < 0 ? "behind" : "ahead of");
}
