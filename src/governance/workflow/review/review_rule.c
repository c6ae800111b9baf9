/* See review_rule.h. */
#include "governance/workflow/review/review_rule.h"

#include "common/base/mutant.h"
#include "governance/workflow/review/review_roll.h"

static struct condition compare_heads(enum condition_measure measure,
                                      enum condition_comparison comparison, uint32_t number)
{
    return (struct condition){.left = {.count = 1, .terms = {{.measure = measure}}},
                              .comparison = comparison,
                              .number = number};
}

static void clear(struct review_rule *rule)
{
    rule->count = rule->group_count = 0;
    rule->written = rule->needs_approval = rule->has_roll = rule->freezes = false;
}

void review_rule_of_numbers(uint32_t approvals, uint32_t objections, struct review_rule *rule)
{
    clear(rule);
    rule->conditions[rule->count++] = compare_heads(MEASURE_APPROVE, CONDITION_AT_LEAST, approvals);
    rule->conditions[rule->count++] = compare_heads(MEASURE_OBJECT, CONDITION_AT_MOST, objections);
}

/* Returns whether the condition counts members who have not reviewed. */
static bool counts_the_silent(const struct condition *condition)
{
    return (condition_measures(condition) & ~(1u << MEASURE_APPROVE | 1u << MEASURE_OBJECT)) != 0;
}

static bool needs_roll(const struct condition *condition)
{
    return condition->unit != CONDITION_HEADS || condition_names_group(condition) ||
           counts_the_silent(condition);
}

enum conclave_code review_rule_of_step(const struct track_step *step, struct review_rule *rule)
{
    if (step->condition_count == 0) {
        review_rule_of_numbers(step->approvals, step->objections, rule);
        return CONCLAVE_OK;
    }
    clear(rule);
    rule->written = true;
    rule->body = &step->classes;
    rule->needs_approval = step->at_least_ms == 0;
    for (; rule->count < step->condition_count; rule->count++) {
        struct condition *condition = &rule->conditions[rule->count];
        struct condition_fault fault;
        if (!condition_parse(step->conditions[rule->count], CONDITION_OF_REVIEW, condition,
                             &fault)) {
            return CONCLAVE_CORRUPT;
        }
        rule->has_roll = rule->has_roll || needs_roll(condition);
        rule->freezes = rule->freezes || counts_the_silent(condition);
        bool fits =
            condition_add_groups(condition, rule->groups, &rule->group_count, REVIEW_RULE_GROUPS);
        ASSERT(fits);
    }
    return CONCLAVE_OK;
}

struct measuring {
    const struct review_rule *rule;
    const struct review_counts *counts;
};

static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    const struct measuring *measuring = context;
    const struct review_rule *rule = measuring->rule;
    const struct review_counts *counts = measuring->counts;
    if (counts->roll == NULL) {
        return term->measure == MEASURE_APPROVE ? counts->approvals : counts->objections;
    }
    uint32_t group = term->group.size == 0
                         ? REVIEW_ROLL_WHOLE
                         : condition_find_group(rule->groups, rule->group_count, term->group);
    return review_roll_measure(counts->roll, term->measure, group, unit);
}

void review_rule_test(const struct review_rule *rule, const struct review_counts *counts,
                      struct review_result *result)
{
    const struct measuring measuring = {rule, counts};
    result->met = !rule->needs_approval || counts->approvals > 0;
    result->objected = false;
    for (uint32_t i = 0; i < rule->count; i++) {
        const struct condition *condition = &rule->conditions[i];
        struct condition_figures *figures = &result->figures[i];
        *figures = (struct condition_figures){.met = true};
        if (counts->roll != NULL || !needs_roll(condition)) {
            condition_test(condition, measure, &measuring, figures);
        }
        // NOLINTNEXTLINE(clang-analyzer-deadcode.DeadStores): only the seeded bug reads it
        bool is_last = rule->written && i > 0 && i + 1 == rule->count;
        if (!figures->met && !(MUTANT(review_condition_skipped) && is_last)) {
            result->met = false;
            result->objected = result->objected || condition_counts(condition, MEASURE_OBJECT);
        }
    }
}
