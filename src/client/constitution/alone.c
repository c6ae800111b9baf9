/* Says what members can do alone: use a power, reject a proposal, or pass one. Members who can do
 * the same share a sentence. If there are too many such classes, each set of holders gets one. */
#include <string.h>

#include "client/constitution/planning.h"
#include "client/words/group.h"

#define CLASSES_MAX 20u

enum ability_kind {
    ABILITY_PASS,   /* `name` is the label of a route */
    ABILITY_POWER,  /* `name` is a power */
    ABILITY_GROUP,  /* `name` is the G of group:G */
    ABILITY_MANAGE, /* `name` is a track */
    ABILITY_KINDS
};

struct ability {
    enum ability_kind kind;
    const char *name;
    bool is_common; /* every member has it */
    bool is_chosen; /* for the sentence that is being made */
};

struct abilities {
    const struct planning *planning;
    struct ability *items;
    const uint64_t **sets; /* the members who have each item */
    size_t count;
};

static void add_ability(struct abilities *abilities, enum ability_kind kind, const char *name,
                        const uint64_t *set)
{
    const struct census *census = &abilities->planning->census;
    uint32_t count = census_count(census, set);
    if (count > 0) {
        abilities->items[abilities->count] = (struct ability){
            .kind = kind, .name = name, .is_common = count == census->count && count > 1};
        abilities->sets[abilities->count++] = set;
    }
}

static void find_abilities(struct abilities *abilities)
{
    const struct planning *planning = abilities->planning;
    const struct census *census = &planning->census;
    answer_foreach_field (power, groups, census->file, "powers") {
        if (powers_officers(planning, power) > 1) {
            continue;
        }
        bool is_group = strncmp(power, "group:", strlen("group:")) == 0;
        add_ability(abilities, is_group ? ABILITY_GROUP : ABILITY_POWER,
                    is_group ? power + strlen("group:") : power, powers_holders(planning, power));
    }
    for (size_t i = 0; i < planning->route_count; i++) {
        const struct route *route = &planning->routes[i];
        add_ability(abilities, ABILITY_PASS, route->label, route->alone);
        if (route->is_easiest) {
            add_ability(
                abilities, ABILITY_MANAGE, route->name,
                census_groups(census, answer_at(route->question.track, "managers"), CENSUS_ACTING));
        }
    }
}

/* Returns the chosen abilities as one text. */
static const char *chosen_text(const struct abilities *abilities)
{
    static const char *const ids[ABILITY_KINDS] = {[ABILITY_PASS] = "plan.alone.pass",
                                                   [ABILITY_GROUP] = "plan.alone.group",
                                                   [ABILITY_MANAGE] = "plan.alone.manage"};
    struct scope *scope = abilities->planning->scope;
    struct answer deeds = words_list(scope);
    for (enum ability_kind kind = 0; kind < ABILITY_KINDS; kind++) {
        struct answer names = words_list(scope);
        for (size_t i = 0; i < abilities->count; i++) {
            const struct ability *ability = &abilities->items[i];
            if (ability->is_chosen && ability->kind == kind) {
                words_add(kind == ABILITY_POWER ? deeds : names,
                          kind == ABILITY_POWER ? words_power(scope, ability->name)
                                                : ability->name);
            }
        }
        if (answer_count(names, "") > 0) {
            words_add(deeds, words_say(scope, ids[kind], "names", words_and(names)));
        }
    }
    return words_list_join(deeds, "; ");
}

static void say_chosen(const struct abilities *abilities, struct answer sentences,
                       const uint64_t *set)
{
    const struct census *census = &abilities->planning->census;
    const char *deeds = chosen_text(abilities);
    if (deeds[0] != '\0') {
        words_add(sentences, words_count(sentences.scope, "plan.alone", census_count(census, set),
                                         "names", census_names(census, set), "deeds", deeds));
    }
}

static void say_by_class(struct abilities *abilities, struct answer sentences,
                         const uint32_t *classes, uint32_t class_count)
{
    const struct census *census = &abilities->planning->census;
    for (uint32_t number = 0; number < class_count; number++) {
        uint64_t *set = census_nobody(census, sentences.scope);
        uint32_t example = 0;
        for (uint32_t rank = 0; rank < census->count; rank++) {
            if (classes[rank] == number) {
                census_put(set, rank);
                example = rank;
            }
        }
        for (size_t i = 0; i < abilities->count; i++) {
            abilities->items[i].is_chosen = !abilities->items[i].is_common &&
                                            census_has(abilities->sets[i], example);
        }
        say_chosen(abilities, sentences, set);
    }
}

static void say_by_set(struct abilities *abilities, struct answer sentences)
{
    size_t bytes = (abilities->planning->census.count / CENSUS_WORD_BITS + 1) * sizeof(uint64_t);
    for (size_t first = 0; first < abilities->count; first++) {
        bool is_new = !abilities->items[first].is_common;
        for (size_t i = 0; i < abilities->count && is_new; i++) {
            abilities->items[i].is_chosen =
                memcmp(abilities->sets[i], abilities->sets[first], bytes) == 0;
            is_new = i >= first || !abilities->items[i].is_chosen;
        }
        if (is_new) {
            say_chosen(abilities, sentences, abilities->sets[first]);
        }
    }
}

struct answer alone_sentences(const struct planning *planning)
{
    struct scope *scope = planning->scope;
    const struct census *census = &planning->census;
    struct answer sentences = words_list(scope);
    size_t most = answer_count(census->file, "powers") + 2 * planning->route_count + 1;
    struct abilities abilities = {.planning = planning,
                                  .items = scope_allocate(scope, most, sizeof *abilities.items),
                                  .sets = scope_allocate(scope, most, sizeof *abilities.sets)};
    uint32_t *classes = scope_allocate(scope, census->count + 1u, sizeof *classes);
    if (abilities.items == NULL || abilities.sets == NULL || classes == NULL) {
        return sentences;
    }
    find_abilities(&abilities);
    for (size_t i = 0; i < abilities.count; i++) {
        abilities.items[i].is_chosen = abilities.items[i].is_common;
    }
    const char *common = chosen_text(&abilities);
    if (common[0] != '\0') {
        words_add(sentences, words_say(scope, "plan.alone.all", "deeds", common));
    }
    uint32_t class_count =
        census_partition(census, abilities.sets, abilities.count, CLASSES_MAX, classes);
    if (class_count > 0) {
        say_by_class(&abilities, sentences, classes, class_count);
    } else {
        say_by_set(&abilities, sentences);
    }
    if (abilities.count == 0) {
        words_add(sentences, words_say(scope, "plan.alone.nobody"));
    }
    return sentences;
}
