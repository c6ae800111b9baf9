/* Measures how long the iterations of a node's event loop take.
 *
 * All messages of a node leave from its event loop. If the loop of a leader is blocked for an
 * election timeout, the other nodes elect a new leader, and such changes are hard to explain from
 * outside. So an iteration longer than LIMIT_TURN_MS is counted and logged, with how its time was
 * spent: working, waiting for a CPU (which the kernel counts for each thread), or waiting for the
 * disk, which includes page faults.
 */
#ifndef DAEMON_LOOP_TIME_H
#define DAEMON_LOOP_TIME_H

#include <uv.h>

#include "common/base/metric.h"

struct loop_time {
    uv_loop_t *loop; /* must measure its idle time (UV_METRICS_IDLE_TIME) */
    struct metric_counter *late;
    int file; /* the thread's open schedstat file in /proc; -1: not available */
    /* the clock and the loop's idle time at the end of the last iteration */
    uint64_t at_ns, idle_ns;
    uint64_t read_ns, ran_ns, queued_ns;
    uint64_t logged_ns;
    unsigned unlogged; /* late iterations since the last log line */
};

/* Starts measuring. Call it in the thread of the event loop, before the loop runs. `late` counts
 * late iterations. */
void loop_time_open(struct loop_time *loop_time, uv_loop_t *loop, struct metric_counter *late);

/* Ends an iteration. Call it once in each, always at the same place. */
void loop_time_end_iteration(struct loop_time *loop_time);

void loop_time_close(struct loop_time *loop_time);

/* Returns a phrase for what took most of the time of a late iteration. */
const char *loop_time_reason(uint64_t iteration_ms, uint64_t ran_ms, uint64_t queued_ms);

#endif
