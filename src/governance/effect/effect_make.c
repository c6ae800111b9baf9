/* Checks the form of effects and whether a track allows them, and resolves the variables of fixed
 * effects. See effect.h. */
#include "common/codec/object.h"
#include "common/schema/schema.h"
#include "governance/effect/effect.h"
#include "governance/effect/effect_kind.h"
#include "governance/group/group.h"
#include "governance/state/body.h"
#include "governance/state/labels.h"
#include "governance/state/query.h"
#include "governance/state/constitution.h"

#define VARIABLE_AUTHOR slice_of_text("$author")
#define VARIABLE_MEMBER slice_of_text("$member")

/* Levels of maps and lists in the body of an effect. Answers have up to 8 levels around a body, and
 * must stay within LIMIT_NESTING. A constitution.apply has 6 levels around a fixed body. */
#define WRITTEN_DEPTH (LIMIT_NESTING - 8u)
#define FIXED_DEPTH   (WRITTEN_DEPTH - 6u)

/* --- Values --- */

/* Returns the number of items of a list, or of keys and values of a map. */
static uint32_t count_children(const msgpack_object *value)
{
    return value->type == MSGPACK_OBJECT_ARRAY ? value->via.array.size
           : value->type == MSGPACK_OBJECT_MAP ? 2 * value->via.map.size
                                               : 0;
}

static const msgpack_object *child(const msgpack_object *value, uint32_t i)
{
    if (value->type == MSGPACK_OBJECT_ARRAY) {
        return &value->via.array.ptr[i];
    }
    return i % 2 == 0 ? &value->via.map.ptr[i / 2].key : &value->via.map.ptr[i / 2].val;
}

/* Returns whether the value has at most `depth` levels, and no floats. */
static bool is_plain(const msgpack_object *value, uint32_t depth)
{
    if (value->type != MSGPACK_OBJECT_ARRAY && value->type != MSGPACK_OBJECT_MAP) {
        return value->type != MSGPACK_OBJECT_FLOAT32 && value->type != MSGPACK_OBJECT_FLOAT64;
    }
    bool plain = depth > 0;
    for (uint32_t i = 0; plain && i < count_children(value); i++) {
        plain = is_plain(child(value, i), depth - 1);
    }
    return plain;
}

bool effects_have_member(const msgpack_object *effects)
{
    bool found = codec_is_text(effects, VARIABLE_MEMBER);
    for (uint32_t i = 0; !found && i < count_children(effects); i++) {
        found = effects_have_member(child(effects, i));
    }
    return found;
}

struct variables {
    struct slice author, member;
};

/* Packs a plain value in its shortest form. Replaces the variables, unless `variables` is NULL. */
static void pack(struct buffer *packed, const msgpack_object *value,
                 const struct variables *variables)
{
    if (variables != NULL && codec_is_text(value, VARIABLE_AUTHOR)) {
        codec_write_string(packed, variables->author);
    } else if (variables != NULL && codec_is_text(value, VARIABLE_MEMBER)) {
        codec_write_string(packed, variables->member);
    } else if (value->type == MSGPACK_OBJECT_ARRAY) {
        codec_write_array(packed, value->via.array.size);
    } else if (value->type == MSGPACK_OBJECT_MAP) {
        codec_write_map(packed, value->via.map.size);
    } else {
        codec_write_object(packed, value);
    }
    for (uint32_t i = 0; i < count_children(value); i++) {
        pack(packed, child(value, i), variables);
    }
}

/* Returns whether `value` is `fixed` with its variables replaced. */
static bool matches(const msgpack_object *fixed, const msgpack_object *value,
                    const struct variables *variables)
{
    if (codec_is_text(fixed, VARIABLE_AUTHOR)) {
        return codec_is_text(value, variables->author);
    }
    if (codec_is_text(fixed, VARIABLE_MEMBER)) {
        return variables->member.size > 0 && codec_is_text(value, variables->member);
    }
    if (count_children(fixed) == 0) {
        return msgpack_object_equal(*fixed, *value);
    }
    bool same = fixed->type == value->type && count_children(fixed) == count_children(value);
    for (uint32_t i = 0; same && i < count_children(fixed); i++) {
        same = matches(child(fixed, i), child(value, i), variables);
    }
    return same;
}

/* --- The form of a list of effects --- */

static enum conclave_code check_effect(struct machine_context *context, const msgpack_object *map,
                                       uint32_t place, bool fixed, struct effect *effect)
{
    if (!effect_read(map, effect)) {
        return refuse(context, REFUSAL_EFFECT_FORM, .position = place + 1);
    }
    if (!effect_kind_exists(context->head.state_version, effect->kind)) {
        return refuse(context, REFUSAL_EFFECT_KIND, .kind = effect->name);
    }
    if ((effect->kind->flags & (fixed ? EFFECT_ONLY_WRITTEN : EFFECT_ONLY_FIXED)) != 0) {
        return refuse(context, fixed ? REFUSAL_EFFECT_NEVER_FIXED : REFUSAL_EFFECT_ONLY_FIXED,
                      .kind = effect->name);
    }
    uint32_t depth = fixed ? FIXED_DEPTH : WRITTEN_DEPTH;
    if (!is_plain(effect->body, depth)) {
        return refuse(context, REFUSAL_EFFECT_VALUES, .position = place + 1, .limit = depth);
    }
    /* The leader must know of this change before it is applied (node/consensus/signature). */
    if (slice_is_text(effect->name, "cluster.set") &&
        query_map_value(effect->body, "ballot_checks") != NULL) {
        return refuse(context, REFUSAL_EFFECT_FIELD, .kind = effect->name,
                      .field = slice_of_text("ballot_checks"));
    }
    return body_check_numbers(context, effect->body);
}

/* Returns whether one of the first `count` effects has this kind. */
static bool has_kind(const struct effect *effects, uint32_t count, const struct effect_kind *kind)
{
    for (uint32_t i = 0; i < count; i++) {
        if (effects[i].kind == kind) {
            return true;
        }
    }
    return false;
}

/* Reads a list of effects, and refuses it if it is malformed or beyond the limits. Sets `count` to
 * the number of effects that passed, which after a refusal is the index of the refused one. */
static enum conclave_code read_list(struct machine_context *context, const msgpack_object *list,
                                    bool fixed, struct effect effects[LIMIT_EFFECTS],
                                    uint32_t *count)
{
    uint32_t members = 0;
    *count = 0;
    if (list->type != MSGPACK_OBJECT_ARRAY) {
        return refuse(context, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text("effects"));
    }
    if (list->via.array.size > LIMIT_EFFECTS) {
        return refuse(context, REFUSAL_EFFECTS_TOO_MANY, .got = list->via.array.size,
                      .limit = LIMIT_EFFECTS);
    }
    struct room_rules room = {0};
    if (!fixed) {
        TRY(constitution_load_room(context->transaction, &room));
    }
    for (; *count < list->via.array.size; (*count)++) {
        struct effect *effect = &effects[*count];
        TRY(check_effect(context, &list->via.array.ptr[*count], *count, fixed, effect));
        bool is_single = (effect->kind->flags & EFFECT_HEAVY) != 0 ||
                         (room.special_ms > 0 && slice_is_text(effect->name, "meeting.call"));
        if (is_single && has_kind(effects, *count, effect->kind)) {
            return refuse(context, REFUSAL_EFFECT_TWICE, .kind = effect->name);
        }
        members += effect_count_members(effect);
        if (members > LIMIT_NAMED_MEMBERS) {
            return refuse(context, REFUSAL_EFFECTS_NAME_TOO_MANY, .limit = LIMIT_NAMED_MEMBERS);
        }
    }
    return CONCLAVE_OK;
}

/* --- Fixed effects --- */

static enum conclave_code check_group(struct machine_context *context, const struct effect *effect,
                                      struct slice group)
{
    bool exists = false;
    TRY(group_exists(context->transaction, group, &exists));
    return !exists
               ? refuse(context, REFUSAL_EFFECT_GROUP_UNKNOWN, .kind = effect->name, .group = group)
               : CONCLAVE_OK;
}

static enum conclave_code check_word(struct machine_context *context,
                                     const struct schema_field *field, struct slice text)
{
    struct slice word;
    for (const char *list = field->help; schema_next_word(&list, &word);) {
        if (slice_equal(word, text)) {
            return CONCLAVE_OK;
        }
    }
    return refuse(context, REFUSAL_EFFECT_WORD, .field = slice_of_text(field->name), .value = text);
}

static enum conclave_code check_id_or_variable(struct machine_context *context,
                                               const struct schema_field *field, struct slice text)
{
    return slice_equal(text, VARIABLE_AUTHOR) || slice_equal(text, VARIABLE_MEMBER)
               ? CONCLAVE_OK
               : check_id(context, field->name, text);
}

/* Checks a list of classes or roles. A label that is removed need not be a group, because members
 * can have labels from before the constitution. */
static enum conclave_code check_labels(struct machine_context *context, const struct effect *effect,
                                       const struct schema_field *field, const msgpack_object *list)
{
    struct labels labels;
    bool removes = strncmp(field->name, "remove_", strlen("remove_")) == 0;
    TRY(labels_parse(context, field->name, list, LABELS_MAX, &labels));
    for (uint32_t i = 0; !removes && i < labels.count; i++) {
        TRY(check_group(context, effect, labels.items[i]));
    }
    return CONCLAVE_OK;
}

/* Checks `members` or `agenda`, the only other lists that fixed effects have. */
static enum conclave_code check_list(struct machine_context *context,
                                     const struct schema_field *field, const msgpack_object *list)
{
    const struct slice name = slice_of_text(field->name);
    uint32_t count = list->via.array.size;
    if (count < field->min) {
        return refuse(context, REFUSAL_FIELD_FEW, .field = name, .got = count, .least = field->min);
    }
    if (count > field->max) {
        return refuse(context, REFUSAL_FIELD_MANY, .field = name, .got = count,
                      .limit = field->max);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct slice text;
        if (codec_get_string(&list->via.array.ptr[i], &text) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NOT_TEXTS, .field = name);
        }
        TRY(slice_is_text(name, "members")
                ? check_id_or_variable(context, field, text)
                : check_text(context, field->name, text, 1, LIMIT_TITLE_BYTES));
    }
    return CONCLAVE_OK;
}

/* Checks the form of a value that body_decode leaves to the handler. */
static enum conclave_code check_value(struct machine_context *context, const struct effect *effect,
                                      const struct schema_field *field, const msgpack_object *value,
                                      effects_zone_check *check_zone)
{
    switch (field->type) {
    case SCHEMA_WORD:
        return check_word(context, field, effect_text(effect, field->name));
    case SCHEMA_ID:
        return check_id_or_variable(context, field, effect_text(effect, field->name));
    case SCHEMA_LABELS:
        return check_labels(context, effect, field, value);
    case SCHEMA_LIST:
        return check_list(context, field, value);
    case SCHEMA_MAP: /* `zone` is the only one */
        return check_zone(context, value);
    default:
        return CONCLAVE_OK;
    }
}

/* Refuses a fixed effect whose fields do not fit its command, or whose groups do not exist. The
 * handler cannot do this, because it first runs when a proposal is submitted. */
static enum conclave_code check_fields(struct machine_context *context, const struct effect *effect,
                                       effects_zone_check *check_zone)
{
    struct slice body[SCHEMA_FIELDS_MAX] = {0}; /* no field of a body is larger than a slice */
    const struct envelope envelope = {.kind = effect->name, .body = effect->body};
    const struct command command = {.envelope = &envelope,
                                    .schema = schema_find_command(effect->name)};
    struct slice group = effect_text(effect, "group");
    enum conclave_code code = body_decode(context, &command, body);
    for (const struct schema_field *field = command.schema->fields();
         code == CONCLAVE_OK && field->name != NULL; field++) {
        const msgpack_object *value = query_map_value(effect->body, field->name);
        code = value == NULL ? CONCLAVE_OK : check_value(context, effect, field, value, check_zone);
    }
    return code == CONCLAVE_OK && group.size > 0 ? check_group(context, effect, group) : code;
}

/* Refuses a malformed option.add, proposal.amend or proposal.move. `count` is the number of the
 * track's effects. */
static enum conclave_code check_attaching(struct machine_context *context,
                                          const struct effect *effect, uint32_t count)
{
    uint32_t fields = effect->body->via.map.size;
    const char *form = "{}";
    bool fits = fields == 0;
    if (slice_is_text(effect->name, "option.add")) {
        struct slice member = effect_text(effect, "member");
        form = "{}, {member: $member} or {member: $author}";
        fits = fits || (fields == 1 && (slice_equal(member, VARIABLE_MEMBER) ||
                                        slice_equal(member, VARIABLE_AUTHOR)));
    } else if (slice_is_text(effect->name, "proposal.move")) {
        form = "{to: STEP}, {to: postpone} or {to: reject}";
        fits = fields == 1 && envelope_id_valid(effect_text(effect, "to"));
    }
    return fits && count == 1 ? CONCLAVE_OK
                              : refuse(context, REFUSAL_ATTACHED_EFFECT_FORM, .kind = effect->name,
                                       .value = slice_of_text(form));
}

/* Refuses a text that looks like a variable, but is none. */
static enum conclave_code check_variables(struct machine_context *context,
                                          const msgpack_object *value)
{
    struct slice text;
    if (codec_get_string(value, &text) == CONCLAVE_OK && text.size > 1 && text.data[0] == '$' &&
        envelope_id_valid(slice_of(text.data + 1, text.size - 1)) &&
        !codec_is_text(value, VARIABLE_AUTHOR) && !codec_is_text(value, VARIABLE_MEMBER)) {
        return refuse(context, REFUSAL_EFFECT_VARIABLE, .value = text);
    }
    for (uint32_t i = 0; i < count_children(value); i++) {
        TRY(check_variables(context, child(value, i)));
    }
    return CONCLAVE_OK;
}

enum conclave_code effects_check_fixed(struct machine_context *context, const msgpack_object *list,
                                       effects_zone_check *check_zone, uint32_t *refused)
{
    struct effect effects[LIMIT_EFFECTS];
    TRY(read_list(context, list, true, effects, refused));
    uint32_t count = *refused;
    for (uint32_t i = 0; i < count; i++) {
        *refused = i;
        TRY(check_variables(context, effects[i].body));
        TRY((effects[i].kind->flags & EFFECT_ATTACHES) != 0
                ? check_attaching(context, &effects[i], count)
                : check_fields(context, &effects[i], check_zone));
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_member(struct machine_context *context, struct slice track_id,
                                       bool needed, struct slice member)
{
    if (needed != (member.size > 0)) {
        return refuse(context,
                      needed ? REFUSAL_EFFECT_MEMBER_MISSING : REFUSAL_EFFECT_MEMBER_UNUSED,
                      .track = track_id);
    }
    return needed ? member_check_named(context, member) : CONCLAVE_OK;
}

/* --- The effects of a revision --- */

static enum conclave_code check_written(struct machine_context *context, struct slice track_id,
                                        const struct track *track, const msgpack_object *list)
{
    struct effect effects[LIMIT_EFFECTS];
    uint32_t count;
    TRY(read_list(context, list, false, effects, &count));
    for (uint32_t i = 0; i < count; i++) {
        if (!effect_within(&effects[i], &track->may)) {
            return refuse(context, REFUSAL_EFFECT_NOT_ALLOWED, .kind = effects[i].name,
                          .track = track_id);
        }
    }
    return CONCLAVE_OK;
}

/* Returns whether the author is named as `member` on a track for self-nominations. The field is
 * optional there, and is allowed so that clients can nominate in the same way on every track. */
static bool names_self(const msgpack_object *fixed, struct slice author, struct slice member)
{
    struct effect first;
    return fixed->via.array.size == 1 && effect_read(&fixed->via.array.ptr[0], &first) &&
           slice_is_text(first.name, "option.add") && effect_text(&first, "member").size > 0 &&
           slice_equal(member, author);
}

enum conclave_code effects_make(struct machine_context *context, struct slice track_id,
                                const struct track *track, struct slice author, struct slice member,
                                const msgpack_object *written, struct buffer *packed)
{
    struct codec_tree fixed;
    size_t start = packed->size;
    if (written != NULL && written->type == MSGPACK_OBJECT_ARRAY && written->via.array.size == 0) {
        written = NULL;
    }
    if (written != NULL && track->may.count == 0) {
        return refuse(context,
                      track->effects.size > 0 ? REFUSAL_EFFECTS_FIXED : REFUSAL_EFFECTS_NONE,
                      .track = track_id);
    }
    TRY(effects_parse(track->effects, &fixed));
    enum conclave_code code = check_member(
        context, track_id,
        effects_have_member(&fixed.root) || names_self(&fixed.root, author, member), member);
    if (code == CONCLAVE_OK && written != NULL) {
        code = check_written(context, track_id, track, written);
        if (code == CONCLAVE_OK) {
            pack(packed, written, NULL);
        }
    } else if (code == CONCLAVE_OK && fixed.root.via.array.size > 0) {
        pack(packed, &fixed.root, &(struct variables){.author = author, .member = member});
    }
    codec_tree_close(&fixed);
    TRY(code);
    if (packed->status == CONCLAVE_NO_MEMORY) {
        return CONCLAVE_NO_MEMORY;
    }
    return packed->status != CONCLAVE_OK || packed->size - start > LIMIT_COMMAND_BYTES
               ? refuse(context, REFUSAL_EFFECTS_TOO_LARGE, .limit = LIMIT_COMMAND_BYTES)
               : CONCLAVE_OK;
}

enum conclave_code effects_allowed(struct machine_context *context, struct slice track_id,
                                   const struct track *track, struct slice author,
                                   struct slice member, struct slice packed)
{
    struct codec_tree effects;
    struct codec_tree fixed;
    TRY(effects_parse(packed, &effects));
    enum conclave_code code = CONCLAVE_OK;
    if (track->may.count > 0) {
        code = check_written(context, track_id, track, &effects.root);
    } else if (packed.size > 0 && (code = effects_parse(track->effects, &fixed)) == CONCLAVE_OK) {
        if (!matches(&fixed.root, &effects.root,
                     &(struct variables){.author = author, .member = member})) {
            code = refuse(context, REFUSAL_EFFECTS_CHANGED, .track = track_id);
        }
        codec_tree_close(&fixed);
    }
    codec_tree_close(&effects);
    return code;
}
