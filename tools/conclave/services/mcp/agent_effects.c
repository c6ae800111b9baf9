/* See agent_effects.h. */
#include "services/mcp/agent_effects.h"

#include <string.h>

#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "client/answer/fields.h"
#include "client/constitution/planner.h"
#include "client/constitution/removal.h"
#include "client/words/effect.h"
#include "common/codec/writer.h"
#include "shared/constitutions/rules_file.h"
#include "shell/files/kept_file.h"

#define SEEN_LENGTH 32

/* --- Writing --- */

/* Parses a text of the agent. On failure returns false and sets `result`. */
static bool parse(struct agent *agent, struct rules_file *file, const char *text,
                  struct mcp_result *result)
{
    struct problems problems = {.file = file->path};
    buffer_append(&file->text, text, strlen(text));
    if (file->text.status != CONCLAVE_OK) {
        agent_fail(result, "nothing was sent: `%s` is too long", file->path);
    } else if (!rules_file_parse(file, agent_scope(agent), &problems)) {
        struct answer first = answer_item(answer_borrow(agent_scope(agent), problems.items), 0);
        agent_fail(result, "nothing was sent: `%s`%s", file->path,
                   scope_safe(first.scope, answer_format(first, file->form == &form_of_file
                                                                    ? "[, line {line}]: {text}"
                                                                    : ": {text}")));
    }
    problems_close(&problems);
    return result->outcome == MCP_DONE;
}

static void write_amendment(struct agent *agent, const struct rules_file *file, struct body *body,
                            struct mcp_result *result)
{
    struct answer in_force = agent_ask_fresh(agent, result, "constitution.get");
    struct body *apply = body_new(agent_scope(agent));
    if (in_force.json == NULL) {
        if (result->outcome == MCP_DONE) {
            agent_fail(result, "nothing was sent: the cluster has no constitution to amend");
        }
        return;
    }
    if (apply != NULL) { /* half of a command is left for the proposal's text */
        (void)rules_file_write(file, in_force, LIMIT_COMMAND_BYTES / 2, apply);
        body_u64(apply, "base", answer_u64(in_force, "version"));
    }
    if (apply == NULL || rules_file_write_amendment(apply, body) != CONCLAVE_OK) {
        agent_fail(result, "out of memory");
    }
}

bool agent_effects_write(struct agent *agent, struct answer arguments, struct body *body,
                         struct mcp_result *result)
{
    struct answer effects = answer_at(arguments, "effects");
    bool amends = answer_has(arguments, "constitution");
    if (amends ? effects.json != NULL : words_amendment(effects).json != NULL) {
        agent_fail(
            result,
            "nothing was sent: give a new constitution as `constitution`, without `effects`");
        return false;
    }
    if (!amends && effects.json == NULL) {
        return true;
    }
    struct rules_file file;
    rules_file_init(&file, amends ? "constitution" : "effects");
    file.form = amends ? &form_of_file : &form_of_effects;
    if (parse(agent, &file,
              amends ? answer_text(arguments, "constitution") : quote_dump(effects, 0), result)) {
        if (amends) {
            write_amendment(agent, &file, body, result);
        } else {
            body_key(body, "effects");
            codec_write_raw(&body->pairs, buffer_slice(&file.packed));
        }
    }
    rules_file_close(&file);
    return result->outcome == MCP_DONE;
}

/* --- Showing --- */

struct answer agent_effects_plan(struct agent *agent, struct answer effects, bool is_whole,
                                 struct mcp_result *result)
{
    struct answer amendment = words_amendment(effects);
    if (amendment.json == NULL) {
        return amendment;
    }
    struct answer plan = planner_lines(agent_source(agent, result), amendment, is_whole);
    if (plan.json == NULL && result->outcome == MCP_DONE) {
        agent_fail(result, "out of memory");
    }
    return plan;
}

void agent_effects_add_texts(json_t *shown, struct answer texts, const char *by)
{
    json_t *quotes = scope_json(texts.scope, json_object());
    answer_foreach (text, texts, "") {
        (void)json_object_set_new(quotes, scope_number(texts.scope, text_index + 1),
                                  quote_text(texts.scope, answer_text(text, ""), by));
    }
    if (json_object_size(quotes) > 0) {
        (void)json_object_set(shown, "texts", quotes);
    }
}

bool agent_effects_show(struct agent *agent, json_t *shown, struct answer effects,
                        bool is_undecided, struct mcp_result *result)
{
    struct answer texts = words_list(effects.scope);
    struct answer lines = words_effects_for_agent(effects, texts);
    if (answer_count(lines, "") > 0) {
        (void)json_object_set(shown, "effects", lines.json);
        agent_effects_add_texts(shown, texts, QUOTE_SOMEBODY);
    }
    if (is_undecided) {
        struct answer warnings = removal_warnings(agent_source(agent, NULL), effects);
        reading_add_words(shown, "warning", words_list_join(warnings, " "));
    }
    struct answer plan = is_undecided ? agent_effects_plan(agent, effects, false, result)
                                      : answer_borrow(effects.scope, NULL);
    if (plan.json != NULL) {
        (void)json_object_set_new(shown, "plan",
                                  quote_cluster(plan.scope, words_list_join(plan, "\n")));
    }
    return result->outcome == MCP_DONE;
}

static const char *seen_of(struct answer effects)
{
    return scope_format(effects.scope, "%.*s", SEEN_LENGTH, outbox_hash(effects));
}

void agent_effects_add_seen(json_t *shown, struct answer effects)
{
    if (answer_count(effects, "") > 0) {
        (void)json_object_set_new(shown, "seen", json_string(seen_of(effects)));
    }
}

/* --- The second call --- */

static const char *stored_name(const char *kind, struct answer arguments)
{
    json_t *key = json_pack("[s, s]", kind, answer_format(arguments, "{id} {seen}"));
    return scope_format(arguments.scope, "unsent.%s",
                        outbox_hash(answer_own(arguments.scope, key)));
}

/* Returns the arguments of a first call, or a missing answer. `path` may be NULL. */
static struct answer read_stored(struct scope *scope, const char *path)
{
    struct buffer *text = scope_buffer(scope, MCP_LINE_BYTES);
    json_t *stored = path != NULL && text != NULL && kept_file_read(path, text) == CONCLAVE_OK
                         ? json_loadb((const char *)text->data, text->size, 0, NULL)
                         : NULL;
    return stored == NULL ? answer_borrow(scope, NULL) : answer_own(scope, stored);
}

/* Returns whether a call is shortened but was not recalled, and would lose its text or effects. */
static bool loses_parts(const struct outbox_call *call, struct answer effects)
{
    struct answer given = call->expected;
    struct answer first = read_stored(
        given.scope, scope_join(given.scope, "/", call->directory, stored_name(call->kind, given)));
    bool lacks_text = json_is_string(answer_at(given, "body").json) && answer_is(given, "body", "");
    bool lacks_effects = answer_count(effects, "") == 0 && !answer_has(given, "effects");
    if (first.json == NULL) {
        return lacks_text && lacks_effects && strlen(answer_text(given, "seen")) == SEEN_LENGTH;
    }
    return (lacks_text && !answer_is(first, "body", "")) ||
           (lacks_effects && strcmp(call->kind, "proposal.review") != 0);
}

bool agent_effects_check_seen(struct agent *agent, const struct outbox_call *call,
                              struct answer effects, struct mcp_result *result)
{
    if (loses_parts(call, effects)) {
        agent_fail(result, "nothing was sent: this call has `seen`, but no effects or no text. "
                           "Give all arguments again, or leave `seen` out");
        return false;
    }
    if (answer_count(effects, "") == 0 || answer_is(call->expected, "seen", seen_of(effects))) {
        return true;
    }
    json_t *shown = scope_json(effects.scope, json_object());
    if (!outbox_try(agent, call, result) ||
        !agent_effects_show(agent, shown, effects, true, result)) {
        return false;
    }
    if (answer_has(call->expected, "effects")) {
        struct answer file = answer_at(agent_ask(agent, NULL, "constitution.get"), "file");
        reading_add_words(shown, "advice", removal_advice(file, effects));
    }
    agent_effects_add_seen(shown, effects);
    agent_effects_add_seen(call->expected.json, effects);
    const char *path =
        scope_join(effects.scope, "/", call->directory, stored_name(call->kind, call->expected));
    bool is_stored = kept_file_write(path, slice_of_text(quote_dump(call->expected, 0))) ==
                     CONCLAVE_OK;
    agent_fail(result,
               "nothing was sent yet: the proposal has these `effects` if it is "
               "enacted. Read them, and to go on, repeat the call with `seen`%s",
               is_stored ? ". `id` and `seen` are enough: other texts can be left out or empty"
                         : "");
    result->details = json_incref(shown);
    return false;
}

const json_t *agent_effects_recall(struct agent *agent, const struct agent_tool *tool,
                                   const json_t *given)
{
    struct answer arguments = answer_borrow(agent_scope(agent), given);
    struct mcp_result ignored = {.outcome = MCP_DONE}; /* the tool itself meets the same failure */
    if (tool->source == NULL || !answer_has(arguments, "id") || !answer_has(arguments, "seen")) {
        return given;
    }
    const char *path = outbox_path(agent, stored_name(tool->source, arguments), &ignored);
    const json_t *stored = read_stored(arguments.scope, path).json;
    if (stored == NULL) {
        return given;
    }
    answer_foreach_field (name, value, arguments, "") {
        bool is_empty = json_is_null(value.json) ||
                        (json_is_string(value.json) && answer_is(value, "", ""));
        if (!is_empty && !json_equal(value.json, json_object_get(stored, name))) {
            return given;
        }
    }
    return stored;
}
