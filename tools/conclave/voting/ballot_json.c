/* Reads ballots from JSON and writes them as JSON. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "client/answer/format.h"
#include "arguments/nearest.h"
#include "terminal/text.h"
#include "common/json/convert.h"
#include "import/minutes/minutes_value.h"
#include "voting/ballot_draft.h"

#define SHOWN_BYTES 64u
/* 2^53: a double represents all integers up to here exactly */
#define SCORE_MOST 9007199254740992.0

/* --- Reading --- */

/* Returns the value as JSON for a message, truncated to 40 bytes. */
static const char *show(const json_t *value, char text[SHOWN_BYTES])
{
    char *whole = json_dumps(value, JSON_COMPACT | JSON_ENCODE_ANY | JSON_ENSURE_ASCII);
    snprintf(text, SHOWN_BYTES, "%.40s%s", whole == NULL ? "?" : whole,
             whole != NULL && strlen(whole) > 40 ? "..." : "");
    free(whole);
    return text;
}

/* Returns a field of an object, and remembers it as the place of the next error. */
static const json_t *field_of(struct draft *draft, const json_t *object, const char *key)
{
    draft->problem_in = object;
    draft->problem_key = key;
    return json_object_get(object, key);
}

/* Returns whether a field counts as empty. For an empty field some programs write null, false, 0,
 * "", [] or {}. */
static bool is_empty(const json_t *value)
{
    return value == NULL || json_is_null(value) || json_is_false(value) ||
           (json_is_number(value) && json_number_value(value) == 0) ||
           (json_is_string(value) && json_string_length(value) == 0) ||
           (json_is_array(value) && json_array_size(value) == 0) ||
           (json_is_object(value) && json_object_size(value) == 0);
}

static bool check_keys(struct draft *draft, const json_t *item)
{
    static const char *const known[] = {"q", "a", "why", "veto", "review"};
    size_t count = sizeof known / sizeof known[0];
    const char *key;
    json_t *value;
    json_t *object = (json_t *)(uintptr_t)item; /* json_object_foreach takes no const object */
    json_object_foreach(object, key, value)
    {
        size_t i = 0;
        while (i < count && strcmp(known[i], key) != 0) {
            i++;
        }
        if (i == count) {
            static const char *const meant[][2] = {{"question", "q"},  {"id", "q"},
                                                   {"answer", "a"},    {"vote", "a"},
                                                   {"choice", "a"},    {"score", "a"},
                                                   {"reason", "why"},  {"rationale", "why"},
                                                   {"comment", "why"}, {"justification", "why"}};
            (void)field_of(draft, item, key);
            const char *near = nearest_word(key, known, count);
            for (size_t j = 0; j < sizeof meant / sizeof meant[0]; j++) {
                near = strcasecmp(key, meant[j][0]) == 0 ? meant[j][1] : near;
            }
            snprintf(draft->problem, sizeof draft->problem,
                     "an answer has q, a, why, veto and review, not \"%.60s\"%s%s%s", key,
                     near == NULL ? "" : ": did you mean \"", near == NULL ? "" : near,
                     near == NULL ? "" : "\"?");
            return false;
        }
    }
    return true;
}

static struct draft_answer *take_question(struct draft *draft, const json_t *item)
{
    const json_t *question = field_of(draft, item, "q");
    char text[SHOWN_BYTES];
    size_t before = draft->answer_count;
    if (!json_is_string(question) && !json_is_integer(question)) {
        snprintf(draft->problem, sizeof draft->problem, "an answer has no question id in \"q\": %s",
                 show(item, text));
        return NULL;
    }
    if (json_is_integer(question)) { /* an id of digits without quotes */
        snprintf(text, sizeof text, "%" JSON_INTEGER_FORMAT, json_integer_value(question));
    }
    const char *id = json_is_string(question) ? json_string_value(question) : text;
    struct draft_answer *answer = draft_answer(draft, slice_of_text(id));
    if (answer != NULL && draft->answer_count == before) {
        snprintf(draft->problem, sizeof draft->problem, "%s is answered twice", answer->question);
        return NULL;
    }
    return answer;
}

/* --- Options --- */

/* Returns whether the value is an array of ids. With `has_ranks`, an item can also be an array of
 * ids, which share a rank. */
static bool is_ids(const json_t *value, bool has_ranks)
{
    for (size_t i = 0; i < json_array_size(value); i++) {
        const json_t *item = json_array_get(value, i);
        if (!json_is_string(item) &&
            !(has_ranks && json_array_size(item) > 0 && is_ids(item, false))) {
            return false;
        }
    }
    return json_is_array(value);
}

/* Returns the scores as whole numbers, or NULL if one has another form. The output of `conclave
 * ballot show --json` has numbers as texts. */
static json_t *scores_of(const json_t *value)
{
    json_t *scores = json_object();
    json_t *object = (json_t *)(uintptr_t)value; /* json_object_foreach takes no const object */
    const char *id;
    json_t *item;
    json_object_foreach(object, id, item)
    {
        uint64_t score = json_is_integer(item) ? (uint64_t)json_integer_value(item) : UINT64_MAX;
        bool known = json_is_string(item) ? decimal_parse_u64(json_string_value(item), &score)
                                          : json_is_integer(item);
        if (!known || score > LIMIT_SCORE ||
            json_object_set_new(scores, id, json_integer((json_int_t)score)) != 0) {
            json_decref(scores);
            return NULL;
        }
    }
    return scores;
}

/* Stores an answer, vetoes or reviews about options, and writes them as text unless `text` is NULL.
 */
static bool keep_options(json_t **kept, json_t *value, char text[OPTION_ANSWER_BYTES])
{
    *kept = value;
    if (value != NULL && text != NULL) {
        option_answer_text(value, text);
    }
    return value != NULL;
}

/* Returns whether the value is a map of ids to "approve" or "object". */
static bool is_reviews(const json_t *value)
{
    json_t *object = (json_t *)(uintptr_t)value; /* json_object_foreach takes no const object */
    const char *id;
    json_t *item;
    json_object_foreach(object, id, item)
    {
        const char *review = json_is_string(item) ? json_string_value(item) : "";
        if (strcmp(review, "approve") != 0 && strcmp(review, "object") != 0) {
            return false;
        }
    }
    return json_object_size(value) > 0;
}

/* --- Answers --- */

static bool take_choice(struct draft *draft, struct draft_answer *answer, const json_t *value)
{
    char number[24];
    char shown[SHOWN_BYTES];
    if (value == NULL || json_is_null(value)) {
        return true;
    }
    if (is_ids(value, true)) {
        return keep_options(&answer->options, json_deep_copy(value), answer->choice);
    }
    if (json_object_size(value) > 0 &&
        keep_options(&answer->options, scores_of(value), answer->choice)) {
        return true;
    }
    if (json_is_string(value)) {
        if (draft_set_choice(draft, answer, json_string_value(value))) {
            return true;
        }
        snprintf(
            draft->problem, sizeof draft->problem,
            "%s: \"a\" is %s; an answer is \"yes\", \"no\", \"abstain\" or a whole number, and "
            "options are named in a list, as in [\"fox\"]",
            answer->question, show(value, shown));
        return false;
    }
    double real = json_is_number(value) ? json_number_value(value) : -1;
    if (json_is_integer(value)) {
        snprintf(number, sizeof number, "%" JSON_INTEGER_FORMAT, json_integer_value(value));
        return draft_set_choice(draft, answer, number);
    }
    if (real >= 0 && real <= SCORE_MOST && (double)(uint64_t)real == real) {
        snprintf(number, sizeof number, "%.0f", real);
        return draft_set_choice(draft, answer, number);
    }
    bool is_text = !json_is_array(value) && !json_is_object(value);
    snprintf(draft->problem, sizeof draft->problem, "%s: \"a\" is %s; %s", answer->question,
             show(value, shown),
             is_text ? "an answer is \"yes\", \"no\", \"abstain\" or a whole number"
                     : "options are named as in [\"fox\", \"owl\"], and scored as in {\"fox\": 7}");
    return false;
}

/* Reads `veto`: true, the options to veto, or the text of the justification. An empty field,
 * "false" and "no" mean no veto. */
static bool take_veto(struct draft *draft, struct draft_answer *answer, const json_t *value)
{
    char shown[SHOWN_BYTES];
    bool veto;
    const char *text;
    if (json_array_size(value) > 0 && is_ids(value, false)) {
        answer->veto = keep_options(&answer->vetoes, json_deep_copy(value), NULL);
        return answer->veto;
    }
    bool known = minutes_veto(value, &veto, &text);
    if (json_is_true(value) || is_empty(value) || (known && !veto)) {
        answer->veto = json_is_true(value);
        return true;
    }
    if (!known || text == NULL) { /* a single word such as "yes" is no justification */
        snprintf(draft->problem, sizeof draft->problem,
                 "%s: \"veto\" is %s; it must be true or false, without quotes, or the text that "
                 "justifies the veto",
                 answer->question, show(value, shown));
        return false;
    }
    if (answer->why != NULL && answer->why[0] != '\0' && strcmp(answer->why, text) != 0) {
        snprintf(draft->problem, sizeof draft->problem,
                 "%s: \"veto\" and \"why\" both have a text, but a ballot has only one: write both "
                 "texts in \"why\", and \"veto\": true",
                 answer->question);
        return false;
    }
    answer->veto = true;
    return draft_set_why(draft, answer, text);
}

/* Returns the text of a field, or "" if the field is empty. Returns NULL with `problem` set if
 * the value is not a text. */
static const char *take_text(struct draft *draft, const struct draft_answer *answer,
                             const json_t *item, const char *key)
{
    const json_t *value = field_of(draft, item, key);
    char shown[SHOWN_BYTES];
    if (is_empty(value)) {
        return "";
    }
    const char *text = json_string_value(value);
    if (text == NULL) {
        snprintf(draft->problem, sizeof draft->problem, "%s: \"%s\" is %s; it must be a text",
                 answer->question, key, show(value, shown));
    }
    return text;
}

static bool take_json_answer(struct draft *draft, const json_t *item)
{
    char shown[SHOWN_BYTES];
    if (!json_is_object(item)) {
        draft->problem_in = item;
        draft->problem_key = NULL;
        snprintf(draft->problem, sizeof draft->problem,
                 "an answer is an object such as {\"q\": \"P-001\", \"a\": \"yes\"}, not %s",
                 show(item, shown));
        return false;
    }
    struct draft_answer *answer = check_keys(draft, item) ? take_question(draft, item) : NULL;
    if (answer == NULL || !take_choice(draft, answer, field_of(draft, item, "a"))) {
        return false;
    }
    const char *why = take_text(draft, answer, item, "why");
    const json_t *reviews = json_object_get(item, "review");
    bool has_reviews = is_reviews(reviews) &&
                       keep_options(&answer->reviews, json_deep_copy(reviews), answer->review);
    const char *review = why == NULL   ? NULL
                         : has_reviews ? ""
                                       : take_text(draft, answer, item, "review");
    if (review == NULL || (review[0] != '\0' && !draft_set_review(draft, answer, review)) ||
        (why[0] != '\0' && !draft_set_why(draft, answer, why))) {
        return false;
    }
    return take_veto(draft, answer, field_of(draft, item, "veto"));
}

/* Returns false with `problem` set if a field of an answer is outside of the array "answers", where
 * it would be ignored. */
static bool check_place(struct draft *draft, const json_t *ballot)
{
    static const char *const keys[] = {"q", "a", "why", "veto", "review"};
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        if (!is_empty(field_of(draft, ballot, keys[i]))) {
            snprintf(draft->problem, sizeof draft->problem,
                     "\"%s\" is outside the answers: move it into the answer that it belongs to",
                     keys[i]);
            return false;
        }
    }
    return true;
}

/* Reads `by`: {model, version?, prompt, question}. */
static bool take_by(struct draft *draft, const json_t *value)
{
    struct draft_by *by = &draft->by;
    const char *model = convert_text(value, "model");
    const char *version = convert_text(value, "version");
    if (value == NULL || json_is_null(value)) {
        return true;
    }
    if (model[0] == '\0' || strlen(model) > LIMIT_MODEL_BYTES ||
        strlen(version) > LIMIT_MODEL_BYTES ||
        !convert_hex_parse(convert_text(value, "prompt"), by->prompt, sizeof by->prompt) ||
        !convert_hex_parse(convert_text(value, "question"), by->question, sizeof by->question)) {
        snprintf(draft->problem, sizeof draft->problem,
                 "\"by\" needs \"model\", and \"prompt\" and \"question\" as SHA-256 in "
                 "hexadecimal; --prompt FILE sets it for you");
        return false;
    }
    snprintf(by->model, sizeof by->model, "%s", model);
    snprintf(by->version, sizeof by->version, "%s", version);
    return true;
}

bool draft_take_json(struct draft *draft, const json_t *ballot)
{
    ASSERT(draft != NULL);
    const char *poll = json_string_value(field_of(draft, ballot, "poll"));
    if (poll != NULL && poll[0] != '\0' && strcmp(poll, draft->poll) != 0) {
        snprintf(draft->problem, sizeof draft->problem, "the file is a ballot for the poll %.64s",
                 poll);
        return false;
    }
    const json_t *answers = field_of(draft, ballot, "answers");
    if (!json_is_array(answers)) {
        snprintf(draft->problem, sizeof draft->problem, "the file has no array \"answers\"");
        return false;
    }
    if (!check_place(draft, ballot) || !take_by(draft, field_of(draft, ballot, "by"))) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(answers); i++) {
        if (!take_json_answer(draft, json_array_get(answers, i))) {
            return false;
        }
    }
    return true;
}

/* --- Writing --- */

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
static json_t *by_json(const struct draft_by *by)
{
    char *prompt = convert_hex(slice_of(by->prompt, sizeof by->prompt));
    char *question = convert_hex(slice_of(by->question, sizeof by->question));
    json_t *json =
        json_pack("{s:s, s:s, s:s}", "model", by->model, "prompt", prompt, "question", question);
    if (by->version[0] != '\0') {
        (void)json_object_set_new(json, "version", json_string(by->version));
    }
    memory_free(prompt);
    memory_free(question);
    return json;
}

json_t *draft_json(const struct draft *draft)
{
    ASSERT(draft != NULL);
    json_t *answers = json_array();
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (json_array_append_new(answers, answer_json(&draft->answers[i])) != 0) {
            json_decref(answers);
            return NULL;
        }
    }
    json_t *ballot = json_pack("{s:s, s:o}", "poll", draft->poll, "answers", answers);
    if (draft->by.model[0] != '\0' && json_object_set_new(ballot, "by", by_json(&draft->by)) != 0) {
        json_decref(ballot);
        return NULL;
    }
    return ballot;
}
