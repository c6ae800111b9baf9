/* See file.h. */
#include "governance/constitution/file.h"

#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "common/schema/recovery.h"

#define DEFAULT_SECOND_CALL_MS (90ull * 24u * 3600u * 1000u)

/* Each group can have three powers of its own. */
#define POWERS_MAX (4u * LIMIT_CONSTITUTION_ITEMS)

/* --- Places --- */

void place_key(struct place *place, uint32_t depth, struct slice key)
{
    ASSERT(depth <= place->depth && depth < PLACE_DEPTH_MAX);
    place->parts[depth].key = key.data != NULL ? key : slice_of_text("");
    place->depth = depth + 1;
}

void place_text(struct place *place, uint32_t depth, const char *key)
{
    place_key(place, depth, slice_of_text(key));
}

void place_index(struct place *place, uint32_t depth, uint32_t index)
{
    ASSERT(depth <= place->depth && depth < PLACE_DEPTH_MAX);
    place->parts[depth].key = (struct slice){0};
    place->parts[depth].index = index;
    place->depth = depth + 1;
}

void place_entry(struct place *place, const char *section, struct slice name)
{
    place_text(place, 0, section);
    if (name.size > 0) {
        place_key(place, 1, name);
    }
}

/* --- The outline --- */

uint32_t file_count(const msgpack_object *section)
{
    return section != NULL && section->type == MSGPACK_OBJECT_MAP ? section->via.map.size : 0;
}

struct slice file_name(const msgpack_object *section, uint32_t index)
{
    ASSERT(index < file_count(section));
    struct slice name;
    return codec_get_string(&section->via.map.ptr[index].key, &name) == CONCLAVE_OK
               ? name
               : slice_of_text("");
}

uint32_t file_position(const msgpack_object *map, struct slice key)
{
    uint32_t i = 0;
    while (i < file_count(map) && !codec_is_text(&map->via.map.ptr[i].key, key)) {
        i++;
    }
    return i;
}

const msgpack_object *file_find(const msgpack_object *map, struct slice key)
{
    uint32_t i = file_position(map, key);
    return i < file_count(map) ? &map->via.map.ptr[i].val : NULL;
}

uint64_t file_seats(const struct file *file, const struct labels *groups)
{
    uint64_t total = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        const msgpack_object *group = file_find(file->groups, groups->items[i]);
        const msgpack_object *value = file_get(group, "seats");
        uint64_t seats;
        if (value == NULL || codec_get_u64(value, &seats) != CONCLAVE_OK || seats > LIMIT_SEATS) {
            return UINT64_MAX;
        }
        total += seats;
    }
    return groups->count > 0 ? total : UINT64_MAX;
}

/* Refuses a section with too many entries, or whose keys are not distinct texts. */
static enum conclave_code check_section(struct machine_context *context, struct file *file,
                                        const char *name, const msgpack_object *section,
                                        uint32_t count_max)
{
    place_text(&file->place, 0, name);
    if (file_count(section) > count_max) {
        return refuse(context, REFUSAL_FILE_SECTION_LARGE, .kind = slice_of_text(name),
                      .got = file_count(section), .limit = count_max);
    }
    for (uint32_t i = 0; i < file_count(section); i++) {
        struct slice key;
        if (codec_get_string(&section->via.map.ptr[i].key, &key) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NAME_FORM);
        }
        if (file_position(section, key) < i) {
            place_key(&file->place, 1, key);
            return refuse(context, REFUSAL_FILE_NAME_TWICE, .kind = slice_of_text(name),
                          .value = key);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_sections(struct machine_context *context, struct file *file)
{
    const struct {
        const char *name;
        const msgpack_object *map;
        uint32_t count_max;
    } sections[] = {
        {"groups", file->groups, LIMIT_CONSTITUTION_ITEMS},
        {"powers", file->powers, POWERS_MAX},
        {"policies", file->policies, LIMIT_CONSTITUTION_ITEMS},
        {"tracks", file->tracks, LIMIT_CONSTITUTION_ITEMS},
        {"meetings", file->meetings, LIMIT_CONSTITUTION_ITEMS},
    };
    for (size_t i = 0; i < COUNT_OF(sections); i++) {
        TRY(check_section(context, file, sections[i].name, sections[i].map, sections[i].count_max));
    }
    return CONCLAVE_OK;
}

#define FIELD(name_, type_, required_, member_)                                   \
    {                                                                             \
        (name_), CODEC_##type_, (required_), offsetof(struct file, member_), 0, 0 \
    }

static enum conclave_code read_recovery(struct machine_context *context, struct file *file)
{
    static const struct codec_field fields[] = {
        FIELD("officers", U64, false, recovery_officers),
        FIELD("wait", U64, false, recovery_wait_ms),
    };
    file->recovery_officers = DEFAULT_RECOVERY_OFFICERS;
    file->recovery_wait_ms = DEFAULT_RECOVERY_WAIT_MS;
    if (file->recovery == NULL) {
        return CONCLAVE_OK;
    }
    place_text(&file->place, 0, "recovery");
    TRY(codec_decode_map(file->recovery, fields, COUNT_OF(fields), true, file, &context->error));
    if (file->recovery_officers < 1 || file->recovery_officers > LIMIT_RECOVERY_OFFICERS) {
        place_text(&file->place, 1, "officers");
        return refuse(context, REFUSAL_FILE_RECOVERY_OFFICERS, .got = file->recovery_officers,
                      .limit = LIMIT_RECOVERY_OFFICERS);
    }
    if (file->recovery_wait_ms < LIMIT_RECOVERY_WAIT_LEAST_MS ||
        file->recovery_wait_ms > LIMIT_RECOVERY_WAIT_MOST_MS) {
        place_text(&file->place, 1, "wait");
        return refuse(context, REFUSAL_FILE_RECOVERY_WAIT, .got_ms = file->recovery_wait_ms);
    }
    return CONCLAVE_OK;
}

static enum conclave_code read_room(struct machine_context *context, struct file *file)
{
    static const struct codec_field fields[] = {
        {"early_close", CODEC_U64, false, offsetof(struct room_rules, early_close_ms), 1,
         LIMIT_ROOM_MS},
        {"extend", CODEC_U64, false, offsetof(struct room_rules, extend_ms), 1, LIMIT_ROOM_MS},
        {"overtime", CODEC_U64, false, offsetof(struct room_rules, overtime_ms), 1, LIMIT_ROOM_MS},
        {"special_meeting", CODEC_U64, false, offsetof(struct room_rules, special_ms), 1,
         LIMIT_MEETING_MS},
    };
    if (file->room_map == NULL) {
        return CONCLAVE_OK;
    }
    place_text(&file->place, 0, "room");
    return codec_decode_map(file->room_map, fields, COUNT_OF(fields), true, &file->room,
                            &context->error);
}

enum conclave_code file_read(struct machine_context *context, const msgpack_object *map,
                             struct file *file)
{
    static const struct codec_field fields[] = {
        FIELD("title", STRING, true, title),
        FIELD("text", STRING, false, text),
        FIELD("reads", STRING, false, reads),
        FIELD("confirm_joins", BOOL, false, confirm_joins),
        FIELD("trustees", ARRAY, false, trustees),
        FIELD("default_category", STRING, false, default_category),
        FIELD("second_call", U64, false, second_call_ms),
        FIELD("recovery", MAP, false, recovery),
        FIELD("groups", MAP, false, groups),
        FIELD("powers", MAP, false, powers),
        FIELD("policies", MAP, false, policies),
        FIELD("tracks", MAP, false, tracks),
        FIELD("meetings", MAP, false, meetings),
        /* The last two exist from STATE_VERSION_7 on. */
        FIELD("room", MAP, false, room_map),
        FIELD("leavers_read", BOOL, false, leavers_read),
    };
    size_t known = COUNT_OF(fields) - (context->head.state_version < STATE_VERSION_7 ? 2 : 0);
    *file =
        (struct file){.map = map, .second_call_ms = DEFAULT_SECOND_CALL_MS, .leavers_read = true};
    TRY(codec_decode_map(map, fields, known, true, file, &context->error));
    TRY(check_text(context, "title", file->title, 1, LIMIT_TITLE_BYTES));
    if (file->second_call_ms < LIMIT_SECOND_CALL_LEAST_MS ||
        file->second_call_ms > LIMIT_SECOND_CALL_MOST_MS) {
        place_text(&file->place, 0, "second_call");
        return refuse(context, REFUSAL_FILE_SECOND_CALL, .got_ms = file->second_call_ms);
    }
    TRY(read_recovery(context, file));
    TRY(read_room(context, file));
    return check_sections(context, file);
}

/* --- Refusals --- */

/* Returns the value at the place, or NULL. */
static const msgpack_object *value_at_place(const struct file *file)
{
    const msgpack_object *value = file->map;
    for (uint32_t i = 0; value != NULL && i < file->place.depth; i++) {
        uint32_t index = file->place.parts[i].index;
        if (file->place.parts[i].key.data != NULL) {
            value = file_find(value, file->place.parts[i].key);
        } else {
            bool has = value->type == MSGPACK_OBJECT_ARRAY && index < value->via.array.size;
            value = has ? &value->via.array.ptr[index] : NULL;
        }
    }
    return value;
}

/* Returns the last key of a field as refusals name it, such as "step 2: within" or
 * "policy.veto.class". */
static struct slice last_key(struct slice field)
{
    size_t start = field.size;
    while (start > 0 && field.data[start - 1] != ' ' && field.data[start - 1] != '.') {
        start--;
    }
    return start < field.size ? slice_of(field.data + start, field.size - start) : field;
}

/* Moves the place to `key` in the map at the place, or else in a map within that one. The place
 * then points into the file, and not into `key`. */
static void enter_key(struct file *file, struct slice key)
{
    const msgpack_object *map = value_at_place(file);
    struct place *place = &file->place;
    if (key.size == 0 || place->depth + 2 > PLACE_DEPTH_MAX) {
        return;
    }
    if (file_find(map, key) != NULL) {
        place_key(place, place->depth, file_name(map, file_position(map, key)));
        return;
    }
    /* The keys of a section are names, and not fields. */
    for (uint32_t i = 0; place->depth > 1 && i < file_count(map); i++) {
        const msgpack_object *inner = &map->via.map.ptr[i].val;
        if (file_find(inner, key) != NULL) {
            place_key(place, place->depth, file_name(map, i));
            place_key(place, place->depth, file_name(inner, file_position(inner, key)));
            return;
        }
    }
}

/* Extends the place, which is that of `value`, to the first text within it that equals `name`.
 * Returns false, and leaves the place as it was, if there is none. */
static bool enter_name(struct place *place, const msgpack_object *value, struct slice name)
{
    const uint32_t depth = place->depth;
    if (value->type == MSGPACK_OBJECT_STR) {
        return slice_equal(slice_of(value->via.str.ptr, value->via.str.size), name);
    }
    bool is_list = value->type == MSGPACK_OBJECT_ARRAY;
    uint32_t count = is_list ? value->via.array.size : file_count(value);
    for (uint32_t i = 0; depth < PLACE_DEPTH_MAX && i < count; i++) {
        if (is_list) {
            place_index(place, depth, i);
        } else {
            place_key(place, depth, file_name(value, i));
        }
        if (enter_name(place, is_list ? &value->via.array.ptr[i] : &value->via.map.ptr[i].val,
                       name)) {
            return true;
        }
    }
    place->depth = depth;
    return false;
}

/* Makes the place as exact as the details of a refusal allow. */
static void refine_place(struct file *file, enum refusal_reason reason,
                         const struct refusal_details *details)
{
    while (value_at_place(file) == NULL) {
        file->place.depth--;
    }
    if (reason == REFUSAL_FIELD_MISSING || reason == REFUSAL_FILE_NAME_TWICE) {
        return;
    }
    enter_key(file, last_key(details->field));
    const struct slice names[] = {details->member, details->group, details->label, details->value,
                                  details->policy};
    for (size_t i = 0; file->place.depth > 1 && i < COUNT_OF(names); i++) {
        if (names[i].size > 0 && enter_name(&file->place, value_at_place(file), names[i])) {
            return;
        }
    }
}

enum conclave_code file_explain(struct machine_context *context, struct file *file,
                                enum conclave_code code)
{
    const struct refusal refusal = context->error.refusal;
    struct refusal_details details;
    struct codec_tree tree;
    if (code == CONCLAVE_OK || store_failed(code) || refusal.reason == REFUSAL_NONE) {
        return code;
    }
    enum conclave_code parsed = codec_parse(&tree, slice_of(refusal.details, refusal.size));
    if (parsed != CONCLAVE_OK) {
        return parsed;
    }
    if (refusal_unpack(&tree.root, &details) == CONCLAVE_OK) { /* they quote outside bytes */
        refine_place(file, refusal.reason, &details);
    }
    codec_tree_close(&tree);
    return code;
}
