/* Collects the answers of a ballot before it is sent. See ballot_draft.h. */
#include "shared/ballots/ballot_draft.h"

#include <string.h>
#include <strings.h>

#include "client/library/ballot_body.h"
#include "common/base/memory.h"
#include "shell/terminal/text.h"
#include "common/base/decimal.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"

void draft_init(struct draft *draft, struct scope *scope, const char *poll)
{
    ASSERT(draft != NULL && scope != NULL && poll != NULL);
    *draft = (struct draft){
        .scope = scope, .poll = poll, .by = {.model = "", .version = ""}, .problem = ""};
}

struct draft_answer *draft_answer(struct draft *draft, struct slice question)
{
    ASSERT(draft != NULL);
    if (!envelope_id_valid(question)) {
        draft->problem = scope_format(draft->scope, "\"%.*s\" is not a valid question id",
                                      (int)(question.size < 64 ? question.size : 64),
                                      (const char *)question.data);
        return NULL;
    }
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (slice_is_text(question, draft->answers[i].question)) {
            return &draft->answers[i];
        }
    }
    if (draft->answer_count == LIMIT_QUESTIONS) {
        draft->problem = scope_format(draft->scope, "more than %u questions", LIMIT_QUESTIONS);
        return NULL;
    }
    struct draft_answer *answer = &draft->answers[draft->answer_count++];
    *answer = (struct draft_answer){
        .question = scope_copy(draft->scope, question), .choice = "", .review = ""};
    return answer;
}

/* Splits "QUESTION=VALUE" at the first `=`, because ids cannot have one. */
static struct draft_answer *split(struct draft *draft, const char *text, const char *form,
                                  const char **value)
{
    size_t size = strcspn(text, "=");
    if (text[size] != '=') {
        draft->problem = scope_format(draft->scope, "\"%.100s\" is not %s", text, form);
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
    answer->typed = scope_copy(draft->scope, slice_of_text(choice));
    if (strcasecmp(choice, "@abstain") == 0) {
        choice++;
    }
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        if (strcasecmp(choice, words[i]) == 0) {
            answer->choice = words[i];
            return true;
        }
    }
    const char *digits = scope_copy(draft->scope, slice_of(choice, whole_number_size(choice)));
    if (decimal_parse_u64(digits, &score)) {
        answer->choice = digits;
        return true;
    }
    draft->problem = scope_format(draft->scope,
                                  "%s=%.40s: an answer is yes, no, abstain or a whole number",
                                  answer->question, choice);
    return false;
}

bool draft_add_answer(struct draft *draft, const char *text)
{
    const char *value;
    struct draft_answer *answer = split(draft, text, "QUESTION=ANSWER", &value);
    if (answer == NULL) {
        return false;
    }
    if (answer->choice[0] != '\0') {
        draft->problem = scope_format(draft->scope, "%s is answered twice", answer->question);
        return false;
    }
    return draft_set_choice(draft, answer, value);
}

void draft_set_why(struct draft *draft, struct draft_answer *answer, const char *why)
{
    ASSERT(draft != NULL && answer != NULL && why != NULL);
    answer->why = scope_copy(draft->scope, slice_of_text(why));
}

bool draft_add_why(struct draft *draft, const char *text)
{
    const char *value;
    struct draft_answer *answer = split(draft, text, "QUESTION=TEXT", &value);
    if (answer != NULL) {
        draft_set_why(draft, answer, value);
    }
    return answer != NULL;
}

bool draft_add_veto(struct draft *draft, const char *text)
{
    const size_t size = strcspn(text, "=");
    const bool is_none = strcasecmp(text + size, "=none") == 0;
    struct draft_answer *answer =
        draft_answer(draft, is_none ? slice_of(text, size) : slice_of_text(text));
    if (answer != NULL) {
        answer->veto = !is_none;
        answer->withdraws_veto = is_none;
    }
    return answer != NULL;
}

bool draft_set_review(struct draft *draft, struct draft_answer *answer, const char *review)
{
    if (strcmp(review, "approve") != 0 && strcmp(review, "object") != 0) {
        draft->problem = scope_format(draft->scope, "%s=%.40s: a review is approve or object",
                                      answer->question, review);
        return false;
    }
    answer->review = scope_copy(draft->scope, slice_of_text(review));
    return true;
}

bool draft_add_review(struct draft *draft, const char *text)
{
    const char *value;
    struct draft_answer *answer = split(draft, text, "QUESTION=approve or QUESTION=object", &value);
    return answer != NULL && draft_set_review(draft, answer, value);
}

/* --- Options --- */

bool draft_set_options(struct draft_answer *answer, struct answer question, const json_t *shown,
                       const char *text, const char **problem)
{
    ASSERT(answer != NULL);
    json_t *options = option_answer_parse(question, shown, text, problem);
    if (options != NULL) {
        answer->options = options;
        answer->choice = option_answer_text(answer_borrow(question.scope, options));
    }
    return options != NULL;
}

bool draft_set_vetoes(struct draft_answer *answer, struct answer question, const json_t *shown,
                      const char *text, const char **problem)
{
    ASSERT(answer != NULL);
    json_t *vetoes = option_vetoes_parse(question, shown, text, problem);
    answer_foreach (vetoed, answer_borrow(question.scope, vetoes), "") {
        if (answer_is(question, "method", "approval") &&
            answer_contains(answer_borrow(question.scope, answer->options), "",
                            answer_text(vetoed, ""))) {
            *problem = answer_format(vetoed, "you approve {}, so you cannot veto it");
            return false;
        }
    }
    answer->veto = json_array_size(vetoes) > 0;
    answer->vetoes = answer->veto ? vetoes : NULL;
    answer->withdraws_veto = vetoes != NULL && !answer->veto;
    return vetoes != NULL;
}

bool draft_set_reviews(struct draft_answer *answer, struct answer question, const json_t *shown,
                       const char *text, const char **problem)
{
    ASSERT(answer != NULL);
    json_t *reviews = option_reviews_parse(question, shown, text, problem);
    if (reviews != NULL) {
        answer->reviews = reviews;
        answer->review = option_answer_text(answer_borrow(question.scope, reviews));
    }
    return reviews != NULL;
}

/* --- Writing --- */

static void write_json(struct buffer *buffer, const json_t *value)
{
    const char *what;
    bool written = convert_to_msgpack(buffer, value, &what);
    ASSERT(written); /* cannot fail: these JSON values hold only texts and whole numbers */
}

struct writing {
    const struct draft *draft;
    bool is_revote; /* only then is there a veto to withdraw */
};

static enum conclave_code fill_answer(void *context, size_t index, struct ballot_body_answer *out)
{
    const struct writing *writing = context;
    const struct draft_answer *answer = &writing->draft->answers[index];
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
    } else if (answer->withdraws_veto && writing->is_revote) {
        if (answer->options != NULL || answer->reviews != NULL) {
            codec_write_array(&out->veto, 0);
        } else {
            codec_write_bool(&out->veto, false);
        }
    }
    if (answer->reviews != NULL) {
        write_json(&out->review, answer->reviews);
    } else if (answer->review[0] != '\0') {
        codec_write_text(&out->review, answer->review);
    }
    return writing->draft->scope->failed ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
}

void draft_write(const struct draft *draft, uint64_t claimed_ms, const uint64_t *replaces,
                 struct body *body)
{
    ASSERT(draft != NULL && body != NULL);
    const struct ballot_body_by by = {draft->by.model, draft->by.version, draft->by.prompt,
                                      draft->by.question};
    struct writing writing = {draft, replaces != NULL && *replaces != 0};
    const struct ballot_body ballot = {.poll = draft->poll,
                                       .answer_count = draft->answer_count,
                                       .fill_answer = fill_answer,
                                       .context = &writing,
                                       .claimed_ms = &claimed_ms,
                                       .replaces = replaces,
                                       .by = by.model[0] == '\0' ? NULL : &by};
    body->count += ballot_body_write_fields(&ballot, &body->pairs);
}

/* --- Writing JSON --- */

/* Returns a text as a JSON string. If the text is not valid UTF-8, the invalid bytes become visible
 * escapes. */
static json_t *text_json(const char *text)
{
    json_t *json = json_string(text);
    if (json == NULL) {
        char *escaped = text_safe_copy(slice_of_text(text), TEXT_LINES);
        json = escaped == NULL ? NULL : json_string(escaped);
        memory_free(escaped);
    }
    return json;
}

static json_t *answer_json(const struct draft_answer *answer)
{
    uint64_t score;
    bool scored = decimal_parse_u64(answer->choice, &score) && score <= INT64_MAX;
    json_t *item = json_pack("{s:s}", "q", answer->question);
    int failed = item == NULL;
    if (answer->options != NULL) {
        failed |= json_object_set(item, "a", answer->options);
    } else if (answer->choice[0] != '\0') {
        failed |= json_object_set_new(
            item, "a", scored ? json_integer((json_int_t)score) : json_string(answer->choice));
    }
    if (answer->why != NULL) {
        failed |= json_object_set_new(item, "why", text_json(answer->why));
    }
    if (answer->veto) {
        failed |= json_object_set_new(
            item, "veto", answer->vetoes != NULL ? json_incref(answer->vetoes) : json_true());
    } else if (answer->withdraws_veto) {
        failed |= json_object_set_new(item, "veto", json_false());
    }
    if (answer->reviews != NULL) {
        failed |= json_object_set(item, "review", answer->reviews);
    } else if (answer->review[0] != '\0') {
        failed |= json_object_set_new(item, "review", json_string(answer->review));
    }
    if (failed) {
        json_decref(item);
        return NULL;
    }
    return item;
}

/* Returns `by` as JSON, or NULL if memory runs out. */
static json_t *by_json(struct scope *scope, const struct draft_by *by)
{
    json_t *json = json_pack("{s:s, s:s, s:s}", "model", by->model, "prompt",
                             scope_hex(scope, slice_of(by->prompt, sizeof by->prompt)), "question",
                             scope_hex(scope, slice_of(by->question, sizeof by->question)));
    if (by->version[0] != '\0') {
        (void)json_object_set_new(json, "version", json_string(by->version));
    }
    return json;
}

json_t *draft_json(const struct draft *draft)
{
    ASSERT(draft != NULL);
    json_t *ballot =
        scope_json(draft->scope, json_pack("{s:s, s:[]}", "poll", draft->poll, "answers"));
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (json_array_append_new(json_object_get(ballot, "answers"),
                                  answer_json(&draft->answers[i])) != 0) {
            return NULL;
        }
    }
    if (draft->by.model[0] != '\0' &&
        json_object_set_new(ballot, "by", by_json(draft->scope, &draft->by)) != 0) {
        return NULL;
    }
    return ballot;
}
