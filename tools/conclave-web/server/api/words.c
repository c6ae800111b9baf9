/* See words.h. */
#include "server/api/words.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/words/account.h"
#include "client/words/condition.h"
#include "client/words/catalogue.h"
#include "client/words/count.h"
#include "client/words/delegation.h"
#include "client/words/effect.h"
#include "client/words/election.h"
#include "client/words/figures.h"
#include "client/words/flow.h"
#include "client/words/group.h"
#include "client/words/hidden.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/notice.h"
#include "client/words/option.h"
#include "client/words/outcome.h"
#include "client/words/restore.h"
#include "client/words/result.h"
#include "client/words/review.h"
#include "client/words/route.h"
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
                                            ? words_verdict(question.tally, outcome)
                                            : words_outcome_so_far(words.scope, outcome)));
    set_sentence(words, "reason", words_reason(question));
}

static void set_option_effects(struct answer words, struct answer tally)
{
    struct answer effects = answer_own(tally.scope, json_object());
    answer_foreach (option, words_acting_options(tally), "") {
        set(effects, answer_text(option, "id"), words_option_effects(option));
    }
    if (json_object_size(effects.json) > 0) {
        set(words, "option_effects", effects);
    }
}

/* Sets the names of the options whose titles do not tell them apart. */
static void set_namesakes(struct answer words, struct answer tally)
{
    answer_foreach (option, tally, "options") {
        const char *name = result_name(tally, answer_text(option, "id"));
        if (!answer_is(option, "title", name)) {
            set_text(answer_field_object(words, "names"), answer_text(option, "id"), name);
        }
    }
}

/* Adds the account to the words of a tally. `poll` is the poll or the decision. */
static void add_account(struct answer poll, struct answer tally, enum account_depth depth)
{
    struct account account = account_of(poll, tally, WORDS_TITLES);
    struct answer words = answer_at(tally, "words");
    if (words_source() != NULL) {
        (void)account_read(&account, words_source(), depth);
    }
    const char *notes = account_notes(&account);
    if (notes[0] != '\0' && !answer_has(tally, "straw")) { /* `kind` says that */
        set_text(words, "notes", words_capital(words.scope, notes));
    }
    if (account.question.is_final) {
        set_text(words, "summary", words_capital(words.scope, account_summary(&account)));
    }
    if (account.question.is_final && answer_count(account_chosen(&account), "") > 0) {
        set(words, "chosen", account_chosen(&account));
    }
    if (account_since_ms(&account) != 0) {
        set_text(words, "since", scope_number(words.scope, account_since_ms(&account)));
    }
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
    const char *electorate = question.is_final ? words_electorate(tally, false) : "";
    if (electorate[0] != '\0') {
        set_sentence(words, "electorate", electorate);
    }
    if (answer_has(tally, "conditions")) {
        set_sentences(words, "conditions", words_tally_conditions(tally), "");
    }
    set_sentence(words, "vetoes", words_vetoes(tally));
    set_sentence(words, "experts", words_experts(tally));
    set(words, "effects", words_effects(answer_at(tally, "effects")));
    set_option_effects(words, tally);
    set_namesakes(words, tally);
}

/* Adds the words that a poll and its decisions have in common, and returns them. */
static struct answer add_ending(struct answer object, bool is_final)
{
    struct answer words = begin_words(object);
    set_sentence(words, "kind", words_poll_kind(object));
    set_sentence(words, "closed_early", words_closed_early(object));
    set_sentences(words, "delegation", words_delegation(answer_at(object, "delegation"), is_final),
                  "");
    if (answer_has(object, "restored")) {
        set_sentences(words, "restored", words_restored(object), "");
    }
    if (answer_has(object, "outages")) {
        set_sentence(words, "outages", words_outages(object));
    }
    return words;
}

static void add_to_poll(struct answer poll)
{
    bool is_final = !answer_is(poll, "state", "open");
    struct answer words = add_ending(poll, is_final);
    if (answer_has(poll, "hidden")) {
        set_text(words, "secrecy", words_hidden_who(poll));
        set_sentences(words, "hidden", words_hidden_progress(poll), "");
    } else if (words_not_yet_secret(poll)[0] != '\0') {
        set_text(words, "secrecy", words_not_yet_secret(poll));
    }
    answer_foreach (tally, poll, "questions") {
        add_to_tally((struct words_question){tally, is_final, WORDS_TITLES});
        add_account(poll, tally, ACCOUNT_TITLE);
    }
}

static void add_to_decision(struct answer decision)
{
    struct words_question question = {answer_at(decision, "tally"), true, WORDS_TITLES};
    struct answer words = add_ending(decision, true);
    set_outcome(words, question);
    set(words, "voters", words_voters(decision));
    add_to_tally(question);
    /* Only decision.get has the groups. A list saves a query for each item. */
    add_account(decision, question.tally,
                answer_has(decision, "roll_groups") ? ACCOUNT_LINES : ACCOUNT_TITLE);
    if (answer_has(decision, "hidden")) {
        set_sentences(words, "hidden", words_hidden_decision(decision, WORDS_TITLES), "");
    }
    if (answer_has(decision, "hidden.first")) {
        question.tally = answer_at(decision, "hidden.first");
        add_to_tally(question);
    }
}

/* --- Rules --- */

static void add_to_policy(struct answer policy)
{
    set(begin_words(policy), "rule", words_policy(answer_at(policy, "policy"), WORDS_TITLES));
}

static void set_track(struct answer words, struct answer track, bool is_bound)
{
    struct answer steps = words_list(track.scope);
    answer_foreach (step, track, "steps") {
        words_add(steps, words_track_step(step, is_bound));
    }
    set(words, "steps", steps);
    set(words, "use", is_bound ? words_track(track) : words_list(track.scope));
    set(words, "effects", is_bound ? words_track_effects(track) : words_list(track.scope));
}

static void add_to_track(struct answer track)
{
    struct answer map = answer_at(track, "track");
    set_track(begin_words(track), map, words_track_is_bound(map));
}

static void describe_group(struct answer words, const char *name, struct answer group)
{
    (void)name;
    set_text(words, "size", words_capital(words.scope, words_group(group)));
}

static void describe_power(struct answer words, const char *name, struct answer holders)
{
    set_text(words, "allows", words_capital(words.scope, words_power(words.scope, name)));
    set_text(words, "holders", words_holders(holders));
}

static void describe_policy(struct answer words, const char *name, struct answer policy)
{
    (void)name;
    struct answer sentences = answer_own(words.scope, json_object());
    answer_foreach (condition, policy, "conditions") {
        set_text(sentences, answer_text(condition, ""), words_condition_sentence(condition));
    }
    if (answer_has(policy, "close_when") && !answer_has(policy, "hidden")) {
        set_sentence(sentences, answer_text(policy, "close_when"),
                     words_say(words.scope, "rule.close_when", "rule",
                               words_condition_rule(answer_at(policy, "close_when"))));
    }
    set(words, "rule", words_policy(policy, WORDS_TITLES));
    set(words, "conditions", sentences);
}

static void describe_track(struct answer words, const char *name, struct answer track)
{
    (void)name;
    set_track(words, track, true);
}

/* Sets the field `part` of `words` to an object that describes each entry in that part of a file.
 */
static void set_part(struct answer words, struct answer file, const char *part,
                     void (*describe)(struct answer words, const char *name, struct answer entry))
{
    struct answer entries = answer_own(words.scope, json_object());
    answer_foreach_field (name, entry, file, part) {
        struct answer described = answer_own(words.scope, json_object());
        describe(described, name, entry);
        set(entries, name, described);
    }
    set(words, part, entries);
}

static void add_to_constitution(struct answer constitution)
{
    struct answer file = answer_at(constitution, "file");
    struct answer words = begin_words(constitution);
    words_learn_titles(file);
    set(words, "general", words_file_rules(file));
    set_part(words, file, "groups", describe_group);
    set_part(words, file, "powers", describe_power);
    set_part(words, file, "policies", describe_policy);
    set_part(words, file, "tracks", describe_track);
    answer_foreach_field (name, track, file, "tracks") {
        set(answer_field(answer_at(words, "tracks"), name), "flow",
            words_flow(track, answer_at(file, "tracks")));
    }
}

static void add_to_cluster(struct answer cluster)
{
    set_text(begin_words(cluster), "constitution",
             words_constitution(answer_at(cluster, "constitution")));
}

/* --- Other objects --- */

static void add_to_proposal(struct answer proposal)
{
    struct answer words = begin_words(proposal);
    set_text(words, "waits_for", words_waits_for(proposal));
    if (answer_has(proposal, "election")) {
        set_text(words, "election", words_election(proposal));
    }
    if (answer_has(proposal, "step.why")) {
        set_sentence(words, "why", words_step_why(answer_at(proposal, "step")));
    }
    if (answer_has(proposal, "step.conditions")) {
        set(words, "conditions", words_review_conditions(answer_at(proposal, "step"), false));
    }
    set(words, "effects", words_effects(answer_at(proposal, "effects")));
}

static void add_to_past_step(struct answer past)
{
    set_text(begin_words(past), "route", words_sentence(past.scope, words_route(past)));
}

static void add_to_group(struct answer group)
{
    struct answer words = begin_words(group);
    struct answer powers = words_list(group.scope);
    describe_group(words, answer_text(group, "id"), group);
    if (answer_has(group, "election")) {
        set_text(words, "election", words_sentence(group.scope, words_next_election(group)));
    }
    answer_foreach (power, group, "powers") {
        words_add(powers, words_power(group.scope, answer_text(power, "")));
    }
    set(words, "powers", powers);
}

static void add_to_sitting(struct answer sitting)
{
    struct answer words = begin_words(sitting);
    set_text(words, "present", words_capital(words.scope, words_present(sitting)));
    set_sentences(words, "quorum", words_meeting_quorums(sitting), "");
}

static void add_to_notice(struct answer notice)
{
    struct answer words = begin_words(notice);
    set_text(words, "kind", words_notice_kind(notice));
    set_text(words, "text", words_notice(notice));
}

static void add_to_todo(struct answer item)
{
    struct answer words = begin_words(item);
    set_text(words, "what", words_capital(item.scope, words_todo_detailed(item)));
    set_text(words, "action", words_todo_action(item));
    set_text(words, "due", words_todo_due(item));
}

/* Adds the words for built-in names, and for the codes in events. */
static void add_to_hello(struct answer hello)
{
    static const char *const prefixes[] = {"builtin.", "outcome.final.", "step.stuck.",
                                           "notices.kind."};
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
    {"proposal.steps", add_to_past_step},
    {"constitution.get", add_to_constitution},
    {"cluster.get", add_to_cluster},
    {"group.get", add_to_group},
    {"group.list", add_to_group},
    {"meeting.sitting", add_to_sitting},
    {"notice.list", add_to_notice},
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
