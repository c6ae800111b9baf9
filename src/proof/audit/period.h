/* The auditor's own calculation of the time that a period gets back after an outage
 * (docs/reference/SEMANTICS.md, "Outages"). */
#ifndef AUDIT_PERIOD_H
#define AUDIT_PERIOD_H

#include <stdint.h>

#define AUDIT_NOTICE_MS UINT64_C(86400000)

struct audit_gap {
    uint64_t from_ms, now_ms;
    bool corrects; /* log time was set back, and `from_ms` is `now_ms` */
};

/* What outages have done to a period. It has zeros when the period begins. */
struct audit_period {
    uint64_t added_ms, beyond_ms, moved_ms;
};

/* Returns whether the gap is an outage for a period that ends at `end_ms`. */
bool audit_gap_is_material(const struct audit_gap *gap, uint64_t end_ms);

/* Returns the new end of the period. Members get up to `notice_ms` to learn of it. */
uint64_t audit_period_move(struct audit_period *period, const struct audit_gap *gap,
                           uint64_t end_ms, uint64_t notice_ms);

#endif
