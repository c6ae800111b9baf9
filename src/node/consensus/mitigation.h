/* The workarounds for faults of libraft. Their numbers are those of M1 to M8 in the metrics and in
 * docs/internals/CONSENSUS.md, which describes the faults. */
#ifndef CONSENSUS_MITIGATION_H
#define CONSENSUS_MITIGATION_H

enum mitigation {
    MITIGATION_SPLIT_APPEND = 1, /* a received append is split before each configuration */
    MITIGATION_OWN_TERM,         /* a refused pre-vote carries the node's own term */
    /* a configuration change waits until every voter knows that it votes */
    MITIGATION_CHANGE_WAITS,
    MITIGATION_STALE_REJECTION,  /* an outdated rejection of an append is dropped */
    MITIGATION_SNAPSHOT_DROPPED, /* InstallSnapshot is dropped */
    MITIGATION_TIMER_FLOOR,      /* timeouts are a minimum interval apart */
    MITIGATION_COMMIT_KEPT,      /* the commit index never goes back */
    MITIGATION_UNCOMMITTED_CAP,  /* the number of uncommitted entries is limited */
    MITIGATION_END
};

#endif
