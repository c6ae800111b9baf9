/* Says what adopting a file does to the cluster as it is: to its chairs, labels, policies, tracks
 * and undecided proposals. See planning.h. */
#include "client/answer/pager.h"
#include "client/constitution/planning.h"
#include "client/words/effect.h"
#include "client/words/group.h"

static void say_names(struct answer list, const char *id, struct answer names)
{
    if (answer_count(names, "") > 0) {
        words_add(list,
                  words_count(list.scope, id, answer_count(names, ""), "names", words_and(names)));
    }
}

/* --- Chairs and labels --- */

static void say_chairs(const struct planning *planning, struct answer list)
{
    const struct assembly *assembly = &planning->assembly;
    json_t *chairs = scope_json(list.scope, json_object()); /* their ids, by what they lose */
    const uint64_t *holders[8] = {NULL};
    for (size_t i = 0; powers_general[i] != NULL; i++) {
        ASSERT(i < sizeof holders / sizeof holders[0]);
        holders[i] = powers_holders(planning, powers_general[i]);
    }
    for (uint32_t rank = 0; rank < assembly->count; rank++) {
        if (!assembly->members[rank].is_chair) {
            continue;
        }
        struct builder lost = builder_begin(list.scope);
        for (size_t i = 0; powers_general[i] != NULL; i++) {
            if (!assembly_has(holders[i], rank)) {
                builder_add_item(&lost, "; ", words_power(list.scope, powers_general[i]));
            }
        }
        builder_add_item(&lost, "; ", words_say(list.scope, "plan.chair.overrule"));
        if (json_object_get(chairs, lost.text) == NULL) {
            (void)json_object_set_new(chairs, lost.text, json_array());
        }
        words_add(answer_borrow(list.scope, json_object_get(chairs, lost.text)),
                  assembly->members[rank].id);
    }
    const char *lost;
    json_t *ids;
    json_object_foreach(chairs, lost, ids)
    {
        words_add(list, words_count(list.scope, "plan.chair", json_array_size(ids), "names",
                                    words_and(answer_borrow(list.scope, ids)), "deeds", lost));
    }
}

static void say_lost_labels(const struct planning *planning, struct answer list)
{
    const struct assembly *assembly = &planning->assembly;
    struct answer old_groups = answer_at(assembly->before, "groups");
    struct answer names = words_list(list.scope);
    const char *label;
    json_t *value;
    json_object_foreach(assembly->before.json == NULL ? assembly->labels : old_groups.json, label,
                        value)
    {
        if (json_object_get(assembly->group_numbers, label) == NULL) {
            words_add(names, label);
        }
    }
    say_names(list, assembly->before.json == NULL ? "plan.labels.lost" : "plan.groups.lost", names);
}

static void say_new_groups(const struct planning *planning, struct answer list)
{
    const struct assembly *assembly = &planning->assembly;
    const char *name;
    json_t *group;
    json_object_foreach(answer_at(assembly->file, "groups").json, name, group)
    {
        bool is_label = json_object_get(assembly->labels, name) != NULL;
        if (answer_field(answer_at(assembly->before, "groups"), name).json != NULL) {
            continue;
        }
        if (assembly_holder_count(assembly, name) > 0) {
            words_add(list,
                      words_say(list.scope,
                                is_label && assembly->before.json == NULL ? "plan.group.from_label"
                                                                          : "plan.group.starts",
                                "group", name, "names",
                                assembly_names(assembly, assembly_holders(assembly, name))));
        }
        if (is_label && assembly->before.json != NULL) {
            words_add(list, words_say(list.scope, "plan.group.stripped", "group", name));
        }
    }
}

/* --- What the first constitution displaces --- */

static bool say_omitted(const struct planning *planning, struct source *source, struct answer list,
                        const char *method, const char *section, const char *id)
{
    struct answer names = words_list(list.scope);
    struct pager items = pager_open(source, "id", method);
    pager_foreach (item, &items) {
        const char *name = answer_text(item, "id");
        if (answer_field(answer_at(planning->assembly.file, section), name).json == NULL) {
            words_add(names, name);
        }
    }
    say_names(list, id, names);
    return items.code == CONCLAVE_OK;
}

static bool say_reads(const struct planning *planning, struct source *source, struct answer list)
{
    struct answer file = planning->assembly.file;
    struct answer cluster = source_ask(source, "cluster.get");
    if (answer_has(file, "reads") && !answer_is(cluster, "reads", answer_text(file, "reads"))) {
        words_add(list,
                  words_say(list.scope, answer_is(file, "reads", "public") ? "plan.reads.public"
                                                                           : "plan.reads.members"));
    }
    return cluster.json != NULL;
}

/* --- Undecided proposals --- */

enum fate {
    FATE_NONE,
    FATE_GOES_ON,
    FATE_RESTARTS,
    FATE_WITHDRAWN,
    FATE_OUTDATED,
    FATES
};

static bool is_same(const struct assembly *assembly, const char *section, const char *name)
{
    return json_equal(answer_field(answer_at(assembly->before, section), name).json,
                      answer_field(answer_at(assembly->file, section), name).json);
}

static enum fate fate_of(const struct assembly *assembly, struct answer proposal)
{
    const char *name = answer_text(proposal, "track");
    struct answer track = answer_field(answer_at(assembly->file, "tracks"), name);
    struct answer amendment = words_amendment(answer_at(proposal, "effects"));
    bool is_voting = answer_is(proposal, "stage", "voting");
    if (!is_voting && !answer_is(proposal, "stage", "submitted") &&
        !answer_is(proposal, "stage", "revision")) {
        return FATE_NONE;
    }
    if (amendment.json != NULL) {
        bool is_this = json_equal(answer_at(amendment, "file").json, assembly->file.json);
        return is_this ? FATE_NONE : FATE_OUTDATED;
    }
    const char *policy =
        routes_policy_for(coalition_vote_step(track), answer_text(proposal, "category"));
    if (is_same(assembly, "tracks", name) && is_same(assembly, "policies", policy)) {
        return FATE_NONE;
    }
    return is_voting                                  ? FATE_GOES_ON
           : track.json == NULL                       ? FATE_WITHDRAWN
           : answer_is(proposal, "stage", "revision") ? FATE_NONE
                                                      : FATE_RESTARTS;
}

static bool say_proposals(const struct planning *planning, struct source *source,
                          struct answer list)
{
    static const char *const ids[FATES] = {[FATE_GOES_ON] = "plan.proposals.go_on",
                                           [FATE_RESTARTS] = "plan.proposals.restart",
                                           [FATE_WITHDRAWN] = "plan.proposals.withdrawn",
                                           [FATE_OUTDATED] = "plan.proposals.outdated"};
    struct answer names[FATES];
    for (size_t i = 0; i < FATES; i++) {
        names[i] = words_list(list.scope);
    }
    struct pager proposals =
        pager_open(source, "id", "proposal.list", PARAMS(param_flag("underway", true)));
    pager_foreach (proposal, &proposals) {
        words_add(names[fate_of(&planning->assembly, proposal)], answer_text(proposal, "id"));
    }
    for (size_t i = FATE_NONE + 1; i < FATES; i++) {
        say_names(list, ids[i], names[i]);
    }
    return proposals.code == CONCLAVE_OK;
}

struct answer transition_sentences(const struct planning *planning, struct source *source)
{
    const struct assembly *assembly = &planning->assembly;
    struct answer list = words_list(planning->scope);
    if (json_equal(assembly->before.json, assembly->file.json)) {
        return list;
    }
    bool is_read = say_reads(planning, source, list) && say_proposals(planning, source, list);
    if (is_read && assembly->before.json == NULL) {
        say_chairs(planning, list);
        is_read =
            say_omitted(planning, source, list, "policy.list", "policies", "plan.omits.policies") &&
            say_omitted(planning, source, list, "track.list", "tracks", "plan.omits.tracks");
    }
    say_lost_labels(planning, list);
    say_new_groups(planning, list);
    return is_read ? list : answer_borrow(list.scope, NULL);
}
