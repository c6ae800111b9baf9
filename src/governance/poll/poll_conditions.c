/* See poll_conditions.h. */
#include "governance/poll/poll_conditions.h"

#include <inttypes.h>
#include <stdio.h>

#include "common/base/mutant.h"
#include "governance/tally/meter.h"

/* A condition that is not met, with its figures. */
struct unmet {
    struct condition condition;
    struct condition_figures figures;
};

static uint32_t halvings_of(const struct poll *poll, uint32_t question)
{
    return poll_question_roll(poll, question).absent_halvings;
}

static struct meter_reading reading_of(const struct poll *poll, uint32_t question,
                                       uint32_t absent_halvings)
{
    ASSERT(poll->metered && question < poll->question_count);
    return (struct meter_reading){.meter = poll->first_meter != NULL ? poll->first_meter
                                                                     : &poll->meters[question],
                                  .rule = &poll->questions[question].policy.rule,
                                  .absent_halvings = absent_halvings,
                                  .overruled = poll->overruled,
                                  .carried_in_quorum = poll->delegation_quorum};
}

/* Returns whether the condition depends only on the turnout, which even a hidden poll shows. */
static bool is_on_turnout(const struct condition *condition)
{
    const uint32_t turnout = 1u << MEASURE_PRESENT | 1u << MEASURE_ROLL | 1u << MEASURE_SEATS;
    return (condition_measures(condition) & ~turnout) == 0;
}

/* Returns whether the counters cannot be used for the condition, because the answers are hidden. */
static bool is_hidden(const struct poll *poll, const struct condition *condition)
{
    return poll_hides_answers(poll) && !is_on_turnout(condition);
}

/* Finds the condition that decides against the option of `reading`: the first unmet one with `else
 * no_quorum`, or else the first unmet one. The policy's conditions come before the option's. */
static bool find_unmet(const struct poll *poll, uint32_t question,
                       const struct meter_reading *reading, struct unmet *unmet)
{
    const struct poll_question *asked = &poll->questions[question];
    const struct condition_list *lists[] = {
        &asked->policy.conditions,
        asked->option_count > 0 ? &poll_options(poll, asked)[reading->option].conditions : NULL};
    bool found = false;
    for (size_t i = 0; i < 2 && lists[i] != NULL; i++) {
        for (uint32_t j = 0; j < lists[i]->count; j++) {
            struct unmet tested = {
                .condition = condition_of(lists[i]->texts[j], CONDITION_OF_VOTE)};
            bool is_quorum = tested.condition.outcome == TALLY_NO_QUORUM;
            meter_test(reading, &tested.condition, &tested.figures);
            if (tested.figures.met || is_hidden(poll, &tested.condition) || (found && !is_quorum)) {
                continue;
            }
            *unmet = tested;
            found = true;
            if (is_quorum) {
                return true;
            }
        }
    }
    return found;
}

/* Returns true if every option that is not withdrawn fails a condition. A question without options
 * counts as one option. Sets `first` to the condition that the first option fails, but changes its
 * outcome to `failed` if the options fail with different outcomes. */
static bool find_all_unmet(const struct poll *poll, uint32_t question, struct meter_reading reading,
                           struct unmet *first)
{
    bool found = false;
    for (reading.option = 0; reading.option < reading.meter->option_count; reading.option++) {
        struct unmet unmet;
        if (contest_set_has(&poll->questions[question].withdrawn, reading.option)) {
            continue;
        }
        if (!find_unmet(poll, question, &reading, &unmet)) {
            return false;
        }
        if (!found) {
            *first = unmet;
        } else if (unmet.condition.outcome != first->condition.outcome) {
            first->condition.outcome = TALLY_FAILED;
        }
        found = true;
    }
    return found;
}

/* --- Deciding --- */

static contest_set find_dropped(const struct poll *poll, uint32_t question,
                                uint32_t absent_halvings)
{
    contest_set dropped = CONTEST_SET_EMPTY;
    if (!poll->metered || MUTANT(dropped_option_wins)) {
        return dropped;
    }
    struct meter_reading reading = reading_of(poll, question, absent_halvings);
    for (; reading.option < poll->questions[question].option_count; reading.option++) {
        struct unmet unmet;
        if (find_unmet(poll, question, &reading, &unmet)) {
            contest_set_add(&dropped, reading.option);
        }
    }
    return dropped;
}

struct contest poll_conditions_contest(const struct poll *poll, uint32_t question,
                                       uint32_t absent_halvings)
{
    struct contest contest = poll_contest(poll, question);
    contest.withdrawn |= find_dropped(poll, question, absent_halvings);
    return contest;
}

/* Overrides the verdict of the policy's other keys if the conditions fail the question. */
static void correct(const struct poll *poll, uint32_t question, const struct meter_reading *reading,
                    struct tally_verdict *verdict)
{
    const struct policy *policy = &poll->questions[question].policy;
    struct unmet unmet;
    if (!find_all_unmet(poll, question, *reading, &unmet)) {
        return;
    }
    const enum tally_outcome outcome = unmet.condition.outcome;
    bool is_vetoed = verdict->veto_rejects || verdict->veto_revises;
    if (outcome == TALLY_NO_QUORUM || (verdict->quorum_met && !is_vetoed)) {
        verdict->outcome = outcome;
    }
    /* These two flags describe `quorum` and `pass`, or the conditions that take their place. */
    if (outcome == TALLY_NO_QUORUM && policy->rule.quorum == TALLY_QUORUM_NONE) {
        verdict->quorum_met = false;
    } else if (outcome != TALLY_NO_QUORUM && policy->omits_pass) {
        verdict->support_passes = false;
    }
}

void poll_conditions_decide(const struct poll *poll, uint32_t question, uint32_t absent_halvings,
                            struct tally_verdict *verdict)
{
    if (poll->metered) {
        const struct meter_reading reading = reading_of(poll, question, absent_halvings);
        correct(poll, question, &reading, verdict);
    }
}

bool poll_conditions_lack_quorum(const struct poll *poll, uint32_t question, uint64_t *absent)
{
    struct unmet unmet;
    /* In a further call, unanimous answers make up for any turnout (meter_test). */
    if (!poll->metered || poll->call > 1 ||
        !find_all_unmet(poll, question, reading_of(poll, question, 0), &unmet) ||
        unmet.condition.outcome != TALLY_NO_QUORUM) {
        return false;
    }
    const struct condition *condition = &unmet.condition;
    bool counts_heads = is_on_turnout(condition) && condition->unit == CONDITION_HEADS &&
                        condition->left.count == 1 &&
                        condition->left.terms[0].measure == MEASURE_PRESENT;
    if (absent != NULL && counts_heads && unmet.figures.needs > unmet.figures.have) {
        *absent = unmet.figures.needs - unmet.figures.have;
    }
    return true;
}

/* Returns whether the question would pass if all missing voters said no, without a veto. */
static bool passes_against_missing(const struct poll *poll, uint32_t question)
{
    const struct tally_rule *rule = &poll->questions[question].policy.rule;
    const struct tally_roll roll = poll_question_roll(poll, question);
    const struct tally_answer no = rule->method == TALLY_SCORE
                                       ? (struct tally_answer){TALLY_SCORED, rule->score_min, 0, 0}
                                       : (struct tally_answer){.choice = TALLY_NO};
    struct meter_reading reading = reading_of(poll, question, 0);
    const uint64_t *answered = reading.meter->cast[0].of[METER_ANSWERED];
    struct tally tally = poll->counts[question].tally;
    struct tally_verdict verdict;
    if (answered[CONDITION_HEADS] < roll.heads) {
        tally_carry(&tally, &no, roll.heads - answered[CONDITION_HEADS],
                    roll.weight - answered[CONDITION_WEIGHT]);
    }
    tally.veto_class_heads = roll.veto_heads;
    reading.missing_say_no = true;
    tally_decide(&tally, rule, &roll, &verdict);
    correct(poll, question, &reading, &verdict);
    return verdict.outcome == TALLY_PASSED;
}

/* Returns whether all voters and experts have a ballot. */
static bool is_complete(const struct poll *poll, uint32_t question)
{
    const struct tally_outstanding outstanding = poll_question_outstanding(poll, question);
    return outstanding.heads == 0 && outstanding.expert_heads == 0;
}

bool poll_conditions_close(const struct poll *poll, uint32_t question)
{
    const struct poll_question *asked = &poll->questions[question];
    if (asked->policy.close_when.size == 0 || asked->option_count > 0) {
        return false;
    }
    const struct condition condition = condition_of(asked->policy.close_when, CONDITION_OF_VOTE);
    const struct meter_reading reading = reading_of(poll, question, 0);
    struct condition_figures figures;
    struct tally_verdict verdict;
    meter_test(&reading, &condition, &figures);
    if (!figures.met) {
        return false;
    }
    if (poll->ends_when_complete && (condition_measures(&condition) & 1u << MEASURE_MISSING) != 0 &&
        is_complete(poll, question)) {
        return true;
    }
    poll_verdict_now(poll, question, &verdict, NULL);
    if (verdict.outcome == TALLY_NO_QUORUM || verdict.outcome == TALLY_EXPERTS_MISSING) {
        return false; /* or else early yes votes could make the question fail */
    }
    /* Delegated votes are counted only at the close, where they could make the question pass. */
    return verdict.outcome == TALLY_PASSED
               ? passes_against_missing(poll, question) || MUTANT(closed_at_lucky_moment)
               : poll->delegation_steps == 0;
}

/* --- Explaining --- */

static void explain_unmet(const struct unmet *unmet, const char *start,
                          char text[CONTEST_TEXT_BYTES])
{
    const struct condition *condition = &unmet->condition;
    char fraction[sizeof "4294967295/4294967295 of "] = "";
    if (condition->fraction.denominator > 0) {
        (void)snprintf(fraction, sizeof fraction, "%" PRIu32 "/%" PRIu32 " of ",
                       condition->fraction.numerator, condition->fraction.denominator);
    }
    (void)snprintf(text, CONTEST_TEXT_BYTES, "%s%.*s: %" PRIu64 " %s %s%" PRIu64 ": no", start,
                   (int)condition->text.size, (const char *)condition->text.data,
                   unmet->figures.have, condition_comparison_name(condition->comparison), fraction,
                   unmet->figures.of);
}

bool poll_conditions_explain(const struct poll *poll, uint32_t question,
                             const struct tally_verdict *verdict, char text[CONTEST_TEXT_BYTES])
{
    const struct poll_question *asked = &poll->questions[question];
    struct unmet unmet;
    if (!poll->metered) {
        return false;
    }
    if (find_all_unmet(poll, question, reading_of(poll, question, halvings_of(poll, question)),
                       &unmet) &&
        unmet.condition.outcome == verdict->outcome) {
        explain_unmet(&unmet, asked->option_count > 0 ? "all options fail, the first by " : "",
                      text);
        return true;
    }
    if (!asked->policy.omits_pass || asked->option_count > 0 || verdict->outcome > TALLY_FAILED) {
        return false;
    }
    (void)snprintf(text, CONTEST_TEXT_BYTES, "%s",
                   verdict->outcome == TALLY_PASSED ? "all conditions are met"
                                                    : "nothing in favour");
    return true;
}

static void write_dropped(struct buffer *buffer, const struct poll *poll, uint32_t question,
                          struct meter_reading reading)
{
    const contest_set dropped = find_dropped(poll, question, reading.absent_halvings);
    codec_write_text(buffer, "dropped");
    codec_write_map(buffer, contest_set_count(&dropped));
    CONTEST_SET_EACH (i, &dropped) {
        struct unmet unmet;
        reading.option = i;
        bool found = find_unmet(poll, question, &reading, &unmet);
        ASSERT(found);
        codec_write_string(buffer, poll_options(poll, &poll->questions[question])[i].id);
        condition_write(buffer, &unmet.condition, &unmet.figures);
    }
}

void poll_conditions_write(struct buffer *buffer, const struct poll *poll, uint32_t question)
{
    const struct poll_question *asked = &poll->questions[question];
    if (!poll->metered || (asked->option_count == 0 && asked->policy.conditions.count == 0)) {
        return;
    }
    const struct condition_list *list = &asked->policy.conditions;
    const struct meter_reading reading = reading_of(poll, question, halvings_of(poll, question));
    if (asked->option_count > 0) {
        write_dropped(buffer, poll, question, reading);
        return;
    }
    codec_write_text(buffer, "conditions");
    codec_write_array(buffer, list->count);
    for (uint32_t i = 0; i < list->count; i++) {
        const struct condition condition = condition_of(list->texts[i], CONDITION_OF_VOTE);
        struct condition_figures figures;
        meter_test(&reading, &condition, &figures);
        condition_write(buffer, &condition, is_hidden(poll, &condition) ? NULL : &figures);
    }
}
