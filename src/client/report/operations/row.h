/* The rows in the section "Operations" of a report, and their alerts. */
#ifndef REPORT_ROW_H
#define REPORT_ROW_H

#include "client/report/operations/prometheus.h"

struct operations {
    struct scope *scope;
    struct prometheus server;
    struct prometheus_period now, before;
    struct answer rows, critical, warnings; /* arrays of the rows, and of the alerts by level */
    bool is_partial;                        /* there is no data for a part of the period */
};

struct row {
    const char *name; /* name of the alert */
    const char *unit; /* "ms" or "permille" */
    int64_t value, threshold;
    bool is_known;    /* false: there is no value */
    bool is_critical; /* a value above the threshold is critical, else a warning */
    const char *text;
    const char *alert; /* text of the alert */
    uint64_t time_ms;  /* time of the alert */
};

/* Adds a row, and its alert if the value is above the threshold. */
void row_add(struct operations *operations, const struct row *row);

/* Sets `time_ms` to the first minute of the period for which the query has a value. */
bool row_find_first(struct operations *operations, const char *query, uint64_t *time_ms) MUST_USE;

/* Converts a share to thousandths, rounded to the nearest number. */
int64_t row_permille(double share);

/* Formats a share, which must not be negative: "12.5 %" or "12 %". */
const char *row_share(struct scope *scope, int64_t permille) MUST_USE;

#endif
