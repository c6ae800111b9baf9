/* See words.h. */
#include "server/api/words.h"

#include <string.h>

#include "client/words/catalogue.h"
#include "client/words/count.h"
#include "client/words/delegation.h"
#include "client/words/figures.h"
#include "client/words/outcome.h"
#include "client/words/result.h"
#include "client/words/rule.h"
#include "client/words/step.h"
#include "client/words/todo.h"
#include "client/words/track.h"

static void set(struct answer object, const char *name, struct answer value)
{
    if (json_object_set(object.json, name, value.json) != 0) {
        scope_fail(object.scope);
    }
}

static void set_text(struct answer words, const char *name, const char *text)
{
    set(words, name, answer_own(words.scope, json_string(text)));
}

static void set_sentence(struct answer words, const char *name, const char *text)
{
    set_text(words, name, words_sentence(words.scope, text));
}

/* Sets the field `name` of `words` to a list with a sentence for each of `texts`, omitting
 * `except`. */
static void set_sentences(struct answer words, const char *name, struct answer texts,
                          const char *except)
{
    struct answer sentences = words_list(words.scope);
    answer_foreach (text, texts, "") {
        if (!answer_is(text, "", except)) {
            words_add(sentences, words_sentence(words.scope, answer_text(text, "")));
        }
    }
    set(words, name, sentences);
}

/* Adds an empty field `words` to an object, and returns the field. */
static struct answer begin_words(struct answer object)
{
    struct answer words = answer_own(object.scope, json_object());
    set(object, "words", words);
    return words;
}

/* --- Polls and decisions --- */

static void set_outcome(struct answer words, struct words_question question)
{
    const char *outcome = answer_text(question.tally, "verdict.outcome");
    set_text(words, "outcome",
             words_capital(words.scope, question.is_final
                                            ? words_outcome(words.scope, outcome)
                                            : words_outcome_so_far(words.scope, outcome)));
    set_sentence(words, "reason", words_reason(question));
}

static void add_to_tally(struct words_question question)
{
    struct answer tally = question.tally;
    struct answer policy = answer_at(tally, "rule");
    struct answer words = begin_words(tally);
    struct answer stages = words_list(tally.scope);
    struct answer marks = answer_own(tally.scope, json_object());
    set(words, "rule", words_rule(question));
    set_sentence(words, "veto_warning", words_veto_warning(policy));
    set_outcome(words, question);
    set_sentences(words, "explanation",
                  result_has_options(tally) ? words_result(question) : words_list(tally.scope),
                  words_reason(question));
    for (size_t i = 0; i < answer_count(tally, "result.stages"); i++) {
        words_add(stages, words_stage(question, i));
    }
    set_sentences(words, "stages", stages, "");
    answer_foreach (option, tally, "options") {
        set_text(marks, answer_text(option, "id"), words_mark(question, answer_text(option, "id")));
    }
    set(words, "marks", marks);
    set_text(words, "needed", words_needed(policy));
    set_sentence(words, "vetoes", words_vetoes(tally));
    set_sentence(words, "experts", words_experts(tally));
}

/* Adds the words that a poll and its decisions have in common, and returns them. */
static struct answer add_ending(struct answer object, bool is_final)
{
    struct answer words = begin_words(object);
    set_sentence(words, "closed_early", words_closed_early(object));
    set_sentences(words, "delegation", words_delegation(answer_at(object, "delegation"), is_final),
                  "");
    return words;
}

static void add_to_poll(struct answer poll)
{
    bool is_final = !answer_is(poll, "state", "open");
    (void)add_ending(poll, is_final);
    answer_foreach (tally, poll, "questions") {
        add_to_tally((struct words_question){tally, is_final, WORDS_TITLES});
    }
}

static void add_to_decision(struct answer decision)
{
    struct words_question question = {answer_at(decision, "tally"), true, WORDS_TITLES};
    set_outcome(add_ending(decision, true), question);
    add_to_tally(question);
}

/* --- Other objects --- */

static void add_to_policy(struct answer policy)
{
    set(begin_words(policy), "rule", words_policy(answer_at(policy, "policy"), WORDS_TITLES));
}

static void add_to_track(struct answer track)
{
    struct answer steps = words_list(track.scope);
    answer_foreach (step, track, "track.steps") {
        words_add(steps, words_track_step(step, words_track_is_bound(answer_at(track, "track"))));
    }
    set(begin_words(track), "steps", steps);
}

static void add_to_proposal(struct answer proposal)
{
    set_text(begin_words(proposal), "waits_for", words_waits_for(proposal));
}

static void add_to_todo(struct answer item)
{
    struct answer words = begin_words(item);
    set_text(words, "what", words_capital(item.scope, words_todo_detailed(item)));
    set_text(words, "action", words_todo_action(item));
    set_text(words, "due", words_todo_due(item));
}

/* Adds the messages that the pages fill in themselves: times, which change while a page is open,
 * the labels of charts, and the words for codes. */
static void add_to_hello(struct answer hello)
{
    static const char *const prefixes[] = {
        "time.",       "count.",    "text.",     "outcome.final.", "outcome.closed_by.",
        "step.stuck.", "step.end.", "todo.text."};
    struct answer words = begin_words(hello);
    struct answer messages = answer_own(hello.scope, json_object());
    for (size_t i = 0; i < sizeof prefixes / sizeof prefixes[0]; i++) {
        if (json_object_update(messages.json, catalogue_export(hello.scope, prefixes[i])) != 0) {
            scope_fail(hello.scope);
        }
    }
    set_text(words, "language", catalogue_find("language"));
    set(words, "messages", messages);
}

static const struct worded_query {
    const char *method;
    void (*add)(struct answer object); /* gets the answer, or each item of a list */
} queries[] = {
    {"poll.get", add_to_poll},
    {"poll.list", add_to_poll},
    {"decision.get", add_to_decision},
    {"decision.list", add_to_decision},
    {"policy.get", add_to_policy},
    {"policy.list", add_to_policy},
    {"track.get", add_to_track},
    {"track.list", add_to_track},
    {"proposal.get", add_to_proposal},
    {"proposal.list", add_to_proposal},
    {"tally", add_to_poll},
    {"todo", add_to_todo},
    {"hello", add_to_hello},
};

static const struct worded_query *find_query(const char *method)
{
    for (size_t i = 0; i < sizeof queries / sizeof queries[0]; i++) {
        if (strcmp(method, queries[i].method) == 0) {
            return &queries[i];
        }
    }
    return NULL;
}

bool api_has_words(const char *method)
{
    return find_query(method) != NULL;
}

void api_add_words(const char *method, struct answer answer)
{
    const struct worded_query *query = find_query(method);
    if (query == NULL) {
        return;
    }
    if (!answer_has(answer, "items")) {
        query->add(answer);
    }
    answer_foreach (item, answer, "items") {
        struct scope texts = {.parent = answer.scope};
        query->add(answer_borrow(&texts, item.json));
        scope_clear(&texts);
    }
}
