/* The tool `review_give`, which approves a proposal or objects to it. See contributing.h. */
#include <string.h>

#include "agents/contributing.h"
#include "common/json/convert.h"

/* Returns the member's last review of the proposal as a new reference, or JSON null. */
static json_t *find_review(struct agent *agent, const char *proposal, struct mcp_result *result)
{
    json_t *found = json_null();
    char after[2u * LIMIT_ID_BYTES] = "";
    for (bool more = true; more;) {
        struct body params;
        body_init(&params);
        body_text(&params, "id", proposal);
        body_text(&params, "after", after[0] == '\0' ? NULL : after);
        json_t *page = agent_ask_for(agent, "proposal.reviews", &params, result);
        const json_t *items = json_object_get(page, "items");
        for (size_t i = 0; i < json_array_size(items); i++) {
            json_t *review = json_array_get(items, i);
            if (strcmp(convert_text(review, "member"), agent->cli->author) == 0) {
                json_decref(found);
                found = json_incref(review);
            }
        }
        const char *next = json_string_value(convert_next_page(page, "id"));
        more = next != NULL;
        (void)snprintf(after, sizeof after, "%s", more ? next : "");
        json_decref(page);
    }
    return found;
}

/* Returns whether a review still counts: it is the member's last one, and its step has not
 * restarted since.
 *
 * If the proposal is now in another step with reviews, it is not clear whether the call is a
 * repetition or a new review for that step. In this case sets `result` to an error, which asks the
 * agent to name the step. */
static bool review_stands(struct agent *agent, const struct outbox_call *call, const json_t *reply,
                          struct mcp_result *result)
{
    const json_t *id = json_object_get(call->body, "id");
    json_t *review = find_review(agent, json_string_value(id), result);
    json_t *proposal = result->outcome == MCP_DONE
                           ? contributing_ask(agent, "proposal.get", "id", id, result)
                           : NULL;
    const json_t *step = json_object_get(proposal, "step");
    const char *now = convert_text(step, "name");
    const char *then = convert_text(review, "step");
    uint64_t time_ms = convert_u64(reply, "time");
    bool is_same_step = strcmp(now, then) == 0;
    bool stands = json_is_object(proposal) && convert_u64(review, "time") == time_ms &&
                  !(is_same_step && convert_u64(step, "since") > time_ms);
    if (stands && !is_same_step && call->context[0] == '\0' &&
        strcmp(convert_text(step, "kind"), "review") == 0) {
        agent_fail(
            result,
            "you have given this review in the step %s, where it counts. The proposal is now "
            "in the step %s: to review it there too, add `step`: %s",
            then, now, now);
    }
    json_decref(proposal);
    json_decref(review);
    return stands;
}

/* Returns the time of the member's last review of the proposal. */
static uint64_t review_changed(struct agent *agent, const struct outbox_call *call,
                               struct mcp_result *result)
{
    json_t *review = find_review(agent, convert_text(call->body, "id"), result);
    uint64_t time_ms = convert_u64(review, "time");
    json_decref(review);
    return time_ms;
}

/* If the agent names a step, checks that the proposal is in this step. `context` has the arguments
 * of the call. */
static bool check_step(struct agent *agent, const void *context, struct mcp_result *result)
{
    const json_t *arguments = context;
    const char *step = convert_text(arguments, "step");
    if (step[0] == '\0') {
        return true;
    }
    json_t *proposal =
        contributing_ask(agent, "proposal.get", "id", json_object_get(arguments, "id"), result);
    const char *now = convert_text(json_object_get(proposal, "step"), "name");
    if (proposal != NULL && strcmp(step, now) != 0) {
        agent_fail(result, "nothing was sent: %s is not in the step %.64s%s%s",
                   convert_text(arguments, "id"), step, now[0] == '\0' ? "" : ", but in ", now);
    }
    json_decref(proposal);
    return result->outcome == MCP_DONE;
}

void reviewing_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                   struct mcp_result *result)
{
    struct body body;
    struct outbox_call sent;
    const char *id = convert_text(call->arguments, "id");
    if (strcmp(convert_text(call->arguments, "verdict"), "object") == 0 &&
        convert_text(call->arguments, "reason")[0] == '\0') {
        agent_fail(result, "nothing was sent: an objection needs a `reason`");
        return;
    }
    body_init(&body);
    agent_write_fields(tool, call->arguments, &body);
    if (outbox_begin(&sent, tool->source, "review", id, &body, review_stands, result)) {
        sent.context = convert_text(call->arguments, "step");
        sent.changed = review_changed;
        sent.check = check_step;
        sent.check_context = call->arguments;
        contributing_send(agent, &sent, result);
    }
    outbox_end(&sent);
}
