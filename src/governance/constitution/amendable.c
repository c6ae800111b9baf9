/* See amendable.h. */
#include "governance/constitution/amendable.h"

#include "common/base/mutant.h"
#include "governance/constitution/file_step.h"
#include "governance/constitution/file_track.h"
#include "governance/constitution/file_ways.h"
#include "governance/group/eligibility_record.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/policy/policy_conditions.h"
#include "governance/policy/policy_store.h"

/* A review that ends an amendment when it is late must leave the sponsors this much time. */
#define SPONSOR_MIN_MS (3600ull * 1000u)

/* Returns whether all groups of `other` also vote or review in `step`. */
static bool includes(const struct track_step *step, const struct track_step *other)
{
    const struct labels own = file_step_groups(step);
    const struct labels others = file_step_groups(other);
    return file_first_missing(&others, &own).size == 0;
}

/* --- The track --- */

static enum conclave_code check_authors(struct machine_context *context, struct file *file,
                                        struct slice id, const struct track *track,
                                        const struct labels *voters)
{
    if (track->managers.count > 0 && !MUTANT(amending_track_managed)) {
        place_text(&file->place, 2, "managers");
        return refuse(context, REFUSAL_AMENDING_MANAGERS, .track = id);
    }
    if (track->min_weight > 1) {
        place_text(&file->place, 2, "min_weight");
        return refuse(context, REFUSAL_AMENDING_KEY, .field = slice_of_text("min_weight"));
    }
    struct slice missing = file_first_missing(voters, &track->from);
    place_text(&file->place, 2, "from");
    if (missing.size > 0) {
        return refuse(context, REFUSAL_AMENDING_FROM, .group = missing, .track = id);
    }
    /* An officer could register applicants, and let them use up the amendments' open polls. */
    return labels_have(&track->from, slice_of_text(GROUP_APPLICANTS))
               ? refuse(context, REFUSAL_AMENDING_APPLICANTS, .track = id)
               : CONCLAVE_OK;
}

/* Returns whether an end leads to a later step. Such routes form no loops, so a proposal that
 * follows them reaches `enact` without running out of attempts. */
static bool leads_on(const struct track *track, uint32_t index, enum route_end end)
{
    uint32_t target = track_route(track, index, end);
    return target > index && target < track->step_count;
}

static enum conclave_code require_way_on(struct machine_context *context, struct file *file,
                                         const struct track *track, uint32_t index,
                                         enum route_end end)
{
    const struct track_step *step = &track->steps[index];
    if (leads_on(track, index, end)) {
        return CONCLAVE_OK;
    }
    ways_place_end(file, step, end);
    return refuse(context, REFUSAL_AMENDING_ROUTE, .step = step->name,
                  .state = slice_of_text(route_end_name(end)));
}

/* Refuses a review that could block every amendment. A review that only collects sponsors cannot,
 * because it also ends when all reviewers have approved. Any other review must lead to a later
 * step, whatever its reviewers do. */
static enum conclave_code check_review(struct machine_context *context, struct file *file,
                                       const struct track *track, uint32_t index)
{
    const struct track_step *step = &track->steps[index];
    const struct track_step *vote = &track->steps[track_find_vote(track)];
    if (ways_has_end(step, ROUTE_OBJECTED) && !leads_on(track, index, ROUTE_OBJECTED)) {
        file_place_step(file, step, "objections");
        return refuse(context, REFUSAL_AMENDING_OBJECTIONS, .step = step->name);
    }
    if (!includes(step, vote) || !includes(vote, step)) {
        file_place_step(file, step, "by");
        return refuse(context, REFUSAL_AMENDING_SPONSORS, .step = step->name);
    }
    if (!step->sponsors || step->condition_count > 0) {
        return require_way_on(context, file, track, index, ROUTE_LATE);
    }
    if (track_route(track, index, ROUTE_LATE) != ROUTE_DEFAULT &&
        !leads_on(track, index, ROUTE_LATE) && step->within_ms < SPONSOR_MIN_MS) {
        file_place_step(file, step, "within");
        return refuse(context, REFUSAL_AMENDING_REVIEW_SHORT, .step = step->name,
                      .limit_ms = SPONSOR_MIN_MS);
    }
    return CONCLAVE_OK;
}

/* Returns whether only a tie leads to the vote. */
static bool is_casting_vote(const struct track *track, uint32_t index)
{
    for (uint32_t i = 0; i < track->step_count; i++) {
        for (enum route_end end = 0; end < ROUTE_ENDS; end++) {
            if (i != index && end != ROUTE_TIED && ways_has_end(&track->steps[i], end) &&
                track_route(track, i, end) == index) {
                return false;
            }
        }
    }
    return true;
}

static enum conclave_code check_vote(struct machine_context *context, struct file *file,
                                     const struct track *track, uint32_t index)
{
    static const enum route_end undecided[] = {ROUTE_NO_QUORUM, ROUTE_NOT_OPENED};
    const struct track_step *step = &track->steps[index];
    const struct track_step *first = &track->steps[track_find_vote(track)];
    for (size_t i = 0; i < COUNT_OF(undecided); i++) {
        if (step_route_written(step, undecided[i]) != ROUTE_DEFAULT) {
            ways_place_end(file, step, undecided[i]);
            return refuse(context, REFUSAL_AMENDING_ROUTE_CALL, .step = step->name,
                          .state = slice_of_text(route_end_name(undecided[i])));
        }
    }
    if ((!includes(first, step) || !includes(step, first)) &&
        file_seats(file, &step->classes) == 1 && !is_casting_vote(track, index)) {
        file_place_step(file, step, "by");
        return refuse(context, REFUSAL_AMENDING_VOTERS, .step = step->name, .other = first->name);
    }
    return step_route_written(step, ROUTE_UNOPPOSED) == ROUTE_DEFAULT
               ? CONCLAVE_OK
               : require_way_on(context, file, track, index, ROUTE_UNOPPOSED);
}

static enum conclave_code check_step(struct machine_context *context, struct file *file,
                                     const struct track *track, uint32_t index)
{
    const struct track_step *step = &track->steps[index];
    if (step->at_meeting || step->attempts < DEFAULT_ATTEMPTS) {
        const char *key = step->at_meeting ? "meeting" : "attempts";
        file_place_step(file, step, NULL);
        return refuse(context, REFUSAL_AMENDING_KEY, .field = slice_of_text(key));
    }
    if (step->stand_in.size > 0) {
        file_place_step(file, step, NULL);
        return refuse(context, REFUSAL_AMENDING_KEY, .field = slice_of_text("stand_in"));
    }
    TRY(require_way_on(context, file, track, index,
                       step->kind == STEP_VOTE ? ROUTE_PASSED : ROUTE_DONE));
    switch (step->kind) {
    case STEP_REVIEW:
        return check_review(context, file, track, index);
    case STEP_DISCUSSION:
        ways_place_end(file, step, ROUTE_LATE);
        return leads_on(track, index, ROUTE_LATE)
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_AMENDING_DISCUSSION, .step = step->name);
    case STEP_WORK:
        file_place_step(file, step, NULL);
        return refuse(context, REFUSAL_AMENDING_WORK, .step = step->name);
    case STEP_VOTE:
        return check_vote(context, file, track, index);
    case STEP_ENACT:
        break;
    }
    UNREACHABLE("kind of step");
}

/* --- Attached proposals --- */

/* Returns the measures of a large vote in which everybody takes part, and just under half say
 * yes. */
static uint64_t measure_narrow_loss(const void *context, const struct condition_term *term,
                                    enum condition_unit unit)
{
    (void)context;
    (void)unit;
    switch (term->measure) {
    case MEASURE_YES:
        return LIMIT_MEMBERS / 2 - 1;
    case MEASURE_NO:
        return LIMIT_MEMBERS / 2 + 1;
    case MEASURE_PRESENT:
    case MEASURE_ROLL:
    case MEASURE_SEATS:
        return LIMIT_MEMBERS;
    default:
        return 0;
    }
}

/* Returns whether a yes/no policy lets no proposal pass with less than half of the votes. */
static bool needs_majority(const struct policy *policy)
{
    const struct tally_rule *rule = &policy->rule;
    bool needs = 2 * (uint64_t)rule->pass.numerator >= rule->pass.denominator;
    for (uint32_t i = 0; i < policy->conditions.count; i++) {
        const struct condition condition =
            condition_of(policy->conditions.texts[i], CONDITION_OF_VOTE);
        struct condition_figures figures;
        bool is_of_all = condition.unit != CONDITION_AFFILIATIONS &&
                         !condition_names_group(&condition);
        condition_test(&condition, measure_narrow_loss, NULL, &figures);
        needs |= is_of_all && !figures.met;
    }
    return needs && rule->method == TALLY_YESNO;
}

/* Sets `decides` to whether every proposal on the track `taken` must win a majority in a vote that
 * only voters of `vote` take part in. */
static enum conclave_code majority_decides(struct machine_context *context,
                                           const struct track_step *vote, const struct track *taken,
                                           bool *decides)
{
    uint32_t first = track_find_vote(taken);
    *decides = first < taken->step_count && includes(vote, &taken->steps[first]);
    for (uint32_t i = 0; *decides && i <= first; i++) {
        for (enum route_end end = 0; end < ROUTE_ENDS; end++) {
            *decides &= step_route_written(&taken->steps[i], end) == ROUTE_DEFAULT;
        }
    }
    if (!*decides) {
        return CONCLAVE_OK;
    }
    struct policy_version found;
    enum conclave_code code =
        policy_load(context->transaction, taken->steps[first].policy, 0, &found);
    *decides = code == CONCLAVE_OK && needs_majority(&found.policy);
    return code;
}

enum conclave_code amendable_check_taken(struct machine_context *context, const struct track *track,
                                         uint32_t from, struct slice id, const struct track *taken)
{
    const struct slice step = track->steps[from].name;
    uint32_t vote = track_find_vote(track);
    if (taken->attaches == ATTACHES_MOVE) {
        uint32_t target = route_find_target(track, taken->move_to);
        return target > from && target < track->step_count
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_AMENDING_MOVE, .step = step, .value = id);
    }
    if (taken->attaches != ATTACHES_AMEND) {
        return CONCLAVE_OK;
    }
    bool decides;
    TRY(majority_decides(context, &track->steps[vote], taken, &decides));
    return decides ? CONCLAVE_OK
                   : refuse(context, REFUSAL_AMENDING_REWRITTEN, .step = step, .value = id);
}

/* --- The powers --- */

/* Refuses a power that a group holds without `rules`. */
static enum conclave_code check_power(struct machine_context *context, struct file *file,
                                      const struct labels *rulers, enum power power,
                                      struct slice group)
{
    struct labels holders;
    enum conclave_code code = power_groups(context->transaction, power, group, &holders);
    struct slice missing = code == CONCLAVE_OK ? file_first_missing(&holders, rulers)
                                               : slice_of_text("");
    if (missing.size == 0) {
        return code;
    }
    struct slice name = slice_of_text("");
    for (uint32_t i = 0; name.size == 0 && i < file_count(file->powers); i++) {
        enum power other;
        struct slice other_group;
        if (power_parse(file_name(file->powers, i), &other, &other_group) && other == power &&
            slice_equal(other_group, group)) {
            name = file_name(file->powers, i);
        }
    }
    place_entry(&file->place, "powers", name);
    return refuse_with(context,
                       labels_have(rulers, group) ? REFUSAL_AMENDING_POWER_RULERS
                                                  : REFUSAL_AMENDING_POWER_VOTERS,
                       &(const struct refusal_details){.group = missing, .power = name});
}

/* Refuses `group:G` without `rules` for each of the groups. */
static enum conclave_code check_appointments(struct machine_context *context, struct file *file,
                                             const struct labels *rulers,
                                             const struct labels *groups)
{
    for (uint32_t i = 0; i < groups->count; i++) {
        TRY(check_power(context, file, rulers, POWER_GROUP, groups->items[i]));
    }
    return CONCLAVE_OK;
}

/* Refuses a policy that needs experts, or that counts a group which an officer could fill by
 * hand. */
static enum conclave_code check_policy(struct machine_context *context, struct file *file,
                                       const struct labels *rulers, struct slice id)
{
    struct policy_version found;
    TRY(policy_load(context->transaction, id, 0, &found));
    if (found.policy.rule.has_experts) {
        /* `id` points into the store, which the place outlives. So use the key in the file. */
        place_entry(&file->place, "policies",
                    file_name(file->policies, file_position(file->policies, id)));
        place_text(&file->place, 2, "experts");
        return refuse(context, REFUSAL_AMENDING_EXPERTS, .policy = id);
    }
    const struct policy_needs needs = policy_needs_of(&found.policy);
    for (uint32_t i = 0; i < needs.group_count; i++) {
        TRY(check_power(context, file, rulers, POWER_GROUP, needs.groups[i]));
    }
    return found.policy.rule.has_veto
               ? check_power(context, file, rulers, POWER_GROUP, found.policy.veto_class)
               : CONCLAVE_OK;
}

static enum conclave_code check_powers(struct machine_context *context, struct file *file,
                                       const struct track_step *vote)
{
    const struct slice none = slice_of_text("");
    struct labels rulers;
    TRY(power_groups(context->transaction, POWER_RULES, none, &rulers));
    if (labels_have(&rulers, slice_of_text(GROUP_APPLICANTS))) {
        place_entry(&file->place, "powers", slice_of_text("rules"));
        return refuse(context, REFUSAL_AMENDING_RULES_APPLICANTS);
    }
    TRY(check_power(context, file, &rulers, POWER_MEMBERSHIP, none));
    TRY(check_appointments(context, file, &rulers, &vote->classes));
    TRY(check_appointments(context, file, &rulers, &rulers));
    for (uint32_t i = 0; i <= vote->policy_count; i++) {
        TRY(check_policy(context, file, &rulers, file_step_policy(vote, i)));
    }
    return CONCLAVE_OK;
}

/* Refuses a power to fill one of the groups `others` by hand, which decide who may join the group
 * `name`, unless its holders can fill `name` too. They could otherwise bar a rival, or a voter. */
static enum conclave_code check_gatekeepers(struct machine_context *context, struct slice name,
                                            const struct labels *others)
{
    struct labels rulers;
    struct labels own;
    struct labels keepers;
    for (uint32_t i = 0; i < others->count; i++) {
        TRY(power_groups(context->transaction, POWER_RULES, slice_of_text(""), &rulers));
        TRY(power_groups(context->transaction, POWER_GROUP, name, &own));
        TRY(power_groups(context->transaction, POWER_GROUP, others->items[i], &keepers));
        for (uint32_t j = 0; j < keepers.count; j++) {
            if (!labels_have(&own, keepers.items[j]) && !labels_have(&rulers, keepers.items[j])) {
                return refuse(context, REFUSAL_SEAT_GATEKEEPER, .value = keepers.items[j],
                              .group = others->items[i], .other = name);
            }
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_eligibility(struct machine_context *context, struct file *file)
{
    for (uint32_t i = 0; i < file_count(file->groups); i++) {
        struct slice name = file_name(file->groups, i);
        struct group group;
        struct eligibility rules;
        place_entry(&file->place, "groups", name);
        TRY(group_named(context, name, &group));
        TRY(eligibility_load(context->transaction, group.number, &rules));
        TRY(check_gatekeepers(context, name, &rules.required));
        TRY(check_gatekeepers(context, name, &rules.excluded));
    }
    return CONCLAVE_OK;
}

enum conclave_code amendable_check(struct machine_context *context, struct file *file,
                                   struct slice id, const struct track *track)
{
    ASSERT(track->amends);
    TRY(check_eligibility(context, file));
    place_entry(&file->place, "tracks", id);
    if (track_find_vote(track) == track->step_count) {
        place_text(&file->place, 2, "steps");
        return refuse(context, REFUSAL_AMENDING_NO_VOTE, .track = id);
    }
    const struct labels voters = file_step_groups(&track->steps[track_find_vote(track)]);
    TRY(check_authors(context, file, id, track, &voters));
    for (uint32_t i = 0; track->steps[i].kind != STEP_ENACT; i++) {
        TRY(check_step(context, file, track, i));
    }
    for (uint32_t i = 0; i < track->step_count; i++) {
        if (track->steps[i].kind == STEP_VOTE) {
            TRY(check_powers(context, file, &track->steps[i]));
        }
    }
    return CONCLAVE_OK;
}
