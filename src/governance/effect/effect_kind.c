/* See effect_kind.h. */
#include "governance/effect/effect_kind.h"

#include "common/base/state_version.h"
#include "governance/effect/effect.h"
#include "governance/group/power.h"
#include "governance/state/query.h"

#define BY(power_) (1u << POWER_##power_)

/* Members' own acts, such as ballots and new keys, are missing on purpose. So are the commands that
 * the leader must approve, or whose signature is kept: cluster.upgrade, cluster.time,
 * cluster.set-aside and cluster.signers. */
static const struct effect_kind KINDS[] = {
    {"cluster.archive", cluster_apply_archive, BY(NODES), 0},
    {"cluster.set", cluster_apply_set, BY(NODES), 0},
    {"comment.hide", comment_apply_hide, BY(MODERATE), EFFECT_SHOWS_TEXT},
    {"comment.unhide", comment_apply_unhide, BY(MODERATE), EFFECT_SHOWS_TEXT},
    {"constitution.apply", constitution_apply, BY(RULES),
     EFFECT_ONLY_WRITTEN | EFFECT_HEAVY | EFFECT_OWN_NOTICE},
    {"group.add", group_apply_add, BY(GROUP), 0},
    {"group.call-election", group_apply_call, 0, EFFECT_SINCE_6},
    {"group.elect", group_apply_elect, 0, EFFECT_ONLY_FIXED},
    {"group.remove", group_apply_remove, BY(GROUP), 0},
    {"meeting.call", meeting_apply_call, BY(MEETINGS), 0},
    {"meeting.cancel", meeting_apply_cancel, BY(MEETINGS), 0},
    {"meeting.set-occurrence", meeting_apply_set_occurrence, BY(MEETINGS), 0},
    {"meeting.update", meeting_apply_update, BY(MEETINGS), 0},
    {"member.admit", member_apply_admit, BY(MEMBERSHIP) | BY(REGISTER), EFFECT_ON_MEMBER},
    {"member.affiliate", member_apply_affiliate, BY(MEMBERSHIP), EFFECT_ON_MEMBER},
    {"member.remove-key", member_apply_remove_key, BY(MEMBERSHIP), EFFECT_ON_MEMBER},
    {"member.replace-keys", member_apply_replace_keys, BY(RECOVER),
     EFFECT_ONLY_WRITTEN | EFFECT_ON_MEMBER},
    {"member.revoke", member_apply_revoke, BY(MEMBERSHIP), EFFECT_ON_MEMBER},
    {"member.update", member_apply_update, BY(MEMBERSHIP) | BY(REGISTER) | BY(GROUP),
     EFFECT_ON_MEMBER},
    {"node.add", node_apply_add, BY(NODES), 0},
    {"node.lead", node_apply_lead, BY(NODES), 0},
    {"node.remove", node_apply_remove, BY(NODES), 0},
    {"node.update", node_apply_update, BY(NODES), 0},
    {"option.add", NULL, 0, EFFECT_ONLY_FIXED | EFFECT_ATTACHES},
    {"poll.cancel", poll_apply_cancel, BY(POLLS), EFFECT_ONLY_WRITTEN},
    {"poll.close", poll_apply_close, BY(POLLS), EFFECT_ONLY_WRITTEN | EFFECT_HEAVY},
    {"poll.open", poll_apply_open, BY(POLLS), EFFECT_ONLY_WRITTEN | EFFECT_HEAVY},
    {"proposal.amend", NULL, 0, EFFECT_ONLY_FIXED | EFFECT_ATTACHES},
    {"proposal.move", NULL, 0, EFFECT_ONLY_FIXED | EFFECT_ATTACHES},
    {"task.update", task_apply_update, BY(MODERATE), EFFECT_SHOWS_TEXT},
    {"text.restore", text_apply_restore, BY(MODERATE), EFFECT_ONLY_WRITTEN},
    {"text.withhold", text_apply_withhold, BY(MODERATE), EFFECT_ONLY_WRITTEN},
};

const struct effect_kind *effect_kind_find(struct slice name)
{
    for (size_t i = 0; i < sizeof KINDS / sizeof KINDS[0]; i++) {
        if (slice_is_text(name, KINDS[i].name)) {
            return &KINDS[i];
        }
    }
    return NULL;
}

bool effect_kind_exists(uint32_t state_version, const struct effect_kind *kind)
{
    return kind != NULL &&
           ((kind->flags & EFFECT_SINCE_6) == 0 || state_version >= STATE_VERSION_6);
}

bool effect_may_be_written(uint32_t state_version, struct slice name)
{
    const struct effect_kind *kind = effect_kind_find(name);
    return effect_kind_exists(state_version, kind) && (kind->flags & EFFECT_ONLY_FIXED) == 0;
}

bool effect_read(const msgpack_object *map, struct effect *effect)
{
    if (map->type != MSGPACK_OBJECT_MAP || map->via.map.size != 1 ||
        codec_get_string(&map->via.map.ptr[0].key, &effect->name) != CONCLAVE_OK) {
        return false;
    }
    effect->kind = effect_kind_find(effect->name);
    effect->body = &map->via.map.ptr[0].val;
    return effect->body->type == MSGPACK_OBJECT_MAP;
}

struct slice effect_text(const struct effect *effect, const char *field)
{
    struct slice text;
    const msgpack_object *value = query_map_value(effect->body, field);
    return value != NULL && codec_get_string(value, &text) == CONCLAVE_OK ? text : slice_of("", 0);
}

static bool power_covers(const struct effect *effect, struct slice name)
{
    enum power power;
    struct slice group;
    if (!power_parse(name, &power, &group)) {
        return false;
    }
    if (effect->kind->powers == BY(GROUP) && power == POWER_GROUP) {
        return slice_equal(group, effect_text(effect, "group"));
    }
    return power == POWER_RULES || (effect->kind->powers & (1u << power)) != 0;
}

bool effect_within(const struct effect *effect, const struct labels *may)
{
    bool within = labels_have(may, effect->name);
    for (uint32_t i = 0; !within && i < may->count; i++) {
        within = power_covers(effect, may->items[i]);
    }
    return within;
}

enum conclave_code effects_parse(struct slice packed, struct codec_tree *tree)
{
    *tree = (struct codec_tree){.root.type = MSGPACK_OBJECT_ARRAY};
    enum conclave_code code = packed.size == 0 ? CONCLAVE_OK : codec_parse(tree, packed);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NO_MEMORY ? code : CONCLAVE_CORRUPT;
    }
    bool valid = tree->root.type == MSGPACK_OBJECT_ARRAY;
    for (uint32_t i = 0; valid && i < tree->root.via.array.size; i++) {
        struct effect effect;
        valid = effect_read(&tree->root.via.array.ptr[i], &effect) && effect.kind != NULL;
    }
    if (!valid) {
        codec_tree_close(tree);
    }
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}
