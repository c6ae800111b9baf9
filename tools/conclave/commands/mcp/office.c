/* See office.h. The tools for meetings and polls turn their arguments into options, and let the
 * command line build the body. So both read times, zones and topics alike. */
#include "commands/mcp/office.h"

#include <string.h>

#include "client/answer/fields.h"
#include "client/answer/format.h"
#include "client/words/words.h"
#include "commands/commands.h"
#include "common/codec/envelope.h"
#include "services/mcp/arguments.h"
#include "services/mcp/quote.h"
#include "services/mcp/reading.h"
#include "shared/session/own_clock.h"
#include "shell/arguments/until.h"
#include "shell/frame/program.h"

/* The cluster takes only a later time, so "now" is a little ahead: more if that came too late. */
#define NOW_AHEAD_MS      3000u
#define NOW_AHEAD_SLOW_MS 15000u

/* --- Powers --- */

void office_refresh(struct agent *agent, struct mcp_result *result)
{
    const char *id = agent_member(agent, result);
    struct answer member =
        id == NULL ? answer_borrow(agent_scope(agent), NULL)
                   : agent_ask(agent, result, "member.get", PARAMS(param_text("id", id)));
    agent->office_offered = member.json == NULL ? agent->office_offered : 0;
    answer_foreach (power, member, "powers") {
        const char *text = answer_text(power, ""); /* such as "polls" or "polls:GROUP" */
        const char *name = scope_copy(power.scope, slice_of(text, strcspn(text, ":")));
        for (size_t i = 0; i < office_tools_count; i++) {
            agent->office_offered |= arguments_has(office_tools[i].powers, name) ? 1u << i : 0;
        }
    }
}

bool office_offers(const struct agent *agent, const struct agent_tool *tool)
{
    return tool->powers == NULL || (agent->office_offered & 1u << (tool - office_tools)) != 0;
}

/* --- Commands --- */

static bool always_stands(struct agent *agent, const struct outbox_call *call, struct answer reply,
                          struct mcp_result *result)
{
    (void)agent;
    (void)call;
    (void)reply;
    (void)result;
    return true;
}

bool office_begin(struct agent *agent, const struct mcp_call *call, bool creates,
                  struct outbox_call *sent, struct mcp_result *result)
{
    sent->expected = answer_borrow(agent_scope(agent), call->arguments);
    sent->context = outbox_hash(sent->expected);
    sent->is_rebuilt = true;
    sent->stands = creates ? always_stands : NULL;
    return outbox_begin(agent, sent, sent->kind, answer_text(sent->expected, "id"), NULL, result);
}

struct command_line {
    const char *group, *verb;
    const char *word;   /* the argument that follows the id, or "" */
    const char *option; /* an option that is no argument, or NULL */
    bool is_slow;
};

/* Rewrites a time as models write it to a form of until_parse. */
static const char *time_of(struct answer value, bool has_zone, bool is_slow)
{
    const char *text = answer_text(value, "");
    if (strcmp(text, "now") == 0) {
        return scope_format(value.scope, "%us",
                            (is_slow ? NOW_AHEAD_SLOW_MS : NOW_AHEAD_MS) / 1000u);
    }
    const char *at = strstr(text, " at ");
    text = at == NULL ? text : scope_format(value.scope, "%.*s%s", (int)(at - text), text, at + 3);
    const char *utc = strstr(text, " UTC");
    if (utc != NULL && strcmp(utc, " UTC") == 0) {
        bool is_local = !has_zone && until_local_time(value.scope, 0)[0] == '\0';
        return scope_format(value.scope, "%.*s%s", (int)(utc - text), text, is_local ? "" : "Z");
    }
    return strncmp(text, "in ", 3) == 0 ? text + 3 : text;
}

static struct answer words_of(const struct command_line *line, struct answer arguments)
{
    struct scope *scope = arguments.scope;
    struct answer words = words_list(scope);
    words_add(words, line->option == NULL ? "" : line->option);
    answer_foreach_field (name, value, arguments, "") {
        const char *option = strcmp(name, "options") == 0 ? "option" : name;
        if (arguments_has("id action", name) || strcmp(name, line->word) == 0) {
            continue;
        }
        if (json_is_boolean(value.json)) {
            words_add(words, answer_has(value, "") ? scope_format(scope, "--%s", option) : "");
        } else if (json_is_integer(value.json)) {
            words_add(words, scope_format(scope, "--%s=%s", name, answer_format(value, "{}")));
        } else if (arguments_has("at until", name)) {
            words_add(words,
                      scope_format(scope, "--%s=%s", name,
                                   time_of(value, answer_has(arguments, "zone"), line->is_slow)));
        } else if (answer_count(value, "") == 0 && option == name) {
            words_add(words, scope_format(scope, "--%s=%s", option, answer_text(value, "")));
        }
        answer_foreach (item, value, "") {
            const char *text = answer_text(item, "");
            bool lacks_id = option != name &&
                            !envelope_id_valid(slice_of(text, strcspn(text, "=")));
            words_add(words, lacks_id
                                 ? scope_format(scope, "--option=o%zu=%s", item_index + 1, text)
                                 : scope_format(scope, "--%s=%s", option, text));
        }
    }
    words_add(words, "--");
    words_add(words, answer_text(arguments, "id"));
    words_add(words, answer_text(answer_field(arguments, line->word), ""));
    return words;
}

/* Runs the command line of a call up to the point where it would sign. */
static bool build_body(struct agent *agent, const struct outbox_call *call,
                       struct mcp_result *result)
{
    struct cli *cli = agent->cli;
    const struct command_line *line = call->data;
    struct answer words = words_of(line, call->expected);
    buffer_clear(call->packed);
    if (cli_draft(cli, line->group, line->verb, words, call->packed) == 0) {
        return true;
    }
    agent_read_error(agent, result);
    for (char *at = result->problem; (at = strstr(at, "--")) != NULL; at++) {
        size_t size = strspn(at + 2, "abcdefghijklmnopqrstuvwxyz");
        if (at == result->problem || at[-1] == ' ') { /* the agent knows --at as `at` */
            memmove(at + 1, at + 2, size);
            at[0] = at[size + 1] = '`';
        }
    }
    return false;
}

static void send_line(struct agent *agent, const struct mcp_call *call, const char *kind,
                      struct command_line line, struct mcp_result *result)
{
    struct outbox_call sent = {.kind = kind, .check = build_body, .data = &line};
    if (office_begin(agent, call, arguments_has("call open", line.verb), &sent, result)) {
        contributing_send(agent, &sent, result);
    }
}

/* --- Meetings --- */

#define AT_HELP "Such as 2027-01-14T16:00Z, friday 16:00, in 2 hours, or now"

static void add_meeting(json_t *properties, json_t *required)
{
    (void)required;
    arguments_add(properties, "at", "string", AT_HELP);
    arguments_add(properties, "for", "string", "How long it lasts, such as 90m");
    arguments_add(properties, "zone", "string", "Such as Europe/Berlin");
    arguments_add(properties, "agenda", "array", "All topics: texts, proposal/ID or poll/ID");
}

static void add_occurrence(json_t *properties, json_t *required)
{
    arguments_add_action(properties, required, "skip, move, restore or cancel");
    arguments_add(properties, "day", "string", "Its regular day, such as 2027-01-14 or monday");
    arguments_add(properties, "at", "string", "To move it. " AT_HELP);
}

static void add_presiding(json_t *properties, json_t *required)
{
    arguments_add_action(properties, required, "next, vote, close or adjourn");
    arguments_add(properties, "proposal", "string", "For next and vote");
    arguments_add(properties, "at", "string", "To adjourn: when it continues");
}

static void run_preside(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const char *verb = answer_text(arguments, "action");
    const char *kind = strcmp(verb, "next") == 0   ? "meeting.take-up"
                       : strcmp(verb, "vote") == 0 ? "meeting.open-vote"
                                                   : tool->source;
    /* Without its item, a call that is sent again could move the following one. */
    if (arguments_has("next vote", verb) != answer_has(arguments, "proposal")) {
        agent_fail(
            result,
            "nothing was sent: `next` and `vote` need a `proposal`, and the others take none");
        return;
    }
    send_line(agent, call, kind, (struct command_line){"meeting", verb, "proposal", NULL, false},
              result);
}

/* Waits for a meeting that is about to begin, because its minutes lack all earlier notes. */
static void await_beginning(struct agent *agent, const char *id)
{
    uint64_t last_ms = own_clock_cluster_ms(agent->cli) + NOW_AHEAD_SLOW_MS + NOW_AHEAD_MS;
    for (unsigned round = 0; own_clock_cluster_ms(agent->cli) < last_ms; round++) {
        struct answer sitting =
            agent_ask_fresh(agent, NULL, "meeting.sitting", PARAMS(param_text("id", id)));
        if (!answer_is(sitting, "state", "coming") || answer_u64(sitting, "at") > last_ms) {
            return;
        }
        program_pause(round);
    }
}

/* Runs all tools for meetings. The verb is the action, or the end of the tool's name. */
static void run_meeting(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const char *verb = answer_has(arguments, "action") ? answer_text(arguments, "action")
                                                       : tool->name + strlen("meeting_");
    bool is_of_day = arguments_has("skip move restore", verb);
    bool is_now = answer_is(arguments, "at", "now");
    const char *kind = is_of_day ? "meeting.set-occurrence" : tool->source;
    struct command_line line = {"meeting", verb,
                                is_of_day                   ? "day"
                                : strcmp(verb, "call") == 0 ? "title"
                                                            : "",
                                strcmp(verb, "agenda") == 0 ? "--set" : NULL, false};
    if (is_of_day != answer_has(arguments, "day")) {
        agent_fail(
            result,
            "nothing was sent: `skip`, `move` and `restore` need a `day`. `cancel` "
            "takes none, because it ends the whole series. meeting_update moves a single meeting");
    } else if (line.option != NULL && agent->polls != NULL) {
        agent_fail(result, "nothing was sent, because that agenda can name hidden polls");
    } else {
        send_line(agent, call, kind, line, result);
    }
    if (is_now && strstr(result->problem, "choose a later time") != NULL) {
        json_decref(result->details);
        *result = (struct mcp_result){.outcome = MCP_DONE};
        line.is_slow = true;
        send_line(agent, call, kind, line, result);
    }
    if (result->value != NULL) {
        struct answer meeting = agent_ask_fresh(
            agent, NULL, "meeting.get", PARAMS(param_text("id", answer_text(arguments, "id"))));
        quote_words(result->value, meeting, "status agenda");
        quote_times(result->value, meeting, "next");
        if (strcmp(verb, "skip") == 0) {
            reading_add_words(result->value, "skipped", "Only that day. The series goes on.");
        } else if (is_now) {
            await_beginning(agent, answer_text(arguments, "id"));
        }
    }
}

static void add_day(json_t *properties, json_t *required)
{
    (void)required;
    arguments_add(properties, "day", "string", "Such as 2027-01-14 (default: the latest)");
}

static void run_minutes(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    const struct command_line line = {"meeting", "write-minutes", "text", NULL, false};
    send_line(agent, call, tool->source, line, result);
}

/* --- Polls --- */

static void add_poll(json_t *properties, json_t *required)
{
    arguments_add(properties, "for", "string", "How long it is open, such as 2h or 3 days");
    arguments_add(properties, "until", "string", "Or when it closes");
    arguments_add(properties, "options", "array",
                  "Each a title, or ID=TITLE. Without them: yes or no");
    arguments_add(properties, "policy", "string", "From rules_get");
    arguments_add(properties, "group", "string", "Only its holders vote");
    arguments_add(properties, "sealed", "boolean", "Hide the ballots until it closes");
    arguments_add(properties, "secret", "boolean", "Hide them for ever");
    (void)required;
}

static void run_open(struct agent *agent, const struct agent_tool *tool,
                     const struct mcp_call *call, struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const struct command_line line = {
        "poll", "open", "", answer_format(arguments, "--question={id},title={title}"), false};
    if (reading_may_see(agent, answer_text(arguments, "id"), result)) {
        send_line(agent, call, tool->source, line, result);
    }
}

static void add_ending(json_t *properties, json_t *required)
{
    arguments_add_action(properties, required, "close or cancel");
    arguments_add(properties, "reason", "string", "Needed to cancel");
}

/* Refuses a binding vote, which the cluster may let a holder of `nodes` end. */
static bool check_straw(struct agent *agent, const struct outbox_call *call,
                        struct mcp_result *result)
{
    struct answer poll = agent_ask(agent, result, "poll.get",
                                   PARAMS(param_text("id", answer_text(call->body, "id"))));
    if (poll.json != NULL && !answer_has(poll, "straw")) {
        agent_fail(result, "nothing was sent: this vote is binding, so only its rules end it. "
                           "poll_get shows them");
    }
    return result->outcome == MCP_DONE;
}

static void run_end(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                    struct mcp_result *result)
{
    struct answer arguments = answer_borrow(agent_scope(agent), call->arguments);
    const char *id = answer_text(arguments, "id");
    struct param reason = param_if(answer_is(arguments, "action", "cancel"),
                                   param_json("reason", answer_at(arguments, "reason").json));
    struct outbox_call sent = {.kind = answer_format(arguments, "poll.{action}"),
                               .stands = always_stands,
                               .check = check_straw};
    if (reading_may_see(agent, id, result) &&
        outbox_begin(agent, &sent, tool->name, id, PARAMS(param_text("id", id), reason), result)) {
        contributing_send(agent, &sent, result);
    }
}

const struct agent_tool office_tools[] = {
    {.name = "applicant_invite",
     .title = "Invite an applicant",
     .description =
         "The first step to admit a newcomer, or to let an outsider propose. Registers an "
         "applicant, who has no vote, and makes a secret link that you never see.",
     .add_arguments = office_invite_arguments,
     .powers = "register or membership",
     .signs = true,
     .run = office_invite_run},
    {.name = "meeting_call",
     .title = "Call a meeting",
     .description =
         "Calls a meeting `at` a time. While it runs, use meeting_attend, poll_open, and task_add "
         "on meeting/ID. They make the `minutes` of meeting_get, with the text of meeting_minutes. "
         "It ends by itself after `for` (default: 1h).",
     .source = "meeting.call",
     .fields = "id title repeat place group",
     .add_arguments = add_meeting,
     .powers = "meetings",
     .signs = true,
     .run = run_meeting},
    {.name = "meeting_update",
     .title = "Change a meeting",
     .description = "Sets a meeting's agenda, or changes the meeting with all its repetitions. "
                    "To end a single meeting early, shorten `for`: its minutes end there too.",
     .source = "meeting.update",
     .fields = "id title repeat place",
     .add_arguments = add_meeting,
     .powers = "meetings",
     .signs = true,
     .replaces = true,
     .run = run_meeting},
    {.name = "meeting_agenda",
     .title = "Fill an agenda",
     .description =
         "Puts all that is open, late or newly decided on a meeting's agenda. For topics "
         "of your own, which it keeps, use meeting_update.",
     .source = "meeting.update",
     .fields = "id",
     .powers = "meetings",
     .signs = true,
     .replaces = true,
     .run = run_meeting},
    {.name = "meeting_manage",
     .title = "Skip or cancel a meeting",
     .description =
         "Skips, moves or restores one `day` of a series, or cancels a meeting for good.",
     .source = "meeting.cancel",
     .fields = "id reason",
     .add_arguments = add_occurrence,
     .powers = "meetings",
     .signs = true,
     .replaces = true,
     .run = run_meeting},
    {.name = "meeting_preside",
     .title = "Preside over a meeting",
     .description =
         "After meeting_attend: calls a waiting item, opens its vote, or ends the meeting.",
     .source = "meeting.close",
     .fields = "id",
     .add_arguments = add_presiding,
     .powers = "preside",
     .signs = true,
     .replaces = true,
     .run = run_preside},
    {.name = "meeting_minutes",
     .title = "Write minutes",
     .description = "Writes or corrects the minutes of a meeting that has begun.",
     .source = "meeting.write-minutes",
     .fields = "id text base",
     .add_arguments = add_day,
     .powers = "minutes or meetings",
     .signs = true,
     .run = run_minutes},
    {.name = "poll_open",
     .title = "Open a straw poll",
     .description = "Asks the question in `title`. The result binds nobody: for a decision use "
                    "proposal_submit, whose vote opens by itself.",
     .source = "poll.open",
     .fields = "id title description",
     .add_arguments = add_poll,
     .powers = "polls",
     .signs = true,
     .run = run_open},
    {.name = "poll_manage",
     .title = "End a straw poll",
     .description = "Closes a straw poll early, or cancels it. poll_get then shows the result.",
     .source = "poll.close",
     .fields = "id",
     .add_arguments = add_ending,
     .powers = "polls",
     .signs = true,
     .replaces = true,
     .run = run_end},
};
const size_t office_tools_count = sizeof office_tools / sizeof office_tools[0];
