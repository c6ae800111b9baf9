/* The tools that read proposals, discussions and tasks. See reading.h. */
#include <inttypes.h>
#include <string.h>

#include "agents/quote.h"
#include "agents/reading.h"
#include "agents/shown.h"
#include "common/json/convert.h"

#define REVIEWS_MAX 100u
#define CHANGES_MAX 50u

/* --- Proposals --- */

/* Converts the current step of a proposal for the agent. Returns NULL if there is none. Leaves out
 * counts that are 0, because each kind of step uses only some of them. */
static json_t *show_step(const json_t *step)
{
    static const char *const numbers[] = {"needed", "approvals", "allowed", "objections"};
    if (!json_is_object(step)) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, step, "name kind stuck");
    if (strcmp(convert_text(step, "state"), "active") != 0) {
        quote_words(shown, step, "state");
    }
    quote_times(shown, step, "due report_due");
    for (size_t i = 0; i < sizeof numbers / sizeof numbers[0]; i++) {
        if (convert_u64(step, numbers[i]) > 0) {
            quote_numbers(shown, step, numbers[i]);
        }
    }
    return shown;
}

/* Converts a proposal for the agent, but leaves out its title and text. */
static json_t *show_facts(struct agent *agent, const json_t *proposal)
{
    json_t *step = show_step(json_object_get(proposal, "step"));
    const json_t *standing = json_object_get(proposal, "standing");
    json_t *shown = json_object();
    quote_words(shown, proposal, "id stage author");
    if (step != NULL) {
        (void)json_object_set_new(shown, "step", step);
    }
    if (agent_sees_poll(agent, convert_text(proposal, "poll"))) {
        quote_words(shown, proposal, "poll");
    }
    quote_words(shown, standing, "superseded_by");
    return shown;
}

static json_t *show_proposal(struct agent *agent, const json_t *proposal, uint64_t index)
{
    char author[READING_AUTHOR_BYTES];
    char subject[sizeof "proposal/" + LIMIT_ID_BYTES];
    json_t *shown = show_facts(agent, proposal);
    (void)snprintf(subject, sizeof subject, "proposal/%s", convert_text(proposal, "id"));
    reading_author(agent, subject, index, author);
    quote_texts(shown, proposal, "title", author);
    return shown;
}

void reading_proposal_list(struct agent *agent, const struct agent_tool *tool,
                           const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"proposal.list", "id", false, show_proposal};
    reading_run_list(agent, &list, reading_params(tool, call), result);
}

/* Adds a piece of the proposal's text, which begins at the offset `from`. If there is more text,
 * adds `next` with the argument for the next piece. */
static void add_text(json_t *shown, const json_t *proposal, uint64_t from)
{
    struct slice whole = slice_of_text(convert_text(proposal, "body"));
    size_t begin = from < whole.size ? (size_t)from : whole.size;
    struct slice piece = shown_piece(whole, begin, SHOWN_PART_BYTES);
    size_t end = (size_t)(piece.data - whole.data) + piece.size;
    (void)json_object_set_new(shown, "text",
                              quote_slice(piece, reading_writer(proposal, "sha256")));
    if (end < whole.size) {
        (void)json_object_set_new(shown, "next", json_pack("{s:I}", "from", (json_int_t)end));
    }
}

bool reading_add_discussion(struct agent *agent, json_t *shown, const char *kind, const char *id,
                            uint64_t index, struct mcp_result *result)
{
    struct body params;
    char on[sizeof "proposal/" + LIMIT_ID_BYTES];
    (void)snprintf(on, sizeof on, "%s/%s", kind, id);
    body_init(&params);
    body_text(&params, "on", on);
    json_t *counts = reading_ask(agent, "comment.count", &params, index, result);
    if (counts == NULL) {
        return false;
    }
    json_t *discussion = json_pack("{s:s}", "on", on);
    quote_numbers(discussion, counts, "comments");
    (void)json_object_set_new(discussion, "open_questions",
                              json_integer((json_int_t)convert_u64(counts, "questions")));
    (void)json_object_set_new(discussion, "open_concerns",
                              json_integer((json_int_t)convert_u64(counts, "concerns")));
    (void)json_object_set_new(shown, "discussion", discussion);
    json_decref(counts);
    return true;
}

/* Adds the reviews of a proposal with their reasons. On failure returns false and sets `result`. */
static bool add_reviews(struct agent *agent, json_t *shown, const json_t *proposal,
                        struct mcp_result *result)
{
    struct body params;
    body_init(&params);
    body_text(&params, "id", convert_text(proposal, "id"));
    body_u64(&params, "limit", REVIEWS_MAX);
    json_t *reviews =
        reading_ask(agent, "proposal.reviews", &params, convert_u64(proposal, "applied"), result);
    const json_t *items = json_object_get(reviews, "items");
    if (reviews == NULL) {
        return false;
    }
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        json_t *review = json_object();
        quote_words(review, item, "member verdict");
        quote_numbers(review, item, "revision");
        quote_texts(review, item, "reason", convert_text(item, "member"));
        (void)json_array_append_new(list, review);
    }
    (void)json_object_set_new(shown, "reviews", list);
    json_decref(reviews);
    return true;
}

void reading_proposal_get(struct agent *agent, const struct agent_tool *tool,
                          const struct mcp_call *call, struct mcp_result *result)
{
    struct body params;
    body_init(&params);
    agent_write_fields(tool, call->arguments, &params);
    json_t *proposal = agent_ask(agent, tool->source, &params, result);
    if (proposal == NULL) {
        return;
    }
    json_t *shown = show_facts(agent, proposal);
    quote_texts(shown, proposal, "title", reading_writer(proposal, "title"));
    quote_texts(shown, proposal, "category", reading_writer(proposal, "category"));
    quote_numbers(shown, proposal, "revision");
    quote_words(shown, proposal, "track replaces");
    add_text(shown, proposal, convert_u64(call->arguments, "from"));
    if (reading_add_discussion(agent, shown, "proposal", convert_text(proposal, "id"),
                               convert_u64(proposal, "applied"), result) &&
        (!convert_bool(call->arguments, "reviews") ||
         add_reviews(agent, shown, proposal, result))) {
        result->value = json_incref(shown);
    }
    json_decref(shown);
    json_decref(proposal);
}

void reading_add_step(struct agent *agent, const char *proposal, json_t *shown)
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    struct body params;
    if (shown == NULL) {
        return;
    }
    body_init(&params);
    body_text(&params, "id", proposal);
    json_t *answer = agent_ask_for(agent, "proposal.get", &params, &ignored);
    json_t *step = show_step(json_object_get(answer, "step"));
    quote_words(shown, answer, "track");
    if (step != NULL) {
        (void)json_object_set_new(shown, "step", step);
    }
    json_decref(answer);
}

/* --- Discussions --- */

static json_t *show_comment(struct agent *agent, const json_t *comment, uint64_t index)
{
    (void)agent;
    (void)index;
    const char *author = convert_text(comment, "author");
    const json_t *hidden = json_object_get(comment, "hidden");
    json_t *shown = json_object();
    quote_numbers(shown, comment, "comment");
    quote_words(shown, comment, "author kind voter");
    if (convert_bool(comment, "open")) {
        quote_words(shown, comment, "open");
    }
    if (convert_u64(comment, "reply_to") > 0) {
        quote_numbers(shown, comment, "reply_to");
    }
    quote_times(shown, comment, "time");
    quote_texts(shown, comment, "body", author);
    if (json_is_object(hidden)) {
        json_t *why = json_object();
        quote_texts(why, hidden, "reason", convert_text(hidden, "by"));
        (void)json_object_set_new(shown, "hidden", why);
    }
    return shown;
}

void reading_comment_list(struct agent *agent, const struct agent_tool *tool,
                          const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"comment.list", "comment", true, show_comment};
    if (!reading_sees_subject(agent, convert_text(call->arguments, "on"))) {
        agent_fail(result, "this server shows only polls that match %s", agent->polls);
        return;
    }
    reading_run_list(agent, &list, reading_params(tool, call), result);
}

/* --- Tasks --- */

static json_t *show_task(struct agent *agent, const json_t *task, uint64_t index)
{
    char author[READING_AUTHOR_BYTES];
    char subject[32];
    if (!reading_sees_subject(agent, convert_text(task, "on"))) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_numbers(shown, task, "task");
    quote_words(shown, task, "on status owner");
    (void)snprintf(subject, sizeof subject, "task/%" PRIu64, convert_u64(task, "task"));
    reading_author(agent, subject, index, author);
    quote_texts(shown, task, "title", author);
    quote_times(shown, task, "due");
    return shown;
}

void reading_task_list(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"task.list", "place", false, show_task};
    reading_run_list(agent, &list, reading_params(tool, call), result);
}

/* Returns the notes of a task's history, oldest first. */
static json_t *show_notes(const json_t *history)
{
    const json_t *items = json_object_get(history, "items");
    json_t *notes = json_array();
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *change = json_array_get(items, i);
        if (convert_text(change, "note")[0] != '\0') {
            json_t *note = json_object();
            quote_times(note, change, "time");
            quote_texts(note, change, "note", convert_text(change, "author"));
            (void)json_array_append_new(notes, note);
        }
    }
    return notes;
}

void reading_task_get(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, struct mcp_result *result)
{
    struct body params;
    body_init(&params);
    agent_write_fields(tool, call->arguments, &params);
    json_t *task = agent_ask(agent, tool->source, &params, result);
    json_t *shown = task == NULL ? NULL : show_task(agent, task, 0);
    if (task != NULL && shown == NULL) {
        agent_fail(result, "this server shows only polls that match %s", agent->polls);
    }
    if (shown != NULL) {
        body_init(&params);
        agent_write_fields(tool, call->arguments, &params);
        body_u64(&params, "limit", CHANGES_MAX);
        json_t *history =
            reading_ask(agent, "task.history", &params, convert_u64(task, "applied"), result);
        (void)json_object_set_new(shown, "notes", show_notes(history));
        if (history != NULL) {
            result->value = json_incref(shown);
        }
        json_decref(history);
    }
    json_decref(shown);
    json_decref(task);
}
