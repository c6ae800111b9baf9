/* See ballot_check.h. */
#include "governance/poll/ballot_check.h"

#include "common/base/mutant.h"
#include "governance/poll/ballot_options.h"

struct answer_body {
    struct slice question;
    const msgpack_object *answer;
    struct slice why;
    bool veto;
    struct slice review;
    /* Used instead in polls with options, where a veto or a review may name single options. */
    const msgpack_object *any_veto;
    const msgpack_object *any_review;
};

/* The state of one answer while it is checked. */
struct check {
    struct machine_context *context;
    const struct poll_question *question;
    const struct answer_body *body;
    bool elector;
    bool in_veto_class;
    bool expert;
    struct tally_answer answer;
    struct contest_answer *options; /* the part of the answer about options */
};

static enum conclave_code check_yesno(struct check *check)
{
    static const struct {
        const char *name;
        enum tally_choice choice;
    } names[] = {{"yes", TALLY_YES}, {"no", TALLY_NO}, {"abstain", TALLY_ABSTAIN}};
    struct slice name;
    if (codec_get_string(check->body->answer, &name) == CONCLAVE_OK) {
        for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
            if (slice_is_text(name, names[i].name)) {
                check->answer.choice = names[i].choice;
                return CONCLAVE_OK;
            }
        }
        return refuse(check->context, REFUSAL_ANSWER_UNKNOWN, .value = name,
                      .question = check->question->id);
    }
    return refuse(check->context, REFUSAL_ANSWER_NOT_YES_NO, .question = check->question->id);
}

static enum conclave_code check_score(struct check *check)
{
    const struct tally_rule *rule = &check->question->policy.rule;
    struct slice name;
    if (codec_get_string(check->body->answer, &name) == CONCLAVE_OK &&
        slice_is_text(name, "abstain")) {
        check->answer.choice = TALLY_ABSTAIN;
        return CONCLAVE_OK;
    }
    if (check->body->answer->type == MSGPACK_OBJECT_NEGATIVE_INTEGER) {
        return refuse(check->context, REFUSAL_SCORE_NEGATIVE, .score = check->body->answer->via.i64,
                      .least = rule->score_min, .limit = rule->score_max,
                      .question = check->question->id);
    }
    uint64_t score;
    if (codec_get_u64(check->body->answer, &score) != CONCLAVE_OK) {
        return refuse(check->context, REFUSAL_ANSWER_NOT_SCORE, .question = check->question->id,
                      .least = rule->score_min, .limit = rule->score_max);
    }
    if (score < rule->score_min || score > rule->score_max) {
        return refuse(check->context, REFUSAL_SCORE_RANGE, .got = score, .least = rule->score_min,
                      .limit = rule->score_max, .question = check->question->id);
    }
    check->answer.choice = TALLY_SCORED;
    check->answer.score = (uint32_t)score;
    return CONCLAVE_OK;
}

static enum conclave_code check_choice(struct check *check)
{
    if (check->body->answer == NULL) {
        return CONCLAVE_OK;
    }
    if (!check->elector) {
        return refuse(check->context, REFUSAL_EXPERT_ONLY, .question = check->question->id);
    }
    return check->question->policy.rule.method == TALLY_YESNO ? check_yesno(check)
                                                              : check_score(check);
}

/* Refuses the review of a member who is no expert for the question. */
static enum conclave_code check_expert(struct check *check)
{
    return check->expert ? CONCLAVE_OK
                         : refuse(check->context,
                                  check->question->policy.rule.has_experts ? REFUSAL_NOT_EXPERT
                                                                           : REFUSAL_NO_REVIEW,
                                  .question = check->question->id);
}

static enum conclave_code check_review(struct check *check)
{
    struct slice review = check->body->review;
    enum conclave_code code = review.data == NULL ? CONCLAVE_OK : check_expert(check);
    if (review.data == NULL || code != CONCLAVE_OK) {
        return code;
    }
    if (slice_is_text(review, "approve")) {
        check->answer.review = TALLY_APPROVE;
    } else if (slice_is_text(review, "object")) {
        check->answer.review = TALLY_OBJECT;
    } else {
        return refuse(check->context, REFUSAL_REVIEW_UNKNOWN, .value = review,
                      .question = check->question->id);
    }
    return CONCLAVE_OK;
}

/* Refuses an explicit veto that the question does not allow, that the member may not cast, or that
 * is not justified. `wrong_answer` is the refusal to use if the member's answer rules out a veto,
 * otherwise REFUSAL_NONE. */
static enum conclave_code check_explicit_veto(struct check *check, enum refusal_reason wrong_answer)
{
    const struct policy *policy = &check->question->policy;
    size_t why_bytes = check->body->why.size;
    if (!policy->rule.has_veto || policy->rule.trigger != TALLY_TRIGGER_EXPLICIT) {
        return refuse(check->context, REFUSAL_VETO_NOT_TAKEN, .question = check->question->id);
    }
    if (!check->in_veto_class) {
        return refuse(check->context, REFUSAL_VETO_CLASS, .question = check->question->id,
                      .label = policy->veto_class);
    }
    if (wrong_answer != REFUSAL_NONE) {
        return refuse(check->context, wrong_answer, .question = check->question->id);
    }
    if (!MUTANT(veto_unjustified) && why_bytes < policy->justification_min) {
        return refuse(check->context, REFUSAL_JUSTIFICATION_SHORT, .question = check->question->id,
                      .got = why_bytes, .least = policy->justification_min);
    }
    return CONCLAVE_OK;
}

/* Sets answer.veto. An explicit veto is refused if it is not allowed or not justified. A low score
 * without a justification counts as a score, not as a veto. */
static enum conclave_code check_veto(struct check *check)
{
    const struct policy *policy = &check->question->policy;
    if (!check->body->veto) {
        bool by_score = policy->rule.has_veto && policy->rule.trigger != TALLY_TRIGGER_EXPLICIT;
        check->answer.veto = by_score && check->in_veto_class &&
                             check->answer.choice == TALLY_SCORED &&
                             check->answer.score <= policy->rule.trigger_score &&
                             check->body->why.size >= policy->justification_min;
        return CONCLAVE_OK;
    }
    bool says_no = check->answer.choice != TALLY_NONE && check->answer.choice != TALLY_YES;
    enum conclave_code code =
        check_explicit_veto(check, says_no ? REFUSAL_NONE : REFUSAL_VETO_WITH_YES);
    check->answer.veto = code == CONCLAVE_OK;
    return code;
}

static bool has_section(struct slice why, struct slice section)
{
    return memmem(why.data, why.size, section.data, section.size) != NULL;
}

static enum conclave_code check_rationale(struct check *check)
{
    const struct policy *policy = &check->question->policy;
    struct slice why = check->body->why;
    if (why.size == 0) {
        if (policy->rationale == RATIONALE_REQUIRED && check->answer.choice != TALLY_NONE) {
            return refuse(check->context, REFUSAL_RATIONALE_MISSING,
                          .question = check->question->id);
        }
        return CONCLAVE_OK;
    }
    if (why.size > LIMIT_RATIONALE_BYTES) {
        return refuse(check->context, REFUSAL_RATIONALE_LONG, .question = check->question->id,
                      .got = why.size, .limit = LIMIT_RATIONALE_BYTES);
    }
    if (policy->rationale == RATIONALE_NONE) {
        /* A policy without rationales still accepts the justification of a veto. */
        return check->answer.veto || check->options->vetoes != 0
                   ? CONCLAVE_OK
                   : refuse(check->context, REFUSAL_RATIONALE_NOT_WANTED,
                            .question = check->question->id);
    }
    if (why.size < policy->rationale_min || why.size > policy->rationale_max) {
        return refuse(check->context, REFUSAL_RATIONALE_SIZE, .question = check->question->id,
                      .got = why.size, .least = policy->rationale_min,
                      .limit = policy->rationale_max);
    }
    for (uint32_t i = 0; i < policy->section_count; i++) {
        if (!has_section(why, policy->sections[i])) {
            return refuse(check->context, REFUSAL_RATIONALE_SECTION,
                          .question = check->question->id, .value = policy->sections[i]);
        }
    }
    return CONCLAVE_OK;
}

/* Refuses an empty answer, or one whose rationale does not fit the policy. */
static enum conclave_code check_given(struct check *check)
{
    return ballot_answers(&check->answer) ? check_rationale(check)
                                          : refuse(check->context, REFUSAL_QUESTION_UNANSWERED,
                                                   .question = check->question->id);
}

static enum conclave_code check_answer(struct check *check)
{
    enum conclave_code code = check_choice(check);
    if (code == CONCLAVE_OK) {
        code = check_review(check);
    }
    if (code == CONCLAVE_OK) {
        code = check_veto(check);
    }
    return code == CONCLAVE_OK ? check_given(check) : code;
}

/* --- Questions with options --- */

static enum conclave_code check_chosen(struct check *check, const struct options_check *options)
{
    const msgpack_object *value = check->body->answer;
    struct slice name;
    if (value == NULL) {
        return CONCLAVE_OK;
    }
    if (!check->elector) {
        return refuse(check->context, REFUSAL_EXPERT_ONLY, .question = check->question->id);
    }
    if (codec_get_string(value, &name) == CONCLAVE_OK && slice_is_text(name, "abstain")) {
        check->answer.choice = TALLY_ABSTAIN;
        return CONCLAVE_OK;
    }
    check->answer.choice = TALLY_CHOSEN;
    return options_read_answer(options, value);
}

static enum conclave_code check_option_reviews(struct check *check,
                                               const struct options_check *options)
{
    if (check->body->any_review == NULL) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = check_expert(check);
    if (code == CONCLAVE_OK) {
        code = options_read_reviews(options, check->body->any_review);
    }
    bool has_reviews = (check->options->approvals | check->options->objections) != 0;
    check->answer.review = has_reviews ? TALLY_REVIEW_OPTIONS : TALLY_REVIEW_NONE;
    return code;
}

static enum conclave_code check_option_vetoes(struct check *check,
                                              const struct options_check *options)
{
    if (check->body->any_veto == NULL) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = options_read_vetoes(options, check->body->any_veto);
    if (code != CONCLAVE_OK || check->options->vetoes == 0) {
        return code;
    }
    return check_explicit_veto(
        check, check->answer.choice == TALLY_NONE ? REFUSAL_VETO_WITHOUT_ANSWER : REFUSAL_NONE);
}

static enum conclave_code check_options(struct check *check, const struct poll *poll)
{
    const struct options_check options = {.context = check->context,
                                          .poll = poll,
                                          .question = check->question,
                                          .answer = check->options};
    enum conclave_code code = check_chosen(check, &options);
    if (code == CONCLAVE_OK) {
        code = check_option_reviews(check, &options);
    }
    if (code == CONCLAVE_OK) {
        code = check_option_vetoes(check, &options);
    }
    return code == CONCLAVE_OK ? check_given(check) : code;
}

/* --- Ballots --- */

static bool mask_has(uint64_t mask, uint8_t label)
{
    return label != POLL_NO_LABEL && (mask >> label & 1u) != 0;
}

/* Returns the index in the poll of the question `id`. `nth` is the answer's position in the ballot.
 * That index is tried first, because most ballots answer in the poll's order. */
static uint32_t find_question(const struct poll *poll, struct slice id, uint32_t nth)
{
    bool there = nth < poll->question_count && slice_equal(poll->questions[nth].id, id);
    return there ? nth : poll_question_find(poll, id);
}

#define ANSWER_FIELD(name_, type_, required_, member_)                               \
    {                                                                                \
        name_, CODEC_##type_, required_, offsetof(struct answer_body, member_), 0, 0 \
    }

static enum conclave_code read_body(struct machine_context *context, const struct poll *poll,
                                    const msgpack_object *map, struct answer_body *body)
{
    static const struct codec_field fields[] = {
        ANSWER_FIELD("q", STRING, true, question),     ANSWER_FIELD("a", ANY, false, answer),
        ANSWER_FIELD("why", STRING, false, why),       ANSWER_FIELD("veto", BOOL, false, veto),
        ANSWER_FIELD("review", STRING, false, review),
    };
    static const struct codec_field fields_with_options[] = {
        ANSWER_FIELD("q", STRING, true, question),      ANSWER_FIELD("a", ANY, false, answer),
        ANSWER_FIELD("why", STRING, false, why),        ANSWER_FIELD("veto", ANY, false, any_veto),
        ANSWER_FIELD("review", ANY, false, any_review),
    };
    return codec_decode_map(map, poll->contest_count > 0 ? fields_with_options : fields,
                            sizeof fields / sizeof fields[0], true, body, &context->error);
}

/* Reads the veto and the review of a question without options, in a poll that has options. */
static enum conclave_code read_plain(struct machine_context *context, struct answer_body *body)
{
    if (body->any_veto != NULL && codec_get_bool(body->any_veto, &body->veto) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_BOOLEAN, .field = slice_of_text("veto"));
    }
    if (body->any_review != NULL &&
        codec_get_string(body->any_review, &body->review) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_TEXT, .field = slice_of_text("review"));
    }
    return CONCLAVE_OK;
}

static enum conclave_code parse_answer(struct machine_context *context, const struct poll *poll,
                                       const struct roll_voter *voter, const msgpack_object *map,
                                       uint32_t nth, struct ballot *ballot)
{
    struct answer_body body = {0};
    enum conclave_code code = read_body(context, poll, map, &body);
    if (code != CONCLAVE_OK) {
        return code;
    }
    uint32_t place = find_question(poll, body.question, nth);
    if (place == UINT32_MAX) {
        return refuse(context, REFUSAL_QUESTION_UNKNOWN, .poll = poll->id,
                      .question = body.question);
    }
    if (ballot_answers(&ballot->answers[place])) {
        return refuse(context, REFUSAL_QUESTION_ANSWERED_TWICE, .question = body.question);
    }
    const struct poll_question *question = &poll->questions[place];
    struct check check = {.context = context,
                          .question = question,
                          .body = &body,
                          .elector = voter->elector,
                          .in_veto_class = mask_has(voter->veto_mask, question->veto_label),
                          .expert = mask_has(voter->expert_mask, question->expert_label),
                          .options = &ballot->options[place]};
    if (question->option_count > 0) {
        code = check_options(&check, poll);
    } else {
        code = read_plain(context, &body);
        code = code == CONCLAVE_OK ? check_answer(&check) : code;
    }
    if (code == CONCLAVE_OK) {
        ballot->answers[place] = check.answer;
    }
    return code;
}

enum conclave_code ballot_check_answers(struct machine_context *context, const struct poll *poll,
                                        const struct roll_voter *voter,
                                        const msgpack_object *answers, struct ballot *ballot)
{
    const msgpack_object *items;
    uint32_t count;
    if (codec_get_array(answers, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return refuse(context, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text("answers"));
    }
    if (count == 0) {
        return refuse(context, REFUSAL_BALLOT_EMPTY);
    }
    memset(ballot->answers, 0, sizeof ballot->answers);
    memset(ballot->options, 0, poll->question_count * sizeof ballot->options[0]);
    ballot->answer_count = poll->question_count;
    for (uint32_t i = 0; i < count; i++) {
        enum conclave_code code = parse_answer(context, poll, voter, &items[i], i, ballot);
        if (code != CONCLAVE_OK) {
            return code;
        }
    }
    return CONCLAVE_OK;
}
