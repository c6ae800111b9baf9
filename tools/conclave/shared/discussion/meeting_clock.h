/* Reads the time that a chair has typed for a meeting, and the time zone that goes with it.
 *
 * The zone is that in --zone, or else the user's. Its UTC offsets come from the C library, which is
 * queried for each day. So TZ may have a name or a POSIX rule, and no file has to be parsed. */
#ifndef CONCLAVE_MEETING_CLOCK_H
#define CONCLAVE_MEETING_CLOCK_H

#include "client/calendar/zone.h"
#include "client/answer/body.h"
#include "shell/frame/cli.h"

struct meeting_clock {
    uint64_t at_ms;    /* the time in --at; 0: none */
    uint64_t local_ms; /* the typed local time, if a change to summer time skips it; else 0 */
    bool is_local;     /* --at is a local time */
    bool has_zone;     /* the zone is not UTC, or --zone names it */
    struct zone zone;
};

/* Reads --at and --zone. The zone's table of UTC offsets reaches back to `first_ms`, the meeting's
 * first occurrence (0: none), unless --at moves the meeting. Returns 0 or the exit status. */
int meeting_clock_read(struct cli *cli, uint64_t first_ms, struct meeting_clock *clock) MUST_USE;

/* Writes the field `zone`, and `local` if it is needed. */
void meeting_clock_write_zone(const struct meeting_clock *clock, struct body *body);

/* Finds the offsets of a named zone from shortly before `first_ms` on. They do not depend on the
 * present time, as a constitution's hash requires. Returns false if the zone is unknown. */
bool meeting_clock_find_zone(const char *name, uint64_t first_ms, struct zone *zone) MUST_USE;

/* Returns the time at which the clocks of a named zone show `local_ms`. */
uint64_t meeting_clock_from_local(const char *name, uint64_t local_ms);

/* Writes the value of the field `zone`. */
void meeting_clock_pack_zone(const struct zone *zone, struct buffer *pairs);

/* Warns if this machine has other offsets for the meeting's zone in the year from `now_ms` on. */
void meeting_clock_warn_outdated(struct cli *cli, struct answer meeting, uint64_t now_ms);

/* Names the day of a local time: "second Tuesday", or with `from_end` perhaps "last Friday". */
const char *meeting_clock_weekday(struct scope *scope, int64_t local_s, bool from_end);

/* Returns when a meeting takes place in its own zone: "on Mondays at 17:00 in Europe/Berlin".
 * Returns "" if it has no zone, unless it is on a weekday of each month. */
const char *meeting_clock_text(struct answer meeting);

#endif
