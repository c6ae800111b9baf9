/* Writes metrics in one of the two text formats that Prometheus reads: OpenMetrics 1.0
 * (https://prometheus.io/docs/specs/om/open_metrics_spec/) and the text format 0.0.4
 * (https://prometheus.io/docs/instrumenting/exposition_formats/).
 *
 * They differ in the names of counter families, in info metrics, and in `# EOF`. Call
 * exposition_family once for each family, and then write all its samples.
 */
#ifndef SERVICE_EXPOSITION_H
#define SERVICE_EXPOSITION_H

#include "common/base/buffer.h"
#include "common/base/metric.h"

struct exposition {
    struct buffer *text;
    bool openmetrics;
    const char *name; /* of the current family */
    unsigned series;  /* number of series written so far */
};

enum exposition_type {
    EXPOSITION_COUNTER, /* pass the name without _total */
    EXPOSITION_GAUGE,
    EXPOSITION_HISTOGRAM,
    EXPOSITION_INFO /* pass the name without _info */
};

/* Returns the Content-Type of the format. */
const char *exposition_content_type(bool openmetrics);

/* Returns true if a request with this Accept header (NULL: none) prefers OpenMetrics. The format
 * with the greater weight wins (RFC 9110, section 12.5.1), and the text format if they are
 * equal. */
bool exposition_wants_openmetrics(const char *accept);

void exposition_family(struct exposition *exposition, const char *name, enum exposition_type type,
                       const char *help);

/* Write a sample of the current family. `labels` is `name="value",...`, or NULL for none. It is
 * written without escaping, so it must contain no text from outside. */
void exposition_counter(struct exposition *exposition, const char *labels, uint64_t value);
void exposition_gauge(struct exposition *exposition, const char *labels, uint64_t value);
void exposition_seconds(struct exposition *exposition, const char *labels, uint64_t value_us);
void exposition_offset_seconds(struct exposition *exposition, const char *labels,
                               int64_t value_ms); /* may be negative */
void exposition_seconds_counter(struct exposition *exposition, const char *labels,
                                uint64_t value_us);
void exposition_info(struct exposition *exposition, const char *labels);

/* Writes a family that is one gauge without labels. */
void exposition_single_gauge(struct exposition *exposition, const char *name, const char *help,
                             uint64_t value);

/* Writes all series of a histogram. Values on the scale of microseconds are written as seconds. */
void exposition_histogram(struct exposition *exposition, const char *labels,
                          const struct metric_histogram *histogram);

/* Ends the output, with `# EOF` in OpenMetrics. */
void exposition_end(struct exposition *exposition);

#endif
