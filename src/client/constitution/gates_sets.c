/* Finds the sets of members that the steps of a track name. See gates.h. */
#include <string.h>

#include "client/constitution/gates.h"
#include "client/constitution/planning.h"

/* Returns the number of a set. If all numbers are taken, the set of all members replaces it. */
static uint32_t number_of(struct gates *gates, const uint64_t *set)
{
    const struct census *census = gates->census;
    size_t size = (census->count + CENSUS_WORD_BITS - 1) / CENSUS_WORD_BITS * sizeof *set;
    for (uint32_t i = 0; set != NULL && i < gates->set_count; i++) {
        if (gates->sets[i] != NULL && memcmp(gates->sets[i], set, size) == 0) {
            return i;
        }
    }
    if (gates->set_count == COVER_SETS) {
        gates->is_exact = false;
        return SET_ALL;
    }
    gates->sets[gates->set_count] = set;
    return gates->set_count++;
}

/* Returns the holders of a group that count in a step. */
static uint64_t *counted_in(const struct gates *gates, struct answer step, const char *group)
{
    bool is_part = census_is_pooled(gates->census, group, answer_at(step, "by"));
    return census_group(gates->census, step.scope, group, is_part ? CENSUS_ACTING : CENSUS_VOTING);
}

/* Returns the number of the set that has the holders of a group within the set `whole`. */
static uint32_t part_of(struct gates *gates, struct answer step, uint32_t whole, const char *group)
{
    uint64_t *part = counted_in(gates, step, group);
    census_keep(gates->census, part, gates->sets[whole]);
    return number_of(gates, part);
}

/* Returns the managers of a track. Managers cannot act if an effect names them or their group, so
 * this omits the members that the fixed effects name, and all if the author can name them. */
static uint64_t *find_managers(const struct census *census, struct answer track)
{
    uint64_t *managers = census_groups(census, answer_at(track, "managers"), CENSUS_ACTING);
    uint64_t *named = census_nobody(census, track.scope);
    json_t *ids = scope_json(track.scope, json_object());
    answer_foreach (effect, track, "effects") {
        struct answer body =
            answer_borrow(track.scope, json_object_iter_value(json_object_iter(effect.json)));
        census_remove(census, managers, census_holders(census, answer_text(body, "group")));
        (void)json_object_set_new(ids, answer_text(body, "id"), json_true());
        answer_foreach (member, body, "members") {
            (void)json_object_set_new(ids, answer_text(member, ""), json_true());
        }
    }
    for (uint32_t rank = 0; rank < census->count && json_object_size(ids) > 0; rank++) {
        if (census_has(managers, rank) && json_object_get(ids, census->members[rank].id) != NULL) {
            census_put(named, rank);
        }
    }
    census_remove(census, managers, named);
    census_remove_invitees(census, managers);
    return routes_can_name(track) ? NULL : managers;
}

/* Returns the voters of a step. If the amending track has none, all members vote. */
static uint64_t *find_voters(const struct census *census, struct answer track, struct answer step)
{
    uint64_t *voters = census_groups(census, coalition_step_groups(step), CENSUS_VOTING);
    return answer_contains(track, "may", "rules") && census_count(census, voters) == 0
               ? census_group(census, track.scope, "members", CENSUS_ACTING)
               : voters;
}

/* Returns the reviewers of a step. The amending track omits invitees who have not joined. If no
 * reviewer is left there, all members who have joined review. */
static uint64_t *find_reviewers(const struct census *census, struct answer track,
                                struct answer step)
{
    uint64_t *reviewers = census_groups(census, coalition_step_groups(step), CENSUS_VOTING);
    if (!answer_contains(track, "may", "rules")) {
        return reviewers;
    }
    census_remove_invitees(census, reviewers);
    if (census_count(census, reviewers) == 0) {
        reviewers = census_group(census, track.scope, "members", CENSUS_ACTING);
        census_remove_invitees(census, reviewers);
    }
    return reviewers;
}

static uint64_t *find_authors(const struct census *census, struct answer track)
{
    uint64_t *authors = census_groups(census, coalition_authors(track), CENSUS_ACTING);
    uint64_t *light = census_nobody(census, track.scope);
    uint64_t weight = answer_u64(track, "min_weight");
    for (uint32_t rank = census->count; rank > 0 && census->members[rank - 1].weight < weight;
         rank--) {
        census_put(light, rank - 1);
    }
    census_remove(census, authors, light);
    return authors;
}

/* Finds the set of members that a condition counts. `in GROUP` narrows the set of the step. */
static void place_condition(struct gates *gates, struct answer step, const struct gates_step *own,
                            struct gates_condition *condition)
{
    struct answer groups = coalition_step_groups(step);
    const struct condition_term *term;
    bool counts_all = false; /* a measure counts the answers of the whole roll */
    condition->set = condition_counts(&condition->parsed, MEASURE_VETO) &&
                             !condition_counts(&condition->parsed, MEASURE_YES)
                         ? own->veto_set
                         : own->set;
    for (uint32_t i = 0; (term = condition_term_at(&condition->parsed, i)) != NULL; i++) {
        if (term->group.size > 0) {
            groups = words_list(step.scope);
            words_add(groups, scope_copy(step.scope, term->group));
            uint32_t set = part_of(gates, step, own->set, answer_text(groups, "0"));
            gates->is_exact &= condition->set == own->set || condition->set == set;
            condition->set = set;
        } else if (term->measure == MEASURE_VETO) {
            gates->is_exact &= condition->set == own->veto_set;
        } else {
            counts_all |= term->measure != MEASURE_ROLL;
        }
    }
    gates->is_exact &= !counts_all || condition->set == own->set;
    gates->is_exact &=
        condition->parsed.unit != CONDITION_AFFILIATIONS ||
        (condition->parsed.right.count == 0 && condition->parsed.comparison < CONDITION_LESS);
    condition->seats = census_seats(gates->census, groups);
}

static void read_conditions(struct gates *gates, struct answer step, struct gates_step *own)
{
    bool votes = answer_is(step, "kind", "vote");
    answer_foreach (text, votes ? own->policy : step, "conditions") {
        struct gates_condition *condition = &own->conditions[own->condition_count];
        struct condition_fault fault;
        if (own->condition_count < CONDITIONS_MAX &&
            condition_parse(slice_of_text(answer_text(text, "")),
                            votes ? CONDITION_OF_VOTE : CONDITION_OF_REVIEW, &condition->parsed,
                            &fault)) {
            place_condition(gates, step, own, condition);
            own->condition_count++;
        }
    }
}

static void read_step(struct gates *gates, const struct coalition_question *question, size_t index)
{
    const struct census *census = gates->census;
    struct answer step = gates->flow.steps[index];
    struct gates_step *own = &gates->steps[index];
    own->set = SET_ALL;
    if (answer_is(step, "kind", "review")) {
        own->set = number_of(gates, find_reviewers(census, gates->track, step));
    } else if (answer_has(step, "concerns")) {
        own->set =
            number_of(gates, census_groups(census, answer_at(step, "concerns"), CENSUS_ACTING));
    } else if (answer_is(step, "kind", "vote")) {
        const char *name =
            routes_policy_for(step, question->category != NULL ? question->category : "");
        struct answer policy = step.json == coalition_vote_step(gates->track).json
                                   ? question->policy
                                   : answer_field(answer_at(census->file, "policies"), name);
        own->policy = answer_borrow(step.scope, policy.json);
        own->set = number_of(gates, find_voters(census, gates->track, step));
        own->veto_set = part_of(gates, step, own->set, answer_text(own->policy, "veto.class"));
        const char *experts = answer_format(own->policy, "[expert:{experts.domain}]");
        own->expert_set = number_of(gates, counted_in(gates, step, experts));
    }
    read_conditions(gates, step, own);
}

void gates_init(struct gates *gates, const struct census *census,
                const struct coalition_question *question)
{
    struct answer track = question->track;
    *gates =
        (struct gates){.census = census, .track = track, .set_count = SETS_FIXED, .is_exact = true};
    flow_read(track, &gates->flow);
    gates->sets[SET_VOTERS] = find_voters(census, track, coalition_vote_step(track));
    gates->sets[SET_MANAGERS] = find_managers(census, track);
    gates->sets[SET_ALL] = census_group(census, track.scope, "members", CENSUS_ACTING);
    gates->sets[SET_AUTHORS] = coalition_falls_back(census, track) ? gates->sets[SET_ALL]
                                                                   : find_authors(census, track);
    for (size_t i = 0; i < gates->flow.enact; i++) {
        read_step(gates, question, i);
    }
    for (uint32_t set = 0; set < gates->set_count; set++) {
        uint32_t first = 0; /* the census has the heaviest members first */
        uint32_t end = census->count;
        while (first < end && !census_has(gates->sets[set], first)) {
            first++;
        }
        while (first < end && !census_has(gates->sets[set], end - 1)) {
            end--;
        }
        gates->heaviest[set] = first < end ? census->members[first].weight : 1;
        gates->lightest[set] = first < end ? census->members[end - 1].weight : 1;
        for (uint32_t rank = first; rank < end && census->invitee_count > 0; rank++) {
            if (census->members[rank].is_invitee && census_has(gates->sets[set], rank)) {
                gates->invitees[set][0]++;
                gates->invitees[set][1] += census->members[rank].weight;
            }
        }
    }
}
