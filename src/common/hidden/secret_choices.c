/* See secret_choices.h. */
#include "common/hidden/secret_choices.h"

#include <sodium.h>

#include "common/ballot/form.h"

struct reading {
    const struct terms *terms;
    struct secret_choices *choices;
    struct form_question question; /* the last one that was found */
    uint64_t answered;             /* a bit for each question */
};

static const struct form_question *find(void *context, struct slice id, uint32_t nth,
                                        uint32_t *place)
{
    static const enum form_method methods[] = {[TERMS_YESNO] = FORM_YESNO,
                                               [TERMS_APPROVAL] = FORM_APPROVAL,
                                               [TERMS_SCORE] = FORM_SCORE,
                                               [TERMS_RANKED] = FORM_RANKED,
                                               [TERMS_STV] = FORM_STV};
    (void)nth;
    struct reading *reading = context;
    for (*place = 0; *place < reading->terms->question_count; ++*place) {
        const struct terms_question *question = &reading->terms->questions[*place];
        if (slice_equal(question->id, id)) {
            reading->question = (struct form_question){
                .id = question->id,
                .method = methods[question->method],
                .option_count = question->option_count,
                .options = reading->terms->options + question->first_option,
                .score_min = question->min,
                .score_max = question->max,
                .most = question->most,
                .has_none = question->has_none,
                .skips_unranked = question->method == TERMS_RANKED && question->min > 0,
                .rationale = FORM_RATIONALE_NONE,
                .is_elector = true};
            return &reading->question;
        }
    }
    return NULL;
}

/* Writes the digits of a score without a branch on it. The last digit is 1 only if the binary ones
 * before it cannot reach the score. An abstention has the score 0, and gets zeros. */
static uint8_t *write_digits(uint8_t *cells, const struct terms_question *question, uint32_t score)
{
    uint32_t worth[TERMS_DIGITS_MAX];
    uint32_t last = terms_digits(question, worth) - 1;
    uint32_t rest = (score - question->min) * (uint32_t)(score >= question->min);
    cells[last] = rest >> last != 0;
    rest -= cells[last] * worth[last];
    for (uint32_t i = 0; i < last; i++) {
        cells[i] = rest >> i & 1;
    }
    return cells + last + 1;
}

static void take(void *context, uint32_t place, const struct form_answer *answer)
{
    struct reading *reading = context;
    const struct terms_question *question = &reading->terms->questions[place];
    reading->answered |= UINT64_C(1) << place;
    if (terms_is_ranking(question)) {
        for (uint32_t i = 0; i < terms_places(question); i++) {
            reading->choices->ranks[i] = (uint8_t)answer->values[i];
        }
        return;
    }
    uint8_t *cells = reading->choices->cells + terms_first_cell(reading->terms, place);
    *cells++ = answer->choice == FORM_ABSTAIN;
    if (question->method == TERMS_YESNO) {
        cells[0] = answer->choice == FORM_YES;
        cells[1] = answer->choice == FORM_NO;
    } else if (question->option_count == 0) {
        write_digits(cells, question, answer->score);
    }
    for (uint32_t i = 0; i < question->option_count; i++) {
        if (question->method == TERMS_SCORE) {
            cells = write_digits(cells, question, answer->values[i]);
        } else {
            *cells++ = (uint8_t)answer->values[i];
        }
    }
}

static CURVE_OWN_FRAME enum conclave_code read_answers(struct secret_choices *choices,
                                                       const struct terms *terms,
                                                       const msgpack_object *answers,
                                                       struct codec_error *error)
{
    struct reading reading = {.terms = terms, .choices = choices};
    const struct form form = {terms->poll, terms->option_count > 0, find, take, &reading};
    enum conclave_code code = form_check_answers(&form, answers, error);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < terms->question_count; i++) {
        if ((reading.answered >> i & 1) == 0) {
            code =
                form_refuse(error, REFUSAL_SECRET_UNANSWERED, .question = terms->questions[i].id);
        }
    }
    return code;
}

enum conclave_code secret_choices_read(struct secret_choices *choices, const struct terms *terms,
                                       const msgpack_object *answers, struct codec_error *error)
{
    *choices = (struct secret_choices){0};
    enum conclave_code code = read_answers(choices, terms, answers, error);
    curve_wipe_stack();
    if (code != CONCLAVE_OK) {
        sodium_memzero(choices, sizeof *choices);
    }
    return code;
}

enum secret_ranking_kind secret_ranking_kind(const struct terms_question *question,
                                             struct slice ranks)
{
    if (ranks.size != terms_places(question)) {
        return SECRET_RANKING_ILLEGAL;
    }
    uint32_t ranked = 0, last = 0;
    uint64_t used = 0; /* bit i - 1 for the rank i */
    for (size_t i = 0; i < ranks.size; i++) {
        if (ranks.data[i] > ranks.size) {
            return SECRET_RANKING_ILLEGAL;
        }
        ranked += ranks.data[i] > 0;
        last = ranks.data[i] > last ? ranks.data[i] : last;
        used |= (UINT64_C(1) << ranks.data[i]) >> 1;
    }
    if (ranked == 0) {
        return SECRET_RANKING_ABSTAINS;
    }
    bool has_gap = used != (UINT64_C(1) << last) - 1;
    bool has_equals = ranked > last;
    return has_gap || (has_equals && question->method == TERMS_STV) || ranked < question->min
               ? SECRET_RANKING_ILLEGAL
               : SECRET_RANKING_LEGAL;
}
