/* See roll_groups.h. */
#include "governance/poll/roll_groups.h"

#include <stdlib.h>

#include "common/base/memory.h"
#include "common/base/slice_order.h"
#include "governance/group/group.h"
#include "governance/poll/roll.h"
#include "governance/state/query.h"
#include "governance/state/set_reader.h"

#define GROUPS_MAX  LIMIT_CONSTITUTION_ITEMS
#define OTHERS_MAX  256u /* labels that are remembered not to be groups */
#define LABEL_SLOTS (4u * (GROUPS_MAX + OTHERS_MAX))

struct counted_group {
    struct slice name;
    struct roll_rights rights;
    uint64_t heads, weight;
};

struct label_slot {
    struct slice label; /* empty: the slot is free */
    uint16_t group;     /* index into `counted`, or PLACE_NONE */
};

struct roll_groups {
    struct kv_transaction *transaction;
    bool by_class; /* every label counts, as long as `counted` has space */
    uint32_t count, others;
    struct counted_group counted[GROUPS_MAX];
    struct label_slot slots[LABEL_SLOTS];
    struct set_reader *reader;
    enum conclave_code code; /* the first error of count_voter */
};

/* Returns the slot that has the label, or the free one where it belongs (FNV-1a, linear probing).
 */
static struct label_slot *slot_of(struct roll_groups *groups, struct slice label)
{
    uint32_t hash = 2166136261u;
    for (size_t i = 0; i < label.size; i++) {
        hash = (hash ^ label.data[i]) * 16777619u;
    }
    struct label_slot *slot = &groups->slots[hash % LABEL_SLOTS];
    while (slot->label.size > 0 && !slice_equal(slot->label, label)) {
        slot = &groups->slots[++hash % LABEL_SLOTS];
    }
    return slot;
}

static enum conclave_code find_group(void *context, struct slice label, uint16_t *group)
{
    struct roll_groups *groups = context;
    struct label_slot *slot = slot_of(groups, label);
    bool counts = groups->count < GROUPS_MAX;
    if (slot->label.size > 0) {
        *group = slot->group;
        return CONCLAVE_OK;
    }
    enum conclave_code code = counts && !groups->by_class
                                  ? group_exists(groups->transaction, label, &counts)
                                  : CONCLAVE_OK;
    *group = PLACE_NONE;
    TRY(code);
    if (counts) {
        *group = (uint16_t)groups->count++;
        groups->counted[*group].name = label;
        *slot = (struct label_slot){.label = label, .group = *group};
    } else if (groups->others < OTHERS_MAX) {
        groups->others++;
        *slot = (struct label_slot){.label = label, .group = PLACE_NONE};
    }
    return CONCLAVE_OK;
}

struct roll_groups *roll_groups_new(struct kv_transaction *transaction)
{
    struct roll_groups *groups = memory_allocate_zeroed(1, sizeof *groups);
    if (groups == NULL) {
        return NULL;
    }
    groups->transaction = transaction;
    groups->reader = set_reader_new(transaction, find_group, groups);
    if (groups->reader == NULL) {
        memory_free(groups);
        return NULL;
    }
    return groups;
}

void roll_groups_free(struct roll_groups *groups)
{
    set_reader_free(groups->reader);
    memory_free(groups);
}

static void add_rights(struct roll_rights *rights, const struct roll_rights *more)
{
    rights->elector = rights->elector || more->elector;
    rights->veto_mask |= more->veto_mask;
    rights->expert_mask |= more->expert_mask;
}

enum conclave_code roll_groups_grant(struct roll_groups *groups, struct slice name,
                                     const struct roll_rights *rights)
{
    uint16_t group;
    TRY(find_group(groups, name, &group));
    if (group != PLACE_NONE) {
        add_rights(&groups->counted[group].rights, rights);
    }
    return CONCLAVE_OK;
}

static bool set_has(const struct places *set, uint16_t group)
{
    for (uint32_t i = 0; i < set->count; i++) {
        if (set->items[i] == group) {
            return true;
        }
    }
    return false;
}

/* Counts a voter in the groups of `set`, except in those of `done`, which may be NULL. */
static void count_in(struct roll_groups *groups, const struct places *set,
                     const struct places *done, uint32_t weight)
{
    for (uint32_t i = 0; i < set->count; i++) {
        if (done == NULL || !set_has(done, set->items[i])) {
            groups->counted[set->items[i]].heads++;
            groups->counted[set->items[i]].weight += weight;
        }
    }
}

/* Reads the groups in a set of labels, and adds their rights. */
static enum conclave_code read_set(struct roll_groups *groups, uint32_t number, struct places *set,
                                   struct roll_rights *rights)
{
    enum conclave_code code = set_reader_read(groups->reader, number, set);
    for (uint32_t i = 0; i < set->count; i++) {
        add_rights(rights, &groups->counted[set->items[i]].rights);
    }
    return code;
}

enum conclave_code roll_groups_enrol(struct roll_groups *groups, const struct member_row *row,
                                     struct roll_rights *rights)
{
    struct places classes;
    struct places roles;
    TRY(read_set(groups, row->class_set, &classes, rights));
    TRY(read_set(groups, row->role_set, &roles, rights));
    if (rights->elector) {
        count_in(groups, &classes, NULL, row->weight);
        count_in(groups, &roles, &classes, row->weight);
    }
    return CONCLAVE_OK;
}

/* --- Answers --- */

static int compare_names(const void *first, const void *second)
{
    struct slice a = ((const struct counted_group *)first)->name;
    struct slice b = ((const struct counted_group *)second)->name;
    return slice_compare(a, b);
}

void roll_groups_pack(const struct roll_groups *groups, struct buffer *packed)
{
    struct counted_group sorted[GROUPS_MAX] = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < groups->count; i++) {
        if (groups->counted[i].heads > 0) {
            sorted[count++] = groups->counted[i];
        }
    }
    qsort(sorted, count, sizeof sorted[0], compare_names);
    codec_write_array(packed, count);
    for (uint32_t i = 0; i < count; i++) {
        struct codec_map map = codec_map_begin(packed);
        pair_string(packed, "group", sorted[i].name);
        pair_u64(packed, "heads", sorted[i].heads);
        pair_u64(packed, "weight", sorted[i].weight);
        codec_map_end(map);
    }
}

static void count_voter(void *context, const struct roll_voter *voter)
{
    struct roll_groups *groups = context;
    struct places classes;
    if (voter->elector && groups->code == CONCLAVE_OK) {
        groups->code = set_reader_read(groups->reader, voter->class_set, &classes);
        count_in(groups, &classes, NULL, voter->weight);
    }
}

static enum conclave_code write_by_class(struct kv_transaction *transaction, uint32_t roll,
                                         struct buffer *buffer)
{
    struct roll_groups *groups = roll_groups_new(transaction);
    if (groups == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    groups->by_class = true;
    enum conclave_code code = roll_visit_all(transaction, roll, count_voter, groups);
    code = code == CONCLAVE_OK ? groups->code : code;
    roll_groups_pack(groups, buffer);
    roll_groups_free(groups);
    return code;
}

enum conclave_code roll_groups_write(struct kv_transaction *transaction, const struct poll *poll,
                                     struct buffer *buffer)
{
    struct key key;
    struct slice packed;
    codec_write_text(buffer, "roll_groups");
    if (poll->constitution == 0) {
        return write_by_class(transaction, poll->roll, buffer);
    }
    key_of_u32(&key, KEY_ROLL_GROUPS, poll->roll);
    TRY(store_get_known(transaction, &key, &packed));
    codec_write_raw(buffer, packed);
    return CONCLAVE_OK;
}
