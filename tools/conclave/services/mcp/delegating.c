/* The tools for delegations: `delegation_list`, `vote_delegate` and `delegation_end`. See agent.h.
 *
 * An agent can delegate its vote only in one open poll, which it has read. So a delegation has the
 * same limits as a ballot: the agent knows the questions (shown.h), a person can confirm it
 * (confirm.h), and it ends with the poll. Delegations for a category or for all polls would also
 * count for questions that nobody has read yet. Only people can set those, at the command line.
 * An agent can end any delegation of its member. A wider one, which a person has set, may then hold
 * again. */
#include <string.h>
#include <strings.h>

#include "services/mcp/confirm.h"
#include "services/mcp/contributing.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "services/mcp/shown.h"
#include "common/json/convert.h"

#define TITLE_COLUMNS 200u
#define PAGE_ITEMS    100u

/* --- Reading --- */

/* Returns the first page of the delegations by a member (`field` is "member") or to it ("to"). */
static struct answer ask_page(struct agent *agent, const char *field, const char *member,
                              struct mcp_result *result)
{
    return agent_ask_fresh(agent, result, "delegation.list",
                           PARAMS(param_text(field, member), param_number("limit", PAGE_ITEMS)));
}

/* Adds the first delegations of a page to the result, without those for hidden polls. `other` is
 * the field with the other member. */
static void add_delegations(const struct agent *agent, json_t *shown, const char *name,
                            struct answer page, const char *other)
{
    json_t *list = json_array();
    answer_foreach (item, page, "items") {
        const char *poll = answer_text(item, "poll");
        if (poll[0] != '\0' && !agent_sees_poll(agent, poll)) {
            continue;
        }
        json_t *one = json_object();
        const char *id = quote_word(item, other);
        (void)json_object_set_new(one, other, json_string(id[0] == '\0' ? "nobody" : id));
        quote_words(one, item, "poll category");
        quote_times(one, item, "until");
        (void)json_array_append_new(list, one);
    }
    (void)json_object_set_new(shown, name, list);
    if (answer_has(page, "more")) {
        (void)json_object_set_new(shown, "there_are_more", json_true());
    }
}

void reading_delegation_list(struct agent *agent, const struct agent_tool *tool,
                             const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    (void)call;
    const char *member = agent_member(agent, result);
    if (member == NULL) {
        return;
    }
    struct answer own = ask_page(agent, "member", member, result);
    if (result->outcome != MCP_DONE) {
        return;
    }
    struct answer others = ask_page(agent, "to", member, result);
    if (result->outcome == MCP_DONE) {
        result->value = json_object();
        add_delegations(agent, result->value, "by_you", own, "to");
        add_delegations(agent, result->value, "to_you", others, "member");
    }
}

/* --- Delegating --- */

/* Returns the agent's delegation for the poll or category in the body of a call, or else the one
 * for all polls. It may be missing. */
static struct answer find_own(struct agent *agent, const struct outbox_call *call,
                              struct mcp_result *result)
{
    struct pager delegations = pager_open(agent_source(agent, result), "place", "delegation.list",
                                          PARAMS(param_text("member", agent->cli->author)),
                                          .is_fresh = true, .may_be_missing = true);
    pager_foreach (delegation, &delegations) {
        if (answer_is(delegation, "poll", answer_text(call->body, "poll")) &&
            strcasecmp(answer_text(delegation, "category"), answer_text(call->body, "category")) ==
                0) {
            return answer_keep(agent_scope(agent), delegation);
        }
    }
    return answer_borrow(agent_scope(agent), NULL);
}

static bool delegation_stands(struct agent *agent, const struct outbox_call *call,
                              struct answer reply, struct mcp_result *result)
{
    struct answer own = find_own(agent, call, result);
    return own.json != NULL && answer_u64(own, "index") == answer_u64(reply, "index");
}

static uint64_t delegation_changed(struct agent *agent, const struct outbox_call *call,
                                   struct mcp_result *result)
{
    return answer_u64(find_own(agent, call, result), "time");
}

/* Checks that the agent has read the poll, and that the poll counts delegations. */
static bool check_poll(struct answer poll, const char *given, struct mcp_result *result)
{
    const char *problem =
        !answer_is(poll, "state", "open") ? "the poll is not open"
        : !answer_has(poll, "delegation")
            ? "this poll counts no delegations. Vote yourself, or abstain"
        : strcmp(shown_name(poll), given) != 0
            ? "`seen` does not belong to this poll as it is now. Read it with poll_get, and pass "
              "`seen` from its answer"
            : NULL;
    if (problem != NULL) {
        agent_fail(result, "nothing was delegated: %s", problem);
    }
    return problem == NULL;
}

/* Checks that the delegate can vote in the poll. Nobody ("") needs no check. */
static bool check_delegate(struct agent *agent, const char *poll, const char *to,
                           struct mcp_result *result)
{
    if (to[0] == '\0') {
        return true;
    }
    struct answer roll = agent_ask_fresh(agent, result, "poll.roll",
                                         PARAMS(param_text("id", poll), param_text("member", to)));
    bool votes = answer_has(roll, "items.0.elector");
    if (result->outcome == MCP_DONE && !votes) {
        agent_fail(result,
                   "nothing was delegated: %s has no vote in this poll. Choose another delegate, "
                   "or vote yourself",
                   to);
    }
    return votes;
}

static const char *make_message(const struct agent *agent, struct answer poll, const char *to)
{
    struct builder message = builder_begin(poll.scope);
    const char *member = agent->cli->author;
    if (to[0] == '\0') {
        builder_format(&message, "An agent wants nobody's ballot to count for %s in this poll.",
                       member);
    } else {
        builder_format(&message,
                       "An agent wants the ballot of %s to count for %s too in this poll, unless "
                       "%s votes.",
                       to, member, member);
    }
    builder_add(
        &message,
        answer_format(poll, " Everybody can read this.\n\nPoll {id}, by {author|the cluster}: "));
    confirm_quote(&message, answer_text(poll, "title"), TITLE_COLUMNS);
    return message.text;
}

/* Lets a person confirm the delegation. */
static bool confirm(const struct agent *agent, const struct mcp_call *call, struct answer poll,
                    const char *to, struct mcp_result *result)
{
    static const struct confirm_words words = {
        .title = "Sign this delegation",
        .description = "Yes signs the delegation. No changes nothing.",
        .nothing = "nothing was delegated",
        .command = "conclave delegate"};
    json_t *state = json_pack("{s:s, s:s, s:s}", "poll", answer_text(poll, "id"), "to", to, "seen",
                              convert_text(call->arguments, "seen"));
    return confirm_message(call, &words, make_message(agent, poll, to),
                           scope_json(poll.scope, state), result);
}

/* Checks the poll and the delegate of a new delegation, and lets a person confirm it. */
static bool check(struct agent *agent, const struct mcp_call *call, const struct outbox_call *sent,
                  struct mcp_result *result)
{
    const char *id = convert_text(call->arguments, "poll");
    const char *to = convert_text(call->arguments, "to");
    struct answer poll = shown_read(agent, id, result);
    return poll.json != NULL && check_poll(poll, convert_text(call->arguments, "seen"), result) &&
           check_delegate(agent, id, to, result) &&
           (!confirm_needed(agent, call) ||
            (outbox_try(agent, sent, result) && confirm(agent, call, poll, to, result)));
}

void delegating_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                    struct mcp_result *result)
{
    (void)tool;
    const char *id = convert_text(call->arguments, "poll");
    const char *to = convert_text(call->arguments, "to");
    if (!reading_may_see(agent, id, result)) {
        return;
    }
    struct outbox_call sent = {
        .kind = "delegation.set", .stands = delegation_stands, .changed = delegation_changed};
    struct param delegate = to[0] == '\0' ? param_json("to", json_null()) : param_text("to", to);
    if (!outbox_begin(agent, &sent, "delegation", id, PARAMS(delegate, param_text("poll", id)),
                      result)) {
        return;
    }
    bool is_repeated = outbox_repeat(agent, &sent, result).json != NULL;
    if (result->outcome == MCP_DONE && (is_repeated || check(agent, call, &sent, result))) {
        contributing_send(agent, &sent, result);
    }
}

/* --- Ending --- */

static bool end_stands(struct agent *agent, const struct outbox_call *call, struct answer reply,
                       struct mcp_result *result)
{
    (void)reply;
    return find_own(agent, call, result).json == NULL && result->outcome == MCP_DONE;
}

/* Checks that the delegation exists, and lets a person confirm its end if this is required. */
static bool check_end(struct agent *agent, const struct mcp_call *call,
                      const struct outbox_call *sent, struct mcp_result *result)
{
    static const struct confirm_words words = {
        .title = "End this delegation",
        .description = "Yes ends the delegation. No changes nothing.",
        .nothing = "nothing was ended",
        .command = "conclave delegate"};
    struct answer own = find_own(agent, sent, result);
    if (own.json == NULL && result->outcome == MCP_DONE) {
        agent_fail(result, "nothing was ended: you have no such delegation. delegation_list shows "
                           "yours");
    }
    if (result->outcome != MCP_DONE || !confirm_needed(agent, call) ||
        !outbox_try(agent, sent, result)) {
        return result->outcome == MCP_DONE;
    }
    struct builder message = builder_begin(own.scope);
    builder_format(&message, "An agent wants to end the delegation of %s to %s for ",
                   agent->cli->author, answer_format(own, "{to|nobody}"));
    if (answer_is(own, "category", "")) {
        builder_add(&message, answer_is(own, "poll", "") ? "all polls"
                                                         : answer_format(own, "the poll {poll}"));
    } else {
        builder_add(&message, "the category ");
        confirm_quote(&message, answer_text(own, "category"), TITLE_COLUMNS);
    }
    builder_add(&message, ". A wider delegation, if there is one, then holds again.");
    return confirm_message(call, &words, message.text, own.json, result);
}

void delegating_end(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                    struct mcp_result *result)
{
    const char *poll = json_string_value(json_object_get(call->arguments, "poll"));
    if (poll == NULL && agent->polls != NULL) {
        agent_fail(result,
                   "nothing was ended: this server acts only in polls that match %s, and "
                   "this delegation also covers others",
                   agent->polls);
        return;
    }
    /* For a poll, the slot is that of vote_delegate, so that neither command overtakes the other.
     */
    struct outbox_call sent = {
        .kind = tool->source, .stands = end_stands, .changed = delegation_changed};
    if ((poll != NULL && !reading_may_see(agent, poll, result)) ||
        !outbox_begin(agent, &sent, poll == NULL ? "undelegate" : "delegation", poll,
                      PARAMS(agent_fields(agent, tool, call->arguments)), result)) {
        return;
    }
    bool is_repeated = outbox_repeat(agent, &sent, result).json != NULL;
    if (result->outcome == MCP_DONE && (is_repeated || check_end(agent, call, &sent, result))) {
        contributing_send(agent, &sent, result);
    }
}
