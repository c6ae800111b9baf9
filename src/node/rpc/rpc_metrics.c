/* Implements the counters of the RPC server. */
#include "node/rpc/rpc_metrics.h"

enum rpc_outcome rpc_outcome(enum conclave_code code)
{
    switch (conclave_code_exit_status(code)) {
    case 0:
        return RPC_ANSWERED;
    case 1: /* error of this machine or program */
    case 5: /* no quorum, or overload */
        return RPC_FAILED;
    case 7:
        return RPC_UNKNOWN;
    default:
        return RPC_REFUSED;
    }
}

void rpc_metrics_init(struct rpc_metrics *metrics)
{
    ASSERT(metrics != NULL);
    for (int i = 0; i < RPC_KINDS; i++) {
        metric_histogram_init(&metrics->request_us[i], &metric_scale_us);
    }
    for (int i = 0; i < RPC_STAGES; i++) {
        metric_histogram_init(&metrics->stage_us[i], &metric_scale_us);
    }
}
