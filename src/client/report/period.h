/* Parses the period of a report: `report --period`. */
#ifndef CONCLAVE_PERIOD_H
#define CONCLAVE_PERIOD_H

#include "client/report/report.h"

/* Parses a calendar period in `zone` (timezone.h): "2026-12-24", "2026-W52" (ISO 8601), "2026-12"
 * or "2026-Q4", or a length that ends at `end_ms`: "day", "week" (7 days), "month" (30 days),
 * "quarter" (91 days) or "all". Sets `is_length` for the latter. Returns false for anything else,
 * also for a day or a week that does not exist. */
bool period_parse(const char *text, const char *zone, uint64_t end_ms, struct report_period *period,
                  bool *is_length) MUST_USE;

/* Returns the log time that an entry written now would get, which is never before the last entry.
 * `cluster` is the answer to cluster.get. Returns 0 if that is missing, or if the query fails. */
uint64_t period_ask_now(struct source *source, struct answer cluster) MUST_USE;

#endif
