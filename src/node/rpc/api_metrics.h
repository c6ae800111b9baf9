/* Counters of the api's work. Times are in microseconds.
 *
 * Every answered request is counted once, by its outcome. Refused and failed requests are also
 * counted by their code.
 */
#ifndef API_API_METRICS_H
#define API_API_METRICS_H

#include <conclave/codes.h>

#include "common/base/metric.h"

enum api_outcome {
    API_ANSWERED, /* answered or decided */
    API_REFUSED,  /* by a rule, or as an invalid request */
    API_FAILED,   /* by this node or the cluster: overload, no leader, disk, ... */
    API_UNKNOWN,  /* the command may have been decided or not */
    API_OUTCOMES
};

/* Returns the outcome for a code. */
enum api_outcome api_outcome(enum conclave_code code);

enum api_stage {
    API_STAGE_AUTHOR, /* linearizable read before the second lookup of an unknown author */
    API_STAGE_VERIFY, /* signature check, including its time in the queue */
    /* From the submission to the replica until the reply: batch, majority, apply. */
    API_STAGE_DECIDE,
    API_STAGE_READ, /* a query's wait for its read index */
    API_STAGES
};

enum api_kind {
    API_KIND_COMMAND,
    API_KIND_READ,  /* linearizable */
    API_KIND_LOCAL, /* answered without waiting: status, hello, stale queries */
    API_KINDS
};

struct api_metrics {
    struct metric_counter requests[API_OUTCOMES];
    struct metric_counter ballots[API_OUTCOMES]; /* only the ballots among the requests */
    struct metric_counter codes[CONCLAVE_CODE_COUNT];
    struct metric_histogram request_us[API_KINDS]; /* from the complete request to its answer */
    struct metric_histogram stage_us[API_STAGES];
};

void api_metrics_init(struct api_metrics *metrics);

#endif
