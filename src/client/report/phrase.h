/* Formats the numbers, times and names in a report for people. A `zone` is a time zone of
 * timezone.h.
 */
#ifndef REPORT_PHRASE_H
#define REPORT_PHRASE_H

#include <jansson.h>
#include <stdint.h>

#include "common/base/assert.h"

#define PHRASE_BYTES 160u

/* client/answer/phrase.h has functions with these names, which return texts of a scope. */
#define phrase_number phrase_write_number
#define phrase_count  phrase_write_count
#define phrase_units  phrase_write_units
#define phrase_share  phrase_write_share

/* Writes "12,345". */
void phrase_number(uint64_t number, char text[PHRASE_BYTES]);

/* Writes a number with its noun: "1 ballot", "12,345 ballots". `noun` is the singular; the plural
 * has an "s". */
void phrase_count(uint64_t number, const char *noun, char text[PHRASE_BYTES]);

/* Writes votes that are given in units of 1/100,000 vote, as an stv count has them: "5.33331", or
 * "12" for whole votes. */
#define PHRASE_VOTE_UNITS UINT64_C(100000)
void phrase_units(uint64_t units, char text[PHRASE_BYTES]);

/* Writes the share have/of in percent, rounded down: "84 %". Writes "-" if `of` is 0. */
void phrase_share(uint64_t have, uint64_t of, char text[PHRASE_BYTES]);

/* Returns the time zone of a report's `period`, or NULL for UTC. */
const char *phrase_zone(const json_t *period);

/* Write "24 Dec 2026" and "24 Dec 2026, 17:00 CET". */
void phrase_day(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES]);
void phrase_time(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES]);

/* Write "24 December 2026" and "24 December 2026 at 17:00 CET", for sentences. */
void phrase_long_day(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES]);
void phrase_long_time(const char *zone, uint64_t time_ms, char text[PHRASE_BYTES]);

/* Writes the title of a period: "Week 52 of 2026" for a calendar period, else "The 7 days to 22 Dec
 * 2026". */
void phrase_period(const json_t *period, char text[PHRASE_BYTES]);

/* Writes the first and the last day of a period, or its limits with the time of day if it does not
 * consist of whole days. */
void phrase_range(const json_t *period, char text[PHRASE_BYTES]);

/* Writes a value of `measures` in its unit: "12", "71 %" or "1 d 3 h". The units are count,
 * percent, permille and ms. */
void phrase_measure(const json_t *value, const char *unit, char text[PHRASE_BYTES]);

/* Writes the difference between a value and the one before: "3 more", "5 points lower", "2 h
 * shorter". Writes "" if one of them is missing. */
void phrase_change(const json_t *measure, char text[PHRASE_BYTES]);

/* Return words for the outcome of a decision or the status of a task, and for the name of a
 * measure. Return `name` itself if it is unknown. */
const char *phrase_state(const char *name);
const char *phrase_measure_name(const char *name);

#endif
