/* The auditor's own calculation of log time (docs/reference/PROTOCOL.md, "Log time"): the latest
 * timestamp of an entry, minus the amounts by which chairs have set it back. */
#ifndef AUDIT_TIMES_H
#define AUDIT_TIMES_H

#include <stdint.h>

#include "common/codec/envelope.h"

#define AUDIT_EPOCH_BYTES 6u

/* What pulses have said of the gateways (pulse.h). */
struct audit_gateways {
    bool exist;
    uint64_t down_ms; /* since when all are down; 0: they are not */
    bool has_moved;   /* that outage has moved a deadline of members */
};

struct audit_times {
    uint64_t before_ms;    /* log time after the previous entry */
    uint64_t lost_from_ms; /* until the entry after a restore: when the backup ends; otherwise 0 */
    uint64_t woke_ms;      /* of the latest entry that followed over two days without any */
    uint64_t woke_before_ms; /* `woke_ms` before the current entry */
    uint64_t now_ms;         /* log time of the current entry */
    uint64_t latest_ms;      /* latest timestamp of an entry so far */
    uint64_t next_ms;  /* log time at `latest_ms`, after any cluster.time in the current entry */
    bool was_set;      /* a chair has set log time back, so `epoch` is valid */
    bool awaits_pulse; /* and no pulse has followed that (pulse.h) */
    bool checks_deadlines; /* the pulse of the current entry may have moved deadlines */
    bool timers_lost;      /* a timer or a closing was set aside, so a deadline may never come */
    /* Under a constitution, the timers that were set aside are due again by this time. */
    uint64_t again_ms;
    uint8_t epoch[AUDIT_EPOCH_BYTES];
    /* A command that expires by this time needs a nonce that ends with `epoch`, to prove that it
     * was signed after log time was set back. */
    uint64_t closed_ms;
    struct audit_gateways gateways;
};

/* Begins an entry with this timestamp. */
void audit_times_enter(struct audit_times *times, uint64_t stamp_ms);

/* Handles a command that state machine version `rules` accepted. A cluster.time sets log time back.
 */
void audit_times_apply(struct audit_times *times, const struct envelope *envelope, uint64_t rules);

/* Returns the reason why a command could not have been accepted at this time, or NULL. */
const char *audit_times_object(const struct audit_times *times, const struct envelope *envelope);

#endif
