/* Formats the times, periods and measures of a report for people. A `zone` is a time zone of
 * timezone.h. The texts belong to the scope, or to that of the answer. */
#ifndef REPORT_LABEL_H
#define REPORT_LABEL_H

#include "client/answer/answer.h"

/* Returns the time zone of a report's `period`, or NULL for UTC. */
const char *label_zone(struct answer period);

/* Return "24 Dec 2026" and "24 Dec 2026, 17:00 CET". */
const char *label_day(struct scope *scope, const char *zone, uint64_t time_ms) MUST_USE;
const char *label_time(struct scope *scope, const char *zone, uint64_t time_ms) MUST_USE;

/* Return "24 December 2026" and "24 December 2026 at 17:00 CET", in the catalogue's language. */
const char *label_long_day(struct scope *scope, const char *zone, uint64_t time_ms) MUST_USE;
const char *label_long_time(struct scope *scope, const char *zone, uint64_t time_ms) MUST_USE;

/* Like label_long_time, for sentences that exist only in English. */
const char *label_english_time(struct scope *scope, const char *zone, uint64_t time_ms) MUST_USE;

/* Returns a title in quotation marks, shortened for a sentence. */
const char *label_title(struct scope *scope, const char *title) MUST_USE;

/* Returns the title of a period: "Week 52 of 2026" for a calendar period, else "The 7 days to 22
 * Dec 2026". */
const char *label_period(struct answer period) MUST_USE;

/* Returns the first and the last day of a period, or its limits with the time of day if it does not
 * consist of whole days. */
const char *label_range(struct answer period) MUST_USE;

/* Returns a value in its unit: "12", "71 %" or "1 d 3 h". The units are count, percent, permille
 * and ms. */
const char *label_in_unit(struct scope *scope, uint64_t value, const char *unit) MUST_USE;

/* Returns the value at a path of a measure, in the measure's `unit`. Returns "-" if it is not
 * known. */
const char *label_measure(struct answer measure, const char *path) MUST_USE;

/* Returns the difference between a measure's value and the one before: "3 more", "5 points lower",
 * "2 h shorter". Returns "" if one of them is not known. */
const char *label_change(struct answer measure) MUST_USE;

/* Returns words for the name of a measure, or the name itself if it is unknown. */
const char *label_measure_name(struct answer measure);

#endif
