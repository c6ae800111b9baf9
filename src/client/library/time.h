/* Keeps the cluster's time, which a node reports in its answer to `hello`. Commands expire
 * (`not_after`) and polls close by this time, not by this machine's clock.
 *
 * Between two requests the time advances by the monotonic clock, which cannot be set. That clock
 * stops while a machine is suspended. So the stored time counts as stale if the wall clock and the
 * monotonic clock disagree about how long ago it was received. */
#ifndef CLIENT_TIME_H
#define CLIENT_TIME_H

#include <stdint.h>

#include "common/base/clock.h"

#define CLIENT_TIME_FRESH_MS (600u * 1000u)
/* If the wall clock and the monotonic clock disagree by more than this, the wall clock was set or
 * the machine was suspended. */
#define CLIENT_TIME_STEP_MS 1000u

struct client_time {
    bool asked; /* a node has answered `hello`; the fields below are from that moment */
    bool told;  /* the answer had a time; release 4758653 does not report one */
    uint64_t cluster_ms, wall_ms, monotonic_ms;
    uint64_t error_ms; /* the maximum error of cluster_ms: half of the round-trip time */
    /* How far log time is ahead of the nodes' clocks. This happens if log time once followed a
     * clock that was too fast. */
    uint64_t ahead_ms;
};

/* Stores the time that a node reported in an answer that has just arrived; 0: the answer had
 * none. */
void client_time_update(struct client_time *time, const struct clock *clock, uint64_t reported_ms,
                        uint64_t round_trip_ms);

/* Returns false if a node must be asked again. */
bool client_time_fresh(const struct client_time *time, const struct clock *clock);

/* Returns the cluster's current time, or this machine's time if no node has reported it. */
uint64_t client_time_now(const struct client_time *time, const struct clock *clock);

/* Returns this machine's clock minus the nodes' clocks. Returns 0 if the round-trip time explains
 * the difference, or if no node has reported its time. */
int64_t client_time_offset(const struct client_time *time, const struct clock *clock);

#endif
