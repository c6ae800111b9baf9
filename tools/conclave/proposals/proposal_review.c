/* See proposal_review.h. */
#include "proposals/proposal_review.h"

#include "frame/session.h"

const struct args_option proposal_review_options[] = {
    {.name = "approve", .help = "Approve it"},
    {.name = "object", .help = "Object to it"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, stored in the log"},
    {.name = "revision",
     .argument = "N",
     .help = "The revision that you have read; refused if there is a newer one"},
    ARGS_END};

/* Returns the line that reports a review. `result` is that of the command's reply. */
static const char *review_line(const char *id, bool approves, struct answer result)
{
    bool is_last = answer_is(result, "step", "");
    bool is_blocked = answer_u64(result, "objections") > answer_u64(result, "allowed");
    if (!approves) {
        return scope_format(
            result.scope, "you objected to %s%s", id,
            is_blocked && is_last
                ? ", which returns it to its author"
                : answer_format(result, " (objections: {objections}, allowed: {allowed})"));
    }
    bool advances = !is_blocked && answer_u64(result, "approvals") >= answer_u64(result, "needed");
    const char *next = is_last ? ", all its steps are done"
                               : answer_format(result, ", next is {step}");
    return scope_format(result.scope, "you approved %s %s%s", id,
                        answer_format(result, "(approval {approvals} of {needed})"),
                        advances ? next : "");
}

int proposal_review(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    bool approves = args_given(&cli->args, "approve");
    uint64_t revision;
    if (approves == args_given(&cli->args, "object")) {
        return cli_usage(cli, "give either --approve or --object");
    }
    if (!approves && !args_given(&cli->args, "reason")) {
        return cli_usage(cli, "an objection needs --reason TEXT: say what should change");
    }
    int status = session_number(cli, "revision", 1, LIMIT_REVISIONS, 0, &revision);
    if (status != 0) {
        return status;
    }
    struct answer reply = cli_submit(
        cli, "proposal.review",
        PARAMS(param_text("id", id), param_text("verdict", approves ? "approve" : "object"),
               param_text("reason", args_text(&cli->args, "reason")),
               param_if(revision > 0, param_number("revision", revision))));
    return cli_done(cli, reply, review_line(id, approves, answer_at(reply, "result")));
}
