/* See assembly.h. */
#include "client/constitution/assembly.h"

#include <stdlib.h>
#include <string.h>

#include "client/words/words.h"

#define NAMES_SHOWN 6u

static size_t words_of(const struct assembly *assembly)
{
    return assembly->count / ASSEMBLY_WORD_BITS + 1u;
}

/* Returns the number of a group from 1, or 0 if the file lacks it. */
static uint32_t group_number(const struct assembly *assembly, const char *name)
{
    return (uint32_t)json_integer_value(json_object_get(assembly->group_numbers, name));
}

static bool is_new_group(const struct assembly *assembly, const char *name)
{
    return answer_field(answer_at(assembly->before, "groups"), name).json == NULL;
}

/* --- Building --- */

static void add_initial(struct assembly *assembly, struct answer group, uint32_t number)
{
    answer_foreach (holder, group, "initial") {
        const char *id = answer_text(holder, json_is_object(holder.json) ? "id" : "");
        if (json_object_get(assembly->initial, id) == NULL) {
            (void)json_object_set_new(assembly->initial, id, json_array());
        }
        if (json_array_append_new(json_object_get(assembly->initial, id), json_integer(number))) {
            scope_fail(assembly->scope);
        }
    }
}

void assembly_begin(struct assembly *assembly, struct answer before, struct answer file)
{
    struct scope *scope = file.scope;
    *assembly = (struct assembly){
        .scope = scope,
        .before = before,
        .file = file,
        .group_numbers = scope_json(scope, json_object()),
        .initial = scope_json(scope, json_object()),
        .labels = scope_json(scope, json_object()),
        .records = scope_buffer(scope, (size_t)LIMIT_MEMBERS * sizeof(struct assembly_member))};
    uint32_t number = 0;
    const char *name;
    json_t *group;
    json_object_foreach(answer_at(file, "groups").json, name, group)
    {
        if (++number > LIMIT_CONSTITUTION_ITEMS) {
            break; /* the node refuses such a file */
        }
        if (json_object_set_new(assembly->group_numbers, name, json_integer(number)) != 0) {
            scope_fail(scope);
        }
        if (is_new_group(assembly, name)) {
            add_initial(assembly, answer_borrow(scope, group), number);
        }
    }
}

/* A label makes its member a holder, unless an amendment creates the group. */
static void add_labels(struct assembly *assembly, struct answer labels,
                       struct assembly_member *member)
{
    answer_foreach (item, labels, "") {
        const char *label = answer_text(item, "");
        uint32_t number = group_number(assembly, label);
        json_t *count = json_object_get(assembly->labels, label);
        if (json_integer_set(count, json_integer_value(count) + 1) != 0) {
            (void)json_object_set_new(assembly->labels, label, json_integer(1));
        }
        if (number > 0 && (assembly->before.json == NULL || !is_new_group(assembly, label))) {
            assembly_put(member->groups, number - 1);
        }
    }
}

void assembly_add(struct assembly *assembly, struct answer member)
{
    if (!answer_is(member, "status", "active") || assembly->records == NULL) {
        return;
    }
    struct assembly_member record = {
        .id = scope_copy(assembly->scope, slice_of_text(answer_text(member, "id"))),
        .weight = answer_u64(member, "weight"),
        .is_chair = answer_contains(member, "roles", "chair")};
    size_t i;
    json_t *number;
    add_labels(assembly, answer_at(member, "classes"), &record);
    add_labels(assembly, answer_at(member, "roles"), &record);
    json_array_foreach(json_object_get(assembly->initial, record.id), i, number)
    {
        assembly_put(record.groups, (uint32_t)json_integer_value(number) - 1);
    }
    buffer_append(assembly->records, &record, sizeof record);
}

static int compare_members(const void *left, const void *right)
{
    const struct assembly_member *a = left;
    const struct assembly_member *b = right;
    return a->weight != b->weight ? (a->weight < b->weight) - (a->weight > b->weight)
                                  : strcmp(a->id, b->id);
}

bool assembly_finish(struct assembly *assembly)
{
    if (assembly->records == NULL || assembly->records->status != CONCLAVE_OK) {
        scope_fail(assembly->scope);
        return false;
    }
    struct assembly_member *members = (struct assembly_member *)(void *)assembly->records->data;
    assembly->members = members;
    assembly->count = (uint32_t)(assembly->records->size / sizeof *members);
    if (assembly->count > 0) {
        qsort(members, assembly->count, sizeof *members, compare_members);
    }
    for (size_t i = 0; i < json_object_size(assembly->group_numbers); i++) {
        assembly->holders[i] = assembly_nobody(assembly, assembly->scope);
    }
    for (uint32_t rank = 0; rank < assembly->count; rank++) {
        for (uint32_t word = 0; word < LIMIT_CONSTITUTION_ITEMS / ASSEMBLY_WORD_BITS; word++) {
            for (uint64_t bits = members[rank].groups[word]; bits != 0; bits &= bits - 1) {
                uint32_t group = word * ASSEMBLY_WORD_BITS + (uint32_t)__builtin_ctzll(bits);
                assembly_put(assembly->holders[group], rank);
                assembly->holder_counts[group]++;
            }
        }
    }
    return !assembly->scope->failed;
}

/* --- Groups --- */

const uint64_t *assembly_holders(const struct assembly *assembly, const char *group)
{
    uint32_t number = group_number(assembly, group);
    return number == 0 ? NULL : assembly->holders[number - 1];
}

uint32_t assembly_holder_count(const struct assembly *assembly, const char *group)
{
    uint32_t number = group_number(assembly, group);
    return number == 0 ? 0 : assembly->holder_counts[number - 1];
}

bool assembly_can_vote(const struct assembly *assembly, const char *group)
{
    uint64_t seats = answer_u64(answer_field(answer_at(assembly->file, "groups"), group), "seats");
    return 2u * (uint64_t)assembly_holder_count(assembly, group) > seats;
}

/* --- Sets --- */

uint64_t *assembly_nobody(const struct assembly *assembly, struct scope *scope)
{
    return scope_allocate(scope, words_of(assembly), sizeof(uint64_t));
}

static void add_group(const struct assembly *assembly, uint64_t *set, const char *name,
                      enum assembly_use use)
{
    const uint64_t *holders = assembly_holders(assembly, name);
    size_t last = words_of(assembly) - 1;
    if (set != NULL && strcmp(name, "members") == 0) {
        memset(set, 0xff, last * sizeof *set);
        set[last] = (UINT64_C(1) << assembly->count % ASSEMBLY_WORD_BITS) - 1;
    } else if (set != NULL && holders != NULL &&
               (use == ASSEMBLY_ACTING || assembly_can_vote(assembly, name))) {
        for (size_t i = 0; i <= last; i++) {
            set[i] |= holders[i];
        }
    }
}

uint64_t *assembly_group(const struct assembly *assembly, struct scope *scope, const char *name,
                         enum assembly_use use)
{
    uint64_t *set = assembly_nobody(assembly, scope);
    add_group(assembly, set, name, use);
    return set;
}

uint64_t *assembly_groups(const struct assembly *assembly, struct answer names,
                          enum assembly_use use)
{
    uint64_t *set = assembly_group(assembly, names.scope, answer_text(names, ""), use);
    answer_foreach (name, names, "") {
        add_group(assembly, set, answer_text(name, ""), use);
    }
    return set;
}

uint32_t assembly_count(const struct assembly *assembly, const uint64_t *set)
{
    uint32_t count = 0;
    for (size_t i = 0; set != NULL && i < words_of(assembly); i++) {
        count += (uint32_t)__builtin_popcountll(set[i]);
    }
    return count;
}

void assembly_remove(const struct assembly *assembly, uint64_t *set, const uint64_t *others)
{
    for (size_t i = 0; set != NULL && others != NULL && i < words_of(assembly); i++) {
        set[i] &= ~others[i];
    }
}

const char *assembly_names(const struct assembly *assembly, const uint64_t *set)
{
    struct answer names = words_list(assembly->scope);
    uint32_t count = assembly_count(assembly, set);
    uint32_t shown = count > NAMES_SHOWN ? NAMES_SHOWN / 2 : count;
    for (uint32_t rank = 0, found = 0; found < shown; rank++) {
        if (assembly_has(set, rank)) {
            words_add(names, assembly->members[rank].id);
            found++;
        }
    }
    if (shown < count) {
        words_add(names, words_count(assembly->scope, "plan.others", count - shown));
    }
    return words_and(names);
}

uint32_t assembly_partition(const struct assembly *assembly, const uint64_t *const *sets,
                            size_t set_count, uint32_t most, uint32_t *numbers)
{
    struct scope scope = {.parent = assembly->scope};
    uint32_t count = 1;
    memset(numbers, 0, assembly->count * sizeof *numbers);
    for (size_t i = 0; i < set_count && count > 0; i++) {
        uint32_t size = assembly_count(assembly, sets[i]);
        if (size == 0 || size == assembly->count) {
            continue;
        }
        /* For each old number and side of the set: the new number, plus 1. */
        uint32_t *next = scope_allocate(&scope, 2u * (size_t)count, sizeof *next);
        count = 0;
        for (uint32_t rank = 0; rank < assembly->count && next != NULL; rank++) {
            uint32_t *slot = &next[2u * numbers[rank] + assembly_has(sets[i], rank)];
            *slot = *slot == 0 ? ++count : *slot;
            numbers[rank] = *slot - 1;
        }
        count = count > most ? 0 : count;
        scope_clear(&scope);
    }
    return count;
}
