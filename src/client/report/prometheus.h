/* Queries a Prometheus server by its HTTP API
 * (https://prometheus.io/docs/prometheus/latest/querying/api/).
 *
 * In queries, `$job` stands for the label matcher of the cluster's nodes, and `$period` for the
 * length of the period, as in `sum(increase(conclave_requests_total{$job}[$period]))`.
 */
#ifndef REPORT_PROMETHEUS_H
#define REPORT_PROMETHEUS_H

#include <stdbool.h>
#include <stdint.h>

#include <jansson.h>

#include "common/base/assert.h"

#define PROMETHEUS_URL_BYTES     512u
#define PROMETHEUS_JOB_BYTES     128u
#define PROMETHEUS_PROBLEM_BYTES 600u

struct prometheus {
    char url[PROMETHEUS_URL_BYTES];   /* the URL without `?job=` and without a slash at the end */
    char shown[PROMETHEUS_URL_BYTES]; /* the URL without user and password */
    char job[PROMETHEUS_JOB_BYTES];   /* label `job`, escaped for queries; "": not known yet */
    char problem[PROMETHEUS_PROBLEM_BYTES]; /* why a function has failed */
};

struct prometheus_period {
    uint64_t since_ms;
    uint64_t until_ms;
};

/* Reads the URL of a server, such as "https://prometheus.example.org?job=hive". */
bool prometheus_open(struct prometheus *server, const char *url) MUST_USE;

/* Sets the label `job` of the cluster's nodes. */
bool prometheus_set_job(struct prometheus *server, const char *job) MUST_USE;

/* Evaluates a query at the end of the period. Returns the result as a new reference: an array of
 * {metric, value}, or [time, value] for a scalar. Returns NULL after an error. */
json_t *prometheus_ask(struct prometheus *server, const char *query,
                       const struct prometheus_period *period) MUST_USE;

/* Evaluates a query whose result is one number. Sets `value` to NaN if the result is empty. Returns
 * false after an error. */
bool prometheus_ask_number(struct prometheus *server, const char *query,
                           const struct prometheus_period *period, double *value) MUST_USE;

/* Asks the Prometheus server for its current time. Returns false after an error. */
bool prometheus_ask_time(struct prometheus *server, uint64_t *now_ms) MUST_USE;

/* Evaluates a query at all times of the period that are multiples of `step_ms`, as subqueries do.
 * Calls `take` for each value. The values of a node come in the order of time. `node` is the label
 * `instance`, or "". */
typedef void (*prometheus_take)(void *context, const char *node, uint64_t time_ms);
bool prometheus_scan(struct prometheus *server, const char *query,
                     const struct prometheus_period *period, uint64_t step_ms, prometheus_take take,
                     void *context) MUST_USE;

/* Return the value or a label of an item in a result. */
double prometheus_value(const json_t *item);
const char *prometheus_label(const json_t *item, const char *name);

#endif
