/* Collects the data that `conclave top` shows: two samples of the cluster's counters, and their
 * differences. */
#ifndef CONCLAVE_TOP_H
#define CONCLAVE_TOP_H

#include "cluster/cluster_view.h"

#define TOP_BOUNDS 32u

/* A sample of the counters. */
struct top_counts {
    bool known;
    uint64_t at_ms; /* monotonic time */
    uint64_t ballots, commands;
    size_t bound_count;
    uint64_t bounds_us[TOP_BOUNDS]; /* upper bounds of latency; the last one is UINT64_MAX */
    uint64_t at_most[TOP_BOUNDS];   /* commands answered within each bound, on all running nodes */
    uint64_t uptime_ms; /* the sum of these nodes' uptimes; if it decreases, a node has restarted */
};

/* The differences between two samples, per second. */
struct top_rates {
    bool known;
    uint64_t ballots_x10, commands_x10; /* per second, in tenths */
    bool latency_known;                 /* a command was answered between the samples */
    uint64_t p50_us, p99_us;            /* upper bounds; UINT64_MAX: more than the last bound */
};

struct top {
    struct cluster_view view;
    uint64_t members;
    struct scope scope;  /* owns the answers of the last round */
    struct answer polls; /* the first page of the open polls; missing if it is unknown */
    struct top_counts counts;
    struct top_rates rates;
};

/* Asks all nodes for their status, and one of them for polls and counters. Computes the rates since
 * the last call. Returns 0, or the exit status of an error that a later call cannot fix. */
int top_look(struct cli *cli, struct top *top) MUST_USE;
void top_close(struct top *top);

/* Returns the rates between two samples. */
struct top_rates top_rates_of(const struct top_counts *before, const struct top_counts *after);

/* Prints the page to output->file. `now_ms` is cluster_view_log_time, for the time left. */
void top_print(const struct output *output, struct scope *scope, const struct top *top,
               uint64_t now_ms);
void top_print_json(const struct output *output, struct scope *scope, const struct top *top,
                    uint64_t now_ms);

/* Shows the page on the full screen, and updates it every `interval_ms` until the user presses q.
 * Returns the exit status. */
int top_screen(struct cli *cli, struct top *top, uint64_t interval_ms);

#endif
