/* The tools that read ballots and decisions. See reading.h. */
#include <string.h>

#include "services/mcp/agent_effects.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "services/mcp/shown.h"
#include "client/words/account.h"
#include "client/words/figures.h"
#include "client/words/hidden.h"
#include "client/words/outcome.h"
#include "common/json/convert.h"
#include "shared/receipts/lost.h"

/* --- Ballots --- */

/* Adds an answer or a review, unless the ballot has none. */
static void add_choice(json_t *shown, const char *name, struct answer answer, const char *field)
{
    if (answer_has(answer, field)) {
        (void)json_object_set_new(shown, name, json_string(quote_choice(answer, field)));
    }
}

static json_t *show_ballot(struct agent *agent, struct answer ballot, uint64_t index)
{
    (void)agent;
    (void)index;
    const char *voter = answer_text(ballot, "member");
    json_t *shown = json_object();
    json_t *list = json_array();
    quote_words(shown, ballot, "member");
    if (answer_has(ballot, "hidden")) {
        quote_words(shown, ballot, "hidden");
    }
    if (answer_has(ballot, "changed")) {
        (void)json_object_set_new(shown, "changed_from", quote_choices(answer_at(ballot, "first")));
    }
    answer_foreach (answer, ballot, "answers") {
        json_t *item = json_object();
        (void)json_object_set_new(item, "question", json_string(quote_word(answer, "q")));
        add_choice(item, "answer", answer, "a"); /* experts can review without an answer */
        if (answer_has(answer, "veto")) {
            quote_words(item, answer, "veto");
        }
        add_choice(item, "review", answer, "review");
        quote_texts(item, answer, "why", voter);
        (void)json_array_append_new(list, item);
    }
    (void)json_object_set_new(shown, "answers", list);
    struct answer by = answer_at(ballot, "by");
    if (answer_has(by, "")) {
        json_t *model = json_object();
        quote_texts(model, by, "model version", voter);
        (void)json_object_set_new(shown, "cast_by_model", model);
    }
    return shown;
}

/* Returns whether the agent may read the ballots of others: it has voted, or passes the argument
 * `count`. If not, sets `result` to an error that explains this. */
static bool may_read_others(struct agent *agent, const struct mcp_call *call,
                            struct mcp_result *result)
{
    const char *id = convert_text(call->arguments, "poll");
    if (convert_bool(call->arguments, "count")) {
        return true;
    }
    struct answer tally = agent_ask(agent, result, "tally", PARAMS(param_text("poll", id)));
    if (tally.json != NULL &&
        reading_is_undecided(tally,
                             reading_voter(agent, id, answer_u64(tally, "applied"), result))) {
        agent_fail(result, "you have not voted in this poll yet, so form an opinion of your own "
                           "first. `count: true` shows the answers of others nevertheless");
    }
    return result->outcome == MCP_DONE;
}

void reading_ballot_get(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    const char *own = reading_member(agent);
    const char *member = convert_text(call->arguments, "member");
    const char *poll = convert_text(call->arguments, "poll");
    member = member[0] == '\0' ? own : member;
    if (!reading_may_see(agent, poll, result) ||
        (strcmp(member, own) != 0 && !may_read_others(agent, call, result))) {
        return;
    }
    struct answer ballot =
        agent_ask(agent, result, "ballot.get",
                  PARAMS(param_text("poll", poll), param_text("member", member)));
    if (ballot.json != NULL) {
        result->value = show_ballot(agent, ballot, 0);
    }
}

void reading_ballot_list(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"ballot.list", "member", show_ballot, false};
    if (reading_may_see(agent, convert_text(call->arguments, "poll"), result) &&
        may_read_others(agent, call, result)) {
        reading_run_list(agent, tool, call, &list, result);
    }
}

/* --- Decisions --- */

#define TEXT_SHOWN_BYTES 8192u

/* Adds the title of a question. If the proposal has the same title, its author wrote it. Otherwise
 * the author of the poll did. */
static void add_title(struct agent *agent, json_t *shown, struct answer decision, uint64_t index)
{
    /* Freed on return, because a proposal can have a long text. */
    struct scope scope = {.parent = decision.scope};
    struct answer tally = answer_borrow(&scope, answer_at(decision, "tally").json);
    struct answer proposal = answer_has(tally, "proposal")
                                 ? shown_proposal(agent, tally, index, NULL)
                                 : answer_borrow(&scope, NULL);
    if (answer_is(proposal, "title", answer_text(tally, "title"))) {
        quote_texts(shown, tally, "title", answer_text(proposal, "titled_by"));
    } else {
        reading_add_title(agent, shown, tally, answer_format(decision, "poll/{poll}"), index);
    }
    scope_clear(&scope);
}

static void add_note(struct agent *agent, json_t *shown, struct answer decision)
{
    struct account account = account_of_decision(decision, WORDS_IDS);
    if (!answer_has(decision, "straw")) { /* `kind` says that */
        (void)account_read(&account, agent_source(agent, NULL), ACCOUNT_TITLE);
        reading_add_words(shown, "note", account_notes(&account));
    }
}

/* Adds the figures, the force and the remarks, and as much of the text as a result may have. */
static void add_account(struct agent *agent, json_t *shown, struct answer decision)
{
    struct account account = account_of_decision(decision, WORDS_IDS);
    (void)account_read(&account, agent_source(agent, NULL), ACCOUNT_TEXT);
    struct answer lines = account_lines(&account);
    words_add_all(lines, account_remarks(&account));
    reading_add_words(shown, "account", words_list_join(lines, "; "));
    const char *text = answer_text(account.proposal, "body");
    if (strlen(text) > TEXT_SHOWN_BYTES) {
        reading_add_words(shown, "text_in", "poll_get, because the text is long");
    } else if (text[0] != '\0') {
        (void)json_object_set_new(
            shown, account_adopts_text(&account) ? "adopted_text" : "proposed_text",
            quote_text(decision.scope, text, reading_writer(account.proposal, "sha256")));
    }
}

static json_t *show_decision(struct agent *agent, struct answer decision, uint64_t index)
{
    struct answer tally = answer_at(decision, "tally");
    if (!agent_sees_poll(agent, answer_text(decision, "poll"))) {
        return NULL;
    }
    json_t *shown = json_object();
    quote_words(shown, decision, "id outcome replaced_by");
    reading_copy_decision(agent, shown, decision, "superseded_by");
    add_title(agent, shown, decision, index);
    reading_add_kind(shown, decision);
    add_note(agent, shown, decision);
    quote_words(shown, tally, "proposal");
    quote_words(shown, answer_at(tally, "result"), "winners");
    quote_words(shown, answer_at(tally, "election"), "seated skipped");
    (void)json_object_set_new(shown, "because", json_string(answer_text(decision, "text")));
    (void)json_object_set_new(shown, "why",
                              json_string(words_reason(words_for_agent(tally, true))));
    reading_add_words(shown, "ballots",
                      words_list_join(words_hidden_decision(decision, WORDS_IDS), "; "));
    quote_texts(shown, decision, "reason", answer_text(decision, "closed_early.by"));
    quote_times(shown, decision, "time");
    reading_add_origin(shown, decision);
    if (answer_has(decision, "statement")) {
        (void)json_object_set_new(shown, "statement",
                                  quote_text(decision.scope,
                                             answer_text(decision, "statement.text"),
                                             answer_text(decision, "statement.by")));
    }
    return shown;
}

void reading_decision_list(struct agent *agent, const struct agent_tool *tool,
                           const struct mcp_call *call, struct mcp_result *result)
{
    static const struct reading_list list = {"decision.list", "id", show_decision, false};
    reading_run_list(agent, tool, call, &list, result);
}

void reading_decision_get(struct agent *agent, const struct agent_tool *tool,
                          const struct mcp_call *call, struct mcp_result *result)
{
    if (!reading_may_see(agent, convert_text(call->arguments, "poll"), result)) {
        return;
    }
    struct answer decision =
        agent_ask(agent, result, tool->source, PARAMS(agent_fields(agent, tool, call->arguments)));
    if (decision.json == NULL) {
        return;
    }
    lost_check_poll(agent->cli, answer_text(decision, "poll"), true);
    struct answer tally = answer_at(decision, "tally");
    result->value = show_decision(agent, decision, answer_u64(decision, "applied"));
    add_account(agent, result->value, decision);
    reading_add_words(result->value, "experts", words_experts(tally));
    quote_words(result->value, tally, "replaces");
    quote_words(result->value, decision, "in_force");
    if (answer_has(decision, "constitution")) {
        quote_numbers(result->value, decision, "constitution");
    }
    (void)json_object_set_new(result->value, "could_vote",
                              json_string(words_list_join(words_voters(decision), "; ")));
    if (!agent_effects_show(agent, result->value, answer_at(tally, "effects"), false, result)) {
        return;
    }
    reading_copy_decision(agent, result->value, tally, "supersedes");
    if (answer_u64(decision, "delegation.carried.0") > 0) {
        (void)json_object_set_new(result->value, "delegated_votes",
                                  quote_integer(decision, "delegation.carried.0"));
    }
}
