/* Compares the operations of a cluster with the thresholds of the alerts in cluster/prometheus.
 * Each function adds rows about one threshold, and alerts if it was exceeded. They return false if
 * a query fails.
 *
 * The rows have the names of those alerts. `man conclave` lists them. */
#ifndef REPORT_THRESHOLDS_H
#define REPORT_THRESHOLDS_H

#include "client/report/operations/row.h"

/* Adds a row about missing data if an outage could be hidden in it. Call this first. Returns false
 * if there is no data at all. */
bool thresholds_add_missing(struct operations *operations) MUST_USE;

/* Adds the longest time during which no node could serve. */
bool thresholds_add_cluster(struct operations *operations) MUST_USE;

/* Adds the availability and the longest outage of each node. */
bool thresholds_add_nodes(struct operations *operations) MUST_USE;

/* Judges the share of the period in which the cluster could decide against 99.9 %. */
bool thresholds_add_availability(struct operations *operations) MUST_USE;

/* Add the share of failed requests, and the average duration of commands compared with the previous
 * period. */
bool thresholds_add_failures(struct operations *operations) MUST_USE;
bool thresholds_add_duration(struct operations *operations) MUST_USE;

/* Adds the most used resource, and all others above the threshold (resources.c). */
bool thresholds_add_resources(struct operations *operations) MUST_USE;

#endif
