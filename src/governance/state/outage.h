/* An outage is the period that a restore has lost: from the end of the backup until the first entry
 * of the running cluster. Each restore from STATE_VERSION_6 on has one. */
#ifndef GOVERNANCE_OUTAGE_H
#define GOVERNANCE_OUTAGE_H

#include "governance/state/query.h"

struct outage {
    uint64_t index;  /* of the cluster.restore; 0: there is no such outage */
    uint32_t notice; /* the number of its notice */
    uint64_t from_ms;
    uint64_t until_ms; /* 0: no entry has followed the restore yet */
    uint32_t trustees; /* how many of the new nodes' trustees a hidden vote waits for */
};

enum conclave_code outage_save(struct machine_context *context, const struct outage *outage)
    MUST_USE;

/* Loads the outage of the first restore after the entry `index`, or zeros. */
enum conclave_code outage_after(struct kv_transaction *transaction, uint64_t index,
                                struct outage *outage) MUST_USE;

/* Loads the outage of the latest restore, or zeros. */
enum conclave_code outage_latest(struct kv_transaction *transaction, struct outage *outage)
    MUST_USE;

/* Writes the pairs `lost_from` and `lost_until`. An outage without an end lasts until now. */
enum conclave_code outage_write(const struct query *query, const struct outage *outage,
                                struct buffer *buffer) MUST_USE;

#endif
