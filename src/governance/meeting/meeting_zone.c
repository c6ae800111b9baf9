/* See meeting_zone.h.
 *
 * The offsets are packed as periods of equal size: the time at which the period begins (u64; 0 for
 * the first), and its offset in seconds plus a day (u32), so that no number is negative. */
#include "governance/meeting/meeting_zone.h"

#include <stddef.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "governance/state/encoding.h"

#define YEAR_10000_MS UINT64_C(253402300800000)
#define PERIOD_BYTES  12u
/* The shortest time between two changes of the offset. Any two offsets differ by less than this, so
 * the changes have the same order in UTC and in local time. */
#define PERIOD_MIN_MS (2u * DAY_MS)

static size_t period_count(const struct meeting_zone *zone)
{
    return zone->offsets.size / PERIOD_BYTES;
}

static uint64_t begin_ms(const struct meeting_zone *zone, size_t period)
{
    return load_be64(zone->offsets.data + period * PERIOD_BYTES);
}

static int64_t offset_s(const struct meeting_zone *zone, size_t period)
{
    return (int64_t)load_be32(zone->offsets.data + period * PERIOD_BYTES + 8) - DAY_S;
}

/* --- Conversions --- */

static uint64_t shift(uint64_t time_ms, int64_t by_s)
{
    uint64_t by_ms = (uint64_t)(by_s < 0 ? -by_s : by_s) * 1000u;
    return by_s >= 0 ? time_ms + by_ms : time_ms > by_ms ? time_ms - by_ms : 0;
}

/* Returns the first local time to which the offset of a period applies. This is the end of the
 * local times that are skipped or repeated when the period begins. */
static uint64_t begin_local_ms(const struct meeting_zone *zone, size_t period)
{
    int64_t before_s = offset_s(zone, period - 1);
    int64_t after_s = offset_s(zone, period);
    return shift(begin_ms(zone, period), before_s > after_s ? before_s : after_s);
}

/* Returns the offset of the last period that has begun by `time_ms`, with a binary search. */
static int64_t offset_at(const struct meeting_zone *zone, uint64_t time_ms,
                         uint64_t (*begin)(const struct meeting_zone *, size_t))
{
    size_t begun = 0;
    size_t later = period_count(zone);
    if (later == 0) {
        return 0;
    }
    while (later - begun > 1) {
        size_t middle = begun + (later - begun) / 2;
        if (begin(zone, middle) <= time_ms) {
            begun = middle;
        } else {
            later = middle;
        }
    }
    return offset_s(zone, begun);
}

uint64_t meeting_zone_to_local(const struct meeting_zone *zone, uint64_t time_ms)
{
    return shift(time_ms, offset_at(zone, time_ms, begin_ms));
}

uint64_t meeting_zone_to_utc(const struct meeting_zone *zone, uint64_t local_ms)
{
    return shift(local_ms, -offset_at(zone, local_ms, begin_local_ms));
}

/* --- Commands and answers --- */

/* Accepts the names of the IANA database, and the rules that POSIX permits in TZ. */
static bool name_valid(struct slice name)
{
    for (size_t i = 0; i < name.size; i++) {
        uint8_t c = name.data[i];
        bool is_letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
        if (!is_letter && !(c >= '0' && c <= '9') && (c == 0 || strchr("/_+-.,:<>", c) == NULL)) {
            return false;
        }
    }
    return name.size > 0 && name.size <= LIMIT_ZONE_NAME_BYTES;
}

static enum conclave_code pack_period(struct machine_context *context, uint64_t from_ms,
                                      int64_t seconds, struct buffer *packed)
{
    if (seconds <= -DAY_S || seconds >= DAY_S) {
        return refuse(context, REFUSAL_ZONE_OFFSET);
    }
    encode_u64(packed, from_ms);
    encode_u32(packed, (uint32_t)(seconds + DAY_S));
    return packed->status;
}

static enum conclave_code pack_changes(struct machine_context *context,
                                       const msgpack_object *changes, struct buffer *packed)
{
    uint64_t before_ms = 0;
    for (uint32_t i = 0; i < changes->via.array.size; i++) {
        const msgpack_object *pair;
        uint32_t count;
        uint64_t time_ms;
        int64_t seconds;
        if (codec_get_array(&changes->via.array.ptr[i], 2, 2, &pair, &count) != CONCLAVE_OK ||
            codec_get_u64(&pair[0], &time_ms) != CONCLAVE_OK ||
            codec_get_i64(&pair[1], &seconds) != CONCLAVE_OK || time_ms % 1000u != 0 ||
            time_ms < before_ms + PERIOD_MIN_MS || time_ms >= YEAR_10000_MS) {
            return refuse(context, REFUSAL_ZONE_CHANGE, .position = i + 1u);
        }
        TRY(pack_period(context, time_ms, seconds, packed));
        before_ms = time_ms;
    }
    return CONCLAVE_OK;
}

enum conclave_code meeting_zone_parse(struct machine_context *context, const msgpack_object *map,
                                      struct buffer *packed, struct meeting_zone *zone)
{
    struct zone_body {
        struct slice name;
        int64_t offset;
        const msgpack_object *changes;
    } body = {0};
    static const struct codec_field fields[] = {
        {"name", CODEC_STRING, true, offsetof(struct zone_body, name), 0, 0},
        {"offset", CODEC_I64, true, offsetof(struct zone_body, offset), 0, 0},
        {"changes", CODEC_ARRAY, false, offsetof(struct zone_body, changes), 0, LIMIT_ZONE_CHANGES},
    };
    ASSERT(packed->size == 0);
    TRY(codec_decode_map(map, fields, sizeof fields / sizeof fields[0], true, &body,
                         &context->error));
    if (!name_valid(body.name)) {
        return refuse(context, REFUSAL_ZONE_NAME, .limit = LIMIT_ZONE_NAME_BYTES);
    }
    enum conclave_code code = pack_period(context, 0, body.offset, packed);
    if (code == CONCLAVE_OK && body.changes != NULL) {
        code = pack_changes(context, body.changes, packed);
    }
    *zone = (struct meeting_zone){.name = body.name, .offsets = buffer_slice(packed)};
    return code;
}

bool meeting_zone_valid(const struct meeting_zone *zone)
{
    return zone->offsets.size % PERIOD_BYTES == 0 && period_count(zone) <= LIMIT_ZONE_CHANGES + 1 &&
           meeting_zone_given(zone) == (period_count(zone) > 0);
}

void meeting_zone_write(const struct meeting_zone *zone, struct buffer *buffer)
{
    if (!meeting_zone_given(zone)) {
        codec_write_nil(buffer);
        return;
    }
    struct codec_map map = codec_map_begin(buffer);
    codec_write_text(buffer, "name");
    codec_write_string(buffer, zone->name);
    codec_write_text(buffer, "offset");
    codec_write_i64(buffer, offset_s(zone, 0));
    codec_write_text(buffer, "changes");
    codec_write_array(buffer, (uint32_t)period_count(zone) - 1u);
    for (size_t period = 1; period < period_count(zone); period++) {
        codec_write_array(buffer, 2);
        codec_write_u64(buffer, begin_ms(zone, period));
        codec_write_i64(buffer, offset_s(zone, period));
    }
    codec_map_end(map);
}
