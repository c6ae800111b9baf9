/* Collects the data that `conclave top` shows: two samples of the cluster's counters, and their
 * differences. */
#ifndef CONCLAVE_TOP_H
#define CONCLAVE_TOP_H

#include "commands/cluster/cluster_view.h"
#include "shared/session/restored.h"

#define TOP_BOUNDS 32u

/* The cluster's counters at one moment. */
struct top_counts {
    bool known;
    uint64_t at_ms; /* monotonic time */
    uint64_t ballots, commands;
    size_t bound_count;
    /* upper bounds of the latency buckets; the last is UINT64_MAX */
    uint64_t bounds_us[TOP_BOUNDS];
    uint64_t at_most[TOP_BOUNDS]; /* commands answered within each bound, on all running nodes */
    uint64_t uptime_ms; /* sum of the running nodes' uptimes; it decreases if a node restarts */
};

/* The differences between two samples, per second. */
struct top_rates {
    bool known;
    uint64_t ballots_x10, commands_x10; /* per second, in tenths */
    bool latency_known;                 /* a command was answered between the samples */
    /* latency percentiles, as bucket bounds; UINT64_MAX: above all buckets */
    uint64_t p50_us, p99_us;
};

struct top {
    struct cluster_view view;
    uint64_t members;
    struct scope scope;  /* owns the answers of the last round */
    struct answer polls; /* the first page of the open polls; missing if it is unknown */
    struct top_counts counts;
    struct top_rates rates;
    struct restored_news news;
};

/* Asks all nodes for their status, and one of them for polls and counters. Computes the rates since
 * the last call. Returns 0, or the exit status of an error that a later call cannot fix. */
int top_look(struct cli *cli, struct top *top) MUST_USE;
void top_close(struct top *top);

/* Returns the rates between two samples. */
struct top_rates top_rates_of(const struct top_counts *before, const struct top_counts *after);

/* Prints the page to output->file. `now_ms` comes from cluster_view_log_time, and is used to
 * compute how long each poll stays open. */
void top_print(const struct output *output, struct scope *scope, const struct top *top,
               uint64_t now_ms);
void top_print_json(const struct output *output, struct scope *scope, const struct top *top,
                    uint64_t now_ms);

/* Shows the page on the full screen, and updates it every `interval_ms` until the user presses q.
 * Returns the exit status. */
int top_screen(struct cli *cli, struct top *top, uint64_t interval_ms);

#endif
