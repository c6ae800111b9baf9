/* The time zone of a report's reader, by the rules of the C library.
 *
 * A zone is a text: a name such as "Europe/Berlin", an offset such as "+05:30", or the result of
 * timezone_own. NULL means UTC. A "day" is a day of the zone's calendar, counted from 1 January
 * 1970.
 *
 * The C library has only one zone for a process, the variable TZ. So these functions set TZ under a
 * lock, and restore it. A program with threads must call timezone_prepare before it starts them,
 * and must not use localtime or mktime itself. */
#ifndef REPORT_TIMEZONE_H
#define REPORT_TIMEZONE_H

#include <stdint.h>
#include <time.h>

#include "common/base/assert.h"
#include "common/base/numbers.h"

#define TIMEZONE_BYTES 128u

/* Adds TZ to the environment. Later changes then only replace its value, and never move the
 * environment while another thread reads it. Returns false if there is no memory. */
bool timezone_prepare(void) MUST_USE;

/* Sets TZ for `tz`, or leaves it if that is NULL. Returns the earlier value, which
 * timezone_switch_back restores and frees. These two take no lock, so they are for programs with
 * one thread. */
char *timezone_switch(const char *tz) MUST_USE;
void timezone_switch_back(char *earlier);

/* Returns the value of TZ for a zone. That is `zone` itself, unless it is a former name without a
 * file. Browsers still send names such as Asia/Calcutta, whose files Debian 13 has only in the
 * package tzdata-legacy. */
const char *timezone_resolve(const char *zone);

/* Returns whether this machine's database has a zone with this name, or this former name. */
bool timezone_installed(const char *zone);

/* Returns whether a text from outside is an offset, or a name that this machine knows. */
bool timezone_known(const char *zone);

/* Writes the zone of this process: TZ, or else that of the machine. */
void timezone_own(char zone[TIMEZONE_BYTES]);

/* Converts a time to the zone's local date and time. */
struct tm timezone_clock(const char *zone, uint64_t time_ms);

/* Returns the day of a time. Returns 0 if the local date is before 1970. */
uint64_t timezone_day(const char *zone, uint64_t time_ms);

/* Returns the first moment of a day, which is not 00:00 if summer time begins at midnight. */
uint64_t timezone_day_start(const char *zone, uint64_t day);

/* Returns whether a time is the first moment of its day. */
bool timezone_starts_day(const char *zone, uint64_t time_ms);

#endif
