/* See file_conditions.h. */
#include "governance/constitution/file_conditions.h"

#include "governance/policy/condition_map.h"
#include "governance/policy/policy_conditions.h"

/* --- Reviews and options --- */

/* Refuses an unknown group. Also refuses `in GROUP` and `by affiliation` for an option, because the
 * counters of an option are not split by group or affiliation. */
static enum conclave_code check_terms(struct machine_context *context, const struct file *file,
                                      const struct condition *condition, bool is_of_option)
{
    const struct condition_term *term;
    bool narrows = condition->unit == CONDITION_AFFILIATIONS || condition_names_group(condition);
    for (uint32_t i = 0; (term = condition_term_at(condition, i)) != NULL; i++) {
        if (term->group.size > 0 && file_find(file->groups, term->group) == NULL) {
            return refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = term->group);
        }
    }
    return narrows && is_of_option
               ? refuse(context, REFUSAL_CONDITION_OF_OPTION, .value = condition->text)
               : CONCLAVE_OK;
}

enum conclave_code file_conditions_read(struct machine_context *context, struct file *file,
                                        const msgpack_object *array, enum condition_scope scope,
                                        struct slice texts[LIMIT_TRACK_CONDITIONS], uint32_t *count)
{
    const uint32_t depth = file->place.depth;
    enum conclave_code code = CONCLAVE_OK;
    ASSERT(array->via.array.size <= LIMIT_TRACK_CONDITIONS);
    for (*count = 0; code == CONCLAVE_OK && *count < array->via.array.size; (*count)++) {
        struct condition condition;
        place_index(&file->place, depth, *count);
        if (codec_get_string(&array->via.array.ptr[*count], &texts[*count]) != CONCLAVE_OK) {
            return refuse(context, REFUSAL_FIELD_NOT_TEXTS, .field = slice_of_text("conditions"));
        }
        code = condition_read(context, "conditions", texts[*count], scope, &condition);
        if (code == CONCLAVE_OK) {
            code = check_terms(context, file, &condition, scope == CONDITION_OF_VOTE);
        }
    }
    return code;
}

/* --- Policies --- */

/* The best case for a proposal: every voter is in favour, has the highest weight, has a distinct
 * affiliation, and belongs to every group as far as its seats allow. */
struct best_case {
    const struct file *file;
    const struct tally_rule *rule;
    uint64_t voters;
};

static uint64_t seats_of(const struct file *file, const struct condition_term *term)
{
    return file_seats(file, &(const struct labels){.count = term->group.size > 0 ? 1 : 0,
                                                   .items = {term->group}});
}

static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    const struct best_case *best = context;
    uint64_t seats = seats_of(best->file, term);
    uint64_t all = (seats < best->voters ? seats : best->voters) *
                   (unit == CONDITION_WEIGHT ? LIMIT_WEIGHT : 1);
    switch (term->measure) {
    case MEASURE_SCORE:
    case MEASURE_MAX_SCORE:
        return all * best->rule->score_max;
    case MEASURE_YES:
    case MEASURE_PRESENT:
    case MEASURE_ROLL:
    case MEASURE_SEATS:
        return all;
    default:
        return 0;
    }
}

/* Returns whether the best case meets the condition. Tries the largest electorate, and then an
 * electorate of the size of each group that the condition names. */
static bool can_be_met(struct best_case best, const struct condition *condition)
{
    const uint64_t most = best.voters;
    const struct condition_term *term;
    struct condition_figures figures;
    condition_test(condition, measure, &best, &figures);
    for (uint32_t i = 0; !figures.met && (term = condition_term_at(condition, i)) != NULL; i++) {
        uint64_t seats = seats_of(best.file, term);
        best.voters = seats < most ? seats : most;
        condition_test(condition, measure, &best, &figures);
    }
    return figures.met;
}

enum conclave_code file_check_conditions_pass(struct machine_context *context,
                                              const struct file *file, struct slice id,
                                              const struct policy *policy, uint64_t seats)
{
    const struct condition_list *conditions = &policy->conditions;
    const struct best_case best = {file, &policy->rule,
                                   seats < LIMIT_MEMBERS ? seats : LIMIT_MEMBERS};
    for (uint32_t i = 0; i < conditions->count; i++) {
        const struct condition condition = condition_of(conditions->texts[i], CONDITION_OF_VOTE);
        if (!can_be_met(best, &condition)) {
            return refuse(context, REFUSAL_CONDITION_NEVER, .policy = id, .value = condition.text);
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code file_check_conditions(struct machine_context *context, const struct file *file,
                                         struct slice id, const struct policy *policy)
{
    const struct policy_needs needs = policy_needs_of(policy);
    for (uint32_t i = 0; i < needs.group_count; i++) {
        if (file_find(file->groups, needs.groups[i]) == NULL) {
            return refuse(context, REFUSAL_FILE_GROUP_UNKNOWN, .group = needs.groups[i]);
        }
    }
    return file_check_conditions_pass(context, file, id, policy, UINT64_MAX);
}
