/* See insight.h. */
#include "client/report/insight/insight.h"

#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "client/report/insight/agreement.h"
#include "client/report/insight/course.h"
#include "client/report/insight/findings.h"
#include "client/report/insight/forecast.h"
#include "client/report/insight/past.h"

/* Adds the answers to all questions of the polls. Sets `members` to the number of members who voted
 * in the first poll. These are the first members of `votes`. */
static bool add_polls(struct votes *votes, const struct past *past, size_t *members)
{
    bool good = true;
    for (size_t i = 0; good && i < past->count; i++) {
        const json_t *poll = past->polls[i].poll;
        const json_t *questions = json_object_get(poll, "questions");
        for (size_t j = 0; good && j < json_array_size(questions); j++) {
            good = past->polls[i].is_archived ||
                   votes_add(votes, convert_text(poll, "id"), json_array_get(questions, j),
                             past->polls[i].ballots);
        }
        *members = i == 0 ? json_object_size(votes->places) : *members;
    }
    return good;
}

bool insight_add_votes(json_t *insight, const struct votes *votes, size_t members)
{
    ASSERT(insight != NULL && votes != NULL);
    const char *poll = convert_text(insight, "poll");
    return json_object_set_new(insight, "questions", json_integer((json_int_t)votes->count)) == 0 &&
           json_object_set_new(insight, "pairs", agreement_pairs(votes, members)) == 0 &&
           json_object_set_new(insight, "majority", agreement_majority(votes, members)) == 0 &&
           json_object_set_new(insight, "independence", agreement_independence(votes, poll)) == 0;
}

/* Adds the facts about the poll itself: similar reasons, early ballots and changed answers. */
static bool add_course(json_t *insight, const struct report_source *source,
                       const struct past_poll *poll)
{
    struct cast cast;
    bool good = cast_read(&cast, source, poll) &&
                json_object_set_new(insight, "reasons", course_reasons(poll, &cast)) == 0 &&
                json_object_set_new(insight, "reading", course_reading(source, poll)) == 0 &&
                json_object_set_new(insight, "changes", course_changes(poll, &cast)) == 0;
    cast_close(&cast);
    return good;
}

/* Returns a new insight with the fields about the poll, and the ids of the polls that it is
 * compared with. */
static json_t *describe(const struct past *past, uint64_t since_ms)
{
    const struct past_poll *first = &past->polls[0];
    json_t *earlier = json_array();
    json_t *archived = json_array();
    bool good = earlier != NULL && archived != NULL;
    for (size_t i = 0; good && i < past->count; i++) {
        json_t *id = json_object_get(past->polls[i].poll, "id");
        good = (i == 0 || json_array_append(earlier, id) == 0) &&
               (!past->polls[i].is_archived || json_array_append(archived, id) == 0);
    }
    if (!good) {
        json_decref(earlier);
        json_decref(archived);
        return NULL;
    }
    return json_pack("{s:s, s:s, s:s, s:b, s:I, s:I, s:o, s:o}", "poll",
                     convert_text(first->poll, "id"), "title", convert_text(first->poll, "title"),
                     "state", convert_text(first->poll, "state"), "imported",
                     !convert_is_null(first->poll, "imported"), "ballots",
                     (json_int_t)convert_u64(first->poll, "ballots"), "since", (json_int_t)since_ms,
                     "earlier", earlier, "archived", archived);
}

json_t *insight_make_since(const struct report_source *source, const char *poll, uint64_t since_ms)
{
    ASSERT(source != NULL && poll != NULL);
    struct past past = {.count = 0};
    struct votes votes;
    size_t members = 0;
    json_t *insight = NULL;
    if (votes_open(&votes) && past_read_since(&past, source, poll, since_ms)) {
        insight = describe(&past, since_ms);
        if (insight == NULL || !add_polls(&votes, &past, &members) ||
            !insight_add_votes(insight, &votes, members) ||
            !add_course(insight, source, &past.polls[0]) ||
            json_object_set_new(insight, "forecast", forecast_make(&past, source)) != 0 ||
            !findings_add(insight)) {
            json_decref(insight);
            insight = NULL;
        }
    }
    past_close(&past);
    votes_close(&votes);
    return insight;
}

json_t *insight_make(const struct report_source *source, const char *poll)
{
    return insight_make_since(source, poll, 0);
}

/* --- Answers side by side --- */

/* Returns an object with the number of voters for each answer to a question. */
static json_t *write_counts(const struct votes_question *question)
{
    uint32_t *counts = votes_count(question);
    uint32_t end = answer_codes_end(&question->codes);
    json_t *written = json_object();
    bool good = written != NULL && counts != NULL;
    for (uint32_t i = ANSWER_NONE + 1; good && i < end; i++) {
        char text[ANSWER_TEXT_BYTES];
        good = counts[i] == 0 ||
               json_object_set_new(written, answer_codes_text(&question->codes, i, text),
                                   json_integer(counts[i])) == 0;
    }
    memory_free(counts);
    if (!good) {
        json_decref(written);
        return NULL;
    }
    return written;
}

/* Returns whether two members gave the same answer. If there is only one member, compares its
 * answer with the most frequent one. Returns JSON null if there is no comparison: two answers were
 * equally frequent, or all voters agreed. */
static json_t *write_same(const struct votes_question *question, const uint32_t *answers,
                          size_t count)
{
    uint32_t second = count == 2 ? answers[1] : question->top;
    if (count == 0 || second == ANSWER_NONE || (count == 1 && question->most == question->voters)) {
        return json_null();
    }
    return json_boolean(answers[0] == second);
}

/* Adds a question to the list if all `members` answered it. */
static bool add_question(json_t *list, const struct votes *votes, const struct votes_question *at,
                         const char *const *members, size_t count)
{
    uint32_t answers[INSIGHT_MEMBERS_MAX] = {ANSWER_NONE};
    json_t *texts = json_array();
    bool good = texts != NULL;
    bool has_all = true;
    for (size_t i = 0; good && i < count; i++) {
        char text[ANSWER_TEXT_BYTES];
        const json_t *place = json_object_get(votes->places, members[i]);
        answers[i] = place == NULL ? ANSWER_NONE : votes_get(at, (size_t)json_integer_value(place));
        has_all = has_all && answers[i] != ANSWER_NONE;
        good = json_array_append_new(
                   texts, json_string(answer_codes_text(&at->codes, answers[i], text))) == 0;
    }
    if (!good || !has_all) {
        json_decref(texts);
        return good;
    }
    return json_array_append_new(list, json_pack("{s:s, s:s, s:o, s:o, s:o}", "poll", at->poll,
                                                 "question", at->question, "answers", texts, "same",
                                                 write_same(at, answers, count), "all",
                                                 write_counts(at))) == 0;
}

json_t *insight_answers(const struct report_source *source, const char *poll, uint64_t since_ms,
                        const char *const *members, size_t count)
{
    ASSERT(source != NULL && poll != NULL && count <= INSIGHT_MEMBERS_MAX);
    struct past past = {.count = 0};
    struct votes votes;
    size_t voters = 0;
    json_t *list = json_array();
    bool good = votes_open(&votes) && list != NULL &&
                past_read_since(&past, source, poll, since_ms) && add_polls(&votes, &past, &voters);
    uint64_t same = 0;
    uint64_t of = 0;
    for (size_t i = 0; good && i < votes.count; i++) {
        good = add_question(list, &votes, &votes.questions[i], members, count);
    }
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *is_same = json_object_get(json_array_get(list, i), "same");
        same += json_is_true(is_same);
        of += json_is_boolean(is_same);
    }
    past_close(&past);
    votes_close(&votes);
    if (!good) {
        json_decref(list);
        return NULL;
    }
    return json_pack("{s:s, s:I, s:I, s:o}", "poll", poll, "same", (json_int_t)same, "of",
                     (json_int_t)of, "questions", list);
}
