/* See decision_check.h.
 *
 * The happy path is: advance the proven state -> judge the decision in it -> print the verdict.
 * With --wait, an open decision is judged again after each event that can have changed it. Events
 * are only hints: every verdict comes from the proven state. While the wait lasts, a cluster that
 * cannot be reached is asked again. */
#include "commands/voting/decision_check.h"

#include <poll.h>
#include <string.h>

#include "shell/arguments/until.h"
#include "common/base/clock.h"
#include "common/base/sha256.h"
#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "proof/audit/value.h"

#define RETRY_MS 500
/* A node that is cut off from the others sends no events, and does not close the watch. */
#define SILENCE_MAX_MS 30000u

/* The exit statuses continue those of codes.h and verify_export.h. */
static const struct {
    const char *name;
    int status;
} states[] = {
    [FORCE_IN_FORCE] = {"in_force", 0},      [FORCE_FAILED] = {"failed", 10},
    [FORCE_SUPERSEDED] = {"superseded", 11}, [FORCE_OPEN] = {"open", 12},
    [FORCE_DIFFERENT] = {"different", 13},
};

struct check {
    struct cli *cli;
    const struct decision_question *question;
    const char *id;
    uint64_t until_ms; /* the end of --wait, on the monotonic clock; 0: no wait */
    bool is_watching;
    struct proven_state state;
    struct force force;
    struct scope round; /* owns `id` and `force` */
};

static uint64_t time_left_ms(const struct check *check)
{
    uint64_t now_ms = monotonic_now_ms();
    return check->until_ms > now_ms ? check->until_ms - now_ms : 0;
}

static bool wants_fresh(const struct check *check)
{
    return check->question->is_strict || args_given(&check->cli->args, "fresh");
}

static int read_arguments(struct check *check)
{
    struct cli *cli = check->cli;
    const char *wait = args_text(&cli->args, "wait");
    uint64_t wait_ms = 0;
    if (wait != NULL && !until_parse_duration(wait, &wait_ms)) {
        return cli_usage(cli, "--wait %s: not a duration, such as 30m or 2d", wait);
    }
    if (cli->stale) {
        return cli_usage(cli, "--stale could hide a repeal: leave it out");
    }
    if (args_given(&cli->args, "export")) {
        return wait == nullptr ? 0 : cli_usage(cli, "an export does not change: leave out --wait");
    }
    check->until_ms = wait_ms == 0 ? 0 : monotonic_now_ms() + wait_ms;
    return wants_fresh(check) ? session_load_key(cli) : 0;
}

/* --- Judging and waiting --- */

/* Advances the proven state. The watch begins first, so that no event falls between the two. */
static int advance(struct check *check)
{
    struct cli *cli = check->cli;
    for (;;) {
        uint64_t index;
        if (!check->is_watching && time_left_ms(check) > 0) {
            check->is_watching = conclave_watch(cli->client, &index) == CONCLAVE_OK;
        }
        enum conclave_code code = proven_state_advance(&check->state);
        if (code == CONCLAVE_OK) {
            return 0;
        }
        if (conclave_code_exit_status(code) != conclave_code_exit_status(CONCLAVE_UNREACHABLE) ||
            time_left_ms(check) == 0) {
            return proven_state_failure(&check->state, code);
        }
        (void)poll(NULL, 0, RETRY_MS);
    }
}

static int judge(struct check *check)
{
    struct cli *cli = check->cli;
    const struct decision_question *question = check->question;
    bool is_live = check->state.exported == nullptr;
    int status;
    do { /* if a query meets damage, the next advance rebuilds the cache */
        TRY(is_live ? advance(check) : 0);
        scope_clear(&check->round);
        struct source source = proven_state_source(&check->state, &check->round);
        status = question->judge(question->context, &source, &check->id, &check->force);
    } while (status <= 0 && is_live && replay_cache_failure(&check->state.replay) != CONCLAVE_OK);
    if (status > 0) {
        return status;
    }
    enum conclave_code code = (enum conclave_code) - status;
    switch (code) {
    case CONCLAVE_OK:
        return 0;
    case CONCLAVE_UNKNOWN_PROPOSAL:
        return cli_error(cli, code, "name the decision of a poll as POLL/QUESTION",
                         "there is no proposal %s", check->id);
    case CONCLAVE_UNKNOWN_POLL:
    case CONCLAVE_NOT_FOUND:
        return cli_error(cli, code, "`conclave poll show POLL` shows the questions of a poll",
                         "there is no poll with the question %s", check->id);
    case CONCLAVE_NOT_SUPPORTED:
        return cli_error(cli, code, "`conclave status` shows what the raise waits for",
                         "the log does not record what is in force, because its state machine "
                         "version has not been raised");
    default:
        return cli_error(cli, code, NULL, "%s", conclave_code_text(code));
    }
}

static bool can_decide(struct conclave_bytes packed)
{
    struct codec_tree event;
    if (codec_parse(&event, slice_of(packed.data, packed.size)) != CONCLAVE_OK) {
        return true;
    }
    const msgpack_object *type = value_get(&event.root, "type");
    bool can = value_is(type, "poll.closed") || value_is(type, "proposal.changed") ||
               value_is(type, "proposal.enacted");
    codec_tree_close(&event);
    return can;
}

/* Returns when the decision may have changed, or the time is up. */
static void await_change(struct check *check)
{
    uint64_t left_ms = time_left_ms(check);
    uint64_t end_ms = left_ms > SILENCE_MAX_MS ? left_ms - SILENCE_MAX_MS : 0;
    struct conclave_bytes event;
    while (check->is_watching && (left_ms = time_left_ms(check)) > end_ms) {
        enum conclave_code code = conclave_next_event(check->cli->client, left_ms - end_ms, &event);
        if (code == CONCLAVE_OK && can_decide(event)) {
            return;
        }
        check->is_watching = code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_OUTCOME;
    }
    if (!check->is_watching) {
        (void)poll(NULL, 0, RETRY_MS);
    }
}

/* Returns NULL unless one key could have made the whole proof, if need be with invented nodes. */
static const char *lone_signer_warning(const struct proven_state *state)
{
    if (state->checkpoint.verdict.cosigner_count == 1) {
        return "only one node vouches for this answer: if the cluster has more, use --anchor";
    }
    return state->anchor.set.count > 1 ? NULL
                                       : "only one node vouches for these signers: name a trusted "
                                         "receipt of theirs with --anchor";
}

/* Returns whether the decision's time has not come yet. A leader can stamp an entry ahead, and so
 * close a poll early. Two clocks must say so, because either may be slow: this machine's, and that
 * of a node which has cosigned the checkpoint. At least one cosigner is honest. With an
 * export, the first decides. */
static bool is_early(const struct check *check)
{
    uint64_t since_ms = check->force.since_ms;
    return since_ms > clock_wall_ms(&clock_system) + CHECKPOINT_AHEAD_MS &&
           (check->state.exported != nullptr ||
            checkpoint_find_earlier(&check->state.checkpoint.verdict, since_ms) != 0);
}

static int refuse_early(struct check *check)
{
    return cli_error(check->cli, CONCLAVE_NOT_PROVEN,
                     "`conclave status` shows whether log time is ahead. If the vote was cut "
                     "short, repeal the decision before that time",
                     "%s came into force at %s by the log, which is still in the future", check->id,
                     scope_time(&check->round, check->force.since_ms));
}

static int find_verdict(struct check *check)
{
    TRY(judge(check));
    while ((check->force.state == FORCE_OPEN || is_early(check)) && time_left_ms(check) > 0) {
        proven_state_rest(&check->state);
        await_change(check);
        TRY(judge(check));
    }
    if (check->force.state == FORCE_IN_FORCE && wants_fresh(check)) {
        TRY(proven_state_challenge(&check->state));
        TRY(judge(check));
    }
    if (is_early(check)) {
        return refuse_early(check);
    }
    const char *warning = lone_signer_warning(&check->state);
    if (warning != NULL &&
        json_array_append_new(check->state.heads.warnings, json_string(warning)) != 0) {
        return cli_no_memory(check->cli);
    }
    return proven_state_remember(&check->state);
}

/* --- Output --- */

static json_t *describe(struct check *check)
{
    const struct force *force = &check->force;
    const struct proven_state *state = &check->state;
    struct scope *scope = &check->round;
    struct audit_summary summary;
    audit_summary(proven_state_audit(state), &summary);
    return json_pack(
        "{s:s, s:b, s:s, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:s, s:b, s:b,"
        " s:{s:s, s:s, s:s, s:s}, s:O, s:s}",
        "id", check->id, "in_force", force->state == FORCE_IN_FORCE, "state",
        states[force->state].name, "message",
        scope_format(scope, "%s %s", check->id, force->reason), "decision",
        convert_text_or_null(force->decision), "outcome", convert_text_or_null(force->outcome),
        "proposal", convert_text_or_null(force->proposal), "track",
        convert_text_or_null(force->track), "category", convert_text_or_null(force->category),
        "policy", convert_text_or_null(force->policy), "winners",
        force->winners.json == NULL ? json_array() : json_incref(force->winners.json), "cluster",
        scope_hex(scope, slice_of(state->cluster_id, sizeof state->cluster_id)), "pinned",
        state->is_pinned, "fresh", state->has_challenge, "checkpoint", "size",
        scope_number(scope, summary.leaves), "root",
        scope_hex(scope, slice_of(summary.root.bytes, MERKLE_HASH_BYTES)), "index",
        scope_number(scope, summary.last_index), "time", scope_number(scope, summary.time_ms),
        "warnings", state->heads.warnings, "cached_index",
        scope_number(scope, state->replay.resumed_index));
}

static int print_verdict(struct check *check)
{
    struct cli *cli = check->cli;
    const struct output *output = &cli->output;
    struct answer verdict = answer_own(&check->round, describe(check));
    if (verdict.json == NULL || check->round.failed) {
        return cli_no_memory(cli);
    }
    if (!cli_printed(cli, "decision.check", verdict) && !output->quiet) {
        struct builder winners = builder_begin(verdict.scope);
        answer_foreach (winner, verdict, "winners") {
            builder_add_item(&winners, ", ", answer_text(winner, ""));
        }
        output_safe(output, check->force.state == FORCE_IN_FORCE ? OUTPUT_GOOD : OUTPUT_BAD,
                    answer_text(verdict, "message"));
        output_print(output, OUTPUT_PLAIN, "\n");
        output_field(output, "winners", winners.text);
        output_field(output, "category",
                     answer_is(verdict, "category", "")
                         ? ""
                         : answer_format(verdict, "{category}[, by the policy {policy}]"));
        const char *signers =
            check->state.exported != nullptr
                ? "by the export, which may be outdated"
                : scope_format(verdict.scope, "signed by nodes %s",
                               tlog_signers(verdict.scope, &check->state.checkpoint.verdict));
        output_field(output, "proven",
                     scope_format(verdict.scope, "%s, %s",
                                  answer_format(verdict, "up to log {checkpoint.index} of "
                                                         "{checkpoint.time:time}"),
                                  signers));
        if (check->state.replay.resumed_index > 0) {
            output_field(output, "cached",
                         answer_format(verdict, "up to log {cached_index}, by an earlier check"));
        }
        output_field(output, "cluster",
                     answer_format(verdict, check->state.is_pinned
                                                ? "{cluster}"
                                                : "{cluster}, as the endpoint says: pin it with "
                                                  "--cluster"));
    }
    answer_foreach (warning, verdict, "warnings") {
        if (!output->json) {
            fprintf(output->error, "conclave: %s\n", answer_text(warning, ""));
        }
    }
    return states[check->force.state].status;
}

/* --- Asking --- */

static int judge_export(void *context)
{
    struct check *check = context;
    check->state.heads.warnings = scope_json(&check->cli->scope, json_array());
    TRY(judge(check));
    return is_early(check) ? refuse_early(check) : print_verdict(check);
}

static int judge_cluster(struct check *check)
{
    TRY(proven_state_open(&check->state, check->cli, &check->question->trust));
    if (check->question->is_strict && !check->state.is_pinned) {
        return cli_usage(check->cli, "name the cluster with --cluster, because a gateway could "
                                     "answer for a cluster of its own");
    }
    TRY(find_verdict(check));
    return print_verdict(check);
}

int decision_check_ask(struct cli *cli, const struct decision_question *question)
{
    struct check check = {.cli = cli, .question = question, .round.parent = &cli->scope};
    TRY(read_arguments(&check));
    int status =
        args_given(&cli->args, "export")
            ? proven_state_use_export(&check.state, cli, &question->trust, judge_export, &check)
            : judge_cluster(&check);
    proven_state_close(&check.state);
    scope_clear(&check.round);
    return status;
}

static bool is_name(const char *id)
{
    size_t size = strcspn(id, "/");
    return envelope_id_valid(slice_of(id, size)) &&
           (id[size] == '\0' || envelope_id_valid(slice_of_text(id + size + 1)));
}

static int judge_wish(void *context, struct source *source, const char **id, struct force *force)
{
    const struct force_wish *wish = context;
    *id = wish->id;
    return -(int)force_find(source, wish, force);
}

int decision_check_run(struct cli *cli)
{
    const char *hash = args_text(&cli->args, "sha256");
    uint8_t digest[SHA256_BYTES];
    struct force_wish wish = {.id = args_word(&cli->args, 0),
                              .track = args_text(&cli->args, "track"),
                              .category = args_text(&cli->args, "category"),
                              .winner = args_text(&cli->args, "winner")};
    if (!is_name(wish.id)) {
        return cli_usage(cli, "name a decision as POLL/QUESTION, or a proposal by its id");
    }
    if (hash != NULL && !convert_hex_parse(hash, digest, sizeof digest)) {
        return cli_usage(
            cli, "--sha256 %s: a hash is 64 hexadecimal digits, as sha256sum prints it", hash);
    }
    wish.sha256 = hash == NULL ? NULL : scope_hex(&cli->scope, slice_of(digest, sizeof digest));
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    return decision_check_ask(cli,
                              &(struct decision_question){.judge = judge_wish, .context = &wish});
}

const struct args_option decision_check_options[] = {
    {.name = "wait", .argument = "DURATION", .help = "Wait this long while the decision is open"},
    {.name = "sha256",
     .argument = "HASH",
     .help = "Require this text: the SHA-256 of the proposal, or else of the title of the question "
             "or of a winning option"},
    {.name = "track", .argument = "ID", .help = "Require that the proposal has taken this track"},
    {.name = "category",
     .argument = "NAME",
     .help = "Require this category of the proposal, which chooses the voting rule"},
    {.name = "winner",
     .argument = "OPTION",
     .help = "Require that this option has won. A question with options needs this or --sha256"},
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster, 32 hex digits (CONCLAVE_CLUSTER; default: that of "
             "the context, or else the endpoint's)"},
    ANCHOR_FILE_OPTION,
    {.name = "fresh",
     .help = "Prove that no later entry is hidden: sign a command that changes nothing, and "
             "require it in the log"},
    ARGS_END};
