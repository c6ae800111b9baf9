/* See file_conditions.h. */
#include "governance/constitution/file_conditions.h"

#include "governance/policy/policy_conditions.h"

/* A vote in which all are in favour. Each voter has the highest weight and an affiliation of their
 * own, and is in each group that has a seat left. */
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

/* Tries the largest electorate, and one as small as each group that the condition names. */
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
                                              const struct tally_rule *rule,
                                              const struct condition_list *conditions,
                                              uint64_t seats)
{
    const struct best_case best = {file, rule, seats < LIMIT_MEMBERS ? seats : LIMIT_MEMBERS};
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
    return file_check_conditions_pass(context, file, id, &policy->rule, &policy->conditions,
                                      UINT64_MAX);
}
