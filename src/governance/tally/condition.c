/* Tests conditions. condition_parse.c parses their texts. */
#include "governance/tally/condition.h"

static uint64_t sum_of(const struct condition_sum *sum, enum condition_unit unit,
                       condition_measure_of *measure, const void *context)
{
    static_assert(CONDITION_NUMBER_MAX < INT64_MAX / CONDITION_TERMS, "every sum fits");
    uint64_t total = 0;
    for (uint32_t i = 0; i < sum->count; i++) {
        uint64_t value = measure(context, &sum->terms[i], unit);
        ASSERT(value <= CONDITION_NUMBER_MAX);
        total += value;
    }
    return total;
}

uint64_t condition_needs(enum condition_comparison comparison, struct tally_fraction fraction,
                         uint64_t of)
{
    unsigned __int128 scaled = (unsigned __int128)of * fraction.numerator;
    uint64_t floor = (uint64_t)(scaled / fraction.denominator);
    uint64_t ceiling = floor + (scaled % fraction.denominator != 0 ? 1 : 0);
    switch (comparison) {
    case CONDITION_GREATER:
        return floor + 1;
    case CONDITION_AT_LEAST:
        return ceiling;
    case CONDITION_LESS:
        return ceiling > 0 ? ceiling - 1 : 0;
    case CONDITION_AT_MOST:
        return floor;
    default:
        UNREACHABLE("comparison");
    }
}

void condition_test(const struct condition *condition, condition_measure_of *measure,
                    const void *context, struct condition_figures *figures)
{
    bool has_fraction = condition->fraction.denominator > 0;
    struct tally_fraction fraction = has_fraction ? condition->fraction
                                                  : (struct tally_fraction){1, 1};
    figures->have = sum_of(&condition->left, condition->unit, measure, context);
    figures->of = condition->right.count > 0
                      ? sum_of(&condition->right, condition->unit, measure, context)
                      : condition->number;
    figures->needs = condition_needs(condition->comparison, fraction, figures->of);
    bool needs_nothing = !has_fraction && condition->comparison == CONDITION_AT_LEAST &&
                         figures->of == 0;
    figures->met = needs_nothing ||
                   condition_compare(figures->have, condition->comparison, fraction, figures->of);
}

uint32_t condition_measures(const struct condition *condition)
{
    const struct condition_term *term;
    uint32_t measures = 0;
    for (uint32_t i = 0; (term = condition_term_at(condition, i)) != NULL; i++) {
        measures |= 1u << term->measure;
    }
    return measures;
}

bool condition_names_group(const struct condition *condition)
{
    const struct condition_term *term;
    for (uint32_t i = 0; (term = condition_term_at(condition, i)) != NULL; i++) {
        if (term->group.size > 0) {
            return true;
        }
    }
    return false;
}

uint32_t condition_find_group(const struct slice *groups, uint32_t count, struct slice group)
{
    uint32_t index = 0;
    while (index < count && !slice_equal(groups[index], group)) {
        index++;
    }
    return index;
}

bool condition_add_groups(const struct condition *condition, struct slice *groups, uint32_t *count,
                          uint32_t most)
{
    const struct condition_term *term;
    for (uint32_t i = 0; (term = condition_term_at(condition, i)) != NULL; i++) {
        if (term->group.size == 0 || condition_find_group(groups, *count, term->group) < *count) {
            continue;
        }
        if (*count == most) {
            return false;
        }
        groups[(*count)++] = term->group;
    }
    return true;
}

const char *condition_measure_name(enum condition_measure measure)
{
    static const char *const names[CONDITION_MEASURES] = {
        "yes",     "no",      "abstain", "veto",  "score",   "max_score",
        "present", "missing", "roll",    "seats", "approve", "object"};
    ASSERT(measure < CONDITION_MEASURES);
    return names[measure];
}

const char *condition_unit_name(enum condition_unit unit)
{
    static const char *const names[] = {"heads", "weight", "affiliation"};
    ASSERT(unit <= CONDITION_AFFILIATIONS);
    return names[unit];
}

const char *condition_comparison_name(enum condition_comparison comparison)
{
    static const char *const names[] = {">", ">=", "<", "<="};
    ASSERT(comparison >= CONDITION_GREATER && comparison <= CONDITION_AT_MOST);
    return names[comparison - CONDITION_GREATER];
}
