/* The section of a report that comes from a Prometheus server: availability, response times,
 * failures and resources of the nodes, compared with the thresholds of the alerts in
 * cluster/prometheus. */
#ifndef REPORT_OPERATIONS_H
#define REPORT_OPERATIONS_H

#include "client/report/report.h"
#include "client/answer/answer.h"

/* Queries the Prometheus server at `url` about the period of the report. Sets `operations` in the
 * report, adds alerts, and returns NULL. If a query fails, returns the reason, and does not change
 * the report. */
const char *operations_add(struct answer report, const char *url) MUST_USE;

/* Sets `operations` to the reason why there is no data about the nodes, and adds an alert.
 * prometheus_open must accept `url`. */
void operations_set_unknown(struct answer report, const char *url, const char *problem);

#endif
