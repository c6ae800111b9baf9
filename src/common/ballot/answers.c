/* Checks the answers of a ballot. See form.h. */
#include "common/ballot/form.h"

#include <sodium.h>

#include "common/ballot/options.h"
#include "common/base/mutant.h"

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
    struct codec_error *error;
    const struct form_question *question;
    const struct answer_body *body;
    struct form_answer answer;
};

static enum conclave_code check_yesno(struct check *check)
{
    static const struct {
        const char *name;
        enum form_choice choice;
    } names[] = {{"yes", FORM_YES}, {"no", FORM_NO}, {"abstain", FORM_ABSTAIN}};
    struct slice name;
    if (codec_get_string(check->body->answer, &name) == CONCLAVE_OK) {
        for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
            if (slice_is_text(name, names[i].name)) {
                check->answer.choice = names[i].choice;
                return CONCLAVE_OK;
            }
        }
        return form_refuse(check->error, REFUSAL_ANSWER_UNKNOWN, .value = name,
                           .question = check->question->id);
    }
    return form_refuse(check->error, REFUSAL_ANSWER_NOT_YES_NO, .question = check->question->id);
}

static enum conclave_code check_score(struct check *check)
{
    const struct form_question *question = check->question;
    struct slice name;
    if (codec_get_string(check->body->answer, &name) == CONCLAVE_OK &&
        slice_is_text(name, "abstain")) {
        check->answer.choice = FORM_ABSTAIN;
        return CONCLAVE_OK;
    }
    if (check->body->answer->type == MSGPACK_OBJECT_NEGATIVE_INTEGER) {
        return form_refuse(check->error, REFUSAL_SCORE_NEGATIVE,
                           .score = check->body->answer->via.i64, .least = question->score_min,
                           .limit = question->score_max, .question = check->question->id);
    }
    uint64_t score;
    if (codec_get_u64(check->body->answer, &score) != CONCLAVE_OK) {
        return form_refuse(check->error, REFUSAL_ANSWER_NOT_SCORE, .question = check->question->id,
                           .least = question->score_min, .limit = question->score_max);
    }
    if (score < question->score_min || score > question->score_max) {
        return form_refuse(check->error, REFUSAL_SCORE_RANGE, .got = score,
                           .least = question->score_min, .limit = question->score_max,
                           .question = check->question->id);
    }
    check->answer.choice = FORM_SCORED;
    check->answer.score = (uint32_t)score;
    return CONCLAVE_OK;
}

static enum conclave_code check_choice(struct check *check)
{
    if (check->body->answer == NULL) {
        return CONCLAVE_OK;
    }
    if (!check->question->is_elector) {
        return form_refuse(check->error, REFUSAL_EXPERT_ONLY, .question = check->question->id);
    }
    return check->question->method == FORM_YESNO ? check_yesno(check) : check_score(check);
}

/* Refuses the review of a member who is no expert for the question. */
static enum conclave_code check_expert(struct check *check)
{
    return check->question->is_expert
               ? CONCLAVE_OK
               : form_refuse(check->error,
                             check->question->has_experts ? REFUSAL_NOT_EXPERT : REFUSAL_NO_REVIEW,
                             .question = check->question->id);
}

static enum conclave_code check_review(struct check *check)
{
    struct slice review = check->body->review;
    if (review.data == NULL) {
        return CONCLAVE_OK;
    }
    TRY(check_expert(check));
    if (slice_is_text(review, "approve")) {
        check->answer.review = FORM_APPROVE;
    } else if (slice_is_text(review, "object")) {
        check->answer.review = FORM_OBJECT;
    } else {
        return form_refuse(check->error, REFUSAL_REVIEW_UNKNOWN, .value = review,
                           .question = check->question->id);
    }
    return CONCLAVE_OK;
}

/* Refuses an explicit veto that the question does not allow, that the member may not cast, or that
 * is not justified. `wrong_answer` is the refusal to use if the member's answer rules out a veto,
 * otherwise REFUSAL_NONE. */
static enum conclave_code check_explicit_veto(struct check *check, enum refusal_reason wrong_answer)
{
    const struct form_question *question = check->question;
    size_t why_bytes = check->body->why.size;
    if (!question->has_veto || !question->is_veto_explicit) {
        return form_refuse(check->error, REFUSAL_VETO_NOT_TAKEN, .question = check->question->id);
    }
    if (!check->question->in_veto_class) {
        return form_refuse(check->error, REFUSAL_VETO_CLASS, .question = check->question->id,
                           .label = question->veto_class);
    }
    if (wrong_answer != REFUSAL_NONE) {
        return form_refuse(check->error, wrong_answer, .question = check->question->id);
    }
    if (!MUTANT(veto_unjustified) && why_bytes < question->justification_min) {
        return form_refuse(check->error, REFUSAL_JUSTIFICATION_SHORT,
                           .question = check->question->id, .got = why_bytes,
                           .least = question->justification_min);
    }
    return CONCLAVE_OK;
}

/* Sets answer.veto. An explicit veto is refused if it is not allowed or not justified. A low score
 * without a justification counts as a score, not as a veto. */
static enum conclave_code check_veto(struct check *check)
{
    const struct form_question *question = check->question;
    if (!check->body->veto) {
        bool by_score = question->has_veto && !question->is_veto_explicit;
        check->answer.veto = by_score && check->question->in_veto_class &&
                             check->answer.choice == FORM_SCORED &&
                             check->answer.score <= question->veto_score &&
                             check->body->why.size >= question->justification_min;
        return CONCLAVE_OK;
    }
    bool says_no = check->answer.choice != FORM_NO_CHOICE && check->answer.choice != FORM_YES;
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
    const struct form_question *question = check->question;
    struct slice why = check->body->why;
    if (why.size == 0) {
        if (question->rationale == FORM_RATIONALE_REQUIRED &&
            check->answer.choice != FORM_NO_CHOICE) {
            return form_refuse(check->error, REFUSAL_RATIONALE_MISSING,
                               .question = check->question->id);
        }
        return CONCLAVE_OK;
    }
    if (why.size > LIMIT_RATIONALE_BYTES) {
        return form_refuse(check->error, REFUSAL_RATIONALE_LONG, .question = check->question->id,
                           .got = why.size, .limit = LIMIT_RATIONALE_BYTES);
    }
    if (question->rationale == FORM_RATIONALE_NONE) {
        /* A policy without rationales still accepts the justification of a veto. */
        return check->answer.veto || check->answer.vetoes != 0
                   ? CONCLAVE_OK
                   : form_refuse(check->error, REFUSAL_RATIONALE_NOT_WANTED,
                                 .question = check->question->id);
    }
    if (why.size < question->rationale_min || why.size > question->rationale_max) {
        return form_refuse(check->error, REFUSAL_RATIONALE_SIZE, .question = check->question->id,
                           .got = why.size, .least = question->rationale_min,
                           .limit = question->rationale_max);
    }
    for (uint32_t i = 0; i < question->section_count; i++) {
        if (!has_section(why, question->sections[i])) {
            return form_refuse(check->error, REFUSAL_RATIONALE_SECTION,
                               .question = check->question->id, .value = question->sections[i]);
        }
    }
    return CONCLAVE_OK;
}

/* Refuses an empty answer, or one whose rationale does not fit the policy. */
static enum conclave_code check_given(struct check *check)
{
    bool is_given = check->answer.choice != FORM_NO_CHOICE ||
                    check->answer.review != FORM_NO_REVIEW;
    return is_given ? check_rationale(check)
                    : form_refuse(check->error, REFUSAL_QUESTION_UNANSWERED,
                                  .question = check->question->id);
}

static enum conclave_code check_answer(struct check *check)
{
    TRY(check_choice(check));
    TRY(check_review(check));
    TRY(check_veto(check));
    return check_given(check);
}

/* --- Questions with options --- */

static enum conclave_code check_chosen(struct check *check, const struct options_check *options)
{
    const msgpack_object *value = check->body->answer;
    struct slice name;
    if (value == NULL) {
        return CONCLAVE_OK;
    }
    if (!check->question->is_elector) {
        return form_refuse(check->error, REFUSAL_EXPERT_ONLY, .question = check->question->id);
    }
    if (codec_get_string(value, &name) == CONCLAVE_OK && slice_is_text(name, "abstain")) {
        check->answer.choice = FORM_ABSTAIN;
        return CONCLAVE_OK;
    }
    check->answer.choice = FORM_CHOSEN;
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
    bool has_reviews = (check->answer.approvals | check->answer.objections) != 0;
    check->answer.review = has_reviews ? FORM_REVIEW_OPTIONS : FORM_NO_REVIEW;
    return code;
}

static enum conclave_code check_option_vetoes(struct check *check,
                                              const struct options_check *options)
{
    if (check->body->any_veto == NULL) {
        return CONCLAVE_OK;
    }
    TRY(options_read_vetoes(options, check->body->any_veto));
    if (check->answer.vetoes == 0) {
        return CONCLAVE_OK;
    }
    return check_explicit_veto(
        check, check->answer.choice == FORM_NO_CHOICE ? REFUSAL_VETO_WITHOUT_ANSWER : REFUSAL_NONE);
}

static enum conclave_code check_options(struct check *check)
{
    const struct options_check options = {check->error, check->question, &check->answer};
    TRY(check_chosen(check, &options));
    TRY(check_option_reviews(check, &options));
    TRY(check_option_vetoes(check, &options));
    return check_given(check);
}

/* --- Ballots --- */

#define ANSWER_FIELD(name_, type_, required_, member_)                               \
    {                                                                                \
        name_, CODEC_##type_, required_, offsetof(struct answer_body, member_), 0, 0 \
    }

static enum conclave_code read_body(struct codec_error *error, const struct form *form,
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
    return codec_decode_map(map, form->has_options ? fields_with_options : fields,
                            sizeof fields / sizeof fields[0], true, body, error);
}

/* Reads the veto and the review of a question without options, in a poll that has options. */
static enum conclave_code read_plain(struct codec_error *error, struct answer_body *body)
{
    if (body->any_veto != NULL && codec_get_bool(body->any_veto, &body->veto) != CONCLAVE_OK) {
        return form_refuse(error, REFUSAL_FIELD_NOT_BOOLEAN, .field = slice_of_text("veto"));
    }
    if (body->any_review != NULL &&
        codec_get_string(body->any_review, &body->review) != CONCLAVE_OK) {
        return form_refuse(error, REFUSAL_FIELD_NOT_TEXT, .field = slice_of_text("review"));
    }
    return CONCLAVE_OK;
}

/* Checks the `nth` answer. `answered` has a bit for each question that has an answer already. */
static enum conclave_code parse_answer(const struct form *form, const msgpack_object *map,
                                       uint32_t nth, uint64_t *answered, struct codec_error *error)
{
    struct answer_body body = {0};
    uint32_t place;
    TRY(read_body(error, form, map, &body));
    const struct form_question *question = form->find(form->context, body.question, nth, &place);
    if (question == NULL) {
        return form_refuse(error, REFUSAL_QUESTION_UNKNOWN, .poll = form->poll,
                           .question = body.question);
    }
    ASSERT(place < LIMIT_QUESTIONS);
    if ((*answered >> place & 1u) != 0) {
        return form_refuse(error, REFUSAL_QUESTION_ANSWERED_TWICE, .question = body.question);
    }
    struct check check = {.error = error, .question = question, .body = &body};
    enum conclave_code code;
    if (question->option_count > 0) {
        code = check_options(&check);
    } else {
        code = read_plain(error, &body);
        code = code == CONCLAVE_OK ? check_answer(&check) : code;
    }
    if (code == CONCLAVE_OK) {
        *answered |= UINT64_C(1) << place;
        form->take(form->context, place, &check.answer);
    }
    sodium_memzero(&check.answer, sizeof check.answer); /* a client's answer may be secret */
    return code;
}

enum conclave_code form_check_answers(const struct form *form, const msgpack_object *answers,
                                      struct codec_error *error)
{
    const msgpack_object *items;
    uint32_t count;
    uint64_t answered = 0;
    if (codec_get_array(answers, 0, UINT32_MAX, &items, &count) != CONCLAVE_OK) {
        return form_refuse(error, REFUSAL_FIELD_NOT_ARRAY, .field = slice_of_text("answers"));
    }
    if (count == 0) {
        return form_refuse(error, REFUSAL_BALLOT_EMPTY);
    }
    for (uint32_t i = 0; i < count; i++) {
        TRY(parse_answer(form, &items[i], i, &answered, error));
    }
    return CONCLAVE_OK;
}
