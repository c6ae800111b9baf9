/* See confirm.h. */
#include "services/mcp/confirm.h"

#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/shown.h"
#include "client/words/effect.h"
#include "client/words/hidden.h"
#include "client/words/rule.h"
#include "common/base/sha256.h"
#include "common/codec/text.h"
#include "common/json/convert.h"

#define MESSAGE_BYTES  (1024u * 1024u)
#define TITLE_COLUMNS  200u
#define REASON_COLUMNS 1000u

/* The key of the request to the client, and the name of the field in its form. */
#define REQUEST "confirm"
#define FIELD   "cast"

/* --- The message --- */

/* Replaces double quotes in the text with single ones, so that the text cannot imitate later lines.
 * Adds the size of a truncated text. */
void confirm_quote(struct builder *message, const char *text, size_t columns)
{
    const char *safe = scope_safe(message->scope, text);
    size_t size = text_fitting(safe, columns);
    builder_add(message, "\"");
    for (size_t i = 0; i < size; i++) {
        builder_add_slice(message, slice_of(safe[i] == '"' ? "'" : safe + i, 1));
    }
    if (safe[size] != '\0') {
        builder_format(message, "...\" (cut: it has %zu bytes)", strlen(text));
    } else {
        builder_add(message, "\"");
    }
}

/* Adds the decision and the proposals that the question replaces if it passes. */
static void add_superseded(struct builder *message, struct answer question)
{
    struct builder names = builder_begin(message->scope);
    builder_add(&names, answer_format(question, "[decision {supersedes}]"));
    answer_foreach (proposal, question, "replaces") {
        builder_add_item(&names, ", ", answer_format(proposal, "proposal {}"));
    }
    if (names.size > 0) {
        builder_format(message, "\nReplaces, if it passes: %s", names.text);
    }
}

/* Adds the effects, and the lines of the question's field `plan`. None of them is ever cut. */
static void add_effects(struct builder *message, struct answer question)
{
    answer_foreach (effect, question, "effects") {
        builder_format(message, "\nIf it is enacted, it %s", words_effect(effect));
    }
    answer_foreach (line, question, "plan") {
        builder_format(message, "\n  %s", scope_safe(message->scope, answer_text(line, "")));
    }
}

/* Adds the options with their titles, so that a person understands the ids in the answer. */
static void add_options(struct builder *message, struct answer question)
{
    answer_foreach (option, question, "shown") {
        builder_add(message, answer_format(option, "\nOption {id}: "));
        confirm_quote(message, answer_text(option, "title"), TITLE_COLUMNS);
        add_effects(message, option);
        add_superseded(message, option);
    }
}

static void add_answer(struct builder *message, struct answer poll, struct answer question,
                       const struct draft_answer *answer)
{
    builder_format(message, "\n\nQuestion %s, by %s: ", answer->question,
                   answer_format(poll, "{author|the cluster}"));
    confirm_quote(message, answer_text(question, "title"), TITLE_COLUMNS);
    if (answer_has(question, "about")) {
        builder_add(message,
                    answer_format(question, "\nProposal {proposal}, by {about.titled_by}: "));
        confirm_quote(message, answer_text(question, "about.title"), TITLE_COLUMNS);
    }
    add_effects(message, question);
    add_options(message, question);
    if (answer->choice[0] != '\0') {
        bool is_veto = answer->veto && answer->vetoes == NULL;
        builder_format(message, "\nAnswer: %s%s", answer->choice, is_veto ? ", with a veto" : "");
    }
    if (answer->vetoes != NULL) {
        builder_format(message, "\nVeto of: %s",
                       option_answer_text(answer_borrow(poll.scope, answer->vetoes)));
    }
    if (answer->review[0] != '\0') {
        builder_format(message, "\nReview as an expert: %s", answer->review);
    }
    if (answer->why != NULL) {
        builder_add(message, "\nReason, by the agent: ");
        confirm_quote(message, answer->why, REASON_COLUMNS);
    }
    builder_format(message, "\nRule: %s", words_rule_text(words_for_agent(question, false)));
    add_superseded(message, question);
}

/* Adds a question of the poll with the answer in the ballot. Adds nothing if there is no answer. */
static void add_question(struct builder *message, struct answer poll, struct answer question,
                         const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (strcmp(draft->answers[i].question, answer_text(question, "question")) == 0) {
            add_answer(message, poll, question, &draft->answers[i]);
        }
    }
}

/* Adds the answers of the ballot that the new one replaces. */
static void add_replaced(struct builder *message, struct answer replaced)
{
    if (answer_has(replaced, "hidden") || answer_has(replaced, "revision")) {
        builder_add(message, "\n\nIt replaces an earlier ballot, which is hidden.");
        return;
    }
    answer_foreach (answer, replaced, "answers") {
        struct answer vetoes = answer_at(answer, "veto");
        builder_format(message, "%s%s: %s",
                       answer_index == 0 ? "\n\nIt replaces the present ballot: " : "; ",
                       answer_text(answer, "q"), option_answer_text(answer_at(answer, "a")));
        if (json_is_true(vetoes.json)) {
            builder_add(message, ", with a veto");
        } else if (answer_count(vetoes, "") > 0) {
            builder_format(message, ", with a veto of %s", option_answer_text(vetoes));
        }
        if (answer_has(answer, "review")) {
            builder_format(message, "%sreview %s", answer_has(answer, "a") ? ", " : "",
                           option_answer_text(answer_at(answer, "review")));
        }
    }
}

static const char *make_message(const struct agent *agent, struct answer poll,
                                struct answer replaced, const struct draft *draft)
{
    struct builder message = builder_begin(poll.scope);
    builder_format(
        &message, "An agent wants to cast this ballot for %s. %s\n\n", agent->cli->author,
        answer_has(poll, "hidden")
            ? words_hidden_who(poll)
            : scope_join(poll.scope, " ", words_not_yet_secret(poll), "Everybody can read it."));
    builder_add(&message,
                answer_format(poll, "[It trusts the trustees with the fingerprint {trusts}.\n\n]"));
    builder_add(&message, answer_format(poll, "Poll {id}, by {author|the cluster}: "));
    confirm_quote(&message, answer_text(poll, "title"), TITLE_COLUMNS);
    answer_foreach (question, poll, "questions") {
        add_question(&message, poll, question, draft);
    }
    add_replaced(&message, replaced);
    return message.text;
}

/* Describes the form's field, with the answers in short. Claude Code shows only the first three
 * lines of the message, so the person might otherwise confirm a ballot without seeing it. */
static const char *make_description(struct scope *scope, const struct draft *draft)
{
    struct builder answers = builder_begin(scope);
    for (size_t i = 0; i < draft->answer_count; i++) {
        const struct draft_answer *answer = &draft->answers[i];
        builder_add_item(&answers, "; ", answer->question);
        builder_format(&answers, ": %s%s", answer->choice[0] != '\0' ? answer->choice : "no vote",
                       answer->veto || answer->vetoes != NULL ? ", with a veto" : "");
        if (answer->review[0] != '\0') {
            builder_format(&answers, ", review %s", answer->review);
        }
    }
    return scope_format(scope, "The answers are %s. Yes signs and casts them. No casts nothing.",
                        answers.text);
}

/* --- The state --- */

/* Returns the state for the client: the log position of the ballot that is replaced, and a hash.
 * The hash covers the message and the whole texts, which the message may truncate. */
static json_t *make_state(struct answer poll, struct answer replaced, const struct draft *draft,
                          const char *message)
{
    uint8_t digest[SHA256_BYTES];
    const char *seen = shown_name(poll);
    const char *ballot = quote_dump(answer_borrow(poll.scope, draft_json(draft)), JSON_SORT_KEYS);
    const struct slice parts[] = {slice_of(seen, strlen(seen) + 1),
                                  slice_of(ballot, strlen(ballot) + 1), slice_of_text(message)};
    sha256_parts(parts, sizeof parts / sizeof parts[0], digest);
    return scope_json(poll.scope, json_pack("{s:s, s:s, s:s}", "shown",
                                            scope_hex(poll.scope, slice_of(digest, sizeof digest)),
                                            "replaces", answer_text(replaced, "index"), "position",
                                            answer_text(replaced, "position")));
}

/* --- The question --- */

/* Sets the result to a request for a form, which shows the message and has a yes/no field. */
static void ask(const struct confirm_words *words, const char *message, json_t *state,
                struct mcp_result *result)
{
    result->outcome = MCP_NEEDS_INPUT;
    result->state = json_incref(state);
    result->requests = json_pack("{s:{s:s, s:{s:s, s:{s:s, s:{s:{s:s, s:s, s:s}}, s:[s]}}}}",
                                 REQUEST, "method", "elicitation/create", "params", "message",
                                 message, "requestedSchema", "type", "object", "properties", FIELD,
                                 "type", "boolean", "title", words->title, "description",
                                 words->description, "required", FIELD);
}

/* Returns whether the person has confirmed the command. If not, sets `result` to a failure.
 *
 * Only a form that was filled in with "no" is known to come from a person. Headless clients
 * announce that they can show forms, and then decline or cancel each one by themselves. */
static bool read_answer(const struct confirm_words *words, const json_t *inputs,
                        struct mcp_result *result)
{
    const json_t *answer = json_object_get(inputs, REQUEST);
    const char *action = convert_text(answer, "action");
    const json_t *field = strcmp(action, "accept") == 0
                              ? json_object_get(json_object_get(answer, "content"), FIELD)
                              : NULL;
    if (json_is_false(field)) {
        agent_fail(result, "%s: the person who was asked said no", words->nothing);
    } else if (!json_is_true(field)) {
        agent_fail(result,
                   "%s: the client %s the form that confirms it. If a person did that, their "
                   "decision stands. Do not try again or in another way, and change no settings. "
                   "Pass this on to your operator: clients that run without a person, such as "
                   "`claude -p` and `codex exec`, refuse every form by themselves. To allow "
                   "unattended votes, the operator registers `conclave mcp --confirm never`, or "
                   "starts the client with `conclave agent`",
                   words->nothing,
                   strcmp(action, "decline") == 0  ? "declined"
                   : strcmp(action, "cancel") == 0 ? "cancelled"
                                                   : "did not fill in");
    }
    return json_is_true(field);
}

bool confirm_needed(const struct agent *agent, const struct mcp_call *call)
{
    return agent->confirm == AGENT_CONFIRM_ALWAYS ||
           (agent->confirm == AGENT_CONFIRM_AUTO && mcp_can_ask(call->capabilities));
}

bool confirm_message(const struct mcp_call *call, const struct confirm_words *words,
                     const char *message, json_t *state, struct mcp_result *result)
{
    ASSERT(call != NULL && words != NULL && message != NULL && result != NULL);
    if (!mcp_can_ask(call->capabilities)) {
        agent_fail(result,
                   "%s: a person must confirm it, and this client cannot ask one. They can do it "
                   "themselves with the command `%s`. Only the owner of this server can allow it "
                   "without a question, by starting it with --confirm never",
                   words->nothing, words->command);
        return false;
    }
    if (strlen(message) >= MESSAGE_BYTES || state == NULL) {
        agent_fail(result, "%s: it is too large to be shown to a person", words->nothing);
        return false;
    }
    if (call->inputs != NULL && json_equal(call->state, state) == 1) {
        return read_answer(words, call->inputs, result);
    }
    ask(words, message, state, result);
    return false;
}

bool confirm_ballot(const struct agent *agent, const struct mcp_call *call, struct answer poll,
                    struct answer replaced, const struct draft *draft, struct mcp_result *result)
{
    ASSERT(agent != NULL && call != NULL && poll.json != NULL && draft != NULL && result != NULL);
    const struct confirm_words words = {.title = "Cast this ballot",
                                        .description = make_description(poll.scope, draft),
                                        .nothing = "nothing was cast",
                                        .command = answer_format(poll, "conclave vote {id}")};
    if (!confirm_needed(agent, call)) {
        return true;
    }
    const char *message = make_message(agent, poll, replaced, draft);
    return confirm_message(call, &words, message, make_state(poll, replaced, draft, message),
                           result);
}
