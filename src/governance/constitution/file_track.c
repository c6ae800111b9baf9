/* See file_track.h. */
#include "governance/constitution/file_track.h"

#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "governance/constitution/file_conditions.h"
#include "governance/constitution/file_step.h"
#include "governance/constitution/file_ways.h"
#include "governance/effect/effect.h"
#include "governance/group/election_plan.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/meeting/meeting_adopt.h"

#define DEFAULT_MAX_OPEN 8u
#define ENACT_NAME       "enact"
#define IN_TRACK         2u /* the depth of a track's keys in the file */

struct track_map {
    const msgpack_object *from, *managers, *may, *repeal, *effects, *elects, *conditions;
    bool recuse;
    uint64_t max_open, min_weight;
    const msgpack_object *other; /* a key that track_parse_head reads */
};

/* The track that is being read. */
struct reading {
    struct machine_context *context;
    struct file *file;
    struct slice id;
    struct track_map map;
    struct track *track;
};

static void enter(struct reading *reading, const char *key)
{
    place_text(&reading->file->place, IN_TRACK, key);
}

void file_place_step(struct file *file, const struct track_step *step, const char *key)
{
    const msgpack_object *track = file_find(file->tracks, file->place.parts[1].key);
    const msgpack_object *steps = file_get(track, "steps");
    place_text(&file->place, IN_TRACK, "steps");
    /* The positions in the file differ from those in the track, where `enact` may be added. */
    for (uint32_t i = 0; i < steps->via.array.size; i++) {
        const msgpack_object *name = file_get(&steps->via.array.ptr[i], "name");
        if (slice_equal(slice_of(name->via.str.ptr, name->via.str.size), step->name)) {
            place_index(&file->place, IN_TRACK + 1, i);
            if (key != NULL && file_get(&steps->via.array.ptr[i], key) != NULL) {
                place_text(&file->place, IN_TRACK + 2, key);
            }
            return;
        }
    }
}

/* --- Names --- */

/* Returns the id of the track that is being read. */
static struct slice track_id(const struct file *file)
{
    return file->place.parts[IN_TRACK - 1].key;
}

/* Refuses a name that is not a group, `members`, or `special` (may be NULL). */
static enum conclave_code check_groups(struct machine_context *context, const struct file *file,
                                       const struct labels *groups, const char *special)
{
    for (uint32_t i = 0; i < groups->count; i++) {
        struct slice name = groups->items[i];
        if (file_find(file->groups, name) == NULL && !slice_is_text(name, GROUP_MEMBERS) &&
            (special == NULL || !slice_is_text(name, special))) {
            return slice_is_text(name, GROUP_APPLICANTS)
                       ? refuse(context, REFUSAL_FILE_APPLICANTS, .track = track_id(file))
                       : refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = name);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code file_read_groups(struct machine_context *context, const struct file *file,
                                    const char *key, const msgpack_object *array,
                                    const char *special, struct labels *groups)
{
    TRY(labels_parse(context, key, array, LABELS_MAX, groups));
    return check_groups(context, file, groups, special);
}

typedef enum conclave_code check_name(struct machine_context *context, const struct file *file,
                                      struct slice name);

/* Reads a list of names that can be longer than labels, and checks each one. */
static enum conclave_code read_names(struct machine_context *context, struct file *file,
                                     const char *key, const msgpack_object *array,
                                     check_name *check, struct labels *names)
{
    const uint32_t depth = file->place.depth;
    ASSERT(names->count == 0 && array->via.array.size <= LABELS_MAX);
    for (uint32_t i = 0; i < array->via.array.size; i++) {
        struct slice name;
        place_index(&file->place, depth, i);
        if (codec_get_string(&array->via.array.ptr[i], &name) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NOT_TEXTS, .field = slice_of_text(key));
        }
        if (labels_have(names, name)) {
            return refuse(context, REFUSAL_LABEL_TWICE, .field = slice_of_text(key), .label = name);
        }
        names->items[names->count++] = name;
        TRY(check(context, file, name));
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_may(struct machine_context *context, const struct file *file,
                                    struct slice name)
{
    enum power power;
    struct slice group;
    if (power_parse(name, &power, &group) && power < POWER_DEPART) {
        return group.size == 0 || file_find(file->groups, group) != NULL
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = group);
    }
    /* Allowing this command would make a second amending track that amendable.c never checks. */
    if (slice_is_text(name, "constitution.apply")) {
        return refuse(context, REFUSAL_FILE_MAY_APPLY, .track = track_id(file));
    }
    return effect_may_be_written(context->head.state_version, name)
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_FILE_MAY_UNKNOWN, .value = name);
}

static enum conclave_code check_track(struct machine_context *context, const struct file *file,
                                      struct slice name)
{
    return file_find(file->tracks, name) != NULL && envelope_id_valid(name)
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_FILE_TRACK_UNKNOWN, .track = name);
}

enum conclave_code file_read_tracks(struct machine_context *context, struct file *file,
                                    const char *key, const msgpack_object *array,
                                    struct labels *tracks)
{
    return read_names(context, file, key, array, check_track, tracks);
}

/* Reads the keys of the track that are lists of names. */
static enum conclave_code read_lists(struct reading *reading)
{
    struct machine_context *context = reading->context;
    struct file *file = reading->file;
    struct track *track = reading->track;
    const struct track_map *map = &reading->map;
    track->from =
        (struct labels){1, {slice_of_text(track->admits ? GROUP_APPLICANTS : GROUP_MEMBERS)}};
    if (map->from != NULL) {
        enter(reading, "from");
        if (map->from->via.array.size == 0) {
            return refuse(context, REFUSAL_FILE_NOBODY, .field = slice_of_text("from"));
        }
        TRY(file_read_groups(context, file, "from", map->from, GROUP_APPLICANTS, &track->from));
    }
    if (map->managers != NULL) {
        enter(reading, "managers");
        TRY(file_read_groups(context, file, "managers", map->managers, GROUP_AUTHOR,
                             &track->managers));
    }
    if (map->may != NULL) {
        enter(reading, "may");
        TRY(read_names(context, file, "may", map->may, check_may, &track->may));
    }
    if (map->repeal != NULL) {
        enter(reading, "repeal");
        TRY(file_read_tracks(context, file, "repeal", map->repeal, &track->repeal));
    }
    return CONCLAVE_OK;
}

/* --- Fixed effects --- */

static bool admits_author(const msgpack_object *effect)
{
    const msgpack_object *body = file_get(effect, "member.update");
    return codec_is_text(file_get(body, "id"), slice_of_text("$author")) &&
           codec_is_text(file_get(body, "status"), slice_of_text("active"));
}

/* Writes the effect for which `admits` is short. */
static void write_admission(struct buffer *packed)
{
    struct codec_map map = codec_map_begin(packed);
    codec_write_text(packed, "member.update");
    struct codec_map member_update_map = codec_map_begin(packed);
    codec_write_text(packed, "id");
    codec_write_text(packed, "$author");
    codec_write_text(packed, "status");
    codec_write_text(packed, "active");
    codec_map_end(member_update_map);
    codec_map_end(map);
}

static enum conclave_code check_effects(struct reading *reading)
{
    const msgpack_object *effects = reading->map.effects;
    struct machine_context *context = reading->context;
    if (reading->track->may.count > 0 && (effects != NULL || reading->track->admits)) {
        enter(reading, "may");
        return refuse(context, REFUSAL_FILE_EFFECTS_AND_MAY, .track = reading->id);
    }
    if (reading->map.recuse && (effects == NULL || !effects_have_member(effects))) {
        enter(reading, "recuse");
        return refuse(context, REFUSAL_FILE_RECUSE, .track = reading->id);
    }
    if (effects == NULL) {
        return CONCLAVE_OK;
    }
    enter(reading, "effects");
    uint32_t count = effects->via.array.size + (reading->track->admits ? 1u : 0u);
    if (count > LIMIT_EFFECTS) {
        return refuse(context, REFUSAL_FIELD_MANY, .field = slice_of_text("effects"), .got = count,
                      .limit = LIMIT_EFFECTS);
    }
    uint32_t refused = 0;
    enum conclave_code code = effects_check_fixed(context, effects, meeting_check_zone, &refused);
    place_index(&reading->file->place, IN_TRACK + 1, refused);
    return code;
}

enum track_attaches file_track_attaches(const msgpack_object *track, struct slice *move_to)
{
    const msgpack_object *effects = file_get(track, "effects");
    bool is_list = effects != NULL && effects->type == MSGPACK_OBJECT_ARRAY;
    *move_to = slice_of_text("");
    for (uint32_t i = 0; is_list && i < effects->via.array.size; i++) {
        const msgpack_object *effect = &effects->via.array.ptr[i];
        const msgpack_object *move = file_get(effect, "proposal.move");
        if (move != NULL) {
            const msgpack_object *to = file_get(move, "to");
            if (to != NULL && codec_get_string(to, move_to) != CONCLAVE_OK) {
                *move_to = slice_of_text("");
            }
            return ATTACHES_MOVE;
        }
        if (file_get(effect, "proposal.amend") != NULL) {
            return ATTACHES_AMEND;
        }
        if (file_get(effect, "option.add") != NULL) {
            return ATTACHES_OPTION;
        }
    }
    return ATTACHES_NONE;
}

static enum conclave_code pack_effects(struct reading *reading, struct buffer *packed)
{
    struct track *track = reading->track;
    const msgpack_object *effects = reading->map.effects;
    uint32_t count = effects != NULL ? effects->via.array.size : 0;
    buffer_clear(packed);
    if (count == 0 && !track->admits) {
        return CONCLAVE_OK;
    }
    codec_write_array(packed, count + (track->admits ? 1u : 0u));
    if (track->admits) {
        write_admission(packed);
    }
    for (uint32_t i = 0; i < count; i++) {
        const msgpack_object *effect = &effects->via.array.ptr[i];
        codec_write_object(packed, effect);
        track->admits |= admits_author(effect);
        track->elects |= file_get(effect, "group.elect") != NULL;
    }
    track->effects = buffer_slice(packed);
    return packed->status == CONCLAVE_OK ? CONCLAVE_OK : store_buffer_failure(packed);
}

/* --- Steps --- */

static bool lists_category(const struct track *track, struct slice category)
{
    for (uint32_t i = 0; i < track->category_count; i++) {
        if (track_category_equal(track->categories[i], category)) {
            return true;
        }
    }
    return false;
}

/* Refuses an entry of `policies` that could never apply. A misspelled category would otherwise get
 * the default policy, which is usually weaker. */
static enum conclave_code check_policies(struct reading *reading, const struct track_step *step)
{
    for (uint32_t i = 0; i < step->policy_count; i++) {
        struct slice category = step->policies[i].category;
        file_place_step(reading->file, step, "policies");
        place_key(&reading->file->place, IN_TRACK + 3, category);
        if (!lists_category(reading->track, category)) {
            return refuse(reading->context, REFUSAL_FILE_POLICY_CATEGORY, .value = category,
                          .track = reading->id);
        }
        for (uint32_t j = 0; j < i; j++) {
            if (track_category_equal(step->policies[j].category, category)) {
                return refuse(reading->context, REFUSAL_FILE_NAME_TWICE,
                              .kind = slice_of_text("policies"), .value = category);
            }
        }
    }
    return CONCLAVE_OK;
}

/* Checks the groups of a step, and turns `members` into the empty list. */
static enum conclave_code read_deciders(struct reading *reading, struct track_step *step)
{
    file_place_step(reading->file, step, "by");
    TRY(check_groups(reading->context, reading->file, &step->classes, NULL));
    if (labels_have(&step->classes, slice_of_text(GROUP_MEMBERS))) {
        step->classes.count = 0;
    }
    uint64_t seats = file_seats(reading->file, &step->classes);
    if (step->kind == STEP_REVIEW && step->approvals > seats) {
        file_place_step(reading->file, step, "approvals");
        return refuse(reading->context, REFUSAL_FILE_REVIEW_SEATS, .step = step->name,
                      .got = step->approvals, .limit = seats);
    }
    if (step->kind == STEP_VOTE && reading->map.recuse && seats < 2) {
        return refuse(reading->context, REFUSAL_FILE_RECUSE_SEATS, .step = step->name);
    }
    if (step->extend_ms > 0 && reading->track->managers.count == 0) {
        file_place_step(reading->file, step, "extend");
        return refuse(reading->context, REFUSAL_FILE_EXTEND_UNMANAGED, .step = step->name);
    }
    if (step->kind == STEP_VOTE) {
        file_place_step(reading->file, step, NULL);
        TRY(track_check_hiding(reading->context, step, seats - (reading->map.recuse ? 1 : 0)));
    }
    return check_policies(reading, step);
}

/* Returns the index after the last step of a kind, or 0 if the track has none. */
static uint32_t after_last(const struct track *track, enum step_kind kind)
{
    uint32_t after = track->step_count;
    while (after > 0 && track->steps[after - 1].kind != kind) {
        after--;
    }
    return after;
}

/* Returns the first index at which the track can enact: after its last vote, or without a vote
 * after its last review. */
static uint32_t enact_place(const struct track *track)
{
    uint32_t after_vote = after_last(track, STEP_VOTE);
    return after_vote > 0 ? after_vote : after_last(track, STEP_REVIEW);
}

/* Refuses a step `enact` that is not the only one, or comes too early. */
static enum conclave_code check_enact(struct reading *reading)
{
    const struct track *track = reading->track;
    uint32_t first = track_find_enact(track);
    uint32_t last = after_last(track, STEP_ENACT) - 1;
    bool is_early = after_last(track, STEP_VOTE) > first ||
                    (first == 0 && track->attaches != ATTACHES_OPTION);
    if (!is_early && first == last) {
        return CONCLAVE_OK;
    }
    const struct track_step *step = &track->steps[is_early ? first : last];
    file_place_step(reading->file, step, NULL);
    return refuse(reading->context, REFUSAL_FILE_ENACT_PLACE, .step = step->name);
}

/* Refuses a track without a vote or review, and adds the step `enact` if it is missing. An option
 * needs neither, because the vote on its main proposal decides it. */
static enum conclave_code complete_steps(struct reading *reading)
{
    struct track *track = reading->track;
    uint32_t place = track->attaches == ATTACHES_OPTION ? track->step_count : enact_place(track);
    enter(reading, "steps");
    if (place == 0 && track->attaches != ATTACHES_OPTION) {
        return refuse(reading->context, REFUSAL_FILE_NO_VOTE, .track = reading->id);
    }
    if (track_find_enact(track) < track->step_count) {
        return check_enact(reading);
    }
    uint32_t named = track_find_step(track, slice_of_text(ENACT_NAME));
    if (named < track->step_count) {
        file_place_step(reading->file, &track->steps[named], "name");
        return refuse(reading->context, REFUSAL_FILE_ENACT_NAME, .track = reading->id);
    }
    if (track->step_count == LIMIT_STEPS) {
        return refuse(reading->context, REFUSAL_FILE_STEPS_MANY, .track = reading->id,
                      .limit = LIMIT_STEPS);
    }
    for (uint32_t i = track->step_count++; i > place; i--) {
        track->steps[i] = track->steps[i - 1];
    }
    track->steps[place] = (struct track_step){
        .name = slice_of_text(ENACT_NAME), .kind = STEP_ENACT, .late = LATE_REMIND};
    return CONCLAVE_OK;
}

static enum conclave_code read_steps(struct reading *reading, const msgpack_object *steps)
{
    struct track *track = reading->track;
    for (uint32_t i = 0; i < steps->via.array.size; i++) {
        enter(reading, "steps");
        place_index(&reading->file->place, IN_TRACK + 1, i);
        TRY(track_parse_step(reading->context, &steps->via.array.ptr[i], track));
    }
    for (uint32_t i = 0; i < track->step_count; i++) {
        TRY(read_deciders(reading, &track->steps[i]));
    }
    TRY(complete_steps(reading));
    /* If complete_steps has added the step `enact`, the file has no map for it. */
    bool is_added = track->step_count > steps->via.array.size;
    for (uint32_t i = 0, written = 0; i < track->step_count; i++) {
        bool has_map = !is_added || track->steps[i].kind != STEP_ENACT;
        TRY(file_step_read(reading->context, reading->file,
                           has_map ? &steps->via.array.ptr[written++] : NULL, track, i));
    }
    return ways_check_routes(reading->context, reading->file, track);
}

/* --- The track --- */

static enum conclave_code read_elects(struct reading *reading)
{
    struct elects {
        struct slice group, vacancy;
        uint64_t before_ms;
    } elects = {0};
    static const struct codec_field fields[] = {
        {"group", CODEC_STRING, true, offsetof(struct elects, group), 1, LIMIT_LABEL_BYTES},
        {"before", CODEC_U64, false, offsetof(struct elects, before_ms), 0, LIMIT_TERM_MS},
        {"vacancy", CODEC_STRING, false, offsetof(struct elects, vacancy), 1, LIMIT_LABEL_BYTES},
    };
    struct machine_context *context = reading->context;
    struct track *track = reading->track;
    size_t known = COUNT_OF(fields) - (context->head.state_version < STATE_VERSION_6 ? 1 : 0);
    enter(reading, "elects");
    TRY(codec_decode_map(reading->map.elects, fields, known, true, &elects, &context->error));
    if (file_find(reading->file->groups, elects.group) == NULL) {
        return refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = elects.group);
    }
    track->elects_group = elects.group;
    track->elects_before_ms = elects.before_ms;
    track->from.count = 0;
    return elects.vacancy.size > 0
               ? election_term_parse(context, "vacancy", elects.vacancy, &track->elects_vacancy)
               : CONCLAVE_OK;
}

#define FIELD(name_, type_, member_, min_, max_)                                           \
    {                                                                                      \
        (name_), CODEC_##type_, false, offsetof(struct track_map, member_), (min_), (max_) \
    }

static enum conclave_code decode(struct reading *reading, const msgpack_object *map)
{
    static const struct codec_field fields[] = {
        FIELD("from", ARRAY, from, 0, 0),
        FIELD("managers", ARRAY, managers, 0, 0),
        FIELD("may", ARRAY, may, 0, LABELS_MAX),
        FIELD("repeal", ARRAY, repeal, 0, LABELS_MAX),
        FIELD("effects", ARRAY, effects, 1, 0),
        FIELD("recuse", BOOL, recuse, 0, 0),
        FIELD("max_open", U64, max_open, 1, LIMIT_MAX_OPEN),
        FIELD("min_weight", U64, min_weight, 1, LIMIT_WEIGHT),
        FIELD("elects", MAP, elects, 0, 0),
        FIELD("conditions", ARRAY, conditions, 1, LIMIT_TRACK_CONDITIONS),
        FIELD("title", ANY, other, 0, 0),
        FIELD("for", ANY, other, 0, 0),
        FIELD("admits", ANY, other, 0, 0),
        FIELD("categories", ANY, other, 0, 0),
        FIELD("steps", ANY, other, 0, 0),
    };
    TRY(check_id(reading->context, "tracks", reading->id));
    if (slice_is_text(reading->id, TRACK_DIRECT)) {
        return refuse(reading->context, REFUSAL_TRACK_DIRECT);
    }
    if (map->type != MSGPACK_OBJECT_MAP) {
        return refuse(reading->context, REFUSAL_FIELD_NOT_MAP, .field = reading->id);
    }
    return codec_decode_map(map, fields, COUNT_OF(fields), true, &reading->map,
                            &reading->context->error);
}

enum conclave_code file_track_read(struct machine_context *context, struct file *file,
                                   uint32_t index, struct buffer *effects, struct track *track)
{
    struct reading reading = {.context = context,
                              .file = file,
                              .id = file_name(file->tracks, index),
                              .map = {.max_open = DEFAULT_MAX_OPEN},
                              .track = track};
    const msgpack_object *map = &file->tracks->via.map.ptr[index].val;
    const msgpack_object *steps = NULL;
    *track = (struct track){.of_constitution = true};
    place_entry(&file->place, "tracks", reading.id);
    TRY(decode(&reading, map));
    TRY(track_parse_head(context, map, track, &steps));
    TRY(read_lists(&reading));
    TRY(check_effects(&reading));
    TRY(pack_effects(&reading, effects));
    if (reading.map.elects != NULL) {
        TRY(read_elects(&reading));
    }
    if (reading.map.conditions != NULL) {
        enter(&reading, "conditions");
        TRY(file_conditions_read(context, file, reading.map.conditions, CONDITION_OF_VOTE,
                                 track->conditions, &track->condition_count));
    }
    track->attaches = file_track_attaches(map, &track->move_to);
    track->min_weight = reading.map.min_weight;
    track->recuse = reading.map.recuse;
    track->max_open = (uint32_t)reading.map.max_open;
    track->amends = labels_have(&track->may, slice_of_text("rules"));
    return read_steps(&reading, steps);
}
