/* See pulses.h. */
#include "node/consensus/propose/pulses.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/cluster/pulse.h"
#include "governance/state/period.h"
#include "node/consensus/core.h"

static_assert(2 * PULSES_STALL_MS <= GAP_LEAST_MS, "a quiet time and a failover are no outage");

/* While the gateways are down, a busy leader reads the open polls at most this often. */
constexpr uint64_t END_READ_EVERY_MS = 1000;

void pulses_run(struct replica *replica)
{
    struct pulses *pulses = &replica->pulses;
    uint64_t now_ms = replica->config.boot_ms != NULL ? replica->config.boot_ms() : replica->now_ms;
    bool was_waiting = pulses->commit_index < pulses->last_index;
    bool has_stalled = was_waiting && now_ms - pulses->progress_ms > PULSES_STALL_MS;
    if (!replica_leads(replica) || replica->disk_space.full ||
        halt_refusal(replica) != CONCLAVE_OK || has_stalled ||
        now_ms - pulses->event_ms > PULSES_STALL_MS) {
        pulses->is_present = false;
        replica->gateway_watch.away_ms = replica->now_ms;
    }
    if (!was_waiting || replica->commit_index > pulses->commit_index) {
        pulses->progress_ms = now_ms;
    }
    pulses->event_ms = now_ms;
    pulses->commit_index = replica->commit_index;
    pulses->last_index = raft_last_index(&replica->raft);
}

/* Returns the log time of the last batch, which may not be applied yet. */
static uint64_t last_batch_ms(const struct replica *replica)
{
    const struct machine_times *times = &replica->times;
    uint64_t stamp_ms = replica->stamp_ms > times->stamp_ms ? replica->stamp_ms : times->stamp_ms;
    return stamp_ms - times->offset_ms;
}

static bool knows_next_end(const struct replica *replica)
{
    return replica->pulses.end_index == replica->state.applied_index;
}

/* Finds when the next period ends. That reads all open polls, so a busy leader rarely does it.
 * Returns false if the replica has failed. */
static bool find_next_end(struct replica *replica)
{
    struct pulses *pulses = &replica->pulses;
    struct kv_transaction *transaction;
    uint64_t least_ms = UINT64_MAX;
    enum conclave_code code = kv_begin(replica->config.kv, false, &transaction);
    if (code == CONCLAVE_OK) {
        code = pulse_next_least(transaction, replica->times.time_ms, &least_ms);
        kv_abort(transaction);
    }
    if (code != CONCLAVE_OK) {
        replica_fail(replica, code, "cannot read the open polls");
        return false;
    }
    pulses->end_ms = least_ms < replica->next_due_ms - 1 ? least_ms : replica->next_due_ms - 1;
    pulses->end_index = replica->state.applied_index;
    pulses->end_read_ms = pulses->event_ms;
    return true;
}

uint64_t pulses_due_ms(const struct replica *replica)
{
    if (replica->state_version < STATE_VERSION_7 || replica->next_due_ms == UINT64_MAX) {
        return UINT64_MAX;
    }
    uint64_t last_ms = last_batch_ms(replica);
    uint64_t end_ms = knows_next_end(replica) ? replica->pulses.end_ms : 0;
    uint64_t quiet_ms = end_ms > last_ms ? (end_ms - last_ms) / (2 * GAP_PART + 1) : 0;
    return last_ms + (quiet_ms > PULSES_STALL_MS ? quiet_ms : PULSES_STALL_MS);
}

enum pulse_need pulses_need(struct replica *replica, uint64_t time_ms)
{
    struct pulses *pulses = &replica->pulses;
    ASSERT(replica_leads(replica));
    /* The entries that a new leader has yet to apply may raise the version. */
    if (replica->state.applied_index < replica->ready_index && !pulses->is_present) {
        return PULSE_LATER;
    }
    if (replica->state_version < STATE_VERSION_7) {
        pulses->is_present = true;
        return PULSE_NONE;
    }
    pulses_run(replica); /* the process may have been paused just before it read `time_ms` */
    if (!pulses->is_present && replica->state.applied_index < raft_last_index(&replica->raft)) {
        return PULSE_LATER;
    }
    if (replica->times.awaits_pulse && replica->state.applied_index >= replica->due_index) {
        return PULSE_PLAIN;
    }
    const bool is_quiet = replica->next_due_ms != UINT64_MAX &&
                          time_ms >= last_batch_ms(replica) + PULSES_STALL_MS;
    const bool watches_ends = gateway_watch_is_down(replica) &&
                              pulses->event_ms >= pulses->end_read_ms + END_READ_EVERY_MS;
    if ((is_quiet || watches_ends) && !knows_next_end(replica) && !find_next_end(replica)) {
        return PULSE_LATER;
    }
    if (!pulses->is_present) {
        const struct gap gap = {.from_ms = replica->times.time_ms, .until_ms = time_ms};
        if (is_quiet && gap_reaches(&gap, pulses->end_ms) && !MUTANT(leader_hides_outage)) {
            return PULSE_RESUMED;
        }
        pulses->is_present = true;
    }
    if (gateway_watch_needs_pulse(replica, time_ms,
                                  min_u64(pulses->end_ms, replica->next_due_ms))) {
        return PULSE_GATEWAYS;
    }
    return time_ms >= pulses_due_ms(replica) ? PULSE_IF_IDLE : PULSE_NONE;
}

void pulses_write(const struct replica *replica, enum pulse_need need, struct buffer *buffer)
{
    if (need == PULSE_GATEWAYS) {
        pulse_write_gateways(buffer, replica->times.offset_ms, gateway_watch_silent_ms(replica));
    } else {
        pulse_write_internal_command(buffer, need == PULSE_RESUMED, replica->times.offset_ms);
    }
}

void pulses_proposed(struct replica *replica, enum pulse_need need)
{
    replica->pulses.is_present = true;
    if (need == PULSE_GATEWAYS) {
        replica->gateway_watch.pulse_ms = last_batch_ms(replica);
    }
}
