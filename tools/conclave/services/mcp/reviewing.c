/* The tool `review_give`, which approves a proposal or objects to it. See contributing.h. */
#include <string.h>

#include "services/mcp/contributing.h"
#include "services/mcp/agent_effects.h"
#include "services/mcp/reading.h"
#include "common/json/convert.h"

/* Returns the member's last review of the proposal that a command names. It may be missing. */
static struct answer find_review(struct agent *agent, const struct outbox_call *call,
                                 struct mcp_result *result)
{
    struct answer found = answer_borrow(agent_scope(agent), NULL);
    struct pager reviews = pager_open(agent_source(agent, result), "id", "proposal.reviews",
                                      PARAMS(param_text("id", answer_text(call->body, "id"))),
                                      .is_fresh = true, .may_be_missing = true);
    pager_foreach (review, &reviews) {
        if (answer_is(review, "member", agent->cli->author)) {
            found = answer_keep(found.scope, review);
        }
    }
    return found;
}

/* Returns whether a review still counts: it is the member's last one, and its step has not
 * restarted since.
 *
 * If the proposal is now in another step with reviews, it is not clear whether the call is a
 * repetition or a new review for that step. In this case sets `result` to an error, which asks the
 * agent to name the step. */
static bool review_stands(struct agent *agent, const struct outbox_call *call, struct answer reply,
                          struct mcp_result *result)
{
    struct answer review = find_review(agent, call, result);
    if (result->outcome != MCP_DONE) {
        return false;
    }
    struct answer proposal = contributing_proposal(agent, call, result);
    struct answer step = answer_at(proposal, "step");
    const char *now = answer_text(step, "name");
    const char *then = answer_text(review, "step");
    uint64_t time_ms = answer_u64(reply, "time");
    bool is_same_step = strcmp(now, then) == 0;
    bool stands = answer_has(proposal, "") && answer_u64(review, "time") == time_ms &&
                  !(is_same_step && answer_u64(step, "since") > time_ms);
    if (stands && !is_same_step && call->context[0] == '\0' && answer_is(step, "kind", "review")) {
        agent_fail(
            result,
            "you have given this review in the step %s, where it counts. The proposal is now "
            "in the step %s: to review it there too, add `step`: %s",
            then, now, now);
    }
    return stands;
}

/* Returns the time of the member's last review of the proposal. */
static uint64_t review_changed(struct agent *agent, const struct outbox_call *call,
                               struct mcp_result *result)
{
    return answer_u64(find_review(agent, call, result), "time");
}

/* Checks that the proposal is in the step that the agent names, if any, and that the agent has seen
 * its effects. */
static bool check_review(struct agent *agent, const struct outbox_call *call,
                         struct mcp_result *result)
{
    const char *step = call->context;
    struct answer proposal = contributing_proposal(agent, call, result);
    if (result->outcome == MCP_DONE && step[0] != '\0' && !answer_is(proposal, "step.name", step)) {
        agent_fail(result, "nothing was sent: %s is not in the step %.64s%s",
                   answer_text(call->body, "id"), step,
                   answer_format(proposal, "[, but in {step.name}]"));
    }
    /* The cluster refuses the review of any other revision than the newest. */
    bool is_newest = answer_u64(proposal, "revision") <= answer_u64(call->body, "revision");
    return result->outcome == MCP_DONE &&
           (!is_newest ||
            agent_effects_check_seen(agent, call, answer_at(proposal, "effects"), result));
}

void reviewing_run(struct agent *agent, const struct agent_tool *tool, const struct mcp_call *call,
                   struct mcp_result *result)
{
    const char *id = convert_text(call->arguments, "id");
    if (strcmp(convert_text(call->arguments, "verdict"), "object") == 0 &&
        convert_text(call->arguments, "reason")[0] == '\0') {
        agent_fail(result, "nothing was sent: an objection needs a `reason`");
        return;
    }
    struct outbox_call sent = {.kind = tool->source,
                               .context = convert_text(call->arguments, "step"),
                               .stands = review_stands,
                               .changed = review_changed,
                               .check = check_review,
                               .expected = answer_borrow(agent_scope(agent), call->arguments)};
    bool is_ready = strcmp(convert_text(call->arguments, "verdict"), "ready") == 0;
    if (is_ready) {
        /* It approves no effects, and the cluster ignores a repetition. */
        sent = (struct outbox_call){.kind = tool->source};
    }
    if (outbox_begin(agent, &sent, "review", id, PARAMS(agent_fields(agent, tool, call->arguments)),
                     result)) {
        contributing_send(agent, &sent, result);
    }
    if (is_ready && result->value != NULL) {
        (void)json_object_set(result->value, "ready", json_object_get(result->value, "approvals"));
        (void)json_object_del(result->value, "approvals");
    }
    if (result->outcome == MCP_DONE) {
        reading_todo_forget_review(agent, id);
    }
}
