/* Formats times and durations for people, in the time zone of the process. Times are milliseconds
 * since 1970. */
#ifndef WORDS_TIME_H
#define WORDS_TIME_H

#include <time.h>

#include "client/words/words.h"

/* Returns a duration without rounding, in the largest unit that divides it: "90 days". */
const char *words_length(struct scope *scope, uint64_t duration_ms);

/* Returns the message `id` with the duration at `path` as its {length}, or "" if that is 0. */
const char *words_with_length(struct answer answer, const char *path, const char *id);

/* Returns a rounded duration: "2 d 23 h" for a terminal, and "3 days" for pages and mails
 * (words_have_names). */
const char *words_duration(struct scope *scope, uint64_t duration_ms);

/* Returns a duration for a table, in the syntax of command-line options: "3d", "1h 30m". Pages
 * and mails get words_length instead. */
const char *words_length_short(struct scope *scope, uint64_t duration_ms);

/* Returns a deadline with its time of day: "in 3 h (17:00)", "tomorrow 17:00", "Friday 17:00",
 * "12 January 17:00", "2 h late (15:00)". Returns "-" for 0. */
const char *words_deadline(struct scope *scope, uint64_t due_ms, uint64_t now_ms);

/* Returns the time that is left until a deadline: "in 1 d 3 h". Returns "now" after it. */
const char *words_time_left(struct scope *scope, uint64_t due_ms, uint64_t now_ms);

/* Returns how long ago something happened: "just now", "3 h ago", and later "on 2026-12-01". */
const char *words_ago(struct scope *scope, uint64_t time_ms, uint64_t now_ms);

/* Returns a day: "today", "Monday" within six days, or "2026-12-31". With `has_clock`, today also
 * gets the time of day: "today at 17:00". */
const char *words_day(struct scope *scope, uint64_t time_ms, uint64_t now_ms, bool has_clock);

/* Returns a time that is clear on any day: "Monday, 21 December 2026, 15:00 CET". */
const char *words_date(struct scope *scope, uint64_t time_ms);

/* Returns the time of day: "17:00". */
const char *words_clock(struct scope *scope, uint64_t time_ms);

/* Like words_date and words_clock, for a local time in any zone. */
const char *words_date_of(struct scope *scope, struct tm local);
const char *words_clock_of(struct scope *scope, struct tm local);

#endif
