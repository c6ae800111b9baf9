/* See meter.h. */
#include "governance/tally/meter.h"

#include <stdckdint.h>

#include "common/base/mutant.h"

/* --- Counting --- */

/* Returns whether a ballot prefers the rank `one` to the rank `other`. Rank 0 means unranked. */
static bool prefers(const struct tally_rule *rule, uint16_t one, uint16_t other)
{
    return one > 0 && (other > 0 ? one < other : rule->unranked == TALLY_UNRANKED_LAST);
}

static void mark_option(const struct contest *contest, uint32_t option,
                        const struct contest_answer *options, struct meter_marks *marks)
{
    const struct tally_rule *rule = contest->rule;
    uint16_t value = options->values[option];
    if (rule->method == TALLY_SCORE) {
        marks->of[MEASURE_SCORE] = value;
        marks->of[MEASURE_MAX_SCORE] = rule->score_max;
    } else if (rule->method == TALLY_RANKED && rule->has_none) {
        uint16_t none = options->values[contest->options];
        marks->of[MEASURE_YES] = prefers(rule, value, none);
        marks->of[MEASURE_NO] = prefers(rule, none, value);
    } else {
        marks->of[value > 0 ? MEASURE_YES : MEASURE_NO] = 1;
    }
}

struct meter_marks meter_marks_of(const struct contest *contest, uint32_t option,
                                  const struct tally_answer *answer,
                                  const struct contest_answer *options)
{
    struct meter_marks marks = {0};
    marks.of[METER_ANSWERED] = answer->choice != TALLY_NONE;
    marks.of[MEASURE_YES] = answer->choice == TALLY_YES;
    marks.of[MEASURE_NO] = answer->choice == TALLY_NO;
    marks.of[MEASURE_ABSTAIN] = answer->choice == TALLY_ABSTAIN;
    marks.of[MEASURE_VETO] = options != NULL ? contest_set_has(&options->vetoes, option)
                                             : answer->veto;
    if (answer->choice == TALLY_SCORED) {
        marks.of[MEASURE_SCORE] = answer->score;
        marks.of[MEASURE_MAX_SCORE] = contest->rule->score_max;
    } else if (answer->choice == TALLY_CHOSEN) {
        ASSERT(options != NULL && option < contest->options);
        mark_option(contest, option, options, &marks);
    }
    return marks;
}

static void change(uint64_t *counter, uint64_t by, bool adds)
{
    bool overflow = adds ? ckd_add(counter, *counter, by) : ckd_sub(counter, *counter, by);
    ASSERT(!overflow);
}

void meter_change(struct meter_cell *cell, const struct meter_marks *marks, uint64_t heads,
                  uint64_t weight, bool adds)
{
    for (uint32_t i = 0; i < METER_COUNTERS; i++) {
        change(&cell->of[i][CONDITION_HEADS], marks->of[i] * heads, adds);
        change(&cell->of[i][CONDITION_WEIGHT], marks->of[i] * weight, adds);
    }
}

/* --- Reading --- */

/* The context of `measure`. */
struct lookup {
    const struct meter_reading *reading;
    bool with_carried;
};

static uint32_t find_circle(const struct meter *meter, struct slice group)
{
    uint32_t circle = 0;
    while (!slice_equal(meter->circles[circle].group, group)) {
        circle++;
        ASSERT(circle < meter->circle_count);
    }
    return circle;
}

static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    const struct lookup *lookup = context;
    const struct meter_reading *reading = lookup->reading;
    const struct meter *meter = reading->meter;
    uint32_t index = MUTANT(condition_ignores_group) ? 0 : find_circle(meter, term->group);
    const struct meter_circle *circle = &meter->circles[index];
    uint32_t cell = meter_cell_at(meter, index, reading->option);
    uint64_t counters[METER_COUNTERS];
    for (uint32_t i = 0; i < METER_COUNTERS; i++) {
        counters[i] = meter->cast[cell].of[i][unit] +
                      (lookup->with_carried ? meter->carried[cell].of[i][unit] : 0);
    }
    if (reading->missing_say_no) {
        uint64_t missing = circle->roll[unit] - counters[METER_ANSWERED];
        counters[MEASURE_NO] += missing;
        counters[MEASURE_SCORE] += missing * reading->rule->score_min;
        counters[MEASURE_MAX_SCORE] += missing * reading->rule->score_max;
        counters[MEASURE_PRESENT] = counters[METER_ANSWERED] = circle->roll[unit];
    }
    if (term->measure < METER_ANSWERED) {
        return counters[term->measure];
    }
    uint64_t total =
        tally_counted_of(term->measure == MEASURE_SEATS ? circle->seats : circle->roll[unit],
                         counters[MEASURE_PRESENT], reading->absent_halvings);
    return term->measure == MEASURE_MISSING ? total - counters[METER_ANSWERED] : total;
}

static uint64_t total_of(const struct meter_reading *reading, enum condition_measure name,
                         enum condition_unit unit)
{
    const struct lookup lookup = {reading, true};
    return measure(&lookup, &(const struct condition_term){.measure = name}, unit);
}

/* Returns whether all voters who count have said yes or given the highest score, without a veto.
 * The unit matters, because halving can reduce the absent heads to 0 while some of their weight
 * stays. */
static bool is_unanimous(const struct meter_reading *reading, bool by_weight)
{
    const enum condition_unit unit = by_weight ? CONDITION_WEIGHT : CONDITION_HEADS;
    bool has_scores = reading->rule->method == TALLY_SCORE;
    uint64_t all = total_of(reading, MEASURE_ROLL, unit) *
                   (has_scores ? reading->rule->score_max : 1);
    return all > 0 && total_of(reading, has_scores ? MEASURE_SCORE : MEASURE_YES, unit) == all &&
           total_of(reading, MEASURE_VETO, unit) == 0;
}

void meter_test(const struct meter_reading *reading, const struct condition *condition,
                struct condition_figures *figures)
{
    ASSERT(reading->option < reading->meter->option_count);
    const struct lookup lookup = {reading, reading->carried_in_quorum ||
                                               condition->outcome != TALLY_NO_QUORUM};
    condition_test(condition, measure, &lookup, figures);
    if ((reading->overruled >> reading->option & 1u) != 0) {
        figures->met |= condition_names_group(condition) ||
                        condition_counts(condition, MEASURE_VETO);
    }
    figures->met = figures->met || (reading->absent_halvings > 0 &&
                                    is_unanimous(reading, condition->unit == CONDITION_WEIGHT));
}
