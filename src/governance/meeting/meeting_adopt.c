/* See meeting_adopt.h. */
#include "governance/meeting/meeting_adopt.h"

#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "governance/meeting/meeting_change.h"
#include "governance/state/body.h"
#include "governance/state/query.h"

/* What the file lets officers do with single occurrences. */
struct leeway {
    bool skippable;
    uint64_t movable_ms;
};

/* Decodes a meeting of the file as the body of meeting.call, and its further keys. The body
 * points into `pairs`. */
static enum conclave_code decode(struct machine_context *context, struct slice id,
                                 const msgpack_object *map,
                                 msgpack_object_kv pairs[SCHEMA_FIELDS_MAX + 1u],
                                 struct meeting_call_body *body, struct leeway *leeway)
{
    pairs[0] = (msgpack_object_kv){codec_text_object(slice_of_text("id")), codec_text_object(id)};
    msgpack_object whole = *map;
    if (map->type == MSGPACK_OBJECT_MAP) {
        /* Cutting a longer map hides no mistake: the decoder still finds too many fields. */
        uint32_t count = map->via.map.size < SCHEMA_FIELDS_MAX ? map->via.map.size
                                                               : SCHEMA_FIELDS_MAX;
        bool has_leeway = context->head.state_version >= STATE_VERSION_6;
        const msgpack_object *flag = has_leeway ? query_map_value(map, "skippable") : NULL;
        const msgpack_object *length = has_leeway ? query_map_value(map, "movable") : NULL;
        if (flag != NULL && codec_get_bool(flag, &leeway->skippable) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NOT_BOOLEAN, .field = slice_of_text("skippable"));
        }
        if (length != NULL && codec_get_u64(length, &leeway->movable_ms) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NOT_NUMBER, .field = slice_of_text("movable"));
        }
        whole.via.map = (msgpack_object_map){1, pairs};
        for (uint32_t i = 0; i < count; i++) {
            if (&map->via.map.ptr[i].val != flag && &map->via.map.ptr[i].val != length) {
                pairs[whole.via.map.size++] = map->via.map.ptr[i];
            }
        }
    }
    const struct command command = {.envelope = &(const struct envelope){.body = &whole},
                                    .schema = schema_find_command(slice_of_text("meeting.call"))};
    TRY(body_check_numbers(context, &whole));
    return body_decode(context, &command, body);
}

static bool has_same_times(const struct meeting_times *a, const struct meeting_times *b)
{
    return a->at_ms == b->at_ms && a->for_ms == b->for_ms && a->repeat == b->repeat &&
           a->local_ms == b->local_ms && slice_equal(a->zone.name, b->zone.name) &&
           slice_equal(a->zone.offsets, b->zone.offsets);
}

static bool is_unchanged(const struct meeting *was, const struct meeting *meeting)
{
    return was->origin == meeting->origin && was->status == meeting->status &&
           slice_equal(was->title, meeting->title) && slice_equal(was->place, meeting->place) &&
           slice_equal(was->group, meeting->group) && slice_equal(was->agenda, meeting->agenda) &&
           was->skippable == meeting->skippable && was->movable_ms == meeting->movable_ms &&
           has_same_times(&was->times, &meeting->times);
}

/* Calls a meeting of the file. It replaces any meeting with its id, so that nobody can block an
 * amendment by taking the id. */
static enum conclave_code adopt(struct machine_context *context, struct slice author,
                                const struct meeting_call_body *body, struct leeway leeway,
                                struct meeting_draft *draft)
{
    struct meeting was;
    struct meeting meeting = {.author = author, .origin = MEETING_BY_CONSTITUTION};
    TRY(meeting_from_call(context, body, draft, &meeting));
    meeting.skippable = leeway.skippable;
    meeting.movable_ms = leeway.movable_ms;
    if (leeway.movable_ms > meeting_leeway_days(&meeting.times) * DAY_MS) {
        return refuse(context, REFUSAL_MEETING_MOVABLE,
                      .limit = meeting_leeway_days(&meeting.times));
    }
    enum conclave_code code = meeting_load_copy(context->transaction, body->id, &draft->copy, &was);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? meeting_call(context, NULL, &meeting) : code;
    }
    if (body->agenda == NULL && was.status == MEETING_CALLED) {
        meeting.agenda = was.agenda;
    }
    bool goes_on = was.origin == MEETING_BY_CONSTITUTION && was.status == MEETING_CALLED &&
                   context->head.state_version >= STATE_VERSION_6;
    if (goes_on && body->place.data == NULL) {
        meeting.place = was.place;
    }
    if (goes_on && (leeway.skippable || !was.skippable) && leeway.movable_ms >= was.movable_ms &&
        has_same_times(&was.times, &meeting.times)) {
        meeting.times.exceptions = was.times.exceptions;
    }
    return is_unchanged(&was, &meeting) ? CONCLAVE_OK : meeting_call(context, &was, &meeting);
}

static bool is_listed(const msgpack_object_map *map, uint32_t count, struct slice id)
{
    for (uint32_t i = 0; i < count; i++) {
        const msgpack_object_str *key = &map->ptr[i].key.via.str;
        if (slice_equal(slice_of(key->ptr, key->size), id)) {
            return true;
        }
    }
    return false;
}

static enum conclave_code adopt_pair(struct machine_context *context, struct slice author,
                                     const msgpack_object_map *map, uint32_t position,
                                     struct slice *id)
{
    msgpack_object_kv pairs[SCHEMA_FIELDS_MAX + 1u];
    struct meeting_call_body body = {0};
    struct meeting_draft draft;
    struct leeway leeway = {0};
    if (codec_get_string(&map->ptr[position].key, id) != CONCLAVE_OK) {
        *id = (struct slice){0};
        return refuse(context, REFUSAL_FIELD_NAME_FORM);
    }
    if (is_listed(map, position, *id)) {
        return refuse(context, REFUSAL_MEETING_EXISTS, .meeting = *id);
    }
    TRY(decode(context, *id, &map->ptr[position].val, pairs, &body, &leeway));
    meeting_draft_open(&draft);
    enum conclave_code code = adopt(context, author, &body, leeway, &draft);
    meeting_draft_close(&draft);
    return code;
}

/* Cancels the coming meetings of earlier files that `map` omits. */
static enum conclave_code cancel_omitted(struct machine_context *context, struct slice author,
                                         const msgpack_object_map *map, struct buffer *copy)
{
    struct meeting_scan scan;
    struct meeting_coming coming;
    enum conclave_code code;
    meeting_scan_begin(&scan, context->transaction, context->head.time_ms);
    while ((code = meeting_scan_next(&scan, &coming)) == CONCLAVE_OK) {
        uint8_t id[LIMIT_ID_BYTES];
        struct meeting was;
        if (coming.id.size > sizeof id) {
            return CONCLAVE_CORRUPT;
        }
        memcpy(id, coming.id.data, coming.id.size);
        code = meeting_load_copy(context->transaction, slice_of(id, coming.id.size), copy, &was);
        if (code == CONCLAVE_OK && was.origin == MEETING_BY_CONSTITUTION &&
            !is_listed(map, map->size, was.id)) {
            code = meeting_cancel(context, &was, author, (struct slice){0});
        }
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code meetings_adopt(struct machine_context *context, struct slice author,
                                  const msgpack_object *meetings, struct slice *refused)
{
    ASSERT(meetings == NULL || meetings->type == MSGPACK_OBJECT_MAP);
    const msgpack_object_map none = {0};
    const msgpack_object_map map = meetings == NULL ? none : meetings->via.map;
    struct buffer copy;
    *refused = (struct slice){0};
    if (map.size > LIMIT_CONSTITUTION_ITEMS) {
        return refuse(context, REFUSAL_FIELD_MANY, .field = slice_of_text("meetings"),
                      .got = map.size, .limit = LIMIT_CONSTITUTION_ITEMS);
    }
    for (uint32_t i = 0; i < map.size; i++) {
        TRY(adopt_pair(context, author, &map, i, refused));
    }
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = cancel_omitted(context, author, &map, &copy);
    buffer_close(&copy);
    return code;
}

enum conclave_code meeting_check_zone(struct machine_context *context, const msgpack_object *map)
{
    struct buffer offsets;
    struct meeting_zone zone;
    buffer_init(&offsets, LIMIT_FRAME_BYTES);
    enum conclave_code code = meeting_zone_parse(context, map, &offsets, &zone);
    buffer_close(&offsets);
    return code;
}
