/* See zone.h. */
#include "client/calendar/zone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static int32_t offset_in(const char *text)
{
    return (int32_t)strtol(text, NULL, 10);
}

bool zone_of_meeting(struct answer meeting, struct zone *zone)
{
    struct answer object = answer_at(meeting, "zone");
    struct answer changes = answer_at(object, "changes");
    *zone = (struct zone){.from_s = (int64_t)(answer_u64(meeting, "at") / 1000u),
                          .offset_s = offset_in(answer_text(object, "offset"))};
    (void)snprintf(zone->name, sizeof zone->name, "%s", answer_text(object, "name"));
    while (zone->count < answer_count(changes, "") && zone->count < LIMIT_ZONE_CHANGES) {
        struct answer change = answer_item(changes, zone->count);
        zone->changes[zone->count++] = (struct zone_change){
            (int64_t)(answer_u64(change, "0") / 1000u), offset_in(answer_text(change, "1"))};
    }
    return zone->name[0] != '\0';
}

/* Returns the number of changes up to `time_s`. */
static size_t count_until(const struct zone *zone, int64_t time_s)
{
    size_t count = 0;
    while (count < zone->count && zone->changes[count].at_s <= time_s) {
        count++;
    }
    return count;
}

int32_t zone_offset_at(const struct zone *zone, int64_t time_s)
{
    size_t count = count_until(zone, time_s);
    return count == 0 ? zone->offset_s : zone->changes[count - 1].offset_s;
}

bool zone_is_utc(const struct zone *zone)
{
    return zone->offset_s == 0 && zone->count == 0;
}

bool zone_agree(const struct zone *a, const struct zone *b, int64_t from_s, int64_t until_s)
{
    size_t first_a = count_until(a, from_s);
    size_t first_b = count_until(b, from_s);
    size_t count = count_until(a, until_s) - first_a;
    ASSERT(from_s <= until_s);
    bool agree = zone_offset_at(a, from_s) == zone_offset_at(b, from_s) &&
                 count == count_until(b, until_s) - first_b;
    for (size_t i = 0; agree && i < count; i++) {
        agree = a->changes[first_a + i].at_s == b->changes[first_b + i].at_s &&
                a->changes[first_a + i].offset_s == b->changes[first_b + i].offset_s;
    }
    return agree;
}

bool zone_merge(struct zone *zone, const struct zone *other)
{
    int64_t both_s = zone->from_s > other->from_s ? zone->from_s : other->from_s;
    size_t earlier = count_until(other, both_s);
    size_t replaced = count_until(zone, both_s);
    size_t later = zone->count - replaced;
    if (!zone_agree(zone, other, both_s, both_s + ZONE_AGREE_YEARS * ZONE_YEAR_S) ||
        earlier + later > sizeof zone->changes / sizeof zone->changes[0]) {
        return false;
    }
    if (other->from_s < zone->from_s) {
        memmove(zone->changes + earlier, zone->changes + replaced, later * sizeof zone->changes[0]);
        memcpy(zone->changes, other->changes, earlier * sizeof zone->changes[0]);
        zone->count = earlier + later;
        zone->offset_s = other->offset_s;
        zone->from_s = other->from_s;
    }
    return true;
}
