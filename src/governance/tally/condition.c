/* Tests conditions. condition_parse.c reads them. */
#include "governance/tally/condition.h"

static uint64_t sum_of(const struct condition_sum *sum, enum condition_unit unit,
                       condition_measure_of *measure, const void *context)
{
    _Static_assert(CONDITION_NUMBER_MOST < INT64_MAX / CONDITION_TERMS, "every sum fits");
    uint64_t total = 0;
    for (uint32_t i = 0; i < sum->count; i++) {
        uint64_t value = measure(context, &sum->terms[i], unit);
        ASSERT(value <= CONDITION_NUMBER_MOST);
        total += value;
    }
    return total;
}

static uint64_t needs_of(enum condition_comparison comparison, struct tally_fraction fraction,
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
    figures->needs = needs_of(condition->comparison, fraction, figures->of);
    bool needs_nothing = !has_fraction && condition->comparison == CONDITION_AT_LEAST &&
                         figures->of == 0;
    figures->met = needs_nothing ||
                   condition_compare(figures->have, condition->comparison, fraction, figures->of);
}

bool condition_counts(const struct condition *condition, enum condition_measure measure)
{
    const struct condition_term *term;
    for (uint32_t i = 0; (term = condition_term_at(condition, i)) != NULL; i++) {
        if (term->measure == measure) {
            return true;
        }
    }
    return false;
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
