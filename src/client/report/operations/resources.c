/* The resources of the nodes. See thresholds.h. */
#include <math.h>
#include <string.h>

#include "client/report/operations/thresholds.h"

#define RESOURCES_MAX 850 /* using more of a resource than this, in per mille, causes an alert */

static const struct resource {
    const char *name;
    const char *used; /* PromQL query for the share of the resource that is in use */
} resources[] = {
    {"disk", "1 - conclave_disk_free_bytes{$job} / (conclave_disk_size_bytes{$job} > 0)"},
    {"memory", "process_resident_memory_bytes{$job} / (conclave_memory_limit_bytes{$job} > 0)"},
    {"file descriptors", "process_open_fds{$job} / (process_max_fds{$job} > 0)"},
    {"processors", "rate(process_cpu_seconds_total{$job}[5m]) / (conclave_cpus{$job} > 0)"},
    {"event loop", "1 - rate(conclave_loop_idle_seconds_total{$job}[5m])"},
    {"connections", "conclave_connections{$job} / conclave_connections_limit{$job}"},
    {"queue", "max without (queue) (conclave_queue_length{$job} / conclave_queue_limit{$job})"},
};
#define RESOURCES (sizeof resources / sizeof resources[0])

/* Returns a query for the share of a resource that was used during all of the last 5 minutes.
 * Leaves out the first 5 minutes after a start, because rate() is too low then, and the event loop
 * would seem busy. */
static const char *used_query(struct scope *scope, const struct resource *resource)
{
    return scope_format(scope,
                        "(min_over_time((max by (instance) (%s))[5m:1m])"
                        " and on (instance) (conclave_ready{$job} offset 5m))",
                        resource->used);
}

/* A resource of a node, and its highest use. */
struct use {
    const struct resource *resource;
    struct answer item;
    double share;
};

/* Returns whether `a` is used more than `b`. If both are equal, compares the order of the
 * resources, and then the names of the nodes. */
static bool is_used_more(const struct use *a, const struct use *b)
{
    if (a->share > b->share || a->share < b->share) {
        return a->share > b->share;
    }
    return a->resource != b->resource ? a->resource < b->resource
                                      : strcmp(prometheus_label(a->item, "instance"),
                                               prometheus_label(b->item, "instance")) < 0;
}

static bool add_use(struct operations *operations, const struct use *use)
{
    const char *node = prometheus_label(use->item, "instance");
    struct row row = {.name = "ConclaveResource",
                      .unit = "permille",
                      .value = row_permille(use->share),
                      .threshold = RESOURCES_MAX,
                      .is_known = true};
    const char *share = row_share(operations->scope, row.value);
    row.text = scope_format(operations->scope, "%.128s used up to %s of its %s.", node, share,
                            use->resource->name);
    row.alert = scope_format(operations->scope, "%.128s used %s of its %s.", node, share,
                             use->resource->name);
    bool done = true;
    if (row.value > row.threshold) {
        const char *query = scope_format(operations->scope, "%s > 0.85",
                                         used_query(operations->scope, use->resource));
        done = row_find_first(operations, query, &row.time_ms);
    }
    row_add(operations, &row);
    return done;
}

/* Adds a row for the highest use in `results`, and one for each other use above the threshold.
 * `results` has the answer of one query for each resource. */
static bool add_uses(struct operations *operations, const struct answer results[RESOURCES])
{
    struct use last = {.share = (double)INFINITY};
    for (bool is_first = true;; is_first = false) {
        struct use next = {.resource = NULL};
        for (size_t i = 0; i < RESOURCES; i++) {
            answer_foreach (item, results[i], "") {
                const struct use use = {&resources[i], item, prometheus_value(item)};
                bool is_left = last.resource == NULL || is_used_more(&last, &use);
                if (use.share >= 0 && is_left &&
                    (next.resource == NULL || is_used_more(&use, &next))) {
                    next = use;
                }
            }
        }
        if (next.resource == NULL || (!is_first && row_permille(next.share) <= RESOURCES_MAX)) {
            return true;
        }
        if (!add_use(operations, &next)) {
            return false;
        }
        last = next;
    }
}

bool thresholds_add_resources(struct operations *operations)
{
    struct answer results[RESOURCES];
    for (size_t i = 0; i < RESOURCES; i++) {
        const char *query = scope_format(operations->scope, "max_over_time(%s[$period:1m])",
                                         used_query(operations->scope, &resources[i]));
        results[i] = prometheus_ask(&operations->server, query, &operations->now);
        if (results[i].json == NULL) {
            return false;
        }
    }
    return add_uses(operations, results);
}
