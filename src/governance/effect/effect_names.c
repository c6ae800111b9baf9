/* The members and groups that effects name. Only fields that hold ids or groups count. Otherwise an
 * author could escape a manager by giving the manager's id as a reason. */
#include "common/base/numbers.h"
#include "governance/effect/effect.h"
#include "governance/effect/effect_kind.h"
#include "governance/group/absence.h"
#include "governance/group/group.h"
#include "governance/state/query.h"

static const char *const MEMBER_FIELDS[] = {"members", "owner", "member"};
static const char *const GROUP_FIELDS[] = {"group", "classes",   "add_classes", "remove_classes",
                                           "roles", "add_roles", "remove_roles"};

/* Returns the values of a field: the items of a list, one value, or none. */
static msgpack_object_array values_of(const struct effect *effect, const char *field)
{
    const msgpack_object *value = query_map_value(effect->body, field);
    if (value != NULL && value->type == MSGPACK_OBJECT_ARRAY) {
        return value->via.array;
    }
    return (msgpack_object_array){.size = value != NULL, .ptr = (msgpack_object *)(uintptr_t)value};
}

static bool field_has(const struct effect *effect, const char *field, struct slice wanted)
{
    msgpack_object_array values = values_of(effect, field);
    for (uint32_t i = 0; i < values.size; i++) {
        struct slice text;
        if (codec_get_string(&values.ptr[i], &text) == CONCLAVE_OK && slice_equal(text, wanted)) {
            return true;
        }
    }
    return false;
}

uint32_t effect_count_members(const struct effect *effect)
{
    uint32_t count = (effect->kind->flags & EFFECT_ON_MEMBER) != 0;
    for (size_t i = 0; i < COUNT_OF(MEMBER_FIELDS); i++) {
        count += values_of(effect, MEMBER_FIELDS[i]).size;
    }
    return count;
}

static bool names_member(const struct effect *effect, struct slice id)
{
    bool named = (effect->kind->flags & EFFECT_ON_MEMBER) != 0 && field_has(effect, "id", id);
    for (size_t i = 0; !named && i < COUNT_OF(MEMBER_FIELDS); i++) {
        named = field_has(effect, MEMBER_FIELDS[i], id);
    }
    return named;
}

/* Adds those of `labels` to `named` that the effect names as a group. */
static void add_groups(const struct effect *effect, const struct labels *labels,
                       struct labels *named)
{
    for (uint32_t i = 0; i < labels->count; i++) {
        for (size_t j = 0; j < COUNT_OF(GROUP_FIELDS) && !labels_have(named, labels->items[i]);
             j++) {
            if (field_has(effect, GROUP_FIELDS[j], labels->items[i])) {
                named->items[named->count++] = labels->items[i];
            }
        }
    }
}

/* Sets `named` if the effect names a group in which the member is inactive. Without this
 * test, a manager could pause in a group and then reject the recall of that group. */
static enum conclave_code names_paused(struct kv_transaction *transaction,
                                       const struct effect *effect, const struct member *member,
                                       bool *named)
{
    enum conclave_code code = CONCLAVE_OK;
    for (size_t i = 0; i < COUNT_OF(GROUP_FIELDS); i++) {
        msgpack_object_array values = values_of(effect, GROUP_FIELDS[i]);
        for (uint32_t j = 0; code == CONCLAVE_OK && !*named && j < values.size; j++) {
            struct slice name;
            struct group group;
            struct absence absence = {0};
            code = codec_get_string(&values.ptr[j], &name) == CONCLAVE_OK
                       ? group_load(transaction, name, &group)
                       : CONCLAVE_NOT_FOUND;
            if (code == CONCLAVE_OK) {
                code = absence_load(transaction, &group, member->number, &absence);
            }
            code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
            *named = absence.inactive;
        }
    }
    return code;
}

enum conclave_code effects_name(struct kv_transaction *transaction, struct slice packed,
                                const struct member *member, uint64_t now_ms, bool *named)
{
    struct codec_tree tree;
    struct effect effect;
    struct labels classes = {0};
    struct labels roles = {0};
    *named = false;
    TRY(effects_parse(packed, &tree));
    const msgpack_object_array *effects = &tree.root.via.array;
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && !*named && i < effects->size &&
                         effect_read(&effects->ptr[i], &effect);
         i++) {
        *named = names_member(&effect, member->id);
        add_groups(&effect, &member->classes, &classes);
        add_groups(&effect, &member->roles, &roles);
        code = names_paused(transaction, &effect, member, named);
    }
    codec_tree_close(&tree);
    TRY(code);
    if (!*named) {
        TRY(groups_include(transaction, &classes, member, now_ms, named));
    }
    return *named ? CONCLAVE_OK : groups_include(transaction, &roles, member, now_ms, named);
}

static bool is_adverse_effect(const struct effect *effect)
{
    if (slice_is_text(effect->name, "member.update")) {
        bool only_activates = effect->body->via.map.size == 2 && /* `id` and `status` */
                              slice_is_text(effect_text(effect, "status"), "active");
        return !only_activates;
    }
    return slice_is_text(effect->name, "group.remove") ||
           slice_is_text(effect->name, "group.call-election") ||
           slice_is_text(effect->name, "member.revoke") ||
           slice_is_text(effect->name, "member.remove-key") ||
           slice_is_text(effect->name, "member.replace-keys");
}

enum conclave_code effects_are_adverse(struct slice packed, bool *is_adverse)
{
    struct codec_tree tree;
    struct effect effect;
    *is_adverse = false;
    TRY(effects_parse(packed, &tree));
    const msgpack_object_array *effects = &tree.root.via.array;
    for (uint32_t i = 0; i < effects->size && !*is_adverse; i++) {
        *is_adverse = effect_read(&effects->ptr[i], &effect) && is_adverse_effect(&effect);
    }
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}
