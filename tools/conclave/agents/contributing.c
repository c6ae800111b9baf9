/* The tools that write proposals, comments and tasks, and their table. See agent.h. */
#include "agents/contributing.h"

#include <string.h>

#include "agents/quote.h"
#include "agents/reading.h"
#include "common/base/decimal.h"
#include "discussion/mention_warnings.h"
#include "common/json/convert.h"

/* --- Common parts --- */

static void add_argument(json_t *properties, const char *name, const char *schema)
{
    json_t *value = json_loads(schema, 0, NULL);
    ASSERT(value != NULL);
    (void)json_object_set_new(properties, name, value);
}

json_t *contributing_ask(struct agent *agent, const char *method, const char *key, const json_t *id,
                         struct mcp_result *result)
{
    struct body params;
    const char *text = json_string_value(id);
    uint64_t number;
    body_init(&params);
    if (strcmp(key, "id") != 0 && text != NULL && decimal_parse_u64(text, &number)) {
        body_u64(&params, key, number);
    } else {
        body_text(&params, key, text);
    }
    return agent_ask_for(agent, method, &params, result);
}

void contributing_send(struct agent *agent, struct outbox_call *sent, struct mcp_result *result)
{
    json_t *reply = outbox_send(agent, sent, result);
    if (reply != NULL) {
        json_t *answer = json_object_get(reply, "result");
        (void)json_object_del(answer, "sha256"); /* of no use to an agent */
        result->value = quote_answer(answer, agent->cli->author);
        (void)json_object_set_new(result->value, "request", outbox_request(agent, sent));
        (void)json_object_set_new(result->value, "repeated", json_boolean(sent->is_repeated));
    }
    json_decref(reply);
}

/* Checks that the agent may see the subject of a command, which can be a hidden poll. `context` is
 * the body of the command. It names the subject, or a comment or task on the subject. */
static bool check_subject(struct agent *agent, const void *context, struct mcp_result *result)
{
    static const char *const numbers[][2] = {
        {"comment", "comment"}, {"reply_to", "comment"}, {"task", "task"}};
    const json_t *body = context;
    bool is_visible = agent->polls == NULL || reading_sees_subject(agent, convert_text(body, "on"));
    for (size_t i = 0; agent->polls != NULL && i < sizeof numbers / sizeof numbers[0]; i++) {
        const json_t *number = json_object_get(body, numbers[i][0]);
        bool is_comment = strcmp(numbers[i][1], "comment") == 0;
        json_t *about = number == NULL
                            ? NULL
                            : contributing_ask(agent, is_comment ? "comment.get" : "task.get",
                                               numbers[i][1], number, result);
        is_visible = is_visible && reading_sees_subject(agent, convert_text(about, "on"));
        json_decref(about);
    }
    if (!is_visible) {
        agent_fail(result, "this server shows only polls that match %s", agent->polls);
    }
    return result->outcome == MCP_DONE;
}

/* Creates the command of a tool from its arguments, and sends it. `topic` and `about` name its slot
 * in the outbox (outbox_begin). */
static void run_command(struct agent *agent, const struct agent_tool *tool, const json_t *arguments,
                        const char *topic, const char *about, outbox_stands *stands,
                        struct mcp_result *result)
{
    struct body body;
    struct outbox_call sent;
    body_init(&body);
    agent_write_fields(tool, arguments, &body);
    if (outbox_begin(&sent, tool->source, topic, about, &body, stands, result)) {
        sent.check = check_subject;
        sent.check_context = sent.body;
        contributing_send(agent, &sent, result);
    }
    outbox_end(&sent);
}

/* --- Comments --- */

static bool comment_stands(struct agent *agent, const struct outbox_call *call, const json_t *reply,
                           struct mcp_result *result)
{
    (void)call;
    const json_t *number = json_object_get(json_object_get(reply, "result"), "comment");
    json_t *comment = contributing_ask(agent, "comment.get", "comment", number, result);
    bool stands = json_is_object(comment) &&
                  convert_u64(comment, "index") == convert_u64(reply, "index");
    json_decref(comment);
    return stands;
}

static void run_comment(struct agent *agent, const struct agent_tool *tool,
                        const struct mcp_call *call, struct mcp_result *result)
{
    run_command(agent, tool, call->arguments, "comment", NULL, comment_stands, result);
    if (result->outcome == MCP_DONE) {
        mention_warnings_give(agent->cli, convert_u64(result->value, "comment"),
                              convert_text(call->arguments, "body"));
    }
}

static bool resolution_stands(struct agent *agent, const struct outbox_call *call,
                              const json_t *reply, struct mcp_result *result)
{
    const json_t *number = json_object_get(call->body, "comment");
    json_t *comment = contributing_ask(agent, "comment.get", "comment", number, result);
    bool stands = json_is_object(comment) && convert_u64(json_object_get(comment, "resolved"),
                                                         "time") == convert_u64(reply, "time");
    json_decref(comment);
    return stands;
}

/* Runs the tool comment_resolve or comment_acknowledge. */
static void run_comment_state(struct agent *agent, const struct agent_tool *tool,
                              const struct mcp_call *call, struct mcp_result *result)
{
    char number[24];
    bool resolves = strcmp(tool->source, "comment.resolve") == 0;
    (void)snprintf(number, sizeof number, "%" JSON_INTEGER_FORMAT,
                   json_integer_value(json_object_get(call->arguments, "comment")));
    run_command(agent, tool, call->arguments, resolves ? "resolve" : "acknowledge", number,
                resolves ? resolution_stands : NULL, result);
}

/* --- Proposals --- */

static void add_replaces(json_t *properties, json_t *required)
{
    (void)required;
    add_argument(
        properties, "replaces",
        "{\"type\": \"array\", \"items\": {\"type\": \"string\"}, \"description\": \"Ids of "
        "proposals in force that this one replaces if it is accepted\"}");
}

static void add_revision(json_t *properties, json_t *required)
{
    add_replaces(properties, required);
    add_argument(properties, "revision",
                 "{\"type\": \"integer\", \"minimum\": 1, \"description\": \"The revision that you "
                 "have read and now replace, from proposal_get\"}");
    (void)json_array_append_new(required, json_string("revision"));
}

static bool proposal_stands(struct agent *agent, const struct outbox_call *call,
                            const json_t *reply, struct mcp_result *result)
{
    json_t *proposal =
        contributing_ask(agent, "proposal.get", "id", json_object_get(call->body, "id"), result);
    bool stands = json_is_object(proposal) &&
                  convert_u64(proposal, "index") == convert_u64(reply, "index");
    json_decref(proposal);
    return stands;
}

/* Returns whether the revision that the command created is still the newest one. */
static bool revision_stands(struct agent *agent, const struct outbox_call *call,
                            const json_t *reply, struct mcp_result *result)
{
    json_t *proposal =
        contributing_ask(agent, "proposal.get", "id", json_object_get(call->body, "id"), result);
    const json_t *history = json_object_get(proposal, "history");
    size_t count = json_array_size(history);
    bool stands = count > 0 && convert_u64(json_array_get(history, count - 1), "index") ==
                                   convert_u64(reply, "index");
    json_decref(proposal);
    return stands;
}

static void run_submit(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    struct body body;
    struct outbox_call sent;
    body_init(&body);
    agent_write_fields(tool, call->arguments, &body);
    body_json(&body, "replaces", json_object_get(call->arguments, "replaces"));
    if (outbox_begin(&sent, tool->source, "proposal", NULL, &body, proposal_stands, result)) {
        contributing_send(agent, &sent, result);
        reading_add_step(agent, convert_text(call->arguments, "id"), result->value);
    }
    outbox_end(&sent);
}

/* Returns the time of the proposal's newest revision. */
static uint64_t revision_changed(struct agent *agent, const struct outbox_call *call,
                                 struct mcp_result *result)
{
    json_t *proposal =
        contributing_ask(agent, "proposal.get", "id", json_object_get(call->body, "id"), result);
    uint64_t time_ms = convert_u64(proposal, "revised");
    json_decref(proposal);
    return time_ms;
}

/* Checks that the agent has read the newest revision of the proposal. `context` has the arguments
 * of the call. */
static bool check_revision(struct agent *agent, const void *context, struct mcp_result *result)
{
    const json_t *arguments = context;
    json_t *proposal =
        contributing_ask(agent, "proposal.get", "id", json_object_get(arguments, "id"), result);
    uint64_t newest = convert_u64(proposal, "revision");
    uint64_t read = (uint64_t)json_integer_value(json_object_get(arguments, "revision"));
    if (json_is_null(proposal)) {
        agent_fail(result, "there is no proposal %s", convert_text(arguments, "id"));
    } else if (proposal != NULL && newest != read) {
        agent_fail(result,
                   "nothing was sent: the newest revision of %s is %" JSON_INTEGER_FORMAT
                   ", not %" JSON_INTEGER_FORMAT
                   ". Read it with proposal_get, and keep what others "
                   "have changed",
                   convert_text(arguments, "id"), (json_int_t)newest, (json_int_t)read);
    }
    json_decref(proposal);
    return result->outcome == MCP_DONE;
}

static void run_revise(struct agent *agent, const struct agent_tool *tool,
                       const struct mcp_call *call, struct mcp_result *result)
{
    struct body body;
    struct outbox_call sent;
    const char *id = convert_text(call->arguments, "id");
    body_init(&body);
    agent_write_fields(tool, call->arguments, &body);
    body_json(&body, "replaces", json_object_get(call->arguments, "replaces"));
    if (outbox_begin(&sent, tool->source, "revision", id, &body, revision_stands, result)) {
        sent.changed = revision_changed;
        sent.check = check_revision;
        sent.check_context = call->arguments;
        contributing_send(agent, &sent, result);
    }
    outbox_end(&sent);
}

/* --- Reviews --- */

static void add_step(json_t *properties, json_t *required)
{
    add_argument(
        properties, "step",
        "{\"type\": \"string\", \"description\": \"The step that you review. Needed only to "
        "review the same revision again in a later step\"}");
    (void)json_array_append_new(required, json_string("revision"));
}

/* --- Tasks --- */

/* Returns whether the task has not changed since the command. */
static bool task_stands(struct agent *agent, const struct outbox_call *call, const json_t *reply,
                        struct mcp_result *result)
{
    json_t *task =
        contributing_ask(agent, "task.get", "task", json_object_get(call->body, "task"), result);
    bool stands = json_is_object(task) &&
                  convert_u64(task, "changed") == convert_u64(reply, "time");
    json_decref(task);
    return stands;
}

/* Returns the time of the task's last change. */
static uint64_t task_changed(struct agent *agent, const struct outbox_call *call,
                             struct mcp_result *result)
{
    json_t *task =
        contributing_ask(agent, "task.get", "task", json_object_get(call->body, "task"), result);
    uint64_t time_ms = convert_u64(task, "changed");
    json_decref(task);
    return time_ms;
}

/* Returns whether the task that the command added still exists. */
static bool new_task_stands(struct agent *agent, const struct outbox_call *call,
                            const json_t *reply, struct mcp_result *result)
{
    (void)call;
    const json_t *number = json_object_get(json_object_get(reply, "result"), "task");
    json_t *task = contributing_ask(agent, "task.get", "task", number, result);
    bool stands = json_is_object(task) && convert_u64(task, "time") == convert_u64(reply, "time");
    json_decref(task);
    return stands;
}

static void run_new_task(struct agent *agent, const struct agent_tool *tool,
                         const struct mcp_call *call, struct mcp_result *result)
{
    run_command(agent, tool, call->arguments, "new-task", NULL, new_task_stands, result);
}

static void run_task(struct agent *agent, const struct agent_tool *tool,
                     const struct mcp_call *call, struct mcp_result *result)
{
    struct body body;
    struct outbox_call sent;
    char number[24];
    (void)snprintf(number, sizeof number, "%" JSON_INTEGER_FORMAT,
                   json_integer_value(json_object_get(call->arguments, "task")));
    body_init(&body);
    agent_write_fields(tool, call->arguments, &body);
    if (outbox_begin(&sent, tool->source, "task", number, &body, task_stands, result)) {
        sent.changed = task_changed;
        sent.check = check_subject;
        sent.check_context = sent.body;
        contributing_send(agent, &sent, result);
    }
    outbox_end(&sent);
}

const struct agent_tool agent_contributing[] = {
    {.name = "comment_add",
     .title = "Comment",
     .description = "Comments on a proposal, poll, decision or meeting. Everybody can read it. A "
                    "`concern` keeps the discussion open until you resolve it.",
     .source = "comment.add",
     .fields = "on body kind reply_to voter",
     .signs = true,
     .run = run_comment},
    {.name = "comment_resolve",
     .title = "Resolve a question or concern",
     .description = "Marks your own question or concern as resolved. Only do this if the answer "
                    "satisfies you.",
     .source = "comment.resolve",
     .fields = "comment",
     .signs = true,
     .run = run_comment_state},
    {.name = "comment_acknowledge",
     .title = "Take note of a comment",
     .description = "Removes a comment from your to-do list without an answer.",
     .source = "comment.acknowledge",
     .fields = "comment",
     .signs = true,
     .run = run_comment_state},
    {.name = "proposal_submit",
     .title = "Submit a proposal",
     .description = "Submits a new proposal, with an id that you choose, such as P-012. Everybody "
                    "can read it. Its `track` has the steps to a decision: `charter` has reviews, "
                    "a discussion and a vote, and `direct` waits until a chair opens a poll. "
                    "proposal_get shows the track of other proposals.",
     .source = "proposal.submit",
     .fields = "id title category body track",
     .add_arguments = add_replaces,
     .signs = true,
     .run = run_submit},
    {.name = "proposal_revise",
     .title = "Revise a proposal",
     .description = "Replaces the title, the category or the whole text of your proposal. Earlier "
                    "revisions stay readable.",
     .source = "proposal.revise",
     .fields = "id title category body",
     .add_arguments = add_revision,
     .signs = true,
     .replaces = true,
     .run = run_revise},
    {.name = "review_give",
     .title = "Review a proposal",
     .description = "Approves a proposal in review, or objects to it. An objection needs a reason. "
                    "Read the proposal with proposal_get first, and pass its `revision`.",
     .source = "proposal.review",
     .fields = "id verdict reason revision",
     .add_arguments = add_step,
     .signs = true,
     .replaces = true,
     .run = reviewing_run},
    {.name = "task_add",
     .title = "Add a task",
     .description = "Adds a task that carries out a decision, a proposal or what a meeting agreed "
                    "on.",
     .source = "task.add",
     .fields = "on title owner due note",
     .signs = true,
     .run = run_new_task},
    {.name = "task_update",
     .title = "Update a task",
     .description = "Changes the status of a task, or adds a note on what happened.",
     .source = "task.update",
     .fields = "task status note title owner due",
     .signs = true,
     .replaces = true,
     .run = run_task},
};
const size_t agent_contributing_count = sizeof agent_contributing / sizeof agent_contributing[0];
