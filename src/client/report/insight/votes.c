/* See votes.h. */
#include "client/report/insight/votes.h"

#include <conclave/limits.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"

bool votes_open(struct votes *votes)
{
    ASSERT(votes != NULL);
    *votes = (struct votes){.texts = json_array(), .places = json_object()};
    return votes->texts != NULL && votes->places != NULL;
}

void votes_close(struct votes *votes)
{
    for (size_t i = 0; i < votes->count; i++) {
        memory_free(votes->questions[i].answers);
        answer_codes_close(&votes->questions[i].codes);
    }
    memory_free(votes->questions);
    json_decref(votes->texts);
    json_decref(votes->places);
    *votes = (struct votes){0};
}

/* Returns a copy that lives as long as `votes`, or NULL if there is no memory. */
static const char *keep_text(struct votes *votes, const char *text)
{
    json_t *copy = json_string(text);
    return json_array_append_new(votes->texts, copy) == 0 ? json_string_value(copy) : NULL;
}

/* Returns a free question at the end of the list, or NULL if there is no memory. */
static struct votes_question *add_question(struct votes *votes, const char *poll, const char *id)
{
    if (votes->count == votes->capacity) {
        size_t capacity = votes->capacity == 0 ? 32 : 2 * votes->capacity;
        struct votes_question *questions =
            memory_resize(votes->questions, capacity * sizeof *questions);
        if (questions == NULL) {
            return NULL;
        }
        votes->questions = questions;
        votes->capacity = capacity;
    }
    struct votes_question *question = &votes->questions[votes->count++];
    *question =
        (struct votes_question){.poll = keep_text(votes, poll), .question = keep_text(votes, id)};
    return question->poll == NULL || question->question == NULL ? NULL : question;
}

/* Returns the number of a member. Adds the member if it is new. Returns SIZE_MAX if there is no
 * memory. */
static size_t place_of(struct votes *votes, const char *member)
{
    const json_t *place = json_object_get(votes->places, member);
    size_t number = json_object_size(votes->places);
    if (place != NULL) {
        return (size_t)json_integer_value(place);
    }
    return json_object_set_new(votes->places, member, json_integer((json_int_t)number)) == 0
               ? number
               : SIZE_MAX;
}

/* Returns the `scale` of a question: 0 for yes and no, or a number made from the lowest and the
 * highest score. Answers that choose between options have no scale. */
static uint32_t scale_of(const json_t *tally)
{
    const json_t *rule = json_object_get(tally, "rule");
    if (json_array_size(json_object_get(tally, "options")) > 0) {
        return VOTES_NO_SCALE;
    }
    return strcmp(convert_text(rule, "method"), "score") != 0
               ? 0
               : (uint32_t)(convert_u64(rule, "min") * (LIMIT_SCORE + 1) +
                            convert_u64(rule, "max"));
}

uint32_t *votes_count(const struct votes_question *question)
{
    uint32_t *counts = memory_allocate_zeroed(answer_codes_end(&question->codes), sizeof *counts);
    for (size_t i = 0; counts != NULL && i < question->count; i++) {
        counts[question->answers[i]]++;
    }
    return counts;
}

/* Sets the figures of a question from its answers. */
static bool add_figures(struct votes_question *question)
{
    uint32_t *counts = votes_count(question);
    uint32_t end = answer_codes_end(&question->codes);
    for (uint32_t code = ANSWER_NONE + 1; counts != NULL && code < end; code++) {
        question->voters += counts[code];
        question->same += votes_pairs(counts[code]);
        if (counts[code] > question->most) {
            question->most = counts[code];
            question->top = code;
        } else if (counts[code] > 0 && counts[code] == question->most) {
            question->top = ANSWER_NONE;
        }
    }
    memory_free(counts);
    return counts != NULL;
}

bool votes_add(struct votes *votes, const char *poll, const json_t *tally, const json_t *ballots)
{
    ASSERT(votes != NULL && poll != NULL && tally != NULL);
    const char *id = convert_text(tally, "question");
    size_t ballot_count = json_array_size(ballots);
    struct votes_question *question = add_question(votes, poll, id);
    size_t capacity = json_object_size(votes->places) + ballot_count + 1;
    if (question == NULL) {
        return false;
    }
    question->answers = memory_allocate_zeroed(capacity, sizeof *question->answers);
    if (question->answers == NULL || !answer_codes_open(&question->codes, tally)) {
        return false;
    }
    for (size_t i = 0; i < ballot_count; i++) {
        const json_t *ballot = json_array_get(ballots, i);
        size_t member = place_of(votes, convert_text(ballot, "member"));
        if (member == SIZE_MAX) {
            return false;
        }
        question->answers[member] = answer_codes_find(&question->codes, ballot);
    }
    question->count = json_object_size(votes->places);
    question->scale = scale_of(tally);
    return !question->codes.failed && add_figures(question);
}

const char **votes_members(const struct votes *votes)
{
    const char **members = memory_allocate((json_object_size(votes->places) + 1) * sizeof *members);
    const char *id;
    json_t *place;
    if (members != NULL) {
        json_object_foreach(votes->places, id, place)
        {
            members[json_integer_value(place)] = id;
        }
    }
    return members;
}
