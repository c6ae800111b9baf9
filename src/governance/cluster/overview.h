/* The state in a few numbers, for monitoring. It contains no ids. */
#ifndef GOVERNANCE_OVERVIEW_H
#define GOVERNANCE_OVERVIEW_H

#include "common/kv/kv.h"

struct machine_overview {
    uint64_t time_ms; /* log time */
    uint64_t members, proposals, polls;
    uint64_t ballots;         /* ever accepted, including revotes */
    uint64_t commands;        /* ever decided */
    uint64_t refused;         /* how many of `commands` were refused */
    uint64_t voters_replaced; /* voters that a standby has replaced so far (replacement.h) */
    uint64_t auto_replace_s;

    /* About the open polls: */
    uint64_t open;
    uint64_t overdue; /* past their deadline, but not closed yet */
    uint64_t overdue_ms_max;
    uint64_t awaiting_ms_max; /* the longest wait of a hidden poll for its key or its opening */
    uint64_t slow;   /* polls that are half over while less than half of their roll has voted */
    uint64_t voted;  /* members who have voted, summed over the polls */
    uint64_t rolled; /* members who may vote, summed over the polls */
};

/* Reads the numbers at wall time `now_ms`. Scans the open polls, at most LIMIT_OPEN_POLLS. Returns
 * errors of the store. */
enum conclave_code machine_overview(struct kv_transaction *transaction, uint64_t now_ms,
                                    struct machine_overview *overview) MUST_USE;

#endif
