/* The section of a report that comes from a Prometheus server: availability, response times,
 * failures and resources of the nodes, compared with the thresholds of the alerts in
 * cluster/prometheus. */
#ifndef REPORT_OPERATIONS_H
#define REPORT_OPERATIONS_H

#include "client/report/report.h"

/* Queries the Prometheus server at `url` about the period of the report. Sets `operations` in the
 * report, and adds alerts. If a query fails, returns false with the reason in `problem`, and does
 * not change the report. */
#define OPERATIONS_PROBLEM_BYTES 600u
bool operations_add(json_t *report, const char *url, char problem[OPERATIONS_PROBLEM_BYTES])
    MUST_USE;

/* Sets `operations` to the reason why there is no data about the nodes, and adds an alert.
 * prometheus_open must accept `url`. Returns false if there is no memory. */
bool operations_set_unknown(json_t *report, const char *url, const char *problem) MUST_USE;

#endif
