/* Counters and histograms that any thread may update or read.
 *
 * An update is one or two relaxed atomic additions, without locks, allocations or system calls. So
 * a reader may see a histogram in which only one of bucket and sum has been updated. The next
 * reading includes both.
 *
 * Histograms have fixed buckets (a scale), so that readings of several nodes and times can be added
 * and subtracted. The code that publishes them adds names and text.
 */
#ifndef BASE_METRIC_H
#define BASE_METRIC_H

#include <stdint.h>

#include "common/base/assert.h"

struct metric_counter {
    _Atomic uint64_t value;
};

void metric_add(struct metric_counter *counter, uint64_t count);
uint64_t metric_value(const struct metric_counter *counter);

/* A scale lists the inclusive upper bound of each bucket of a histogram. The last bucket has no
 * upper bound. */
#define METRIC_BUCKETS_MAX 20u
struct metric_scale {
    unsigned bound_count; /* less than METRIC_BUCKETS_MAX */
    uint64_t bounds[METRIC_BUCKETS_MAX];
};

/* Scales for times from 50 us to 10 s, and for numbers from 1 to 4096. */
extern const struct metric_scale metric_scale_us;
extern const struct metric_scale metric_scale_count;

struct metric_histogram {
    const struct metric_scale *scale;
    /* the count of each bucket alone, not cumulative */
    struct metric_counter buckets[METRIC_BUCKETS_MAX];
    struct metric_counter sum;
};

void metric_histogram_init(struct metric_histogram *histogram, const struct metric_scale *scale);
void metric_observe(struct metric_histogram *histogram, uint64_t value);

/* A reading of a histogram. at_most[i] is the number of values up to the i-th bound, and the last
 * one the number of all values. */
struct metric_reading {
    uint64_t at_most[METRIC_BUCKETS_MAX]; /* scale->bound_count + 1 are used */
    uint64_t count;
    uint64_t sum;
};
void metric_read(const struct metric_histogram *histogram, struct metric_reading *reading);

#endif
