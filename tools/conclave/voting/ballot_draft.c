/* Collects the answers of a ballot before it is sent. See ballot_draft.h. */
#include "voting/ballot_draft.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "client/library/ballot_body.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "client/answer/format.h"
#include "common/json/convert.h"

void draft_init(struct draft *draft, const char *poll)
{
    ASSERT(draft != NULL && poll != NULL);
    draft->poll = poll;
    draft->answer_count = 0;
    draft->by = (struct draft_by){.model = ""};
    draft->problem[0] = '\0';
}

void draft_answer_close(struct draft_answer *answer)
{
    ASSERT(answer != NULL);
    memory_free(answer->why);
    json_decref(answer->options);
    json_decref(answer->vetoes);
    json_decref(answer->reviews);
    *answer = (struct draft_answer){.why = NULL};
}

void draft_close(struct draft *draft)
{
    ASSERT(draft != NULL);
    for (size_t i = 0; i < draft->answer_count; i++) {
        draft_answer_close(&draft->answers[i]);
    }
    draft->answer_count = 0;
}

struct draft_answer *draft_answer(struct draft *draft, struct slice question)
{
    ASSERT(draft != NULL);
    if (!envelope_id_valid(question)) {
        snprintf(draft->problem, sizeof draft->problem, "\"%.*s\" is not a valid question id",
                 (int)(question.size < 64 ? question.size : 64), (const char *)question.data);
        return NULL;
    }
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (slice_is_text(question, draft->answers[i].question)) {
            return &draft->answers[i];
        }
    }
    if (draft->answer_count == LIMIT_QUESTIONS) {
        snprintf(draft->problem, sizeof draft->problem, "more than %u questions", LIMIT_QUESTIONS);
        return NULL;
    }
    struct draft_answer *answer = &draft->answers[draft->answer_count++];
    *answer = (struct draft_answer){0};
    memcpy(answer->question, question.data, question.size);
    return answer;
}

/* Splits "QUESTION=VALUE" at the first `=`, because ids cannot have one. */
static struct draft_answer *split(struct draft *draft, const char *text, const char *form,
                                  const char **value)
{
    size_t size = strcspn(text, "=");
    if (text[size] != '=') {
        snprintf(draft->problem, sizeof draft->problem, "\"%.100s\" is not %s", text, form);
        return NULL;
    }
    *value = text + size + 1;
    return draft_answer(draft, slice_of(text, size));
}

/* Returns the length of a whole number without a fraction of zeros: 1 for "8.0". Returns the full
 * length of any other text. */
static size_t whole_number_size(const char *text)
{
    size_t digits = strspn(text, "0123456789");
    size_t zeros = text[digits] == '.' ? strspn(text + digits + 1, "0") : 0;
    return digits > 0 && zeros > 0 && text[digits + 1 + zeros] == '\0' ? digits : strlen(text);
}

bool draft_set_choice(struct draft *draft, struct draft_answer *answer, const char *choice)
{
    static const char *const words[] = {"yes", "no", "abstain"};
    uint64_t score;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(choice, words[i]) == 0) {
            snprintf(answer->choice, sizeof answer->choice, "%s", words[i]);
            return true;
        }
    }
    size_t size = whole_number_size(choice);
    if (size < sizeof answer->choice) {
        memcpy(answer->choice, choice, size);
        answer->choice[size] = '\0';
        if (decimal_parse_u64(answer->choice, &score)) {
            return true;
        }
        answer->choice[0] = '\0';
    }
    snprintf(draft->problem, sizeof draft->problem,
             "%s=%.40s: an answer is yes, no, abstain or a whole number", answer->question, choice);
    return false;
}

bool draft_take_answer(struct draft *draft, const char *text)
{
    const char *value;
    struct draft_answer *answer = split(draft, text, "QUESTION=ANSWER", &value);
    if (answer == NULL) {
        return false;
    }
    if (answer->choice[0] != '\0') {
        snprintf(draft->problem, sizeof draft->problem, "%s is answered twice", answer->question);
        return false;
    }
    return draft_set_choice(draft, answer, value);
}

bool draft_set_why(struct draft *draft, struct draft_answer *answer, const char *why)
{
    ASSERT(draft != NULL && answer != NULL && why != NULL);
    size_t size = strlen(why) + 1;
    char *copy = memory_allocate(size);
    if (copy == NULL) {
        snprintf(draft->problem, sizeof draft->problem, "out of memory");
        return false;
    }
    memcpy(copy, why, size);
    memory_free(answer->why);
    answer->why = copy;
    return true;
}

bool draft_take_why(struct draft *draft, const char *text)
{
    const char *value;
    struct draft_answer *answer = split(draft, text, "QUESTION=TEXT", &value);
    return answer != NULL && draft_set_why(draft, answer, value);
}

bool draft_take_veto(struct draft *draft, const char *text)
{
    struct draft_answer *answer = draft_answer(draft, slice_of_text(text));
    if (answer != NULL) {
        answer->veto = true;
    }
    return answer != NULL;
}

bool draft_set_review(struct draft *draft, struct draft_answer *answer, const char *review)
{
    if (strcmp(review, "approve") != 0 && strcmp(review, "object") != 0) {
        snprintf(draft->problem, sizeof draft->problem, "%s=%.40s: a review is approve or object",
                 answer->question, review);
        return false;
    }
    snprintf(answer->review, sizeof answer->review, "%s", review);
    return true;
}

bool draft_take_review(struct draft *draft, const char *text)
{
    const char *value;
    struct draft_answer *answer = split(draft, text, "QUESTION=approve or QUESTION=object", &value);
    return answer != NULL && draft_set_review(draft, answer, value);
}

/* --- Options --- */

/* Replaces an owned value by a new one, and writes it as text unless `text` is NULL. */
static bool keep(json_t **kept, json_t *value, char text[OPTION_ANSWER_BYTES])
{
    if (value == NULL) {
        return false;
    }
    if (text != NULL) {
        option_answer_text(value, text);
    }
    json_decref(*kept);
    *kept = value;
    return true;
}

bool draft_set_options(struct draft_answer *answer, const json_t *question, const json_t *shown,
                       const char *text, char problem[OPTION_PROBLEM_BYTES])
{
    ASSERT(answer != NULL);
    json_t *value = option_answer_parse(question, shown, text, problem);
    return keep(&answer->options, value, answer->choice);
}

bool draft_set_vetoes(struct draft_answer *answer, const json_t *question, const json_t *shown,
                      const char *text, char problem[OPTION_PROBLEM_BYTES])
{
    ASSERT(answer != NULL);
    json_t *vetoes = option_vetoes_parse(question, shown, text, problem);
    bool approval = strcmp(convert_text(question, "method"), "approval") == 0;
    for (size_t i = 0; approval && i < json_array_size(vetoes); i++) {
        const char *id = convert_item_text(vetoes, i);
        if (convert_has_text(answer->options, id)) {
            (void)snprintf(problem, OPTION_PROBLEM_BYTES, "you approve %s, so you cannot veto it",
                           id);
            json_decref(vetoes);
            return false;
        }
    }
    answer->veto = keep(&answer->vetoes, vetoes, NULL);
    return answer->veto;
}

bool draft_set_reviews(struct draft_answer *answer, const json_t *question, const json_t *shown,
                       const char *text, char problem[OPTION_PROBLEM_BYTES])
{
    ASSERT(answer != NULL);
    json_t *reviews = option_reviews_parse(question, shown, text, problem);
    return keep(&answer->reviews, reviews, answer->review);
}

/* --- Writing --- */

static void write_json(struct buffer *buffer, const json_t *value)
{
    const char *what;
    bool written = convert_to_msgpack(buffer, value, &what);
    ASSERT(written); /* options, vetoes and reviews have texts and whole numbers only */
}

static enum conclave_code fill_answer(void *context, size_t index, struct ballot_body_answer *out)
{
    const struct draft *const *draft = context;
    const struct draft_answer *answer = &(*draft)->answers[index];
    uint64_t score;
    out->question = answer->question;
    out->why = answer->why;
    if (answer->options != NULL) {
        write_json(&out->choice, answer->options);
    } else if (decimal_parse_u64(answer->choice, &score)) {
        codec_write_u64(&out->choice, score);
    } else if (answer->choice[0] != '\0') {
        codec_write_text(&out->choice, answer->choice);
    }
    if (answer->vetoes != NULL) {
        write_json(&out->veto, answer->vetoes);
    } else if (answer->veto) {
        codec_write_bool(&out->veto, true);
    }
    if (answer->reviews != NULL) {
        write_json(&out->review, answer->reviews);
    } else if (answer->review[0] != '\0') {
        codec_write_text(&out->review, answer->review);
    }
    return CONCLAVE_OK;
}

void draft_write(const struct draft *draft, uint64_t claimed_ms, struct body *body)
{
    ASSERT(draft != NULL && body != NULL);
    const struct ballot_body_by by = {draft->by.model, draft->by.version, draft->by.prompt,
                                      draft->by.question};
    const struct ballot_body ballot = {.poll = draft->poll,
                                       .answer_count = draft->answer_count,
                                       .fill_answer = fill_answer,
                                       .context = &draft,
                                       .claimed_ms = &claimed_ms,
                                       .by = by.model[0] == '\0' ? NULL : &by};
    body->count += ballot_body_write_fields(&ballot, &body->pairs);
}
