/* What follows from the terms of a poll. See terms.h, and terms_packed.c for their packed form. */
#include "common/hidden/terms.h"

#include "common/codec/envelope.h"

uint32_t terms_need(const struct terms *terms)
{
    return terms->trustee_count / 2 + 1;
}

bool terms_find_seat(const struct terms *terms, struct slice trustee, uint32_t *seat)
{
    for (*seat = 0; *seat < terms->seat_count; ++*seat) {
        if (slice_equal(terms->trustees[terms->seats[*seat]].id, trustee)) {
            return true;
        }
    }
    return false;
}

uint32_t terms_places(const struct terms_question *question)
{
    return terms_is_ranking(question) ? question->option_count + question->has_none : 0;
}

uint32_t terms_digits(const struct terms_question *question, uint32_t worth[TERMS_DIGITS_MAX])
{
    ASSERT(question->min < question->max && question->max <= LIMIT_SCORE);
    uint32_t count = 0;
    for (uint32_t rest = question->max - question->min; rest > 0; rest -= worth[count++]) {
        worth[count] = rest < 1u << count ? rest : 1u << count;
    }
    return count;
}

uint32_t terms_cells(const struct terms_question *question)
{
    uint32_t worth[TERMS_DIGITS_MAX];
    switch (question->method) {
    case TERMS_YESNO:
        return 3;
    case TERMS_APPROVAL:
        return 1 + question->option_count;
    case TERMS_SCORE:
        return 1 + terms_digits(question, worth) *
                       (question->option_count > 0 ? question->option_count : 1);
    default:
        return 0;
    }
}

uint32_t terms_first_cell(const struct terms *terms, uint32_t question)
{
    uint32_t cells = 0;
    for (uint32_t i = 0; i < question; i++) {
        cells += terms_cells(&terms->questions[i]);
    }
    return cells;
}

const struct terms_question *terms_ranking(const struct terms *terms)
{
    for (uint32_t i = 0; i < terms->question_count; i++) {
        if (terms_is_ranking(&terms->questions[i])) {
            return &terms->questions[i];
        }
    }
    return NULL;
}

static bool fits_method(const struct terms_question *question)
{
    enum terms_method method = question->method;
    if (question->option_count > LIMIT_OPTIONS || (question->has_none && method != TERMS_RANKED) ||
        (question->most > 0 && method != TERMS_APPROVAL)) {
        return false;
    }
    if (method == TERMS_SCORE) {
        return question->min < question->max && question->max <= LIMIT_SCORE;
    }
    return (question->option_count == 0) == (method == TERMS_YESNO) && question->max == 0 &&
           (question->min == 0 || (question->min == 2 && method == TERMS_RANKED));
}

static bool has_distinct_ids(const struct terms *terms, const struct terms_question *question,
                             const struct slice *options)
{
    bool valid = envelope_id_valid(question->id);
    for (uint32_t i = 0; valid && i < terms->question_count; i++) {
        valid = !slice_equal(terms->questions[i].id, question->id);
    }
    for (uint32_t i = 0; valid && i < question->option_count; i++) {
        valid = envelope_id_valid(options[i]) &&
                !(question->has_none && slice_is_text(options[i], "none"));
        for (uint32_t earlier = 0; valid && earlier < i; earlier++) {
            valid = !slice_equal(options[earlier], options[i]);
        }
    }
    return valid;
}

enum terms_fit terms_add_question(struct terms *terms, const struct terms_question *question,
                                  const struct slice *options)
{
    if (terms->question_count == LIMIT_QUESTIONS || !fits_method(question) ||
        !has_distinct_ids(terms, question, options)) {
        return TERMS_MALFORMED;
    }
    if (terms_places(question) > LIMIT_SECRET_RANKED) {
        return TERMS_RANKING_TOO_LONG;
    }
    if (terms_is_ranking(question) && terms_ranking(terms) != NULL) {
        return TERMS_SECOND_RANKING;
    }
    if (terms_first_cell(terms, terms->question_count) + terms_cells(question) >
        LIMIT_SECRET_CELLS) {
        return TERMS_TOO_MANY_CELLS;
    }
    struct terms_question *added = &terms->questions[terms->question_count++];
    *added = *question;
    added->first_option = terms->option_count;
    for (uint32_t i = 0; i < question->option_count; i++) {
        ASSERT(terms->option_count < TERMS_OPTIONS); /* each option has a cell or a place */
        terms->options[terms->option_count++] = options[i];
    }
    return TERMS_FITS;
}
