/* Parses and formats times, durations and numbers. */
#ifndef CONCLAVE_FORMAT_H
#define CONCLAVE_FORMAT_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"

#define FORMAT_TIME_BYTES     32u
#define FORMAT_DURATION_BYTES 32u

/* Parses a duration: numbers with units in any order, such as "500ms", "90s", "1h30m", "2d" or
 * "1w". Returns false for anything else, for an empty text, and above 2^63 ms. */
bool format_parse_duration(const char *text, uint64_t *duration_ms) MUST_USE;

/* Parses a time of RFC 3339, in UTC ("2026-08-01T12:00:00Z") or with an offset ("+02:00"). Also
 * accepts a time without seconds or with a fraction of a second, a space instead of the T, and a
 * date alone, which means its midnight. */
bool format_parse_time(const char *text, uint64_t *time_ms) MUST_USE;

/* Returns whether format_parse_time accepts the text, and has to assume that it is in UTC. */
bool format_lacks_offset(const char *text);

/* Format a time: "2026-08-01 12:00:00Z", or with milliseconds "2026-08-01T12:00:00.123Z". 0 becomes
 * "-". */
void format_time(uint64_t time_ms, char text[FORMAT_TIME_BYTES]);
void format_time_exact(uint64_t time_ms, char text[FORMAT_TIME_BYTES]);

/* Formats a duration with its two greatest units: "1d 3h", "5m 10s", "0s". Below a second:
 * "250ms". */
void format_duration(uint64_t duration_ms, char text[FORMAT_DURATION_BYTES]);

#endif
