/* See insight.h. */
#include "client/report/insight/insight.h"

#include "client/report/facts/poll_ballots.h"
#include "client/report/insight/agreement.h"
#include "client/report/insight/course.h"
#include "client/report/insight/findings.h"
#include "client/report/insight/forecast.h"
#include "client/report/insight/past.h"
#include "client/report/compose.h"

/* Returns how many polls are compared. None is if the ballots of the first one are not public,
 * because how its voters answered elsewhere would only invite guesses. */
static size_t count_compared(const struct past *past)
{
    return poll_ballots_are_public(past->polls[0].poll) ? past->count : 0;
}

/* Opens `votes` with the answers to all questions of the polls. Returns the number of members who
 * voted in the first poll. These are the first members of `votes`. */
static size_t open_votes(struct votes *votes, const struct past *past)
{
    size_t members = 0;
    *votes = votes_open(past->polls[0].poll.scope);
    for (size_t i = 0; i < count_compared(past); i++) {
        const struct past_poll *poll = &past->polls[i];
        if (!poll->is_archived) {
            votes_add(votes, answer_text(poll->poll, "id"), answer_at(poll->poll, "questions").json,
                      &poll->ballots);
        }
        members = i == 0 ? names_count(votes->members) : members;
    }
    return members;
}

void insight_add_votes(struct answer insight, const struct votes *votes, size_t members)
{
    struct scope *scope = insight.scope;
    const char *poll = answer_text(insight, "poll");
    if (scope->failed) { /* `votes` may be incomplete */
        return;
    }
    compose_set(
        insight,
        PARAMS(
            param_number("questions", votes->count),
            compose_value("pairs", answer_own(scope, agreement_pairs(votes, members))),
            compose_value("majority", answer_own(scope, agreement_majority(votes, members))),
            compose_value("independence", answer_own(scope, agreement_independence(votes, poll)))));
}

/* Adds the facts about the poll itself: similar reasons, early ballots, changed answers, the
 * two rounds and the forecast. Returns false if a query failed. */
static bool add_course(struct answer insight, struct source *source, const struct past *past)
{
    const struct past_poll *poll = &past->polls[0];
    struct cast cast;
    if (!cast_read(&cast, source, poll)) {
        return false;
    }
    struct answer reasons = course_reasons(poll, &cast);
    struct answer reading = course_reading(source, poll);
    if (reading.json == NULL) {
        return false;
    }
    struct answer forecast = forecast_make(past, source);
    compose_set(insight,
                PARAMS(compose_value("reasons", reasons), compose_value("reading", reading),
                       compose_value("changes", course_changes(poll, &cast)),
                       param_if(answer_has(poll->poll, "hidden"),
                                compose_value("rounds", course_rounds(poll))),
                       compose_value("forecast", forecast)));
    return forecast.json != NULL;
}

/* Says which answers of a sealed or secret poll the insight has. */
static struct answer describe_hidden(struct answer poll)
{
    const char *shown = !poll_ballots_are_public(poll)       ? "none"
                        : answer_is(poll, "state", "closed") ? "all"
                                                             : "first";
    return compose_object(poll.scope, PARAMS(compose_text_at("mode", poll, "hidden.mode"),
                                             param_text("answers", shown)));
}

/* Returns a new insight with the fields about the poll, and the ids of the polls that it is
 * compared with. */
static struct answer describe(const struct past *past, uint64_t since_ms)
{
    struct answer poll = past->polls[0].poll;
    struct answer earlier = compose_array(poll.scope);
    struct answer archived = compose_array(poll.scope);
    for (size_t i = 0; i < count_compared(past); i++) {
        const char *id = answer_text(past->polls[i].poll, "id");
        if (i > 0) {
            compose_add_text(earlier, id);
        }
        if (past->polls[i].is_archived) {
            compose_add_text(archived, id);
        }
    }
    return compose_object(
        poll.scope,
        PARAMS(compose_text_at("poll", poll, "id"), compose_text_at("title", poll, "title"),
               compose_text_at("state", poll, "state"),
               param_flag("imported", answer_has(poll, "imported")),
               compose_number_at("ballots", poll, "ballots"), param_number("since", since_ms),
               param_if(answer_has(poll, "hidden"), compose_value("hidden", describe_hidden(poll))),
               compose_value("earlier", earlier), compose_value("archived", archived)));
}

/* Reads the polls into a new scope, and returns it. Returns NULL after a failure. The long lists of
 * the result belong to this scope, so it stays until that of the source ends. */
static struct scope *begin(struct past *past, struct source *source, const char *poll,
                           uint64_t since_ms)
{
    ASSERT(source != NULL && poll != NULL);
    struct scope *work = scope_child(source->scope);
    return work != NULL && past_read(past, source, work, poll, since_ms) ? work : NULL;
}

/* Returns the result, or a missing answer if memory ran out. */
static struct answer finish(struct answer result)
{
    return result.scope->failed ? answer_borrow(result.scope, NULL) : result;
}

struct answer insight_make(struct source *source, const char *poll, uint64_t since_ms)
{
    struct past past;
    struct votes votes;
    if (begin(&past, source, poll, since_ms) == NULL) {
        return answer_borrow(source->scope, NULL);
    }
    struct answer insight = describe(&past, since_ms);
    size_t members = open_votes(&votes, &past);
    insight_add_votes(insight, &votes, members);
    if (!add_course(insight, source, &past)) {
        return answer_borrow(source->scope, NULL);
    }
    findings_add(insight, answer_at(past.polls[0].poll, "questions"));
    return finish(insight);
}

/* --- Answers side by side --- */

/* Returns an object with the number of voters for each answer to a question. */
static struct answer count_answers(struct scope *scope, const struct votes_question *question)
{
    struct answer all = compose_object(scope, NULL);
    for (uint32_t code = ANSWER_NONE + 1; code < answer_codes_end(question->counts); code++) {
        struct scope round = {.parent = scope};
        uint32_t voters = spill_u32(question->counts, code);
        if (voters > 0) {
            long_list_add_field(all, answer_codes_text(&question->codes, code, &round),
                                scope_json(&round, json_integer(voters)));
        }
        scope_clear(&round);
    }
    return all;
}

/* Returns whether two members gave the same answer. If there is only one member, compares its
 * answer with the most frequent one. Returns JSON null if there is no comparison: two answers were
 * equally frequent, or all voters agreed. */
static json_t *compare_answers(const struct votes_question *question, const uint32_t *answers,
                               size_t count)
{
    uint32_t second = count == 2 ? answers[1] : question->top;
    if (count == 0 || second == ANSWER_NONE || (count == 1 && question->most == question->voters)) {
        return json_null();
    }
    return json_boolean(answers[0] == second);
}

/* Adds a question to the list if all `members` answered it. */
static void add_question(struct answer list, const struct votes *votes,
                         const struct votes_question *at, const char *const *members, size_t count)
{
    uint32_t answers[INSIGHT_MEMBERS_MAX] = {ANSWER_NONE};
    for (size_t i = 0; i < count; i++) {
        size_t member = names_find(votes->members, members[i]);
        answers[i] = member == NAMES_NONE ? ANSWER_NONE : votes_get(at, member);
        if (answers[i] == ANSWER_NONE) {
            return;
        }
    }
    struct scope round = {.parent = list.scope};
    struct answer texts = compose_array(&round);
    for (size_t i = 0; i < count; i++) {
        compose_add_text(texts, answer_codes_text(&at->codes, answers[i], &round));
    }
    compose_add(list,
                PARAMS(param_text("poll", at->poll), param_text("question", at->codes.question),
                       compose_value("answers", texts),
                       param_json("same", compare_answers(at, answers, count)),
                       compose_value("all", count_answers(list.scope, at))));
    scope_clear(&round);
}

struct answer insight_answers(struct source *source, const char *poll, uint64_t since_ms,
                              const char *const *members, size_t count)
{
    ASSERT(count <= INSIGHT_MEMBERS_MAX);
    struct past past;
    struct votes votes;
    struct scope *work = begin(&past, source, poll, since_ms);
    if (work == NULL) {
        return answer_borrow(source->scope, NULL);
    }
    struct answer list = compose_array(work);
    (void)open_votes(&votes, &past);
    for (size_t i = 0; !work->failed && i < votes.count; i++) {
        add_question(list, &votes, &votes.questions[i], members, count);
    }
    uint64_t same = 0;
    uint64_t of = 0;
    answer_foreach (question, list, "") {
        same += answer_has(question, "same");
        of += json_is_boolean(answer_at(question, "same").json);
    }
    return finish(compose_object(
        work, PARAMS(param_text("poll", poll),
                     param_if(count_compared(&past) == 0, param_flag("hidden", true)),
                     param_number("same", same), param_number("of", of),
                     compose_value("questions", list))));
}
