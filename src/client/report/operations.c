/* See operations.h. */
#include "client/report/operations.h"

#include <stdio.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/thresholds.h"

/* Finds the Prometheus job of the cluster's nodes, unless the URL names it. In the configuration of
 * cluster/prometheus, each cluster has a job of its own, and a single cluster has the job
 * `conclave`. */
static bool find_job(struct operations *operations)
{
    struct prometheus *server = &operations->server;
    if (server->job[0] != '\0') {
        return true;
    }
    json_t *jobs = prometheus_ask(server,
                                  "count by (job) (count_over_time(conclave_ready[$period])"
                                  " or count_over_time(up{job=\"conclave\"}[$period]))",
                                  &operations->now);
    if (jobs == NULL) {
        return false;
    }
    const char *first = prometheus_label(json_array_get(jobs, 0), "job");
    const char *second = prometheus_label(json_array_get(jobs, 1), "job");
    size_t count = json_array_size(jobs);
    bool swap = count > 1 && strcmp(first, second) > 0;
    bool found = count == 1 && prometheus_set_job(server, first);
    if (count > 1) {
        (void)snprintf(server->problem, sizeof server->problem,
                       "the server has the nodes of %zu clusters, such as the jobs \"%.64s\" and "
                       "\"%.64s\": add ?job=NAME to its URL",
                       count, swap ? second : first, swap ? first : second);
    } else if (count == 0) {
        (void)snprintf(server->problem, sizeof server->problem,
                       "the server has no data of Conclave nodes for this period");
    }
    json_decref(jobs);
    return found;
}

/* If the period is not over, ends it at the server's current time, because there is no later
 * data. */
static bool clip_period(struct operations *operations)
{
    uint64_t now_ms;
    if (!prometheus_ask_time(&operations->server, &now_ms)) {
        return false;
    }
    if (operations->now.until_ms > now_ms) {
        operations->now.until_ms = now_ms;
    }
    if (operations->now.since_ms >= operations->now.until_ms) {
        (void)snprintf(operations->server.problem, sizeof operations->server.problem,
                       "the period has not begun yet by the server's clock");
        return false;
    }
    return true;
}

static bool make(struct operations *operations)
{
    return clip_period(operations) && find_job(operations) && thresholds_add_missing(operations) &&
           thresholds_add_cluster(operations) && thresholds_add_nodes(operations) &&
           thresholds_add_failures(operations) && thresholds_add_duration(operations) &&
           thresholds_add_resources(operations);
}

/* Adds the alerts about operations to those of the report, and keeps the critical ones first. */
static bool merge_alerts(json_t *report, const struct operations *operations)
{
    json_t *alerts = json_array();
    const json_t *old = json_object_get(report, "alerts");
    const json_t *const added[] = {operations->critical, operations->warnings};
    static const char *const levels[] = {"critical", "warning"};
    bool complete = alerts != NULL;
    for (size_t level = 0; level < 2; level++) {
        for (size_t i = 0; i < json_array_size(old); i++) {
            json_t *alert = json_array_get(old, i);
            if (strcmp(convert_text(alert, "level"), levels[level]) == 0) {
                complete = complete && json_array_append(alerts, alert) == 0;
            }
        }
        complete = complete && json_array_extend(alerts, (json_t *)(uintptr_t)added[level]) == 0;
    }
    return json_object_set_new(report, "alerts", alerts) == 0 && complete;
}

bool operations_add(json_t *report, const char *url, char problem[OPERATIONS_PROBLEM_BYTES])
{
    const json_t *period = json_object_get(report, "period");
    const json_t *before = json_object_get(report, "before");
    struct operations operations = {
        .now = {convert_u64(period, "since"), convert_u64(period, "until")},
        .before = {convert_u64(before, "since"), convert_u64(before, "until")},
        .rows = json_array(),
        .critical = json_array(),
        .warnings = json_array()};
    bool made = prometheus_open(&operations.server, url) && make(&operations);
    if (made && !operations.no_memory) {
        json_t *section = json_pack("{s:s, s:n, s:O}", "source", operations.server.shown, "problem",
                                    "rows", operations.rows);
        made = merge_alerts(report, &operations) &&
               json_object_set_new(report, "operations", section) == 0;
        operations.no_memory = !made;
    }
    if (!made || operations.no_memory) {
        (void)snprintf(problem, OPERATIONS_PROBLEM_BYTES, "%s",
                       operations.no_memory ? "not enough memory" : operations.server.problem);
    }
    json_decref(operations.rows);
    json_decref(operations.critical);
    json_decref(operations.warnings);
    return made && !operations.no_memory;
}

bool operations_set_unknown(json_t *report, const char *url, const char *problem)
{
    static const char text[] = "Whether the nodes were available is not known, because the "
                               "Prometheus server could not be used.";
    struct prometheus server;
    ASSERT(prometheus_open(&server, url));
    json_t *section =
        json_pack("{s:s, s:s, s:[]}", "source", server.shown, "problem", problem, "rows");
    json_t *alert = json_pack("{s:s, s:s, s:I}", "level", "warning", "text", text, "time",
                              (json_int_t)convert_u64(json_object_get(report, "log"), "time"));
    bool complete = json_object_set_new(report, "operations", section) == 0;
    return json_array_append_new(json_object_get(report, "alerts"), alert) == 0 && complete;
}
