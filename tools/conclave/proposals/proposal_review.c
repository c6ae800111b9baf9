/* See proposal_review.h. */
#include "proposals/proposal_review.h"

#include "frame/session.h"
#include "common/json/convert.h"

const struct args_option proposal_review_options[] = {
    {.name = "approve", .help = "Approve it"},
    {.name = "object", .help = "Object to it"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, stored in the log"},
    {.name = "revision",
     .argument = "N",
     .help = "The revision that you have read; refused if there is a newer one"},
    ARGS_END};

int proposal_review(struct cli *cli)
{
    const char *id = args_word(&cli->args, 0);
    bool approves = args_given(&cli->args, "approve");
    struct body body;
    json_t *reply;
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
    body_init(&body);
    body_text(&body, "id", id);
    body_text(&body, "verdict", approves ? "approve" : "object");
    body_text(&body, "reason", args_text(&cli->args, "reason"));
    if (revision > 0) {
        body_u64(&body, "revision", revision);
    }
    status = session_submit(cli, "proposal.review", &body, &reply);
    if (status != 0) {
        return status;
    }
    const json_t *result = json_object_get(reply, "result");
    const char *step = convert_text(result, "step");
    uint64_t objections = convert_u64(result, "objections");
    bool objected = objections > convert_u64(result, "allowed");
    if (!approves && objected && step[0] == '\0') {
        return session_done(cli, reply, "you objected to %s, which returns it to its author", id);
    }
    if (!approves) {
        return session_done(cli, reply, "you objected to %s (objections: %s, allowed: %s)", id,
                            convert_text(result, "objections"), convert_text(result, "allowed"));
    }
    bool goes_on = !objected && convert_u64(result, "approvals") >= convert_u64(result, "needed");
    return session_done(cli, reply, "you approved %s (approval %s of %s)%s%s", id,
                        convert_text(result, "approvals"), convert_text(result, "needed"),
                        !goes_on          ? ""
                        : step[0] == '\0' ? ", all its steps are done"
                                          : ", next is ",
                        goes_on ? step : "");
}
