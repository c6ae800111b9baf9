/* The time zone of a meeting, as answers of the cluster have it: a name, and offsets from UTC. */
#ifndef CALENDAR_ZONE_H
#define CALENDAR_ZONE_H

#include <conclave/limits.h>

#include "client/answer/answer.h"
#include <stdint.h>

#include "common/base/assert.h"

#define ZONE_YEAR_S INT64_C(31556952) /* average length of a year */
/* Two zones that agree for this long count as one. Clients send the offsets of more years than
 * this. */
#define ZONE_AGREE_YEARS 30

struct zone_change {
    int64_t at_s;
    int32_t offset_s; /* the new offset, east of UTC */
};

struct zone {
    char name[LIMIT_ZONE_NAME_BYTES + 1];
    int64_t from_s;   /* the offsets are known from this time on */
    int32_t offset_s; /* the UTC offset before the first change */
    size_t count;
    /* Twice the limit, so that zone_merge has space. */
    struct zone_change changes[2u * LIMIT_ZONE_CHANGES];
};

/* Reads the zone of an answer to meeting.get. Returns false if the meeting has none. */
bool zone_of_meeting(struct answer meeting, struct zone *zone) MUST_USE;

int32_t zone_offset_at(const struct zone *zone, int64_t time_s);

/* Returns whether the zone has the offset 0 and no changes. */
bool zone_is_utc(const struct zone *zone);

/* Returns whether two zones have the same offsets at all times from `from_s` to `until_s`. */
bool zone_agree(const struct zone *a, const struct zone *b, int64_t from_s, int64_t until_s);

/* Extends `zone` to the earlier times of `other`, so that one zone can replace both. Returns false,
 * and changes nothing, if they differ in the first ZONE_AGREE_YEARS that both cover. */
bool zone_merge(struct zone *zone, const struct zone *other) MUST_USE;

#endif
