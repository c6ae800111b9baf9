/* Describes the questions of a poll to common/ballot/form.h, which checks the answers. */
#include "governance/poll/ballot_check.h"

#include "common/ballot/form.h"

#define SAME(form_, tally_) ((int)(form_) == (int)(tally_))
static_assert(SAME(FORM_YESNO, TALLY_YESNO) && SAME(FORM_SCORE, TALLY_SCORE) &&
                  SAME(FORM_APPROVAL, TALLY_APPROVAL) && SAME(FORM_RANKED, TALLY_RANKED) &&
                  SAME(FORM_STV, TALLY_STV),
              "methods are converted by a cast");
static_assert(SAME(FORM_RATIONALE_NONE, RATIONALE_NONE) &&
                  SAME(FORM_RATIONALE_OPTIONAL, RATIONALE_OPTIONAL) &&
                  SAME(FORM_RATIONALE_REQUIRED, RATIONALE_REQUIRED),
              "rules for rationales are converted by a cast");
static_assert(SAME(FORM_NO_CHOICE, TALLY_NONE) && SAME(FORM_ABSTAIN, TALLY_ABSTAIN) &&
                  SAME(FORM_NO, TALLY_NO) && SAME(FORM_YES, TALLY_YES) &&
                  SAME(FORM_SCORED, TALLY_SCORED) && SAME(FORM_CHOSEN, TALLY_CHOSEN),
              "choices are converted by a cast");
static_assert(SAME(FORM_NO_REVIEW, TALLY_REVIEW_NONE) && SAME(FORM_APPROVE, TALLY_APPROVE) &&
                  SAME(FORM_OBJECT, TALLY_OBJECT) &&
                  SAME(FORM_REVIEW_OPTIONS, TALLY_REVIEW_OPTIONS),
              "reviews are converted by a cast");
static_assert(FORM_PLACES == CONTEST_PLACES, "the values of options are copied");

struct reading {
    const struct poll *poll;
    const struct roll_voter *voter;
    struct ballot *ballot;
    struct form_question question; /* the one that was found last */
    struct slice options[LIMIT_OPTIONS];
};

static bool mask_has(uint64_t mask, uint8_t label)
{
    return label != POLL_NO_LABEL && (mask >> label & 1u) != 0;
}

static void describe(struct reading *reading, const struct poll_question *question)
{
    const struct policy *policy = &question->policy;
    const struct tally_rule *rule = &policy->rule;
    for (uint32_t i = 0; i < question->option_count; i++) {
        reading->options[i] = poll_options(reading->poll, question)[i].id;
    }
    reading->question = (struct form_question){
        .id = question->id,
        .method = (enum form_method)rule->method,
        .option_count = question->option_count,
        .options = reading->options,
        .score_min = rule->score_min,
        .score_max = rule->score_max,
        .most = rule->most,
        .has_none = rule->has_none,
        .skips_unranked = rule->unranked == TALLY_UNRANKED_SKIP,
        .has_veto = rule->has_veto,
        .is_veto_explicit = rule->trigger == TALLY_TRIGGER_EXPLICIT,
        .veto_score = rule->trigger_score,
        .veto_class = policy->veto_class,
        .justification_min = policy->justification_min,
        .has_experts = rule->has_experts,
        .rationale = (enum form_rationale)policy->rationale,
        .rationale_min = policy->rationale_min,
        .rationale_max = policy->rationale_max,
        .section_count = policy->section_count,
        .sections = policy->sections,
        .is_elector = reading->voter->elector,
        .in_veto_class = mask_has(reading->voter->veto_mask, question->veto_label),
        .is_expert = mask_has(reading->voter->expert_mask, question->expert_label)};
}

/* Tries the index `nth` first, because most ballots answer in the poll's order. */
static const struct form_question *find(void *context, struct slice id, uint32_t nth,
                                        uint32_t *place)
{
    struct reading *reading = context;
    const struct poll *poll = reading->poll;
    bool there = nth < poll->question_count && slice_equal(poll->questions[nth].id, id);
    *place = there ? nth : poll_question_find(poll, id);
    if (*place == UINT32_MAX) {
        return NULL;
    }
    describe(reading, &poll->questions[*place]);
    return &reading->question;
}

static void take(void *context, uint32_t place, const struct form_answer *answer)
{
    const struct reading *reading = context;
    struct contest_answer *options = &reading->ballot->options[place];
    reading->ballot->answers[place] =
        (struct tally_answer){.choice = (enum tally_choice)answer->choice,
                              .score = answer->score,
                              .veto = answer->veto,
                              .review = (enum tally_review)answer->review};
    memcpy(options->values, answer->values, sizeof options->values);
    options->vetoes = answer->vetoes;
    options->approvals = answer->approvals;
    options->objections = answer->objections;
}

enum conclave_code ballot_check_answers(struct machine_context *context, const struct poll *poll,
                                        const struct roll_voter *voter,
                                        const msgpack_object *answers, struct ballot *ballot)
{
    struct reading reading = {.poll = poll, .voter = voter, .ballot = ballot};
    const struct form form = {poll->id, poll->contest_count > 0, find, take, &reading};
    memset(ballot->answers, 0, sizeof ballot->answers);
    memset(ballot->options, 0, poll->question_count * sizeof ballot->options[0]);
    ballot->answer_count = poll->question_count;
    return form_check_answers(&form, answers, &context->error);
}
