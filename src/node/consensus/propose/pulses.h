/* Decides when the leader writes a pulse (governance/cluster/pulse.h).
 *
 * The state machine takes the gap before a pulse with `resumed` for an outage. That gap includes
 * the quiet time before the outage. So the leader keeps quiet times below half of what is material
 * for the next deadline, and a failover of under PULSES_STALL_MS then never moves a deadline.
 *
 * A node is *away* while it cannot take commands: it does not lead, its disk is full, it is halted,
 * its commits have stalled, or its process was paused. A jump of the wall clock alone is no outage.
 * When it is back, it first applies all entries, because any new entry would end the gap. If the
 * gap reaches a deadline, its first batch then begins with `resumed`. */
#ifndef CONSENSUS_PULSES_H
#define CONSENSUS_PULSES_H

#include <stdint.h>

struct buffer;
struct replica;

#define PULSES_STALL_MS 15000u

/* The times are those of replica_config.boot_ms. */
struct pulses {
    bool is_present;   /* the node was not away since the log's last entry, or that is harmless */
    uint64_t event_ms; /* of the last event */
    uint64_t commit_index, last_index; /* at the last event */
    uint64_t progress_ms; /* when the commit index last advanced, or nothing was uncommitted */
    /* The log time at which the next period ends, in the state with this applied index. */
    uint64_t end_ms, end_index;
    uint64_t end_read_ms; /* when that was last read */
};

enum pulse_need {
    PULSE_NONE,
    PULSE_IF_IDLE, /* any batch will do, or else a pulse */
    PULSE_PLAIN,   /* this and the next two must begin the next batch, which may close nothing */
    PULSE_RESUMED,
    PULSE_GATEWAYS, /* gateway_watch.h */
    PULSE_LATER     /* no batch may be proposed yet */
};

/* Notices whether the node is away. Call it for each event, before any batch is proposed. */
void pulses_run(struct replica *replica);

/* Returns what a batch with this log time needs. The node must lead. */
enum pulse_need pulses_need(struct replica *replica, uint64_t time_ms);

/* Appends the internal command for this need. */
void pulses_write(const struct replica *replica, enum pulse_need need, struct buffer *buffer);

/* Records that the leader's last batch has a pulse that was needed. */
void pulses_proposed(struct replica *replica, enum pulse_need need);

/* Returns the log time at which the next pulse is due, or UINT64_MAX. */
uint64_t pulses_due_ms(const struct replica *replica);

#endif
