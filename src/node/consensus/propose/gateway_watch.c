/* See gateway_watch.h. */
#include "node/consensus/propose/gateway_watch.h"

#include "common/base/state_version.h"
#include "governance/state/period.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/upgrade.h"

/* How long before a deadline the leader moves it. This is also the least time between two pulses,
 * so a deadline that cannot move any more passes. */
constexpr uint64_t AHEAD_MS = 5000;

void gateway_watch_hear(struct replica *replica)
{
    replica->gateway_watch.heard_ms = replica->now_ms;
}

void replica_gateway_reported(struct replica *replica)
{
    ASSERT(replica != nullptr);
    replica_advance(replica);
    gateway_watch_hear(replica);
    const uint64_t leader_id = replica->leader_id;
    if (leader_id != 0 && leader_id != replica->config.node_id &&
        upgrade_runs(replica, leader_id) >= STATE_VERSION_8) {
        message_write_gateway_reported(&replica->message);
        replica_send(replica, leader_id);
    }
}

static bool has_heard_lately(const struct replica *replica)
{
    const uint64_t heard_ms = replica->gateway_watch.heard_ms;
    return heard_ms != 0 && replica->now_ms - heard_ms < GAP_LEAST_MS;
}

uint64_t gateway_watch_silent_ms(const struct replica *replica)
{
    const struct gateway_watch *watch = &replica->gateway_watch;
    if (has_heard_lately(replica)) {
        return 0;
    }
    return max_u64(replica->now_ms - max_u64(watch->heard_ms, watch->away_ms), 1);
}

bool gateway_watch_is_down(const struct replica *replica)
{
    return replica->gateway_watch.applied.state == GATEWAYS_DOWN;
}

bool gateway_watch_needs_pulse(const struct replica *replica, uint64_t time_ms, uint64_t end_ms)
{
    const struct gateway_watch *watch = &replica->gateway_watch;
    const bool is_too_soon = time_ms >= watch->pulse_ms && time_ms < watch->pulse_ms + AHEAD_MS;
    if (replica->state_version < STATE_VERSION_8 || is_too_soon ||
        replica->state.applied_index < replica->due_index) {
        return false;
    }
    if (watch->applied.state == GATEWAYS_UP) {
        return gateway_watch_silent_ms(replica) >= GAP_LEAST_MS;
    }
    if (has_heard_lately(replica)) {
        return true;
    }
    return gateway_watch_is_down(replica) &&
           (end_ms <= time_ms + AHEAD_MS ||
            watch->applied.down_since_ms + GATEWAYS_FORGET_MS <= time_ms);
}
