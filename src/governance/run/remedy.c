/* See remedy.h. */
#include "governance/run/remedy.h"

#include "governance/effect/effect.h"
#include "governance/effect/effect_kind.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/policy/policy_store.h"
#include "governance/poll/poll.h"
#include "governance/state/in_file.h"
#include "governance/state/query.h"
#include "governance/track/track_store.h"

static bool is_whole(struct tally_fraction fraction)
{
    return fraction.denominator > 0 && fraction.numerator == fraction.denominator;
}

/* Returns whether one voter can fail a question of this policy: by staying away if `is_silent`, and
 * otherwise also by a no. */
static bool one_blocks(const struct policy *policy, bool is_silent)
{
    const struct tally_rule *rule = &policy->rule;
    bool blocks = (is_whole(rule->pass) && (rule->base == TALLY_ELIGIBLE || !is_silent)) ||
                  (rule->quorum != TALLY_QUORUM_NONE && is_whole(rule->quorum_share));
    for (uint32_t i = 0; i < policy->conditions.count && !blocks; i++) {
        const struct condition condition =
            condition_of(policy->conditions.texts[i], CONDITION_OF_VOTE);
        bool allows_none = condition.right.count == 0 &&
                           condition.number <= (condition.comparison == CONDITION_LESS ? 1u : 0u);
        bool counts_absent = condition_counts(&condition, MEASURE_MISSING) ||
                             condition_counts(&condition, MEASURE_ROLL);
        bool counts_no = !is_silent && condition_counts(&condition, MEASURE_NO);
        blocks = (is_whole(condition.fraction) || allows_none) && (counts_absent || counts_no);
    }
    return blocks;
}

/* A vote in which all who still answer say yes. */
struct turnout {
    uint32_t roll;
    uint32_t yes;
};

static uint64_t measure_turnout(const void *context, const struct condition_term *term,
                                enum condition_unit unit)
{
    const struct turnout *turnout = context;
    (void)unit;
    return term->measure == MEASURE_YES       ? turnout->yes
           : term->measure == MEASURE_ROLL    ? turnout->roll
           : term->measure == MEASURE_MISSING ? turnout->roll - turnout->yes
                                              : 0;
}

/* Returns whether the turnout is too low to pass. Ignores rules that count weights or groups. */
static bool falls_short(const struct policy *policy, const struct turnout *turnout)
{
    const struct tally_rule *rule = &policy->rule;
    const uint32_t known = 1u << MEASURE_YES | 1u << MEASURE_NO | 1u << MEASURE_ABSTAIN |
                           1u << MEASURE_MISSING | 1u << MEASURE_ROLL;
    if (rule->quorum == TALLY_QUORUM_HEADS &&
        !condition_compare(turnout->yes, CONDITION_AT_LEAST, rule->quorum_share, turnout->roll)) {
        return true;
    }
    for (uint32_t i = 0; i < policy->conditions.count; i++) {
        const struct condition condition =
            condition_of(policy->conditions.texts[i], CONDITION_OF_VOTE);
        struct condition_figures figures = {.met = true};
        if (condition.unit == CONDITION_HEADS && !condition_names_group(&condition) &&
            (condition_measures(&condition) & ~known) == 0) {
            condition_test(&condition, measure_turnout, turnout, &figures);
        }
        if (!figures.met) {
            return true;
        }
    }
    return false;
}

/* Sets `lacks` if a vote of all members on the track has too few voters without the leaver and the
 * silent. */
static enum conclave_code lacks_voters(struct kv_transaction *transaction,
                                       const struct track *track, const struct remedy_goal *goal,
                                       uint64_t now_ms, bool *lacks)
{
    struct group_size members;
    TRY(group_size(transaction, slice_of_text(GROUP_MEMBERS), now_ms, &members));
    uint32_t absent = goal->others_silent + 1;
    const struct turnout turnout = {
        .roll = track->recuse && members.holders > 0 ? members.holders - 1 : members.holders,
        .yes = members.holders > absent ? members.holders - absent : 0};
    for (uint32_t i = 0; i < track->step_count && !*lacks; i++) {
        const struct track_step *step = &track->steps[i];
        struct policy_version version;
        if (step->kind == STEP_VOTE && step->classes.count == 0) {
            TRY(policy_load(transaction, step->policy, 0, &version));
            *lacks = (track->recuse && turnout.roll < VOTERS_BESIDE_RECUSED) ||
                     falls_short(&version.policy, &turnout);
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code one_blocks_vote(struct kv_transaction *transaction,
                                          const struct track *track, bool is_silent, bool *blocks)
{
    *blocks = false;
    for (uint32_t i = 0; i < track->step_count && !*blocks; i++) {
        struct policy_version version;
        if (track->steps[i].kind == STEP_VOTE) {
            TRY(policy_load(transaction, track->steps[i].policy, 0, &version));
            *blocks = one_blocks(&version.policy, is_silent);
        }
    }
    return CONCLAVE_OK;
}

/* Sets `blocks` if a review of the track has too few reviewers without the leaver. */
static enum conclave_code blocks_review(struct kv_transaction *transaction,
                                        const struct track *track, const struct member *leaver,
                                        uint64_t now_ms, bool *blocks)
{
    for (uint32_t i = 0, enact = track_find_enact(track); i < enact && !*blocks; i++) {
        const struct track_step *step = &track->steps[i];
        uint32_t holders = 0;
        bool reviews = false;
        if (step->kind == STEP_REVIEW) {
            TRY(groups_include(transaction, &step->classes, leaver, now_ms, &reviews));
        }
        if (reviews) {
            TRY(groups_count(transaction, &step->classes, now_ms, step->approvals + 1, &holders));
            *blocks = holders <= step->approvals;
        }
    }
    return CONCLAVE_OK;
}

static uint64_t time_of(const struct track *track)
{
    uint64_t time_ms = 0;
    for (uint32_t i = 0, enact = track_find_enact(track); i <= enact; i++) {
        const struct track_step *step = &track->steps[i];
        time_ms += step->kind == STEP_VOTE ? step->within_ms : step->at_least_ms;
    }
    return time_ms;
}

/* Returns whether the effect adds a holder to `group`. If `group` is empty, returns whether it
 * removes the member `id`. */
static bool is_wanted(const struct effect *effect, struct slice group, struct slice id)
{
    if (group.size > 0) {
        return slice_is_text(effect->name, "group.add") &&
               slice_equal(effect_text(effect, "group"), group);
    }
    bool retires = slice_is_text(effect->name, "member.update") &&
                   slice_is_text(effect_text(effect, "status"), "retired");
    return (retires || slice_is_text(effect->name, "member.revoke")) &&
           slice_equal(effect_text(effect, "id"), id);
}

enum conclave_code remedy_effects_reach(struct slice packed, const struct remedy_goal *goal,
                                        bool *reach)
{
    const struct slice id = goal->leaver == NULL ? slice_of("", 0) : goal->leaver->id;
    struct codec_tree tree;
    struct effect effect;
    TRY(effects_parse(packed, &tree));
    for (uint32_t i = 0; i < tree.root.via.array.size && !*reach; i++) {
        *reach = effect_read(&tree.root.via.array.ptr[i], &effect) &&
                 is_wanted(&effect, goal->group, id);
    }
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

/* Sets `has` to whether the track's only fixed effect does what is wanted with `$member`. */
static enum conclave_code has_fixed(const struct track *track, struct slice group, bool *has)
{
    struct codec_tree tree;
    struct effect effect;
    TRY(effects_parse(track->effects, &tree));
    *has = tree.root.via.array.size == 1 && effects_have_member(&tree.root) &&
           effect_read(tree.root.via.array.ptr, &effect) &&
           is_wanted(&effect, group, slice_of_text("$member"));
    codec_tree_close(&tree);
    return CONCLAVE_OK;
}

static bool allows_written(const struct track *track, struct slice group)
{
    for (uint32_t i = 0; i < track->may.count; i++) {
        enum power power;
        struct slice named;
        if (power_parse(track->may.items[i], &power, &named) && slice_equal(named, group) &&
            power == (group.size > 0 ? POWER_GROUP : POWER_MEMBERSHIP)) {
            return true;
        }
    }
    return labels_have(&track->may, slice_of_text(group.size > 0 ? "group.add" : "member.revoke"));
}

struct search {
    struct kv_transaction *transaction;
    const struct member *member;
    const struct remedy_goal *goal;
    uint64_t now_ms;
    bool has_written; /* an earlier track takes the written effect, so no later one can */
    struct remedy *best;
};

static enum conclave_code try_track(struct search *search, struct slice id,
                                    const struct track *track)
{
    const struct remedy_goal *goal = search->goal;
    bool is_open = false;
    bool is_fixed = false;
    bool is_blocked = false;
    TRY(groups_include(search->transaction, &track->from, search->member, search->now_ms,
                       &is_open));
    if (!is_open || search->member->weight < track->min_weight || track->amends ||
        track->category_count > 0) {
        return CONCLAVE_OK;
    }
    TRY(has_fixed(track, goal->group, &is_fixed));
    bool is_written = !search->has_written && allows_written(track, goal->group);
    search->has_written |= is_written;
    if (!is_fixed && !is_written) {
        return CONCLAVE_OK;
    }
    if (goal->leaver != NULL && !track->recuse) {
        TRY(one_blocks_vote(search->transaction, track, goal->is_silent, &is_blocked));
    }
    if (goal->leaver != NULL) {
        TRY(blocks_review(search->transaction, track, goal->leaver, search->now_ms, &is_blocked));
        TRY(lacks_voters(search->transaction, track, goal, search->now_ms, &is_blocked));
    }
    const struct remedy way = {is_fixed ? REMEDY_FIXED : REMEDY_WRITTEN, id, time_of(track)};
    if (!is_blocked && (search->best->way == REMEDY_NONE || way.time_ms < search->best->time_ms)) {
        *search->best = way;
    }
    return CONCLAVE_OK;
}

enum conclave_code remedy_find(struct kv_transaction *transaction, const struct member *member,
                               const struct remedy_goal *goal, uint64_t now_ms,
                               struct remedy *remedy)
{
    struct search search = {transaction, member, goal, now_ms, .best = remedy};
    struct scan scan;
    struct slice id;
    bool holds = false;
    TRY(power_holds(transaction, member, goal->leaver == NULL ? POWER_GROUP : POWER_MEMBERSHIP,
                    goal->group, now_ms, &holds));
    *remedy = (struct remedy){.way = holds ? REMEDY_POWER : REMEDY_NONE, .track = slice_of("", 0)};
    if (holds) {
        return CONCLAVE_OK;
    }
    TRY(in_file_scan(transaction, KEY_TRACK_ID, &scan));
    enum conclave_code code;
    while ((code = scan_next(transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        struct track_version version;
        TRY(track_load(transaction, id, 0, NULL, &version));
        TRY(try_track(&search, id, &version.track));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code remedy_one_blocks(struct kv_transaction *transaction, enum power power,
                                     bool is_silent, bool *blocks)
{
    struct slice id;
    struct track_version version;
    TRY(power_track(transaction, power, &id));
    if (id.size == 0) {
        TRY(power_track(transaction, POWER_RULES, &id));
    }
    TRY(track_load(transaction, id, 0, NULL, &version));
    return one_blocks_vote(transaction, &version.track, is_silent, blocks);
}
