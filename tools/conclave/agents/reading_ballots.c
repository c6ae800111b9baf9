/* The tools that read ballots and decisions. See reading.h. */
#include <string.h>

#include "agents/quote.h"
#include "agents/reading.h"
#include "agents/shown.h"
#include "common/json/convert.h"

/* --- Ballots --- */

/* Adds an answer or a review, unless the ballot has none. */
static void add_choice(json_t *shown, const char *name, const json_t *answer, const char *field)
{
    char text[OPTION_ANSWER_BYTES];
    if (!convert_is_null(answer, field)) {
        (void)json_object_set_new(shown, name, json_string(quote_choice(answer, field, text)));
    }
}

static json_t *show_ballot(struct agent *agent, const json_t *ballot, uint64_t index)
{
    (void)agent;
    (void)index;
    const char *voter = convert_text(ballot, "member");
    const json_t *answers = json_object_get(ballot, "answers");
    json_t *shown = json_object();
    json_t *list = json_array();
    quote_words(shown, ballot, "member");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *answer = json_array_get(answers, i);
        json_t *item = json_object();
        (void)json_object_set_new(item, "question", json_string(quote_word(answer, "q")));
        add_choice(item, "answer", answer, "a"); /* experts can review without an answer */
        if (json_is_array(json_object_get(answer, "veto")) || convert_bool(answer, "veto")) {
            quote_words(item, answer, "veto");
        }
        add_choice(item, "review", answer, "review");
        quote_texts(item, answer, "why", voter);
        (void)json_array_append_new(list, item);
    }
    (void)json_object_set_new(shown, "answers", list);
    const json_t *by = json_object_get(ballot, "by");
    if (json_is_object(by)) {
        json_t *model = json_object();
        quote_texts(model, by, "model version", voter);
        (void)json_object_set_new(shown, "cast_by_model", model);
    }
    return shown;
}

/* Returns whether the agent may read the ballots of others: it has voted, or sets `count`. If not,
 * sets `result` to an error that explains this. */
static bool may_read_others(struct agent *agent, const struct mcp_call *call,
                            struct mcp_result *result)
{
    const char *id = convert_text(call->arguments, "poll");
    struct body params;
    if (convert_bool(call->arguments, "count")) {
        return true;
    }
    body_init(&params);
    body_text(&params, "poll", id);
    json_t *tally = agent_ask(agent, "tally", &params, result);
    if (tally == NULL) {
        return false;
    }
    json_t *voter = reading_voter(agent, id, convert_u64(tally, "applied"), result);
    bool hides = reading_is_undecided(tally, voter);
    bool is_known = voter != NULL;
    json_decref(voter);
    json_decref(tally);
    if (hides) {
        agent_fail(result, "you have not voted in this poll yet, so form an opinion of your own "
                           "first. `count: true` shows the answers of others nevertheless");
    }
    return is_known && !hides;
}

void reading_ballot_get(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    const char *own = reading_member(agent);
    const char *member = convert_text(call->arguments, "member");
    struct body params;
    member = member[0] == '\0' ? own : member;
    if (!reading_may_see(agent, convert_text(call->arguments, "poll"), result) ||
        (strcmp(member, own) != 0 && !may_read_others(agent, call, result))) {
        return;
    }
    body_init(&params);
    body_text(&params, "poll", convert_text(call->arguments, "poll"));
    body_text(&params, "member", member);
    json_t *ballot = agent_ask(agent, "ballot.get", &params, result);
    if (ballot != NULL) {
        result->value = show_ballot(agent, ballot, 0);
    }
    json_decref(ballot);
}

void reading_ballot_list(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"ballot.list", "member", false, show_ballot};
    if (reading_may_see(agent, convert_text(call->arguments, "poll"), result) &&
        may_read_others(agent, call, result)) {
        reading_run_list(agent, &list, reading_params(tool, call), result);
    }
}

/* --- Decisions --- */

/* Writes the id of the member who wrote the title of a question. If the proposal has the same
 * title, it was taken from there. Otherwise the author of the poll wrote it. */
static void find_author(struct agent *agent, const json_t *decision, uint64_t index,
                        char author[READING_AUTHOR_BYTES])
{
    struct mcp_result ignored = {.outcome = MCP_DONE};
    const json_t *tally = json_object_get(decision, "tally");
    char poll[sizeof "poll/" + LIMIT_ID_BYTES];
    json_t *proposal = NULL;
    if (!convert_is_null(tally, "proposal")) {
        proposal = shown_proposal(agent, tally, index, &ignored);
    }
    if (strcmp(convert_text(proposal, "title"), convert_text(tally, "title")) == 0) {
        (void)snprintf(author, READING_AUTHOR_BYTES, "%s", convert_text(proposal, "titled_by"));
    } else {
        (void)snprintf(poll, sizeof poll, "poll/%s", convert_text(decision, "poll"));
        reading_author(agent, poll, index, author);
    }
    json_decref(proposal);
}

static json_t *show_decision(struct agent *agent, const json_t *decision, uint64_t index)
{
    char author[READING_AUTHOR_BYTES];
    const json_t *tally = json_object_get(decision, "tally");
    const json_t *early = json_object_get(decision, "closed_early");
    if (!agent_sees_poll(agent, convert_text(decision, "poll"))) {
        return NULL;
    }
    json_t *shown = json_object();
    find_author(agent, decision, index, author);
    quote_words(shown, decision, "id outcome replaced_by");
    reading_copy_decision(agent, shown, decision, "superseded_by");
    quote_texts(shown, tally, "title", author);
    quote_words(shown, tally, "proposal");
    quote_words(shown, json_object_get(tally, "result"), "winners");
    (void)json_object_set_new(shown, "because", json_string(convert_text(decision, "text")));
    quote_texts(shown, decision, "reason", convert_text(early, "by"));
    quote_times(shown, decision, "time");
    return shown;
}

void reading_decision_list(struct agent *agent, const struct agent_tool *tool,
                           const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"decision.list", "id", false, show_decision};
    reading_run_list(agent, &list, reading_params(tool, call), result);
}

void reading_decision_get(struct agent *agent, const struct agent_tool *tool,
                          const struct mcp_call *call, struct mcp_result *result)
{
    struct body params;
    if (!reading_may_see(agent, convert_text(call->arguments, "poll"), result)) {
        return;
    }
    body_init(&params);
    agent_write_fields(tool, call->arguments, &params);
    json_t *decision = agent_ask(agent, tool->source, &params, result);
    if (decision != NULL) {
        const json_t *tally = json_object_get(decision, "tally");
        result->value = show_decision(agent, decision, convert_u64(decision, "applied"));
        const json_t *carried = json_object_get(json_object_get(decision, "delegation"), "carried");
        quote_words(result->value, tally, "replaces");
        reading_copy_decision(agent, result->value, tally, "supersedes");
        if (convert_item_u64(carried, 0) > 0) {
            (void)json_object_set_new(result->value, "delegated_votes",
                                      json_integer((json_int_t)convert_item_u64(carried, 0)));
        }
    }
    json_decref(decision);
}
