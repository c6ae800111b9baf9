/* See votes.h. */
#include "client/report/insight/votes.h"

#include <conclave/limits.h>
#include <string.h>

#include "common/json/convert.h"

struct votes votes_open(struct scope *scope)
{
    return (struct votes){
        .scope = scope, .members = names_new(scope), .memory = scope_buffer(scope, SIZE_MAX)};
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

static void add_question(struct votes *votes, const char *poll, const json_t *tally)
{
    const struct votes_question question = {.poll = scope_copy(votes->scope, slice_of_text(poll)),
                                            .scale = scale_of(tally),
                                            .codes = answer_codes_open(votes->scope, tally),
                                            .answers = spill_new(votes->scope),
                                            .counts = spill_new(votes->scope)};
    buffer_append(votes->memory, &question, sizeof question);
    if (votes->memory->status != CONCLAVE_OK) {
        scope_fail(votes->scope);
    }
    votes->questions = (struct votes_question *)(void *)votes->memory->data;
    votes->count = votes->memory->size / sizeof question;
}

/* Sets the figures of a question from its answers. */
static void add_figures(struct votes_question *question)
{
    for (uint32_t code = ANSWER_NONE + 1; code < answer_codes_end(question->counts); code++) {
        uint32_t count = spill_u32(question->counts, code);
        question->voters += count;
        question->same += votes_pairs(count);
        if (count > question->most) {
            question->most = count;
            question->top = code;
        } else if (count == question->most) {
            question->top = ANSWER_NONE;
        }
    }
}

void votes_add(struct votes *votes, const char *poll, const json_t *tallies,
               const struct poll_ballots *ballots)
{
    ASSERT(votes != NULL && poll != NULL);
    size_t first = votes->count;
    for (size_t i = 0; votes->memory != NULL && i < json_array_size(tallies); i++) {
        add_question(votes, poll, json_array_get(tallies, i));
    }
    for (size_t i = 0; first < votes->count && i < poll_ballots_count(ballots); i++) {
        struct ballot ballot = poll_ballots_at(ballots, i);
        size_t member = names_add(votes->members, ballot.member);
        for (size_t j = first; j < votes->count; j++) {
            const struct votes_question *question = &votes->questions[j];
            uint32_t code = answer_codes_find(&question->codes, ballots, &ballot);
            answer_codes_count(question->counts, votes_get(question, member), -1);
            answer_codes_count(question->counts, code, 1);
            spill_set_u32(question->answers, member, code);
        }
    }
    for (size_t i = first; i < votes->count; i++) {
        add_figures(&votes->questions[i]);
    }
}
