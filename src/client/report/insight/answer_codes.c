/* See answer_codes.h. */
#include "client/report/insight/answer_codes.h"

#include <conclave/limits.h>
#include <stdlib.h>
#include <string.h>
#include <inttypes.h>

#include "common/json/convert.h"
#include "client/answer/builder.h"

static_assert(ANSWER_SCORE + LIMIT_SCORE < ANSWER_OPTIONS, "every score has a code");

/* Sets `options` to the ids of the question's options, with `none` if it can be ranked. */
static bool copy_options(struct answer_codes *codes, const json_t *tally)
{
    const json_t *options = json_object_get(tally, "options");
    const json_t *rule = json_object_get(tally, "rule");
    const char *method = convert_text(rule, "method");
    bool good = true;
    if (json_array_size(options) == 0) {
        return true;
    }
    codes->options = scope_json(codes->scope, json_array());
    codes->texts = names_new(codes->scope);
    codes->ranks = strcmp(method, "ranked") == 0 || strcmp(method, "stv") == 0;
    codes->drops_last = strcmp(convert_text(rule, "unranked"), "last") == 0;
    for (size_t i = 0; good && i < json_array_size(options); i++) {
        good = json_array_append(codes->options,
                                 json_object_get(json_array_get(options, i), "id")) == 0;
    }
    if (good && codes->ranks && !convert_is_null(tally, "none")) {
        good = json_array_append_new(codes->options, json_string("none")) == 0;
    }
    return good;
}

struct answer_codes answer_codes_open(struct scope *scope, const json_t *tally)
{
    struct answer_codes codes = {
        .scope = scope,
        .question = scope_copy(scope, slice_of_text(convert_text(tally, "question")))};
    if (!copy_options(&codes, tally)) {
        scope_fail(scope);
    }
    return codes;
}

/* --- Answers that choose between options --- */

/* Writes the options of an array in the listed order: "fox=owl". */
static void put_set(const struct answer_codes *codes, const json_t *set, const char *between,
                    struct builder *text)
{
    bool is_first = true;
    for (size_t i = 0; i < json_array_size(codes->options); i++) {
        const char *id = convert_item_text(codes->options, i);
        if (convert_has_text(set, id)) {
            builder_add(text, is_first ? "" : between);
            builder_add(text, id);
            is_first = false;
        }
    }
}

/* Returns how many options a ranking has. */
static size_t count_ranked(const json_t *ranking)
{
    size_t count = 0;
    for (size_t i = 0; i < json_array_size(ranking); i++) {
        const json_t *place = json_array_get(ranking, i);
        count += json_is_array(place) ? json_array_size(place) : 1;
    }
    return count;
}

/* Writes a ranking, the best first: "fox=owl,cat". Leaves out the last place of a complete ranking
 * if options without a rank are last anyway, so that both forms have the same text. */
static void put_ranking(const struct answer_codes *codes, const json_t *ranking,
                        struct builder *text)
{
    size_t places = json_array_size(ranking);
    bool is_complete = count_ranked(ranking) == json_array_size(codes->options);
    places -= codes->drops_last && is_complete && places > 1 ? 1 : 0;
    for (size_t i = 0; i < places; i++) {
        const json_t *place = json_array_get(ranking, i);
        builder_add(text, i == 0 ? "" : ",");
        if (json_is_array(place)) {
            put_set(codes, place, "=", text);
        } else {
            builder_add(text, json_string_value(place) == NULL ? "?" : json_string_value(place));
        }
    }
}

/* Writes the score of each option: "fox:7,owl:3". */
static void put_scores(const struct answer_codes *codes, const json_t *scores, struct builder *text)
{
    for (size_t i = 0; i < json_array_size(codes->options); i++) {
        const char *id = convert_item_text(codes->options, i);
        if (json_object_get(scores, id) != NULL) {
            builder_format(text, "%s%s:%" PRIu64, text->size == 0 ? "" : ",", id,
                           convert_u64(scores, id));
        }
    }
}

/* Returns the code of an answer with options. Assigns the next free code to a new answer. */
static uint32_t code_of_choice(const struct answer_codes *codes, const json_t *answer,
                               struct scope *scope)
{
    struct builder text = builder_begin(scope);
    if (json_is_object(answer)) {
        put_scores(codes, answer, &text);
    } else if (codes->ranks) {
        put_ranking(codes, answer, &text);
    } else {
        put_set(codes, answer, ",", &text);
    }
    return ANSWER_OPTIONS + (uint32_t)names_add(codes->texts, text.size == 0 ? "none" : text.text);
}

/* --- All answers --- */

/* Returns the code of a word or a score. */
static uint32_t code_of_word(const json_t *answer)
{
    static const char *const words[] = {
        [ANSWER_ABSTAIN] = "abstain", [ANSWER_NO] = "no", [ANSWER_YES] = "yes"};
    const char *text = json_string_value(answer);
    unsigned long score = 0;
    if (json_is_integer(answer)) {
        score = (unsigned long)json_integer_value(answer);
        return score > LIMIT_SCORE ? ANSWER_NONE : (uint32_t)(ANSWER_SCORE + score);
    }
    if (text == NULL || text[0] == '\0') {
        return ANSWER_NONE;
    }
    for (uint32_t i = ANSWER_ABSTAIN; i < ANSWER_SCORE; i++) {
        if (strcmp(text, words[i]) == 0) {
            return i;
        }
    }
    char *end;
    score = strtoul(text, &end, 10);
    return *end != '\0' || score > LIMIT_SCORE ? ANSWER_NONE : (uint32_t)(ANSWER_SCORE + score);
}

uint32_t answer_codes_find(const struct answer_codes *codes, const struct poll_ballots *ballots,
                           const struct ballot *ballot)
{
    struct scope work = {.parent = codes->scope};
    const json_t *answer = ballot_choice(ballots, ballot, codes->question, &work);
    bool chooses = codes->options != NULL && (json_is_array(answer) || json_is_object(answer));
    uint32_t code = chooses ? code_of_choice(codes, answer, &work) : code_of_word(answer);
    scope_clear(&work);
    return code;
}

void answer_codes_count(struct spill *voters, uint32_t code, int change)
{
    if (code != ANSWER_NONE) {
        spill_set_u32(voters, code, spill_u32(voters, code) + (uint32_t)change);
    }
}

uint32_t answer_codes_end(const struct spill *voters)
{
    return (uint32_t)(spill_size(voters) / sizeof(uint32_t));
}

uint32_t answer_codes_leader(const struct spill *voters, uint64_t *total)
{
    uint32_t leader = ANSWER_NONE;
    uint32_t most = 0;
    *total = 0;
    for (uint32_t code = ANSWER_NONE + 1; code < answer_codes_end(voters); code++) {
        uint32_t count = spill_u32(voters, code);
        *total += count;
        if (count > most) {
            most = count;
            leader = code;
        } else if (count == most) {
            leader = ANSWER_NONE;
        }
    }
    return leader;
}

const char *answer_codes_text(const struct answer_codes *codes, uint32_t code, struct scope *scope)
{
    static const char *const words[] = {[ANSWER_NONE] = "-",
                                        [ANSWER_ABSTAIN] = "abstain",
                                        [ANSWER_NO] = "no",
                                        [ANSWER_YES] = "yes"};
    if (code < ANSWER_SCORE) {
        return words[code];
    }
    if (code >= ANSWER_OPTIONS) {
        return names_text(codes->texts, code - ANSWER_OPTIONS, scope);
    }
    return scope_number(scope, code - ANSWER_SCORE);
}
