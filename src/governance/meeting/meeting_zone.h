/* The time zone of a meeting, as data. The chair's program puts the zone's offsets from UTC into
 * the signed command, because the time zone files of the nodes may differ.
 *
 * A zone has a first offset, and a list of changes. The last offset holds for ever. A list serves
 * all zones, also those without a yearly rule (Africa/Casablanca), and a browser can make it.
 *
 * A "local time" is what clocks show in the zone, in milliseconds since they showed 1970-01-01.
 */
#ifndef GOVERNANCE_MEETING_ZONE_H
#define GOVERNANCE_MEETING_ZONE_H

#include "governance/state/context.h"

/* The slices point into a record or a command. A zone of zeros is "no zone", and counts as UTC. */
struct meeting_zone {
    struct slice name;    /* only for people and calendars; it never decides an offset */
    struct slice offsets; /* packed by meeting_zone_parse */
};

static inline bool meeting_zone_given(const struct meeting_zone *zone)
{
    return zone->name.size > 0;
}

/* Checks the field `zone` of a command, and sets `zone`. Its offsets point into `packed`. */
enum conclave_code meeting_zone_parse(struct machine_context *context, const msgpack_object *map,
                                      struct buffer *packed, struct meeting_zone *zone) MUST_USE;

/* Returns whether a stored zone has a size that the functions below can read. */
bool meeting_zone_valid(const struct meeting_zone *zone);

/* Writes the zone in the form of a command's field `zone`, or nil for no zone. */
void meeting_zone_write(const struct meeting_zone *zone, struct buffer *buffer);

/* Convert between UTC and local time. Results before 1970 become 0. As in RFC 5545 (3.3.5), a local
 * time that exists twice means the first, and one that does not exist is read with the offset
 * before the gap: 02:30 becomes 03:30. */
uint64_t meeting_zone_to_local(const struct meeting_zone *zone, uint64_t time_ms);
uint64_t meeting_zone_to_utc(const struct meeting_zone *zone, uint64_t local_ms);

#endif
