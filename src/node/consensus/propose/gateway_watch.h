/* Decides when the leader writes a pulse about the web gateways (governance/cluster/pulse.h).
 *
 * A gateway reports to a node every few seconds, and that node tells the leader. The leader writes
 * a pulse when the reports begin or return, and when none has come for GAP_LEAST_MS. While the
 * gateways are down, it writes one shortly before any deadline, because the pulse moves deadlines
 * only by the time that is lost so far.
 *
 * A node that was away (pulses.h) cannot have heard the reports, so it waits for GAP_LEAST_MS
 * again. An outage that the state already has goes on meanwhile. */
#ifndef CONSENSUS_GATEWAY_WATCH_H
#define CONSENSUS_GATEWAY_WATCH_H

#include "governance/state/gateways.h"

struct replica;

struct gateway_watch {
    struct gateways applied; /* as the state has them */
    /* Monotonic times: */
    uint64_t heard_ms; /* of the last report; 0: none since this node started */
    uint64_t away_ms;  /* when this node was last away */
    uint64_t pulse_ms; /* the log time of this node's last pulse about the gateways */
};

/* Records a report that this node or a peer has received. */
void gateway_watch_hear(struct replica *replica);

/* Returns for how long no gateway has reported, or 0 if one has done so lately. */
uint64_t gateway_watch_silent_ms(const struct replica *replica);

/* Returns true if the gateways are down, so that each deadline needs a pulse before it. */
bool gateway_watch_is_down(const struct replica *replica);

/* Returns true if a batch with this log time must begin with a pulse about the gateways. The next
 * period ends at `end_ms`, which matters only while they are down. */
bool gateway_watch_needs_pulse(const struct replica *replica, uint64_t time_ms, uint64_t end_ms);

#endif
