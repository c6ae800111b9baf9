/* The auditor's own calculation of the time that a period gets back after an outage
 * (docs/reference/SEMANTICS.md, "Outages"). */
#ifndef AUDIT_PERIOD_H
#define AUDIT_PERIOD_H

#include <stdint.h>

#define AUDIT_NOTICE_MS UINT64_C(86400000)

struct audit_gap {
    uint64_t from_ms, now_ms;
    bool corrects; /* log time was set back, and `from_ms` is `now_ms` */
    /* The nodes ran, but no gateway did. The gap may have been applied before, up to an earlier
     * entry, and leaves out the periods that were over at `previous_ms`. */
    bool of_gateways;
    uint64_t previous_ms;
    bool any_part;             /* it counts however small a part of the period it is */
    uint64_t gateways_down_ms; /* in a gap of the nodes: the gateways are down since then, or 0 */
};

/* What outages have done to a period. All but `since_ms` are 0 when the period begins. */
struct audit_period {
    uint64_t since_ms; /* its start, which must be set before it is moved */
    uint64_t added_ms, beyond_ms, moved_ms;
    uint64_t gateways_ms; /* the part of `added_ms` that outages of the gateways gave */
    uint64_t counted_ms;  /* until when those are made up for */
};

/* Returns whether the gap is an outage for a period that ends at `end_ms`. */
bool audit_gap_is_material(const struct audit_gap *gap, const struct audit_period *period,
                           uint64_t end_ms);

/* Returns whether it is also one that the period has not yet counted. */
bool audit_gap_is_new(const struct audit_gap *gap, const struct audit_period *period,
                      uint64_t end_ms);

/* Returns the new end of the period. Members get up to `notice_ms` to learn of it. */
uint64_t audit_period_move(struct audit_period *period, const struct audit_gap *gap,
                           uint64_t end_ms, uint64_t notice_ms);

#endif
