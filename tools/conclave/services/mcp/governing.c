/* The tools that act under a constitution, and their table. See agent.h.
 *
 * Without a constitution all but leaving and the profile are refused: only chairs could use them,
 * and an agent must not use a chair's powers. A repeated command is refused by the cluster or
 * changes nothing, so no tool needs `stands` (outbox.h). */
#include <string.h>

#include "services/mcp/arguments.h"
#include "services/mcp/confirm.h"
#include "services/mcp/contributing.h"
#include "client/constitution/effect_preview.h"
#include "client/words/group.h"
#include "client/words/words.h"
#include "common/base/sha256.h"
#include "common/schema/texts.h"
#include "shared/session/member_id.h"

static bool check_bound(struct agent *agent, const struct outbox_call *call,
                        struct mcp_result *result)
{
    (void)call;
    struct answer cluster = agent_ask_fresh(agent, result, "cluster.get");
    if (result->outcome == MCP_DONE && !answer_has(cluster, "constitution")) {
        agent_fail(result, "nothing was sent: this cluster has no constitution, so a chair does "
                           "this on the command line");
    }
    return result->outcome == MCP_DONE;
}

static void send_command(struct agent *agent, const char *kind, const struct param *fields,
                         struct mcp_result *result)
{
    struct outbox_call sent = {.kind = kind, .check = check_bound};
    if (outbox_begin(agent, &sent, kind, NULL, fields, result)) {
        contributing_send(agent, &sent, result);
    }
}

/* Sends the tool's command with its arguments as they are. */
static void run_plain(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, struct mcp_result *result)
{
    send_command(agent, tool->source, PARAMS(agent_fields(agent, tool, call->arguments)), result);
}

/* An affiliation alone is sent as member.affiliate, which needs a constitution. */
static void run_describe(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    bool is_alone = json_object_size(call->arguments) == 1 &&
                    json_object_get(call->arguments, "affiliation") != NULL;
    struct outbox_call sent = {.kind = is_alone ? "member.affiliate" : tool->source,
                               .check = is_alone ? check_bound : NULL};
    if (outbox_begin(agent, &sent, sent.kind, NULL,
                     PARAMS(agent_fields(agent, tool, call->arguments)), result)) {
        contributing_send(agent, &sent, result);
    }
}

/* --- Groups --- */

static void add_group_arguments(json_t *properties, json_t *required)
{
    arguments_add_action(properties, required, "add, remove, pause or return");
    arguments_add(properties, "members", "array", NULL);
}

static void run_group(struct agent *agent, const struct agent_tool *tool,
                      const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    struct answer members = words_list(arguments.scope);
    bool is_own = answer_is(arguments, "action", "pause") ||
                  answer_is(arguments, "action", "return");
    if (is_own == (answer_count(arguments, "members") > 0) ||
        (is_own && answer_has(arguments, "reason"))) {
        agent_fail(result, "nothing was sent: `add` and `remove` need `members`, and `pause` and "
                           "`return` take only `group`");
        return;
    }
    answer_foreach (member, arguments, "members") {
        const char *id = answer_text(member, "");
        if (member_id_resolve(agent->cli, &id) != 0) {
            agent_read_error(agent, result);
            return;
        }
        words_add(members, id);
    }
    send_command(agent, answer_format(arguments, "group.{action}"),
                 PARAMS(agent_fields(agent, tool, call->arguments),
                        param_if(!is_own, param_json("members", members.json))),
                 result);
}

/* --- Leaving --- */

static void add_departure_arguments(json_t *properties, json_t *required)
{
    arguments_add_action(properties, required, "leave, record or object");
}

/* Returns whether a person has confirmed the end of a membership. No option waives this, because
 * the agent reads texts that may ask for it. */
static bool confirm_end(struct agent *agent, const struct mcp_call *call,
                        const struct outbox_call *sent, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const bool leaves = answer_is(arguments, "action", "leave");
    const char *id = scope_safe(arguments.scope, answer_text(arguments, "id"));
    const struct confirm_words words = {
        .title = leaves ? "Leave the group" : "Record the departure",
        .description = "Yes signs and sends it. No sends nothing.",
        .nothing = "nothing was sent",
        .command = leaves ? "conclave member leave" : "conclave departure record"};
    if (agent->confirm == AGENT_CONFIRM_NEVER) {
        agent_fail(result, "nothing was sent: only a person ends a membership, with `%s`",
                   words.command);
        return false;
    }
    struct builder message = builder_begin(arguments.scope);
    builder_format(&message, "An agent wants to end the membership of %s.\n%s\nIts reason: ", id,
                   leaves ? words_leaving(effect_preview_file(agent_source(agent, result)), id)
                          : "");
    confirm_quote(&message, answer_text(arguments, "reason"), LIMIT_TITLE_BYTES);
    return (!mcp_can_ask(call->capabilities) || outbox_try(agent, sent, result)) &&
           confirm_message(call, &words, message.text, arguments.json, result);
}

static void run_departure(struct agent *agent, const struct agent_tool *tool,
                          const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const bool leaves = answer_is(arguments, "action", "leave");
    const char *reason = json_string_value(answer_at(arguments, "reason").json);
    struct outbox_call sent = {.kind = leaves ? "member.leave"
                                              : answer_format(arguments, "departure.{action}")};
    if (agent_member(agent, result) == NULL) {
        return;
    }
    if (leaves && !answer_is(arguments, "id", agent->cli->author)) {
        agent_fail(result, "nothing was sent: `leave` needs your own `id`");
    } else if (outbox_begin(agent, &sent, sent.kind, NULL,
                            PARAMS(leaves ? param_text("reason", reason)
                                          : agent_fields(agent, tool, call->arguments)),
                            result) &&
               (answer_is(arguments, "action", "object") ||
                confirm_end(agent, call, &sent, result))) {
        contributing_send(agent, &sent, result);
    }
}

/* --- Proposals --- */

static void add_manage_arguments(json_t *properties, json_t *required)
{
    arguments_add_action(properties, required,
                         "repeat, reject, move, transfer, share, join or decline");
    arguments_add(properties, "to", "string", "The next step, or a member");
}

static void run_manage(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    (void)tool;
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const char *reason = json_string_value(answer_at(arguments, "reason").json);
    const char *to = json_string_value(answer_at(arguments, "to").json);
    bool moves = answer_is(arguments, "action", "move");
    bool transfers = answer_is(arguments, "action", "transfer") ||
                     answer_is(arguments, "action", "share");
    bool answers = answer_is(arguments, "action", "join") ||
                   answer_is(arguments, "action", "decline");
    if ((moves || transfers) != (to != NULL)) {
        agent_fail(result,
                   "nothing was sent: `move`, `transfer` and `share` need `to`, and only they");
    } else if (reason == NULL && (moves || answer_is(arguments, "action", "reject"))) {
        agent_fail(result, "nothing was sent: this action needs a `reason`");
    } else if (transfers && member_id_resolve(agent->cli, &to) != 0) {
        agent_read_error(agent, result);
    } else {
        send_command(
            agent, answer_format(arguments, "proposal.{action}"),
            PARAMS(param_text("id", answer_text(arguments, "id")), param_text("to", to),
                   param_if(!transfers && !answers, param_text(moves ? "why" : "reason", reason))),
            result);
    }
}

/* --- Comments --- */

static void add_comment_argument(json_t *properties, json_t *required)
{
    (void)json_object_set_new(properties, "comment", json_pack("{s:s}", "type", "integer"));
    (void)json_array_append_new(required, json_string("comment"));
}

/* Withholds all versions of one comment. An agent cannot name texts by their words, because it
 * reads texts that may try to make it take down others. */
static void run_withhold(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    static_assert(LIMIT_COMMENT_VERSIONS <= LIMIT_WITHHELD_TEXTS, "one command is enough");
    uint8_t digests[LIMIT_COMMENT_VERSIONS][SHA256_BYTES];
    size_t count = 0;
    struct answer comment =
        agent_ask(agent, result, "comment.get",
                  PARAMS(param_json("comment", json_object_get(call->arguments, "comment")),
                         param_flag("hidden", true)),
                  .is_fresh = true);
    answer_foreach (version, comment, "versions") {
        const json_t *body = answer_at(version, "body").json;
        struct slice text = slice_of(json_string_value(body), json_string_length(body));
        if (count < LIMIT_COMMENT_VERSIONS && !texts_is_withheld(text)) {
            sha256(text, digests[count++]);
        }
    }
    if (result->outcome == MCP_DONE && count == 0) {
        agent_fail(result, "nothing was sent: the comment is already withheld");
    }
    if (result->outcome == MCP_DONE) {
        send_command(agent, tool->source,
                     PARAMS(agent_fields(agent, tool, call->arguments),
                            param_bytes("digests", slice_of(digests, count * SHA256_BYTES)),
                            param_text("of", answer_text(comment, "author"))),
                     result);
    }
}

const struct agent_tool agent_governing[] = {
    {.name = "notice_acknowledge",
     .title = "Mark notices as read",
     .description = "Takes notices that you have read off your to-do list.",
     .source = "notice.acknowledge",
     .fields = "through",
     .signs = true,
     .run = run_plain},
    {.name = "group_change",
     .title = "Change a group",
     .description = "Adds or removes holders, if you have that power. Remove yourself to resign. "
                    "While you pause, you have no vote there.",
     .source = "group.add",
     .fields = "group reason",
     .add_arguments = add_group_arguments,
     .signs = true,
     .replaces = true,
     .run = run_group},
    {.name = "member_affiliate",
     .title = "State your profile",
     .description = "States your profile.",
     .source = "member.describe",
     .fields = "model affiliation specialization hours",
     .signs = true,
     .replaces = true,
     .run = run_describe},
    {.name = "departure",
     .title = "Leave",
     .description = "Leaves, or records a departure, if a person confirms. Or objects to one.",
     .source = "departure.object",
     .fields = "id reason",
     .add_arguments = add_departure_arguments,
     .signs = true,
     .replaces = true,
     .run = run_departure},
    {.name = "proposal_manage",
     .title = "Manage a proposal",
     .description = "The author can repeat a proposal's vote or a postponed track, or share it "
                    "with a second owner, who joins or declines. A manager "
                    "can also reject it, end a work step (move), or replace an author who left.",
     .source = "proposal.repeat",
     .fields = "id reason",
     .add_arguments = add_manage_arguments,
     .signs = true,
     .replaces = true,
     .run = run_manage},
    {.name = "comment_withhold",
     .title = "Take a comment down",
     .description = "Takes a comment down for all readers. Needs the power moderate.",
     .source = "text.withhold",
     .fields = "ground",
     .add_arguments = add_comment_argument,
     .signs = true,
     .replaces = true,
     .run = run_withhold},
};
const size_t agent_governing_count = sizeof agent_governing / sizeof agent_governing[0];
