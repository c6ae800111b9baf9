/* Queries a Prometheus server by its HTTP API
 * (https://prometheus.io/docs/prometheus/latest/querying/api/).
 *
 * In queries, `$job` stands for the label matcher of the cluster's nodes, and `$period` for the
 * length of the period, as in `sum(increase(conclave_requests_total{$job}[$period]))`.
 */
#ifndef REPORT_PROMETHEUS_H
#define REPORT_PROMETHEUS_H

#include "client/answer/answer.h"

struct prometheus {
    struct scope *scope; /* owns the texts and the results */
    const char *url;     /* the URL without `?job=` and without a slash at the end */
    const char *shown;   /* the URL without user and password */
    const char *job;     /* label `job`, escaped for queries; "": not known yet */
    const char *problem; /* why a function has failed */
};

struct prometheus_period {
    uint64_t since_ms;
    uint64_t until_ms;
};

/* Reads the URL of a server, such as "https://prometheus.example.org?job=hive". */
bool prometheus_open(struct prometheus *server, struct scope *scope, const char *url) MUST_USE;

/* Sets `problem`, and returns false. */
bool prometheus_fail(struct prometheus *server, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Sets the label `job` of the cluster's nodes. */
bool prometheus_set_job(struct prometheus *server, const char *job) MUST_USE;

/* Evaluates a query at the end of the period. Returns the result: an array of
 * {metric, value}, or [time, value] for a scalar. Returns a missing answer after an error. */
struct answer prometheus_ask(struct prometheus *server, const char *query,
                             const struct prometheus_period *period) MUST_USE;

/* Evaluates a query whose result is one number. Sets `value` to NaN if the result is empty. Returns
 * false after an error. */
bool prometheus_ask_number(struct prometheus *server, const char *query,
                           const struct prometheus_period *period, double *value) MUST_USE;

/* Asks the Prometheus server for its current time. Returns false after an error. */
bool prometheus_ask_time(struct prometheus *server, uint64_t *now_ms) MUST_USE;

/* Evaluates a query at all times of the period that are multiples of `step_ms`, as subqueries do.
 * Calls `add` for each value. The values of a node come in the order of time. `node` is the label
 * `instance`, or "". */
typedef void (*prometheus_sample)(void *context, const char *node, uint64_t time_ms);
bool prometheus_scan(struct prometheus *server, const char *query,
                     const struct prometheus_period *period, uint64_t step_ms,
                     prometheus_sample add, void *context) MUST_USE;

/* Return the value or a label of an item in a result. */
double prometheus_value(struct answer item);
const char *prometheus_label(struct answer item, const char *name);

#endif
