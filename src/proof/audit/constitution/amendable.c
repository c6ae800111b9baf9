/* Checks the rules that keep a constitution open to amendment
 * (docs/reference/CONSTITUTION.md). */
#include "proof/audit/condition.h"
#include "proof/audit/constitution/ways.h"
#include "proof/audit/route.h"

/* Returns true if everybody in the groups `part` belongs to the groups `whole`, whoever holds
 * them. */
static bool is_within(const msgpack_object *part, const msgpack_object *whole)
{
    for (uint32_t i = 0; i < value_names(part); i++) {
        struct slice name = value_name(part, i);
        bool of_members = value_lists_text(whole, AUDIT_MEMBERS) &&
                          !slice_is_text(name, AUDIT_APPLICANTS);
        if (!of_members && !value_lists(whole, name)) {
            return false;
        }
    }
    return true;
}

/* --- Rule 1: nobody can hold up an amendment --- */

static bool leads_on(const struct audit_track_steps *steps, uint32_t place, const char *end)
{
    uint32_t target = audit_route(steps, place, end);
    return target > place && target < steps->count;
}

static bool can_be_objected(const struct audit_step *review)
{
    const msgpack_object *texts = value_get(review->map, "conditions");
    bool can = texts == NULL;
    for (uint32_t i = 0; i < value_names(texts); i++) {
        struct audit_condition condition;
        can |= !audit_condition_parse(value_name(texts, i), true, &condition) ||
               audit_condition_has(&condition, "object");
    }
    return can && !review->sponsors;
}

static const char *object_to_review(const struct audit_track_steps *steps, uint32_t place,
                                    const msgpack_object *voters)
{
    const struct audit_step *step = &steps->all[place];
    bool only_collects = step->sponsors && value_get(step->map, "conditions") == NULL;
    bool hands_on = leads_on(steps, place, "late") &&
                    (!can_be_objected(step) || leads_on(steps, place, "objected"));
    return is_within(audit_file_by(step), voters) && (only_collects || hands_on)
               ? NULL
               : "a review of the amending track does more than collect sponsors among its voters";
}

/* Checks the tracks that a discussion takes. A motion must lead to a later step, and the voters of
 * the amending track must vote on any change of the text. */
static const char *object_to_taken(const struct audit_file *file,
                                   const struct audit_track_steps *steps, uint32_t place,
                                   const msgpack_object *voters)
{
    const msgpack_object *takes = value_get(steps->all[place].map, "takes");
    for (uint32_t i = 0; i < value_names(takes); i++) {
        const msgpack_object *taken = audit_file_track(file, value_name(takes, i));
        uint32_t target = audit_ways_move(taken, steps);
        struct audit_track_steps own;
        if (target != AUDIT_TO_NOWHERE && (target <= place || target >= steps->count)) {
            return "a motion can stop every amendment";
        }
        if (audit_file_fixed(taken, "proposal.amend") == NULL) {
            continue;
        }
        uint32_t vote = audit_file_steps(taken, &own) ? audit_steps_find(&own, AUDIT_STEP_VOTE)
                                                      : own.count;
        if (vote == own.count || !is_within(voters, audit_file_by(&own.all[vote]))) {
            return "amendments can be rewritten without their voters";
        }
    }
    return NULL;
}

static const char *object_to_step(const struct audit_file *file,
                                  const struct audit_track_steps *steps, uint32_t place,
                                  const msgpack_object *voters)
{
    const struct audit_step *step = &steps->all[place];
    const bool votes = step->kind == AUDIT_STEP_VOTE;
    if (value_get(step->map, "meeting") != NULL) {
        return "the amending track waits for a meeting";
    }
    if (value_get(step->map, "stand_in") != NULL) {
        return "another group can review in place of the voters of the amending track";
    }
    if (!leads_on(steps, place, votes ? "passed" : "done") ||
        (votes && audit_route(steps, place, "no_quorum") != AUDIT_TO_NOWHERE)) {
        return "a route can stop every amendment";
    }
    switch (step->kind) {
    case AUDIT_STEP_REVIEW:
        return object_to_review(steps, place, voters);
    case AUDIT_STEP_DISCUSSION:
        return step->within_ms == 0 || !leads_on(steps, place, "late")
                   ? "a discussion of the amending track may never end"
                   : object_to_taken(file, steps, place, voters);
    case AUDIT_STEP_WORK:
        return "the amending track waits for work";
    default:
        return NULL;
    }
}

static const char *object_to_amending(const struct audit_file *file, const msgpack_object *track,
                                      const struct audit_track_steps *steps)
{
    uint32_t vote = audit_steps_find(steps, AUDIT_STEP_VOTE);
    if (vote == steps->count) {
        return "the amending track has no vote";
    }
    const msgpack_object *voters = audit_file_by(&steps->all[vote]);
    if (value_names(value_get(track, "managers")) > 0) {
        return "the amending track has managers";
    }
    if (!is_within(voters, audit_file_from(track)) ||
        value_u64(value_get(track, "min_weight"), 0) > 1) {
        return "not all voters of the amending track may submit";
    }
    const char *objection = NULL;
    for (uint32_t i = 0; objection == NULL && steps->all[i].kind != AUDIT_STEP_ENACT; i++) {
        objection = object_to_step(file, steps, i, voters);
    }
    return objection;
}

/* --- Rule 2: nobody chooses the voters who could not change the rules anyway --- */

/* Returns what follows the colon in the name of a power, or an empty slice. */
static struct slice group_of(struct slice power)
{
    const uint8_t *colon = memchr(power.data, ':', power.size);
    return colon == NULL ? slice_of("", 0)
                         : slice_of(colon + 1, power.size - (size_t)(colon + 1 - power.data));
}

static const char *object_to_packing(const struct audit_file *file, const msgpack_object *voters,
                                     struct slice *name)
{
    const msgpack_object *powers = value_get(file->map, "powers");
    for (uint32_t i = 0; i < value_pairs(powers); i++) {
        *name = value_key(powers, i);
        bool appoints = name->size > 6 && memcmp(name->data, "group:", 6) == 0 &&
                        value_lists(voters, group_of(*name));
        if ((appoints || slice_is_text(*name, "membership")) &&
            !is_within(value_at(powers, i), value_get(powers, "rules"))) {
            return "a group without `rules` can choose the voters of the amending track";
        }
    }
    return NULL;
}

/* --- Rule 3: every name exists, every policy can pass, nothing is enacted unasked --- */

static bool has_group(const struct audit_file *file, struct slice name)
{
    return value_find(value_get(file->map, "groups"), name) != NULL ||
           slice_is_text(name, AUDIT_MEMBERS) || slice_is_text(name, AUDIT_APPLICANTS);
}

static bool counts_own_groups(const struct audit_file *file, const msgpack_object *conditions)
{
    struct audit_condition condition;
    bool counts = true;
    for (uint32_t i = 0; counts && i < value_count(conditions); i++) {
        counts = audit_condition_parse(value_bytes(value_item(conditions, i)), false, &condition);
        for (unsigned j = 0; j < AUDIT_TERMS; j++) {
            const struct slice left = condition.left.terms[j].group;
            const struct slice right = condition.right.terms[j].group;
            counts = counts && (left.size == 0 || has_group(file, left)) &&
                     (right.size == 0 || has_group(file, right));
        }
    }
    return counts;
}

static bool has_groups(const struct audit_file *file, const msgpack_object *list, bool or_author)
{
    for (uint32_t i = 0; i < value_names(list); i++) {
        struct slice name = value_name(list, i);
        if (!has_group(file, name) && !(or_author && slice_is_text(name, "author"))) {
            return false;
        }
    }
    return true;
}

static bool has_policies(const struct audit_file *file, const struct audit_step *vote)
{
    const msgpack_object *policies = value_get(vote->map, "policies");
    bool found =
        audit_policies_find(&file->policies, value_bytes(value_get(vote->map, "policy"))) != NULL;
    for (uint32_t i = 0; found && i < value_pairs(policies); i++) {
        found = audit_policies_find(&file->policies, value_bytes(value_at(policies, i))) != NULL;
    }
    return found;
}

static const char *object_to_track(const struct audit_file *file, const msgpack_object *track,
                                   struct audit_track_steps *steps)
{
    const msgpack_object *repeal = value_get(track, "repeal");
    if (!audit_file_steps(track, steps)) {
        return "the steps of a track are malformed";
    }
    bool exist = has_groups(file, audit_file_from(track), false) &&
                 has_groups(file, value_get(track, "managers"), true) &&
                 has_groups(file, value_get(value_get(track, "elects"), "group"), false);
    for (uint32_t i = 0; i < steps->count; i++) {
        const struct audit_step *step = &steps->all[i];
        exist = exist && has_groups(file, audit_file_by(step), false) &&
                has_groups(file, value_get(step->map, "concerns"), false) &&
                has_groups(file, value_get(step->map, "stand_in"), false) &&
                (step->kind != AUDIT_STEP_VOTE || has_policies(file, step));
    }
    for (uint32_t i = 0; i < value_names(repeal); i++) {
        exist = exist && audit_file_track(file, value_name(repeal, i)) != NULL;
    }
    return exist ? audit_ways_object(file, track, steps)
                 : "a track names a group, policy or track that does not exist";
}

/* Returns true if somebody can fill the group `gate` by hand, but not the group `guarded`. */
static bool keeps_gate(const struct audit_file *file, struct slice gate, struct slice guarded)
{
    const msgpack_object *keepers = audit_file_power(file, "group", gate);
    bool keeps = false;
    for (uint32_t i = 0; i < value_names(keepers); i++) {
        struct slice keeper = value_name(keepers, i);
        keeps |= !value_lists(audit_file_power(file, "group", guarded), keeper) &&
                 !value_lists(audit_file_power(file, "rules", slice_of("", 0)), keeper);
    }
    return keeps;
}

static const char *object_to_gates(const struct audit_file *file, struct slice *name)
{
    const msgpack_object *groups = value_get(file->map, "groups");
    bool bars = false;
    for (uint32_t i = 0; !bars && i < value_pairs(groups); i++) {
        const msgpack_object *required = value_get(value_at(groups, i), "requires");
        const msgpack_object *excluded = value_get(value_at(groups, i), "excludes");
        *name = value_key(groups, i);
        for (uint32_t j = 0; j < value_names(required); j++) {
            bars |= keeps_gate(file, value_name(required, j), *name);
        }
        for (uint32_t j = 0; j < value_names(excluded); j++) {
            bars |= keeps_gate(file, value_name(excluded, j), *name) ||
                    keeps_gate(file, *name, value_name(excluded, j));
        }
    }
    return bars ? "an officer can keep members out of a group" : NULL;
}

static const char *object_to_names(const struct audit_file *file, struct slice *name)
{
    const msgpack_object *powers = value_get(file->map, "powers");
    for (uint32_t i = 0; i < value_pairs(powers); i++) {
        *name = value_key(powers, i);
        if (!has_groups(file, value_at(powers, i), false) ||
            (group_of(*name).size > 0 && !has_group(file, group_of(*name)))) {
            return "a power names a group that does not exist";
        }
    }
    for (size_t i = 0; i < file->policies.count; i++) {
        const struct audit_rule *rule = &file->policies.all[i].rule;
        *name = slice_of_text(file->policies.all[i].id);
        if ((rule->veto && !has_group(file, slice_of_text(rule->veto_class))) ||
            !counts_own_groups(file, rule->conditions)) {
            return "a policy names a group that does not exist";
        }
        if (rule->pass.numerator + (rule->at_least ? 0 : 1) > rule->pass.denominator ||
            rule->quorum_share.numerator > rule->quorum_share.denominator) {
            return "a policy can never pass";
        }
    }
    *name = value_bytes(value_get(file->map, "default_category"));
    return name->size > 0 && audit_file_track_of(file, *name).size == 0
               ? "no track has the default category"
               : NULL;
}

const char *audit_file_object(const struct audit_file *file, struct slice *name)
{
    const msgpack_object *tracks = value_get(file->map, "tracks");
    struct audit_track_steps amending = {.count = 0};
    const char *objection = object_to_names(file, name);
    for (uint32_t i = 0; objection == NULL && i < value_pairs(tracks); i++) {
        const msgpack_object *track = value_at(tracks, i);
        struct audit_track_steps steps;
        *name = value_key(tracks, i);
        objection = object_to_track(file, track, &steps);
        if (objection != NULL || !audit_file_amends(track)) {
            continue;
        }
        if (amending.count > 0) {
            return "it has two amending tracks";
        }
        amending = steps;
        objection = object_to_amending(file, track, &steps);
    }
    if (objection == NULL && amending.count == 0) {
        *name = slice_of_text("tracks");
        return "it has no amending track";
    }
    for (uint32_t i = 0; objection == NULL && i < amending.count; i++) {
        if (amending.all[i].kind == AUDIT_STEP_VOTE) {
            objection = object_to_packing(file, audit_file_by(&amending.all[i]), name);
        }
    }
    return objection != NULL ? objection : object_to_gates(file, name);
}
