/* Writes the metrics page. */
#ifndef MONITORING_METRICS_H
#define MONITORING_METRICS_H

#include "governance/cluster/overview.h"
#include "node/monitoring/health.h"
#include "common/service/exposition.h"
#include "common/service/process.h"

struct metrics_source {
    const struct monitoring_config *config;
    const struct monitoring_view *view;
    uint64_t now_ms;                         /* monotonic */
    const struct replica_metrics *replica;   /* NULL until the replica is open */
    const struct rpc_metrics *rpc;           /* NULL until the RPC server is open */
    const struct machine_overview *overview; /* NULL if the state could not be read */
    const struct process_usage *process;
};

/* Writes the whole page. */
void metrics_write(struct exposition *exposition, const struct metrics_source *source);

#endif
