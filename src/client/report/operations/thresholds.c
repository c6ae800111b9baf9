/* See thresholds.h. */
#include "client/report/operations/thresholds.h"

#include "client/report/operations/outages.h"
#include "client/answer/phrase.h"
#include "client/report/compose.h"

#define STEP_MS   15000u  /* the scrape interval in cluster/prometheus */
#define OUTAGE_MS 300000u /* outages that are longer than this cause an alert */

/* Alert thresholds in thousandths: the share of failed requests, and how much slower commands may
 * be than in the previous period. */
#define FAILURES_MAX 50
#define SLOWER_MAX   500

/* A query that gives 1 for each node that could serve, and 0 for the others. A node that is down
 * reports no metrics, but Prometheus itself records `up` for it. */
#define NODES "max by (instance) (conclave_ready{$job} or up{$job} * 0)"

/* A query for the share of requests within 5 minutes that failed. */
#define FAILURES                                                                \
    "(sum(rate(conclave_requests_total{$job,outcome=~\"failed|unknown\"}[5m]))" \
    " / (sum(rate(conclave_requests_total{$job}[5m])) > 0))"

/* A query for the average duration of a command in the period. */
#define DURATION                                                                                  \
    "sum(increase(conclave_request_duration_seconds_sum{$job,kind=\"command\"}[$period]))"        \
    " / (sum(increase(conclave_request_duration_seconds_count{$job,kind=\"command\"}[$period])) " \
    "> 0)"

/* --- Missing data --- */

bool thresholds_add_missing(struct operations *operations)
{
    double steps = 0;
    uint64_t length_ms = operations->now.until_ms - operations->now.since_ms;
    if (!prometheus_ask_number(
            &operations->server,
            "count_over_time((count(count_over_time(up{$job}[2m])))[$period:15s])",
            &operations->now, &steps)) {
        return false;
    }
    if (!(steps > 0)) {
        return prometheus_fail(&operations->server,
                               "the server has no data of the job \"%s\" for this period",
                               operations->server.job);
    }
    uint64_t known_ms = (uint64_t)steps * STEP_MS;
    if (known_ms + OUTAGE_MS >= length_ms) {
        return true;
    }
    operations->is_partial = true;
    struct row row = {.name = "no_data",
                      .unit = "ms",
                      .value = (int64_t)(length_ms - known_ms),
                      .threshold = OUTAGE_MS,
                      .is_known = true,
                      .time_ms = operations->now.since_ms};
    const char *duration = phrase_duration(operations->scope, length_ms - known_ms);
    row.text = scope_format(operations->scope,
                            "For %s of the period there is no data about the nodes.", duration);
    row.alert = scope_format(operations->scope,
                             "Prometheus has no data about the nodes for %s of the period.",
                             duration);
    row_add(operations, &row);
    return true;
}

/* --- Outages --- */

#define PARTIAL " of which there is data"

/* Finds the outages: the times at which `query` has a value. Begins 5 minutes before the period, so
 * that an outage across its beginning is measured in full. */
static bool find_outages(struct operations *operations, const char *query, struct outages *outages)
{
    uint64_t since_ms = operations->now.since_ms;
    const struct prometheus_period period = {
        since_ms - (since_ms < OUTAGE_MS ? since_ms : OUTAGE_MS), operations->now.until_ms};
    *outages = (struct outages){.since_ms = since_ms, .step_ms = STEP_MS};
    bool done = prometheus_scan(&operations->server, query, &period, STEP_MS, outages_add, outages);
    if (outages->no_memory) {
        scope_fail(operations->scope);
    }
    return done;
}

bool thresholds_add_cluster(struct operations *operations)
{
    struct outages outages;
    struct row row = {.name = "ConclaveDown",
                      .unit = "ms",
                      .threshold = OUTAGE_MS,
                      .is_known = true,
                      .is_critical = true};
    row.text = scope_format(operations->scope, "A node could serve at all times%s.",
                            operations->is_partial ? PARTIAL : "");
    bool done = find_outages(operations, "max(" NODES ") == 0", &outages);
    const struct outage *outage = outages_find(&outages, "");
    if (outage != NULL) {
        const char *duration = phrase_duration(operations->scope, outage->longest_ms);
        row.text = scope_format(operations->scope, "No node could serve for up to %s.", duration);
        row.alert = scope_format(operations->scope, "No node could serve for %s.", duration);
        row.value = (int64_t)outage->longest_ms;
        row.time_ms = outage->longest_from_ms;
    }
    row_add(operations, &row);
    outages_close(&outages);
    return done;
}

static void add_node(struct operations *operations, struct answer item,
                     const struct outages *outages)
{
    const char *node = prometheus_label(item, "instance");
    const struct outage *outage = outages_find(outages, node);
    struct row row = {.name = "ConclaveNodeDown",
                      .unit = "ms",
                      .threshold = OUTAGE_MS,
                      .is_known = true,
                      .is_critical = true};
    if (outage == NULL) {
        row.text = scope_format(operations->scope, "%.128s was available at all times%s.", node,
                                operations->is_partial ? PARTIAL : "");
    } else {
        double available = prometheus_value(item);
        /* Rounded down, so that a node with an outage never has 100 %. */
        int64_t permille = available > 0 && available <= 1 ? (int64_t)(available * 1000) : 0;
        const char *duration = phrase_duration(operations->scope, outage->longest_ms);
        row.text =
            scope_format(operations->scope,
                         "%.128s was available for %s of the time. Its longest outage took %s.",
                         node, row_share(operations->scope, permille), duration);
        row.alert = scope_format(operations->scope, "%.128s was down for %s.", node, duration);
        row.value = (int64_t)outage->longest_ms;
        row.time_ms = outage->longest_from_ms;
    }
    row_add(operations, &row);
}

bool thresholds_add_nodes(struct operations *operations)
{
    struct outages outages = {0};
    struct answer nodes = prometheus_ask(
        &operations->server, "avg_over_time((" NODES ")[$period:15s])", &operations->now);
    bool done = nodes.json != NULL && find_outages(operations, NODES " == 0", &outages);
    if (done) {
        compose_sort(nodes, "", "metric.instance");
        answer_foreach (node, nodes, "") {
            add_node(operations, node, &outages);
        }
    }
    outages_close(&outages);
    return done;
}

/* --- Availability --- */

/* A query that gives 1 if the cluster could decide: only a node with a majority behind it is ready.
 * Prometheus repeats a sample for 5 minutes. Here it lasts just over the default scrape interval.
 */
#define CLUSTER "max(" NODES " and on (instance) count_over_time(up{$job}[65s]))"

static void add_step(void *context, const char *node, uint64_t time_ms)
{
    (void)node;
    (void)time_ms;
    *(uint64_t *)context += STEP_MS;
}

bool thresholds_add_availability(struct operations *operations)
{
    struct scope *scope = operations->scope;
    struct prometheus *server = &operations->server;
    const struct prometheus_period *period = &operations->now;
    uint64_t down_ms = 0;
    uint64_t unknown_ms = 0;
    if (!prometheus_scan(server, "0 == " CLUSTER, period, STEP_MS, add_step, &down_ms) ||
        !prometheus_scan(server, "absent(" CLUSTER ")", period, STEP_MS, add_step, &unknown_ms)) {
        return false;
    }
    uint64_t length_ms = period->until_ms - period->since_ms;
    uint64_t allowed_ms = length_ms / 1000;
    uint64_t lost_ms = down_ms + unknown_ms < length_ms ? down_ms + unknown_ms : length_ms;
    unsigned hundredths = (unsigned)((length_ms - lost_ms) * 10000 / length_ms);
    const char *verdict = down_ms > allowed_ms   ? "missed"
                          : lost_ms > allowed_ms ? "cannot be shown to have met"
                                                 : "met";
    struct builder text = builder_begin(scope);
    builder_format(
        &text,
        "The cluster %s the target of 99.9 %%: it could decide for %s%u.%02u %% of the period.",
        verdict, unknown_ms > 0 ? "at least " : "", hundredths / 100, hundredths % 100);
    if (unknown_ms > 0) {
        builder_format(&text, " There is no data for %s.", phrase_duration(scope, unknown_ms));
    }
    row_add(operations, &(struct row){.name = "availability",
                                      .unit = "ms",
                                      .value = (int64_t)down_ms,
                                      .threshold = (int64_t)allowed_ms,
                                      .is_known = down_ms > allowed_ms || lost_ms <= allowed_ms,
                                      .is_critical = true,
                                      .text = text.text,
                                      .alert = text.text,
                                      .time_ms = period->until_ms - 1});
    return true;
}

/* --- Requests --- */

/* Formats a share above 0, so that it never reads "0 %". */
static const char *describe_part(struct scope *scope, double share)
{
    int64_t permille = row_permille(share);
    return permille == 0 ? "less than 0.1 %" : row_share(scope, permille);
}

/* Describes how many requests failed. `most_failed` is the highest share of failures within 5
 * minutes. */
static void describe_failures(const struct operations *operations, struct row *row, double all,
                              double failed, double most_failed)
{
    if (!(failed > 0 || most_failed > 0)) {
        row->text = scope_format(operations->scope, "None of about %.0f requests failed.", all);
        return;
    }
    const char *share = describe_part(operations->scope, failed / all);
    const char *most = describe_part(operations->scope, most_failed);
    row->text = scope_format(operations->scope,
                             "%s of about %.0f requests failed, and up to %s within 5 minutes.",
                             share, all, most);
    row->alert =
        scope_format(operations->scope, "%s of the requests within 5 minutes failed.", most);
}

bool thresholds_add_failures(struct operations *operations)
{
    double all = 0;
    double failed = 0;
    double most = 0;
    struct row row = {.name = "ConclaveApiFailures",
                      .unit = "permille",
                      .threshold = FAILURES_MAX,
                      .is_critical = true,
                      .text = "There were no requests."};
    struct prometheus *server = &operations->server;
    bool done =
        prometheus_ask_number(server, "sum(increase(conclave_requests_total{$job}[$period]))",
                              &operations->now, &all) &&
        prometheus_ask_number(
            server,
            "sum(increase(conclave_requests_total{$job,outcome=~\"failed|unknown\"}[$period]))",
            &operations->now, &failed) &&
        prometheus_ask_number(server, "max_over_time(" FAILURES "[$period:1m])", &operations->now,
                              &most);
    if (done && all >= 0.5 && failed >= 0 && most >= 0) {
        row.is_known = true;
        row.value = row_permille(most);
        describe_failures(operations, &row, all, failed, most);
    }
    if (done && row.value > row.threshold) {
        done = row_find_first(operations, FAILURES " > 0.05", &row.time_ms);
    }
    row_add(operations, &row);
    return done;
}

bool thresholds_add_duration(struct operations *operations)
{
    double now = 0;
    double before = 0;
    struct row row = {.name = "ConclaveSlow",
                      .unit = "permille",
                      .threshold = SLOWER_MAX,
                      .text = "There were no commands.",
                      .time_ms = operations->now.since_ms};
    bool done = prometheus_ask_number(&operations->server, DURATION, &operations->now, &now) &&
                prometheus_ask_number(&operations->server, DURATION, &operations->before, &before);
    if (done && now > 0 && before > 0) {
        row.is_known = true;
        row.value = row_permille(now / before - 1);
        const char *share = row_share(operations->scope, row.value < 0 ? -row.value : row.value);
        row.text = scope_format(
            operations->scope, "Commands took %.1f ms on average, %s %s than in the period before.",
            now * 1000, share, row.value < 0 ? "less" : "more");
        row.alert = scope_format(operations->scope,
                                 "Commands took %s longer than in the period before.", share);
    } else if (done && now > 0) {
        row.text = scope_format(
            operations->scope,
            "Commands took %.1f ms on average. There is no data of the period before.", now * 1000);
    }
    row_add(operations, &row);
    return done;
}
