/* See proposal_review.h. */
#include "commands/proposals/proposal_review.h"

#include <inttypes.h>
#include <string.h>

#include "client/constitution/effect_preview.h"
#include "client/constitution/planner.h"
#include "client/words/step.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shared/proposals/consent.h"
#include "shell/frame/warnings.h"

#define REVISION_OPTION                                                            \
    {                                                                              \
        .name = "revision", .argument = "N",                                       \
        .help = "The revision that you have read; refused if there is a newer one" \
    }

const struct args_option proposal_review_options[] = {
    {.name = "approve", .help = "Approve it"},
    {.name = "object", .help = "Object to it"},
    {.name = "ready",
     .help = "Say that you are ready to vote, or that your plan has all its tasks"},
    {.name = "reason", .argument = "TEXT", .help = "The reason, stored in the log"},
    REVISION_OPTION,
    CONSENT_OPTION,
    ARGS_END};

const struct args_option proposal_second_options[] = {REVISION_OPTION, CONSENT_OPTION, ARGS_END};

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

/* Returns the line that reports a review under a constitution. The next step depends on conditions
 * and routes, so this asks the cluster where the proposal now stands. */
static const char *bound_review_line(struct cli *cli, const char *id, const char *verb)
{
    struct answer proposal = cli_ask(cli, "proposal.get", PARAMS(param_text("id", id)),
                                     .is_fresh = true, .is_quiet = true);
    return scope_join(&cli->scope, ": ", scope_format(&cli->scope, "you %s %s", verb, id),
                      words_step(answer_at(proposal, "step"), own_clock_cluster_ms(cli)));
}

/* Shows the effects of the proposal. Under a constitution, sets `revision` to the one that was
 * shown, so that the review cannot count for a later one. Sets `is_bound` if the proposal follows a
 * constitution. Returns 0 if the review may be signed. */
static int confirm(struct cli *cli, const char *id, bool approves, uint64_t *revision,
                   bool *is_bound)
{
    TRY(session_load_key(cli));
    TRY(session_connect(cli));
    struct answer proposal = cli_ask(cli, "proposal.get", PARAMS(param_text("id", id)),
                                     .is_fresh = true, .is_quiet = true);
    if (proposal.json == NULL) {
        return consent_unread(cli, cli->cluster.code);
    }
    uint64_t newest = answer_u64(proposal, "revision");
    *is_bound = words_step_is_bound(answer_at(proposal, "step"));
    if (!*is_bound || (*revision > 0 && *revision < newest)) {
        return 0; /* the cluster refuses the review of an earlier revision */
    }
    if (*revision > newest) {
        return cli_usage(cli, "--revision %" PRIu64 ": the newest revision is %" PRIu64, *revision,
                         newest);
    }
    *revision = newest;
    if (answer_count(proposal, "effects") > 0) {
        TRY(consent_check(cli, "proposal.review",
                          PARAMS(param_text("id", id),
                                 param_text("verdict", approves ? "approve" : "object"),
                                 param_text("reason", args_text(&cli->args, "reason")),
                                 param_number("revision", newest))));
        const char *deadline = planner_call_deadline(effect_preview_file(cli_source(cli)),
                                                     answer_at(proposal, "effects"));
        TRY(cli->status);
        if (approves && deadline[0] != '\0') {
            warnings_now(cli, "%s", deadline);
        }
    }
    return consent_ask(cli, answer_at(proposal, "effects"),
                       approves ? "Approve it?" : "Object to it?",
                       scope_format(&cli->scope, "--revision %" PRIu64 " --yes", newest));
}

static int review(struct cli *cli, const char *verdict)
{
    const char *id = args_word(&cli->args, 0);
    uint64_t revision;
    const bool is_ready = strcmp(verdict, "ready") == 0;
    const bool approves = strcmp(verdict, "approve") == 0;
    const char *verb = is_ready ? "are ready with" : approves ? "approved" : "objected to";
    bool is_bound = is_ready;
    TRY(cli_number(cli, "revision", 1, LIMIT_REVISIONS, 0, &revision));
    if (!is_ready) {
        TRY(confirm(cli, id, approves, &revision, &is_bound));
    }
    struct answer reply =
        cli_submit(cli, "proposal.review",
                   PARAMS(param_text("id", id), param_text("verdict", verdict),
                          param_text("reason", args_text(&cli->args, "reason")),
                          param_if(revision > 0, param_number("revision", revision))));
    if (is_bound && answer_has(reply, "result")) {
        return cli_done(cli, reply, bound_review_line(cli, id, verb));
    }
    return cli_done(cli, reply, review_line(id, approves, answer_at(reply, "result")));
}

int proposal_review(struct cli *cli)
{
    bool approves = args_given(&cli->args, "approve");
    bool objects = args_given(&cli->args, "object");
    if (args_given(&cli->args, "ready")) {
        return approves || objects ? cli_usage(cli, "give --ready without --approve and --object")
                                   : review(cli, "ready");
    }
    if (approves == objects) {
        return cli_usage(cli, "give either --approve or --object");
    }
    if (!approves && !args_given(&cli->args, "reason")) {
        return cli_usage(cli, "an objection needs --reason TEXT: say what should change");
    }
    return review(cli, approves ? "approve" : "object");
}

int proposal_second(struct cli *cli)
{
    return review(cli, "approve");
}
