/* See confirm.h. */
#include "agents/confirm.h"

#include <stdarg.h>
#include <string.h>

#include "agents/rule_words.h"
#include "agents/shown.h"
#include "common/base/memory.h"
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

static void add(struct buffer *message, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

static void add(struct buffer *message, const char *format, ...)
{
    char text[RULE_WORDS_BYTES + 256];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    buffer_append(message, text, strlen(text));
}

/* Replaces double quotes in the text with single ones, so that the text cannot imitate later lines.
 * Adds the size of a truncated text. */
void confirm_quote(struct buffer *message, const char *text, size_t columns)
{
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    size_t size = safe == NULL ? 0 : text_fitting(safe, columns);
    add(message, "\"");
    for (size_t i = 0; i < size; i++) {
        buffer_append(message, safe[i] == '"' ? "'" : safe + i, 1);
    }
    if (safe != NULL && safe[size] != '\0') {
        add(message, "...\" (cut: it has %zu bytes)", strlen(text));
    } else {
        add(message, "\"");
    }
    memory_free(safe);
}

/* Adds the decision and the proposals that the question replaces if it passes. */
static void add_superseded(struct buffer *message, const json_t *question)
{
    const char *between = "\nReplaces, if it passes: ";
    const json_t *replaces = json_object_get(question, "replaces");
    if (!convert_is_null(question, "supersedes")) {
        add(message, "%sdecision %s", between, convert_text(question, "supersedes"));
        between = ", ";
    }
    for (size_t i = 0; i < json_array_size(replaces); i++) {
        add(message, "%sproposal %s", between, convert_item_text(replaces, i));
        between = ", ";
    }
}

/* Adds a text that is too long for `add`. */
static void add_word(struct buffer *message, const char *text)
{
    buffer_append(message, text, strlen(text));
}

/* Adds an answer, a veto or a review of a ballot, as people type it. */
static void add_choice(struct buffer *message, const json_t *value)
{
    struct scope scope = {0};
    add_word(message, option_answer_text(answer_borrow(&scope, value)));
    scope_clear(&scope);
}

/* Adds the options with their titles, so that a person understands the ids in the answer. */
static void add_options(struct buffer *message, const json_t *question)
{
    const json_t *options = json_object_get(question, "shown");
    for (size_t i = 0; i < json_array_size(options); i++) {
        const json_t *option = json_array_get(options, i);
        add(message, "\nOption %s: ", convert_text(option, "id"));
        confirm_quote(message, convert_text(option, "title"), TITLE_COLUMNS);
    }
}

static void add_answer(struct buffer *message, const json_t *poll, const json_t *question,
                       const struct draft_answer *answer)
{
    const json_t *about = json_object_get(question, "about");
    char words[RULE_WORDS_BYTES];
    add(message, "\n\nQuestion %s, by %s: ", answer->question, rule_words_author(poll));
    confirm_quote(message, convert_text(question, "title"), TITLE_COLUMNS);
    if (about != NULL) {
        add(message, "\nProposal %s, by %s: ", convert_text(question, "proposal"),
            convert_text(about, "titled_by"));
        confirm_quote(message, convert_text(about, "title"), TITLE_COLUMNS);
    }
    add_options(message, question);
    if (answer->choice[0] != '\0') {
        bool is_veto = answer->veto && answer->vetoes == NULL;
        add(message, "\nAnswer: ");
        add_word(message, answer->choice);
        add(message, is_veto ? ", with a veto" : "");
    }
    if (answer->vetoes != NULL) {
        add(message, "\nVeto of: ");
        add_choice(message, answer->vetoes);
    }
    if (answer->review[0] != '\0') {
        add(message, "\nReview as an expert: ");
        add_word(message, answer->review);
    }
    if (answer->why != NULL) {
        add(message, "\nReason, by the agent: ");
        confirm_quote(message, answer->why, REASON_COLUMNS);
    }
    rule_words(question, words);
    add(message, "\nRule: %s", words);
    add_superseded(message, question);
}

/* Adds a question of the poll with the answer in the ballot. Adds nothing if there is no answer. */
static void add_question(struct buffer *message, const json_t *poll, const json_t *question,
                         const struct draft *draft)
{
    for (size_t i = 0; i < draft->answer_count; i++) {
        if (strcmp(draft->answers[i].question, convert_text(question, "question")) == 0) {
            add_answer(message, poll, question, &draft->answers[i]);
        }
    }
}

/* Adds the answers of the ballot that the new one replaces. */
static void add_replaced(struct buffer *message, const json_t *replaced)
{
    const json_t *answers = json_object_get(replaced, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        const json_t *vetoes = json_object_get(answer, "veto");
        bool has_choice = !convert_is_null(answer, "a");
        add(message, "%s%s: ", i == 0 ? "\n\nIt replaces the present ballot: " : "; ",
            convert_text(answer, "q"));
        add_choice(message, json_object_get(answer, "a"));
        add(message, json_is_true(vetoes) ? ", with a veto" : "");
        if (json_array_size(vetoes) > 0) {
            add(message, ", with a veto of ");
            add_choice(message, vetoes);
        }
        if (!convert_is_null(answer, "review")) {
            add(message, "%sreview ", has_choice ? ", " : "");
            add_choice(message, json_object_get(answer, "review"));
        }
    }
}

static void write_message(const struct agent *agent, const json_t *poll, const json_t *replaced,
                          const struct draft *draft, struct buffer *message)
{
    add(message, "An agent wants to cast this ballot for %s. Everybody can read it.\n\n",
        agent->cli->author);
    add(message, "Poll %s, by %s: ", draft->poll, rule_words_author(poll));
    confirm_quote(message, convert_text(poll, "title"), TITLE_COLUMNS);
    const json_t *questions = json_object_get(poll, "questions");
    for (size_t i = 0; i < json_array_size(questions); i++) {
        add_question(message, poll, json_array_get(questions, i), draft);
    }
    add_replaced(message, replaced);
    buffer_append(message, "", 1);
}

/* --- The state --- */

/* Returns the state for the client: the log position of the ballot that is replaced, and a hash.
 * The hash covers the message and the whole texts, which the message may truncate. */
static json_t *make_state(const json_t *poll, const json_t *replaced, const struct draft *draft,
                          const char *message)
{
    char seen[SHOWN_BYTES];
    uint8_t digest[SHA256_BYTES];
    json_t *ballot = draft_json(draft);
    char *text = json_dumps(ballot, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) {
        return NULL;
    }
    shown_name(poll, seen);
    const struct slice parts[] = {slice_of(seen, sizeof seen), slice_of(text, strlen(text) + 1),
                                  slice_of_text(message)};
    sha256_parts(parts, sizeof parts / sizeof parts[0], digest);
    free(text);
    char *hex = convert_hex(slice_of(digest, sizeof digest));
    json_t *state = hex == NULL ? NULL
                                : json_pack("{s:s, s:s, s:s}", "shown", hex, "replaces",
                                            convert_text(replaced, "index"), "position",
                                            convert_text(replaced, "position"));
    memory_free(hex);
    return state;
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

/* Returns whether the person has confirmed the command. If not, sets `result` to a failure. */
static bool read_answer(const struct confirm_words *words, const json_t *inputs,
                        struct mcp_result *result)
{
    const json_t *answer = json_object_get(inputs, REQUEST);
    const char *action = convert_text(answer, "action");
    if (strcmp(action, "accept") == 0 &&
        json_is_true(json_object_get(json_object_get(answer, "content"), FIELD))) {
        return true;
    }
    agent_fail(result, "%s: %s", words->nothing,
               strcmp(action, "accept") == 0 || strcmp(action, "decline") == 0
                   ? "the person who was asked said no"
               : strcmp(action, "cancel") == 0 ? "the person who was asked closed the question"
                                               : "the client gave no answer of a person");
    return false;
}

bool confirm_needed(const struct agent *agent, const struct mcp_call *call)
{
    return agent->confirm == AGENT_CONFIRM_ALWAYS ||
           (agent->confirm == AGENT_CONFIRM_AUTO && mcp_can_ask(call->capabilities));
}

bool confirm_message(const struct mcp_call *call, const struct confirm_words *words,
                     const struct buffer *message, json_t *state, struct mcp_result *result)
{
    ASSERT(call != NULL && words != NULL && message != NULL && result != NULL);
    if (!mcp_can_ask(call->capabilities)) {
        agent_fail(result,
                   "%s: a person must confirm it, and this client cannot ask one. They can do it "
                   "themselves with the command `%s`",
                   words->nothing, words->command);
        return false;
    }
    if (message->status != CONCLAVE_OK || state == NULL) {
        agent_fail(result, "%s: it is too large to be shown to a person", words->nothing);
        return false;
    }
    if (call->inputs != NULL && json_equal(call->state, state) == 1) {
        return read_answer(words, call->inputs, result);
    }
    ask(words, (const char *)message->data, state, result);
    return false;
}

bool confirm_ballot(const struct agent *agent, const struct mcp_call *call, const json_t *poll,
                    const json_t *replaced, const struct draft *draft, struct mcp_result *result)
{
    ASSERT(agent != NULL && call != NULL && poll != NULL && draft != NULL && result != NULL);
    char command[sizeof "conclave vote " + LIMIT_ID_BYTES];
    const struct confirm_words words = {
        .title = "Cast this ballot",
        .description = "Yes signs the ballot and casts it. No casts nothing.",
        .nothing = "nothing was cast",
        .command = command};
    if (!confirm_needed(agent, call)) {
        return true;
    }
    (void)snprintf(command, sizeof command, "conclave vote %s", draft->poll);
    struct buffer message;
    buffer_init(&message, MESSAGE_BYTES);
    write_message(agent, poll, replaced, draft, &message);
    json_t *state = message.status == CONCLAVE_OK
                        ? make_state(poll, replaced, draft, (const char *)message.data)
                        : NULL;
    bool is_confirmed = confirm_message(call, &words, &message, state, result);
    json_decref(state);
    buffer_close(&message);
    return is_confirmed;
}
