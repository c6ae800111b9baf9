/* Counters of the RPC server's work. Times are in microseconds.
 *
 * Every answered request is counted once, by its outcome. Refused and failed requests are also
 * counted by their code.
 */
#ifndef RPC_RPC_METRICS_H
#define RPC_RPC_METRICS_H

#include <conclave/codes.h>

#include "common/base/metric.h"

enum rpc_outcome {
    RPC_ANSWERED, /* answered or decided */
    RPC_REFUSED,  /* refused by a rule, or as an invalid request */
    RPC_FAILED,   /* this node or the cluster has failed: overload, no leader, disk, ... */
    RPC_UNKNOWN,  /* the command may have been decided or not */
    RPC_OUTCOMES
};

/* Returns the outcome for a code. */
enum rpc_outcome rpc_outcome(enum conclave_code code);

enum rpc_stage {
    RPC_STAGE_AUTHOR, /* linearizable read before the second lookup of an unknown author */
    RPC_STAGE_VERIFY, /* signature check, including its time in the queue */
    /* From the submission to the replica until the reply: batch, majority, apply. */
    RPC_STAGE_DECIDE,
    RPC_STAGE_READ, /* a query's wait for its read index */
    RPC_STAGES
};

enum rpc_kind {
    RPC_KIND_COMMAND,
    RPC_KIND_READ,  /* linearizable */
    RPC_KIND_LOCAL, /* answered without waiting: status, hello, stale queries */
    RPC_KINDS
};

struct rpc_metrics {
    struct metric_counter requests[RPC_OUTCOMES];
    struct metric_counter ballots[RPC_OUTCOMES]; /* only the ballots among the requests */
    struct metric_counter codes[CONCLAVE_CODE_COUNT];
    struct metric_histogram request_us[RPC_KINDS]; /* from the complete request to its answer */
    struct metric_histogram stage_us[RPC_STAGES];
};

void rpc_metrics_init(struct rpc_metrics *metrics);

#endif
