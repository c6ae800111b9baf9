/* See operations.h. */
#include "client/report/operations/operations.h"

#include <string.h>

#include "client/report/operations/thresholds.h"
#include "client/report/compose.h"

/* Finds the Prometheus job of the cluster's nodes, unless the URL names it. In the configuration of
 * cluster/prometheus, each cluster has a job of its own, and a single cluster has the job
 * `conclave`. */
static bool find_job(struct operations *operations)
{
    struct prometheus *server = &operations->server;
    if (server->job[0] != '\0') {
        return true;
    }
    struct answer jobs = prometheus_ask(server,
                                        "count by (job) (count_over_time(conclave_ready[$period])"
                                        " or count_over_time(up{job=\"conclave\"}[$period]))",
                                        &operations->now);
    if (jobs.json == NULL) {
        return false;
    }
    const char *first = answer_text(jobs, "0.metric.job");
    const char *second = answer_text(jobs, "1.metric.job");
    bool swap = strcmp(first, second) > 0;
    size_t count = answer_count(jobs, "");
    if (count == 0) {
        return prometheus_fail(server, "the server has no data of Conclave nodes for this period");
    }
    if (count > 1) {
        return prometheus_fail(
            server,
            "the server has the nodes of %zu clusters, such as the jobs \"%.64s\" and "
            "\"%.64s\": add ?job=NAME to its URL",
            count, swap ? second : first, swap ? first : second);
    }
    return prometheus_set_job(server, first);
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
        return prometheus_fail(&operations->server,
                               "the period has not begun yet by the server's clock");
    }
    return true;
}

static bool make(struct operations *operations)
{
    return clip_period(operations) && find_job(operations) && thresholds_add_missing(operations) &&
           thresholds_add_cluster(operations) && thresholds_add_nodes(operations) &&
           thresholds_add_failures(operations) && thresholds_add_duration(operations) &&
           thresholds_add_resources(operations) && thresholds_add_availability(operations);
}

/* Appends the report's alerts of one level, and then those in `added`. */
static void merge_alerts(struct answer alerts, struct answer report, const char *level,
                         struct answer added)
{
    answer_foreach (alert, report, "alerts") {
        if (answer_is(alert, "level", level)) {
            compose_add_value(alerts, alert);
        }
    }
    compose_extend(alerts, added);
}

static void set_section(struct answer report, const struct prometheus *server, const char *problem,
                        struct answer rows)
{
    struct answer section =
        compose_object(report.scope, PARAMS(param_text("source", server->shown),
                                            compose_text_or_null("problem", problem),
                                            compose_value("rows", rows)));
    compose_set(report, PARAMS(compose_value("operations", section)));
}

const char *operations_add(struct answer report, const char *url)
{
    struct scope *scope = report.scope;
    struct operations operations = {
        .scope = scope,
        .now = {answer_u64(report, "period.since"), answer_u64(report, "period.until")},
        .before = {answer_u64(report, "before.since"), answer_u64(report, "before.until")},
        .rows = compose_array(scope),
        .critical = compose_array(scope),
        .warnings = compose_array(scope)};
    struct answer alerts = compose_array(scope);
    if (!prometheus_open(&operations.server, scope, url) || !make(&operations) || scope->failed) {
        return scope->failed ? "not enough memory" : operations.server.problem;
    }
    merge_alerts(alerts, report, "critical", operations.critical);
    merge_alerts(alerts, report, "warning", operations.warnings);
    compose_set(report, PARAMS(compose_value("alerts", alerts)));
    set_section(report, &operations.server, NULL, operations.rows);
    return NULL;
}

void operations_set_unknown(struct answer report, const char *url, const char *problem)
{
    static const char text[] = "Whether the nodes were available is not known, because the "
                               "Prometheus server could not be used.";
    struct prometheus server;
    bool is_open = prometheus_open(&server, report.scope, url);
    ASSERT(is_open || report.scope->failed);
    set_section(report, &server, problem, compose_array(report.scope));
    compose_add(answer_at(report, "alerts"),
                PARAMS(param_text("level", "warning"), param_text("text", text),
                       compose_number_at("time", report, "now")));
}
