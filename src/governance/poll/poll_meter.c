/* See poll_meter.h. meter_open.c has poll_meter_open. */
#include "governance/poll/poll_meter.h"

#include "common/base/mutant.h"
#include "governance/member/affiliation.h"
#include "governance/policy/policy_conditions.h"
#include "governance/poll/meter_store.h"

/* The marks of one voter for each option of a question. */
struct voter_marks {
    struct meter_marks options[LIMIT_OPTIONS];
};

static void mark_answer(const struct poll *poll, uint32_t question, const struct ballot *ballot,
                        struct voter_marks *marks)
{
    const struct poll_question *asked = &poll->questions[question];
    const struct contest contest = {.rule = &asked->policy.rule, .options = asked->option_count};
    for (uint32_t i = 0; i < poll->meters[question].option_count; i++) {
        marks->options[i] =
            meter_marks_of(&contest, i, &ballot->answers[question],
                           asked->option_count > 0 ? &ballot->options[question] : NULL);
    }
}

/* Adds a voter to an affiliation's share of one cell, or removes the voter. The cell counts the
 * affiliation as long as it has at least one voter there. */
static void change_share(struct meter_cell *cell, uint64_t heads[METER_COUNTERS],
                         const struct meter_marks *marks, bool adds)
{
    for (uint32_t i = 0; i < METER_COUNTERS; i++) {
        if (marks->of[i] == 0) {
            continue;
        }
        ASSERT(adds || heads[i] > 0);
        bool is_only = heads[i] == (adds ? 0 : 1) || MUTANT(affiliation_counted_twice);
        heads[i] = adds ? heads[i] + 1 : heads[i] - 1;
        uint64_t *distinct = &cell->of[i][CONDITION_AFFILIATIONS];
        *distinct = adds ? *distinct + is_only : *distinct - is_only;
    }
}

/* `share` is that of the voter's affiliation, or NULL if the meter counts no affiliations. */
static void change_cells(struct meter *meter, struct meter_share *share,
                         const struct roll_voter *voter, const struct voter_marks *marks, bool adds)
{
    for (uint32_t circle = 0; circle < meter->circle_count; circle++) {
        for (uint32_t i = 0;
             meter_includes(meter, circle, voter->veto_mask) && i < meter->option_count; i++) {
            uint32_t cell = meter_cell_at(meter, circle, i);
            meter_change(&meter->cast[cell], &marks->options[i], 1, voter->weight, adds);
            if (share != NULL) {
                change_share(&meter->cast[cell], share->heads[cell], &marks->options[i], adds);
            }
        }
    }
}

static enum conclave_code change_cast(struct machine_context *context, struct poll *poll,
                                      uint32_t question, const struct roll_voter *voter,
                                      const struct voter_marks *marks, bool adds)
{
    struct meter *meter = &poll->meters[question];
    struct affiliation affiliation;
    struct meter_share share;
    poll->dirty = true;
    if (!meter->counts_affiliations) {
        change_cells(meter, NULL, voter, marks, adds);
        return CONCLAVE_OK;
    }
    TRY(affiliation_load(context->transaction, voter->member, meter->affiliation_moment,
                         &affiliation));
    TRY(meter_share_load(context->transaction, poll, question, affiliation.number, &share));
    change_cells(meter, &share, voter, marks, adds);
    return meter_share_save(context, poll, question, affiliation.number, &share);
}

enum conclave_code poll_meter_answers(struct machine_context *context, struct poll *poll,
                                      const struct roll_voter *voter, const struct ballot *ballot,
                                      bool adds)
{
    struct voter_marks marks;
    ASSERT(poll->metered);
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (ballot->answers[i].choice != TALLY_NONE) {
            mark_answer(poll, i, ballot, &marks);
            TRY(change_cast(context, poll, i, voter, &marks, adds));
        }
    }
    return CONCLAVE_OK;
}

/* --- Presence --- */

static enum conclave_code change_present(struct machine_context *context, struct poll *poll,
                                         const struct roll_voter *voter, bool adds)
{
    struct voter_marks marks = {0};
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        marks.options[i].of[MEASURE_PRESENT] = 1;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(change_cast(context, poll, i, voter, &marks, adds));
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_meter_voter(struct machine_context *context, struct poll *poll,
                                    const struct roll_voter *voter, bool adds)
{
    bool attends = false;
    ASSERT(poll->metered);
    TRY(meter_attends(context->transaction, poll, voter->member, &attends));
    return voter->elector && !attends ? change_present(context, poll, voter, adds) : CONCLAVE_OK;
}

bool poll_meter_counts_present(const struct poll *poll)
{
    bool counts = false;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        counts = counts || policy_needs_of(&poll->questions[i].policy).present;
    }
    for (uint32_t i = 0; i < poll->option_count; i++) {
        const struct policy of_option = {.conditions = poll->options[i].conditions};
        counts = counts || policy_needs_of(&of_option).present;
    }
    return counts;
}

enum conclave_code poll_meter_attend(struct machine_context *context, struct poll *poll,
                                     uint32_t member, bool attends)
{
    struct roll_voter voter;
    struct key ballot;
    bool attended = attends;
    bool has_voted = false;
    ASSERT(poll->metered);
    enum conclave_code code = roll_find(context->transaction, poll->roll, member, &voter);
    if (code == CONCLAVE_OK && voter.elector) {
        code = meter_attends(context->transaction, poll, member, &attended);
    }
    if (code != CONCLAVE_OK || attended == attends) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    key_of_u32_u32(&ballot, KEY_BALLOT, poll->number, member);
    TRY(store_has(context->transaction, &ballot, &has_voted));
    TRY(meter_set_attends(context->transaction, poll, member, attends));
    return has_voted ? CONCLAVE_OK : change_present(context, poll, &voter, attends);
}

/* --- Carried and secret votes --- */

static void add_to_sum(struct absent_sum *sum, uint32_t weight, bool attends)
{
    sum->heads++;
    sum->weight += weight;
    sum->away_heads += attends ? 0 : 1;
    sum->away_weight += attends ? 0 : weight;
}

void poll_meter_add_absent(struct poll_meter_absent *absent, uint64_t veto_mask, uint32_t weight,
                           bool attends)
{
    add_to_sum(&absent->whole, weight, attends);
    for (; veto_mask != 0; veto_mask &= veto_mask - 1) {
        add_to_sum(&absent->groups[__builtin_ctzll(veto_mask)], weight, attends);
    }
}

static void carry_circle(struct meter *meter, uint32_t circle,
                         const struct poll_meter_absent *absent, struct voter_marks *marks)
{
    const struct absent_sum *sum =
        circle == 0 ? &absent->whole
                    : &absent->groups[__builtin_ctzll(meter->circles[circle].mask)];
    for (uint32_t i = 0; sum->heads > 0 && i < meter->option_count; i++) {
        struct meter_cell *cell = &meter->carried[meter_cell_at(meter, circle, i)];
        marks->options[i].of[MEASURE_VETO] = 0;
        meter_change(cell, &marks->options[i], sum->heads, sum->weight, true);
        /* A voter who attends the meeting is counted as present already. */
        cell->of[MEASURE_PRESENT][CONDITION_HEADS] += sum->away_heads;
        cell->of[MEASURE_PRESENT][CONDITION_WEIGHT] += sum->away_weight;
    }
}

void poll_meter_carry(struct poll *poll, const struct poll_meter_absent *absent,
                      const struct ballot *ballot)
{
    struct voter_marks marks;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        mark_answer(poll, i, ballot, &marks);
        for (uint32_t circle = 0; circle < poll->meters[i].circle_count; circle++) {
            carry_circle(&poll->meters[i], circle, absent, &marks);
        }
    }
}

void poll_meter_clear_carried(struct poll *poll)
{
    for (uint32_t i = 0; poll->metered && i < poll->question_count; i++) {
        struct meter *meter = &poll->meters[i];
        memset(meter->carried, 0, meter_cell_count(meter) * sizeof meter->carried[0]);
    }
}

/* Sets `weights` to the counters of one option by weight. */
static void read_sums(const struct poll *poll, uint32_t question, uint32_t option,
                      uint64_t weights[METER_COUNTERS])
{
    const struct poll_question *asked = &poll->questions[question];
    const struct tally_rule *rule = &asked->policy.rule;
    const struct tally *tally = &poll->counts[question].tally;
    const struct contest_sums *sums = asked->option_count > 0 ? &poll->sums[asked->contest].cast
                                                              : NULL;
    weights[MEASURE_ABSTAIN] = tally->abstain_weight;
    weights[METER_ANSWERED] = tally->yes_weight + tally->no_weight + tally->abstain_weight +
                              tally->scored_weight;
    if (rule->method == TALLY_SCORE) {
        weights[MEASURE_SCORE] = sums != NULL ? sums->votes[option] : tally->score_sum;
        weights[MEASURE_MAX_SCORE] = tally->scored_weight * rule->score_max;
    } else if (sums == NULL) {
        weights[MEASURE_YES] = tally->yes_weight;
        weights[MEASURE_NO] = tally->no_weight;
    } else {
        weights[MEASURE_YES] = sums->votes[option];
        weights[MEASURE_NO] = tally->scored_weight - sums->votes[option];
    }
}

void poll_meter_take_sums(struct poll *poll, uint32_t question)
{
    struct meter *meter = &poll->meters[question];
    ASSERT(meter->circle_count == 1 && poll->questions[question].policy.rule.method < TALLY_RANKED);
    for (uint32_t i = 0; i < meter->option_count; i++) {
        uint64_t weights[METER_COUNTERS] = {0};
        read_sums(poll, question, i, weights);
        for (uint32_t j = 0; j < METER_COUNTERS; j++) {
            meter->cast[i].of[j][CONDITION_WEIGHT] += weights[j];
            meter->cast[i].of[j][CONDITION_HEADS] += weights[j] / poll_equal_weight(poll);
        }
    }
}

void poll_meter_take_ranking(struct poll *poll, uint32_t question, enum tally_choice choice,
                             const struct contest_answer *ranking)
{
    const struct contest contest = poll_contest(poll, question);
    const struct tally_answer answer = {.choice = choice};
    for (uint32_t i = 0; i < contest.options; i++) {
        const struct meter_marks marks = meter_marks_of(&contest, i, &answer, ranking);
        meter_change(&poll->meters[question].cast[i], &marks, 1, poll_equal_weight(poll), true);
    }
}
