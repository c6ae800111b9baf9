/* See overrule.h. */
#include "governance/closing/overrule.h"

#include "common/base/state_version.h"
#include "governance/closing/closing_voters.h"
#include "governance/group/group.h"
#include "governance/poll/ballot.h"
#include "governance/state/kept_version.h"
#include "governance/tally/meter.h"

/* The ballots on one option, or on a question without options. */
struct sides {
    uint64_t in_favour, others;
    uint64_t inside, outside; /* bit i: one of the others holds poll.veto_classes[i], or does not */
    int64_t lead_heads, lead_weight; /* of the text's supporters, with delegated votes */
};

struct division {
    const struct closing *closing;
    struct contest contest;
    struct sides sides[LIMIT_OPTIONS];
    uint32_t ballots[LIMIT_QUESTIONS]; /* from the holders of each of poll.veto_classes */
};

static enum conclave_code take_sides(void *context, uint32_t voter, struct slice record)
{
    struct division *division = context;
    const struct contest *contest = &division->contest;
    const struct closing *closing = division->closing;
    const struct closing_line no_line = {0};
    const struct closing_line line = closing->lines == NULL ? no_line : closing->lines[voter];
    const uint64_t groups = closing->voters[voter].veto_mask;
    struct ballot ballot;
    TRY(ballot_decode(record, &ballot));
    for (uint64_t rest = groups; rest != 0; rest &= rest - 1) {
        division->ballots[__builtin_ctzll(rest)]++;
    }
    for (uint32_t i = 0; i == 0 || i < contest->options; i++) {
        struct sides *sides = &division->sides[i];
        const struct meter_marks marks = meter_marks_of(
            contest, i, &ballot.answers[0], contest->options > 0 ? &ballot.options[0] : NULL);
        bool supports = marks.of[MEASURE_YES] > 0 ||
                        2 * marks.of[MEASURE_SCORE] >
                            contest->rule->score_min + contest->rule->score_max;
        const int64_t sign = supports ? 1 : -1;
        sides->lead_heads += sign * (1 + line.heads);
        sides->lead_weight += sign * (int64_t)(closing->voters[voter].weight + line.carries);
        if (supports && marks.of[MEASURE_VETO] == 0) {
            sides->in_favour++;
        } else {
            sides->others++;
            sides->inside |= groups;
            sides->outside |= ~groups;
        }
    }
    return CONCLAVE_OK;
}

/* Returns whether the supporters are enough, if the absent are halved so often. */
static bool prevails(const struct poll *poll, const struct division *division,
                     const struct sides *sides, uint32_t halvings)
{
    for (uint32_t i = 0; i < poll->veto_class_count; i++) {
        const uint64_t ballots = division->ballots[i];
        if ((sides->inside >> i & 1u) == 0 &&
            3 * ballots < 2 * tally_counted_of(poll->veto_heads[i], ballots, halvings)) {
            return false;
        }
    }
    uint64_t all = tally_counted_of(poll->roll_heads, sides->in_favour + sides->others, halvings);
    return sides->lead_heads > 0 && sides->lead_weight > 0 && 3 * sides->in_favour >= 2 * all;
}

static bool stands_alone(const struct poll *poll, const struct sides *sides)
{
    for (uint32_t i = 0; sides->others > 0 && i < poll->veto_class_count; i++) {
        if ((sides->outside >> i & 1u) == 0 &&
            !slice_is_text(poll->veto_classes[i], GROUP_MEMBERS) &&
            (sides->others == 1 ||
             (i == poll->questions[0].veto_label && 2 * poll->veto_heads[i] < poll->roll_heads))) {
            return true;
        }
    }
    return false;
}

enum conclave_code overrule_find(struct machine_context *context, struct poll *poll,
                                 struct closing *closing)
{
    if (context->head.state_version < STATE_VERSION_6 || poll->pool != POLL_POOL_AMENDMENT ||
        poll->veto_class_count == 0 || poll->roll_heads > LIMIT_READ_ROLL) {
        return CONCLAVE_OK;
    }
    bool keeps_vetoes = false;
    TRY(kept_version_defers(context->transaction, STATE_VERSION_6, &keeps_vetoes));
    if (keeps_vetoes) {
        return CONCLAVE_OK;
    }
    const struct poll_question *question = &poll->questions[0];
    struct division division = {
        .closing = closing,
        .contest = {.rule = &question->policy.rule, .options = question->option_count}};
    if (closing->voters == NULL) {
        TRY(closing_load_voters(context, poll, closing));
    }
    TRY(closing_visit_ballots(context->transaction, poll, closing, take_sides, &division));
    for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
        const struct sides *sides = &division.sides[i];
        if (!stands_alone(poll, sides)) {
            continue;
        }
        if (prevails(poll, &division, sides, TALLY_ABSENT_IGNORED) ||
            poll->closed_by == POLL_BY_SETTLED) {
            poll->isolated |= 1u << i;
        }
        if (poll->can_overrule && prevails(poll, &division, sides, poll->call - 1)) {
            poll->overruled |= 1u << i;
        }
    }
    return CONCLAVE_OK;
}
