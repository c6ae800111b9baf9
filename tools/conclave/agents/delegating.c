/* The tools for delegations: `delegation_list` and `vote_delegate`. See agent.h.
 *
 * An agent can delegate its vote only in one open poll, which it has read. So a delegation has the
 * same limits as a ballot: the agent knows the questions (shown.h), a person can confirm it
 * (confirm.h), and it ends with the poll. Delegations for a category or for all polls would also
 * count for questions that nobody has read yet. Only people can set those, at the command line. */
#include <string.h>

#include "agents/confirm.h"
#include "agents/contributing.h"
#include "agents/quote.h"
#include "agents/reading.h"
#include "agents/rule_words.h"
#include "agents/shown.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"

#define TITLE_COLUMNS 200u
#define MESSAGE_BYTES 4096u
#define PAGE_ITEMS    100u

/* --- Reading --- */

/* Returns a page of the delegations by the agent (`field` is "member") or to it ("to"). `after` is
 * the last item of the previous page, or "". On failure returns NULL and sets `result`. */
static json_t *ask_page(struct agent *agent, const char *field, const char *after,
                        struct mcp_result *result)
{
    const char *member = agent_member(agent, result);
    struct body params;
    if (member == NULL) {
        return NULL;
    }
    body_init(&params);
    body_text(&params, field, member);
    body_text(&params, "after", after[0] == '\0' ? NULL : after);
    body_u64(&params, "limit", PAGE_ITEMS);
    return agent_ask_for(agent, "delegation.list", &params, result);
}

/* Adds the first delegations of a page to the result, without those for hidden polls. `other` is
 * the field with the other member. */
static void add_delegations(const struct agent *agent, json_t *shown, const char *name,
                            const json_t *page, const char *other)
{
    const json_t *items = json_object_get(page, "items");
    json_t *list = json_array();
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        const char *poll = convert_text(item, "poll");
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
    if (convert_bool(page, "more")) {
        (void)json_object_set_new(shown, "there_are_more", json_true());
    }
}

void reading_delegation_list(struct agent *agent, const struct agent_tool *tool,
                             const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    (void)call;
    json_t *own = ask_page(agent, "member", "", result);
    json_t *others = own == NULL ? NULL : ask_page(agent, "to", "", result);
    if (others != NULL) {
        result->value = json_object();
        add_delegations(agent, result->value, "by_you", own, "to");
        add_delegations(agent, result->value, "to_you", others, "member");
    }
    json_decref(own);
    json_decref(others);
}

/* --- Delegating --- */

/* Returns the agent's delegation for the poll in the body of a call, or NULL. */
static json_t *find_own(struct agent *agent, const struct outbox_call *call,
                        struct mcp_result *result)
{
    char after[2u * LIMIT_ID_BYTES + 32u] = "";
    json_t *found = NULL;
    for (bool more = true; more && found == NULL;) {
        json_t *page = ask_page(agent, "member", after, result);
        const json_t *items = json_object_get(page, "items");
        for (size_t i = 0; i < json_array_size(items); i++) {
            json_t *item = json_array_get(items, i);
            if (strcmp(convert_text(item, "poll"), convert_text(call->body, "poll")) == 0) {
                found = json_incref(item);
            }
        }
        const char *next = json_string_value(convert_next_page(page, "place"));
        more = next != NULL;
        (void)snprintf(after, sizeof after, "%s", more ? next : "");
        json_decref(page);
    }
    return found;
}

static bool delegation_stands(struct agent *agent, const struct outbox_call *call,
                              const json_t *reply, struct mcp_result *result)
{
    json_t *own = find_own(agent, call, result);
    bool stands = own != NULL && convert_u64(own, "index") == convert_u64(reply, "index");
    json_decref(own);
    return stands;
}

static uint64_t delegation_changed(struct agent *agent, const struct outbox_call *call,
                                   struct mcp_result *result)
{
    json_t *own = find_own(agent, call, result);
    uint64_t time_ms = convert_u64(own, "time");
    json_decref(own);
    return time_ms;
}

/* Checks that the agent has read the poll, and that the poll counts delegations. */
static bool check_poll(const json_t *poll, const char *given, struct mcp_result *result)
{
    char seen[SHOWN_BYTES];
    shown_name(poll, seen);
    const char *problem =
        strcmp(convert_text(poll, "state"), "open") != 0 ? "the poll is not open"
        : convert_is_null(poll, "delegation")
            ? "this poll counts no delegations. Vote yourself, or abstain"
        : strcmp(seen, given) != 0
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
    struct body params;
    if (to[0] == '\0') {
        return true;
    }
    body_init(&params);
    body_text(&params, "id", poll);
    body_text(&params, "member", to);
    json_t *roll = agent_ask_for(agent, "poll.roll", &params, result);
    bool votes = convert_bool(json_array_get(json_object_get(roll, "items"), 0), "elector");
    if (roll != NULL && !votes) {
        agent_fail(result,
                   "nothing was delegated: %s has no vote in this poll. Choose another delegate, "
                   "or vote yourself",
                   to);
    }
    json_decref(roll);
    return votes;
}

static void write_message(const struct agent *agent, const json_t *poll, const char *to,
                          struct buffer *message)
{
    char text[4 * LIMIT_ID_BYTES + 256];
    const char *member = agent->cli->author;
    if (to[0] == '\0') {
        (void)snprintf(text, sizeof text,
                       "An agent wants nobody's ballot to count for %s in this poll.", member);
    } else {
        (void)snprintf(text, sizeof text,
                       "An agent wants the ballot of %s to count for %s too in this poll, unless "
                       "%s votes.",
                       to, member, member);
    }
    buffer_append(message, text, strlen(text));
    (void)snprintf(text, sizeof text,
                   " Everybody can read this.\n\nPoll %s, by %s: ", convert_text(poll, "id"),
                   rule_words_author(poll));
    buffer_append(message, text, strlen(text));
    confirm_quote(message, convert_text(poll, "title"), TITLE_COLUMNS);
    buffer_append(message, "", 1);
}

/* Lets a person confirm the delegation, if this is required. */
static bool confirm(const struct agent *agent, const struct mcp_call *call, const json_t *poll,
                    const char *to, struct mcp_result *result)
{
    static const struct confirm_words words = {
        .title = "Sign this delegation",
        .description = "Yes signs the delegation. No changes nothing.",
        .nothing = "nothing was delegated",
        .command = "conclave delegate"};
    struct buffer message;
    if (!confirm_needed(agent, call)) {
        return true;
    }
    buffer_init(&message, MESSAGE_BYTES);
    write_message(agent, poll, to, &message);
    json_t *state = json_pack("{s:s, s:s, s:s}", "poll", convert_text(poll, "id"), "to", to, "seen",
                              convert_text(call->arguments, "seen"));
    bool is_confirmed = confirm_message(call, &words, &message, state, result);
    json_decref(state);
    buffer_close(&message);
    return is_confirmed;
}

/* Does the checks of a new delegation. */
static bool check(struct agent *agent, const struct mcp_call *call, struct mcp_result *result)
{
    const char *id = convert_text(call->arguments, "poll");
    const char *to = convert_text(call->arguments, "to");
    json_t *poll = shown_read(agent, id, result);
    bool good = poll != NULL && check_poll(poll, convert_text(call->arguments, "seen"), result) &&
                check_delegate(agent, id, to, result) && confirm(agent, call, poll, to, result);
    json_decref(poll);
    return good;
}

void delegating_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                    struct mcp_result *result)
{
    (void)tool;
    const char *id = convert_text(call->arguments, "poll");
    const char *to = convert_text(call->arguments, "to");
    struct body body;
    struct outbox_call sent;
    if (!reading_may_see(agent, id, result)) {
        return;
    }
    body_init(&body);
    body_key(&body, "to");
    if (to[0] == '\0') {
        codec_write_nil(&body.pairs);
    } else {
        codec_write_text(&body.pairs, to);
    }
    body_text(&body, "poll", id);
    if (outbox_begin(&sent, "delegation.set", "delegation", id, &body, delegation_stands, result)) {
        sent.changed = delegation_changed;
        json_t *repeated = outbox_repeat(agent, &sent, result);
        if (result->outcome == MCP_DONE && (repeated != NULL || check(agent, call, result))) {
            contributing_send(agent, &sent, result);
        }
        json_decref(repeated);
    }
    outbox_end(&sent);
}
