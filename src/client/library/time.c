/* See time.h. */
#include "client/library/time.h"

#include "common/base/assert.h"

static uint64_t distance(uint64_t a, uint64_t b)
{
    return a > b ? a - b : b - a;
}

void client_time_update(struct client_time *time, const struct clock *clock, uint64_t reported_ms,
                        uint64_t round_trip_ms)
{
    ASSERT(time != NULL && clock != NULL);
    *time = (struct client_time){.asked = true,
                                 .told = reported_ms != 0,
                                 .wall_ms = clock_wall_ms(clock),
                                 .monotonic_ms = clock_monotonic_ms(clock)};
    if (reported_ms != 0) {
        /* The node read its clock between the request and the answer, most likely halfway. */
        time->error_ms = (round_trip_ms + 1) / 2;
        time->cluster_ms = reported_ms + round_trip_ms / 2;
    }
}

bool client_time_fresh(const struct client_time *time, const struct clock *clock)
{
    ASSERT(time != NULL && clock != NULL);
    if (!time->asked) {
        return false;
    }
    uint64_t age_ms = clock_monotonic_ms(clock) - time->monotonic_ms;
    return age_ms < CLIENT_TIME_FRESH_MS &&
           distance(clock_wall_ms(clock), time->wall_ms + age_ms) <= CLIENT_TIME_STEP_MS;
}

uint64_t client_time_now(const struct client_time *time, const struct clock *clock)
{
    ASSERT(time != NULL && clock != NULL);
    return time->told ? time->cluster_ms + (clock_monotonic_ms(clock) - time->monotonic_ms)
                      : clock_wall_ms(clock);
}

int64_t client_time_offset(const struct client_time *time, const struct clock *clock)
{
    ASSERT(time != NULL && clock != NULL);
    uint64_t wall_ms = clock_wall_ms(clock);
    uint64_t cluster_ms = client_time_now(time, clock) - time->ahead_ms;
    /* The two clocks are read one after the other, so a millisecond may pass in between. */
    return distance(wall_ms, cluster_ms) <= time->error_ms + 1 ? 0
                                                               : (int64_t)(wall_ms - cluster_ms);
}
