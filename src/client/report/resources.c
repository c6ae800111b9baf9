/* The resources of the nodes. See thresholds.h. */
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "client/report/thresholds.h"

#define RESOURCES_MOST 850 /* per mille */

static const struct resource {
    const char *name;
    const char *used; /* query for the used share */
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

/* Writes a query for the share of a resource that was used during all of the last 5 minutes. Leaves
 * out the first 5 minutes after a start, because rate() is too low then, and the event loop would
 * seem busy. */
#define RESOURCE_QUERY_BYTES 512u
static void write_used(char query[RESOURCE_QUERY_BYTES], const struct resource *resource)
{
    int size = snprintf(query, RESOURCE_QUERY_BYTES,
                        "(min_over_time((max by (instance) (%s))[5m:1m])"
                        " and on (instance) (conclave_ready{$job} offset 5m))",
                        resource->used);
    ASSERT(size > 0 && (size_t)size < RESOURCE_QUERY_BYTES);
}

/* A resource of a node, and its highest use. */
struct use {
    const struct resource *resource;
    const json_t *item;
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
    char share[ROW_SHARE_BYTES];
    struct row row = {.name = "ConclaveResource",
                      .unit = "permille",
                      .value = row_permille(use->share),
                      .threshold = RESOURCES_MOST,
                      .is_known = true};
    row_share(share, row.value);
    (void)snprintf(row.text, sizeof row.text, "%.128s used up to %s of its %s.", node, share,
                   use->resource->name);
    (void)snprintf(row.alert, sizeof row.alert, "%.128s used %s of its %s.", node, share,
                   use->resource->name);
    bool done = true;
    if (row.value > row.threshold) {
        char query[RESOURCE_QUERY_BYTES + 16];
        write_used(query, use->resource);
        (void)snprintf(query + strlen(query), 16, " > 0.85");
        done = row_find_first(operations, query, &row.time_ms);
    }
    row_add(operations, &row);
    return done;
}

/* Adds a row for the highest use in `results`, and one for each other use above the threshold.
 * `results` has the answer of one query for each resource. */
static bool add_uses(struct operations *operations, json_t *const results[RESOURCES])
{
    struct use last = {.share = (double)INFINITY};
    for (bool is_first = true;; is_first = false) {
        struct use next = {.resource = NULL};
        for (size_t i = 0; i < RESOURCES; i++) {
            for (size_t j = 0; j < json_array_size(results[i]); j++) {
                const json_t *item = json_array_get(results[i], j);
                const struct use use = {&resources[i], item, prometheus_value(item)};
                bool is_left = last.resource == NULL || is_used_more(&last, &use);
                if (use.share >= 0 && is_left &&
                    (next.resource == NULL || is_used_more(&use, &next))) {
                    next = use;
                }
            }
        }
        if (next.resource == NULL || (!is_first && row_permille(next.share) <= RESOURCES_MOST)) {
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
    json_t *results[RESOURCES] = {NULL};
    bool done = true;
    for (size_t i = 0; done && i < RESOURCES; i++) {
        char used[RESOURCE_QUERY_BYTES];
        char query[RESOURCE_QUERY_BYTES + 64];
        write_used(used, &resources[i]);
        (void)snprintf(query, sizeof query, "max_over_time(%s[$period:1m])", used);
        results[i] = prometheus_ask(&operations->server, query, &operations->now);
        done = results[i] != NULL;
    }
    done = done && add_uses(operations, results);
    for (size_t i = 0; i < RESOURCES; i++) {
        json_decref(results[i]);
    }
    return done;
}
