/* conclave witness: follows a cluster's checkpoints from outside, and cosigns consistent ones.
 *
 * The happy path is: get the newest final checkpoint -> verify that it continues the last one ->
 * cosign and store it. The failure modes are: no node answers, or there is no quorum or no final
 * checkpoint (tries again, or reports it with --once); a node that lags (its older checkpoint is
 * consistent and ignored); and two checkpoints that contradict each other. The witness then keeps
 * both as evidence, and stops. */
#include <inttypes.h>
#include <poll.h>
#include <string.h>

#include "common/base/clock.h"
#include "shell/frame/cli.h"
#include "client/answer/format.h"
#include "commands/proof/witness_state.h"
#include "shared/session/restored.h"

#define INTERVAL_MS     10000u
#define INTERVAL_MS_MIN 100u

struct witnessing {
    struct cli *cli;
    struct witness_state state;
    struct tlog_checkpoint now;
    bool once;
    /* the pause between checks, and the monotonic time at which to stop */
    uint64_t interval_ms, until_ms;
    uint64_t left;     /* checkpoints to cosign before the end */
    bool has_distrust; /* likewise, a certificate was refused */
    bool lost;         /* no node answered, which was reported */
};

/* Returns whether the error is temporary. */
static bool is_temporary(enum conclave_code code)
{
    return conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE);
}

static int print_cosigned(struct witnessing *witnessing, const char *path)
{
    const struct output *output = &witnessing->cli->output;
    const struct checkpoint *checkpoint = &witnessing->now.verdict.checkpoint;
    struct scope scope = {.parent = &witnessing->cli->scope};
    const char *root = scope_hex(&scope, slice_of(checkpoint->root.bytes, MERKLE_HASH_BYTES));
    const char *signers = tlog_signers(&scope, &witnessing->now.verdict);
    if (output->json) {
        output_json_line(output, "witnessed",
                         json_pack("{s:s, s:o, s:s, s:s, s:s}", "witness",
                                   witnessing->state.name.name, "size",
                                   json_sprintf("%" PRIu64, checkpoint->size), "root", root,
                                   "nodes", signers, "file", path));
    } else if (!output->quiet) {
        output_print(output, OUTPUT_GOOD, "cosigned");
        output_print(output, OUTPUT_PLAIN, "  %" PRIu64 " leaves, root %s, signed by nodes %s\n",
                     checkpoint->size, root, signers);
    }
    (void)fflush(output->file);
    scope_clear(&scope);
    return scope.failed ? cli_no_memory(witnessing->cli) : 0;
}

static int stop_at_fork(struct witnessing *witnessing, const struct tlog_proof *proof,
                        const char *sentence)
{
    const char *path = "";
    TRY(witness_state_keep_evidence(witnessing->cli, &witnessing->state, &witnessing->now, proof,
                                    sentence, &path));
    return cli_error(witnessing->cli, CONCLAVE_NOT_PROVEN,
                     "both checkpoints are signed by nodes of the cluster: publish the file",
                     "%s; the evidence is in %s", sentence, path);
}

/* Cosigns the new checkpoint, which is the first one or continues the last one. */
static int cosign(struct witnessing *witnessing)
{
    const char *path = "";
    TRY(witness_state_cosign(witnessing->cli, &witnessing->state, &witnessing->now, &path));
    witnessing->left--;
    return print_cosigned(witnessing, path);
}

/* Compares the new checkpoint with the last one. Returns 0, or the exit status of a reported
 * error. */
static int compare(struct witnessing *witnessing, enum conclave_code *code)
{
    const struct checkpoint *last = &witnessing->state.last.verdict.checkpoint;
    const struct checkpoint *now = &witnessing->now.verdict.checkpoint;
    struct tlog_proof proof = {.proof = {.count = 0}};
    bool newer = now->size > last->size;
    const char *sentence = "";
    *code = CONCLAVE_OK;
    if (now->size != last->size && now->size > 0) {
        *code = tlog_prove(witnessing->cli, UINT64_MAX, newer ? last->size : now->size,
                           newer ? now->size : last->size, &proof);
    }
    bool none = *code == CONCLAVE_NOT_FOUND;
    if (*code != CONCLAVE_OK && !none) {
        return 0;
    }
    *code = CONCLAVE_OK;
    switch (witness_compare(&witnessing->cli->scope, last, now, none ? NULL : &proof.proof,
                            &sentence)) {
    case WITNESS_NEWER:
        return cosign(witnessing);
    case WITNESS_SAME:
    case WITNESS_OLDER:
        return 0;
    case WITNESS_FORK:
        break;
    }
    return stop_at_fork(witnessing, none ? NULL : &proof, sentence);
}

/* Checks that the nodes belong to the cluster in the witness's directory. */
static int check_cluster(struct witnessing *witnessing, enum conclave_code *code)
{
    uint8_t reported[AUTH_CLUSTER_ID_BYTES];
    struct cli *cli = witnessing->cli;
    *code = conclave_cluster_id(cli->client, reported);
    if (*code != CONCLAVE_OK ||
        memcmp(reported, witnessing->state.signers.nodes.cluster_id, sizeof reported) == 0) {
        return 0;
    }
    return restored_refuse(cli, witnessing->state.signers.nodes.cluster_id,
                           "use a separate directory for each cluster");
}

/* Processes the newest checkpoint. Returns 0, or the exit status of a reported error. `code` is a
 * temporary error, or OK. */
static int look(struct witnessing *witnessing, enum conclave_code *code, struct codec_error *error)
{
    struct cli *cli = witnessing->cli;
    TRY(check_cluster(witnessing, code));
    if (*code == CONCLAVE_OK) {
        const struct witness_state *state = &witnessing->state;
        *code = tlog_newest(cli, &state->signers, &witnessing->now, error);
        if (*code == CONCLAVE_OK && state->has_last &&
            tlog_checkpoint_admit(
                &witnessing->now,
                anchor_of(state->signers.nodes.cluster_id, &state->last.set, cli->chair_key),
                error) != CONCLAVE_OK) {
            *code = CONCLAVE_NOT_FINAL; /* a node with former signers must not end the witness */
        }
        if (*code == CONCLAVE_OK) {
            TRY(witnessing->state.has_last ? compare(witnessing, code) : cosign(witnessing));
        } else if (*code == CONCLAVE_NOT_PROVEN) {
            return cli_error(cli, *code, "", "%s", error->text);
        } else if (*code == CONCLAVE_NOT_FINAL) {
            return 0; /* already reported */
        }
    }
    if (*code != CONCLAVE_OK) {
        const struct conclave_failure *failure = conclave_last_failure(cli->client);
        codec_error_set(error, "%s",
                        failure->code == *code ? failure->message : conclave_code_text(*code));
    }
    return 0;
}

/* Reports a temporary error once, until it is over. */
static void report_connection(struct witnessing *witnessing, enum conclave_code code,
                              const char *why)
{
    const struct output *output = &witnessing->cli->output;
    bool has_distrust = code == CONCLAVE_UNREACHABLE &&
                        client_has_distrust(witnessing->cli->client);
    if (code == CONCLAVE_OK && witnessing->lost && !output->quiet) {
        fprintf(output->error, "conclave: the cluster answers again\n");
    } else if (has_distrust && !witnessing->has_distrust) {
        (void)cli_query_failure(witnessing->cli, code); /* its hint explains a restore */
    } else if (code != CONCLAVE_OK && !witnessing->lost && !output->quiet) {
        fprintf(output->error, "conclave: %s; trying again\n", why);
    }
    witnessing->lost = code != CONCLAVE_OK;
    witnessing->has_distrust = has_distrust;
}

static int follow(struct witnessing *witnessing)
{
    for (;;) {
        enum conclave_code code = CONCLAVE_OK;
        struct codec_error error = {.text = ""};
        TRY(look(witnessing, &code, &error));
        if (code == CONCLAVE_WRONG_CLUSTER) {
            return cli_query_failure(witnessing->cli, code);
        }
        if (code != CONCLAVE_OK && (witnessing->once || !is_temporary(code))) {
            return cli_error(witnessing->cli, code, NULL, "%s", error.text);
        }
        report_connection(witnessing, code, error.text);
        uint64_t at_ms = monotonic_now_ms();
        if (witnessing->once || witnessing->left == 0 || at_ms >= witnessing->until_ms ||
            ferror(witnessing->cli->output.file)) {
            return 0;
        }
        uint64_t rest_ms = witnessing->until_ms - at_ms;
        (void)poll(NULL, 0,
                   (int)(rest_ms < witnessing->interval_ms ? rest_ms : witnessing->interval_ms));
    }
}

static int parse_duration(struct cli *cli, const char *option, uint64_t least, uint64_t *ms)
{
    const char *text = args_text(&cli->args, option);
    if (text != NULL && (!format_parse_duration(text, ms) || *ms < least || *ms > INT32_MAX)) {
        return cli_usage(cli, "--%s %s: not a duration such as 500ms, 10s or 2m", option, text);
    }
    return 0;
}

static int parse_options(struct witnessing *witnessing)
{
    struct cli *cli = witnessing->cli;
    uint64_t for_ms = UINT64_MAX;
    witnessing->once = args_given(&cli->args, "once");
    witnessing->interval_ms = INTERVAL_MS;
    int status = parse_duration(cli, "interval", INTERVAL_MS_MIN, &witnessing->interval_ms);
    if (status == 0) {
        status = parse_duration(cli, "for", 1, &for_ms);
    }
    if (status == 0) {
        status = cli_number(cli, "count", 1, UINT64_MAX, UINT64_MAX, &witnessing->left);
    }
    witnessing->until_ms = for_ms == UINT64_MAX ? UINT64_MAX : monotonic_now_ms() + for_ms;
    return status;
}

/* Prints the witness's name and public key, with which others can verify its cosignatures. */
static void print_identity(const struct witnessing *witnessing)
{
    const struct output *output = &witnessing->cli->output;
    struct buffer text;
    buffer_init(&text, 1024);
    note_key_write(&text, &witnessing->state.name);
    if (!output->json && !output->quiet && text.status == CONCLAVE_OK) {
        output_print(output, OUTPUT_DIM, "witness   %.*s\n", (int)text.size,
                     (const char *)text.data);
        (void)fflush(output->file);
    }
    buffer_close(&text);
}

static int run_witness(struct cli *cli)
{
    struct witnessing *witnessing = scope_allocate(&cli->scope, 1, sizeof *witnessing);
    if (witnessing == NULL) {
        return cli_no_memory(cli);
    }
    witnessing->cli = cli;
    cli->stale = false; /* disable stale reads, because a node that lags proves nothing */
    TRY(parse_options(witnessing));
    TRY(session_connect(cli));
    tlog_checkpoint_init(&witnessing->now);
    int status = witness_state_open(cli, args_word(&cli->args, 0), &witnessing->state);
    if (status == 0) {
        print_identity(witnessing);
        status = follow(witnessing);
    }
    witness_state_close(&witnessing->state);
    tlog_checkpoint_close(&witnessing->now);
    return status;
}

static const struct args_option witness_options[] = {
    {.name = "once", .help = "Check once, and exit"},
    {.name = "interval",
     .argument = "DURATION",
     .help = "Time between checks (default 10s, at least 100ms)"},
    {.name = "for", .argument = "DURATION", .help = "Stop after this time"},
    {.name = "count", .argument = "N", .help = "Stop after cosigning N checkpoints"},
    {.name = "name",
     .argument = "NAME",
     .help = "The witness's name in its signatures, set at the first start (default: witness- and "
             "8 digits of the key)"},
    {.name = "witness-key",
     .argument = "FILE",
     .help = "The witness's key file, which may have a passphrase (default: DIR/witness.key)"},
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster, 32 hex digits (CONCLAVE_CLUSTER; default: the id "
             "that the nodes report)"},
    ARGS_END};

static const struct command witness_commands[] = {
    {.summary = "Follow a cluster's checkpoints from outside, and cosign consistent ones",
     .usage = "DIR [--once] [--interval DURATION] [--for DURATION] [--count N] [--name NAME]",
     .details = "A witness detects if a cluster shows different logs to different people. It keeps "
                "the last checkpoint in DIR, regularly asks the cluster for the newest one, and "
                "for a proof that the log has only grown. It cosigns each consistent checkpoint "
                "with its own key, made at the first start, and keeps it in DIR/cosigned. If two "
                "checkpoints contradict each other (a fork), it stops, and keeps both as evidence "
                "in DIR/evidence. The witness follows the first cluster that it meets, or the one "
                "in --cluster. Exit status: 0 if all checkpoints were consistent, 1 after a fork, "
                "5 with --once if no node answers or the cluster has no final checkpoint.",
     .manual =
         "The exit status is also 1 if a checkpoint is missing, 2 if the directory is "
         "damaged, and 4 if the cluster has another id. After a restore, name the new id with "
         "--cluster: the witness keeps its key and the old checkpoints, and goes on in DIR/ID.",
     .examples = "conclave witness ./watching --once\n"
                 "conclave witness ./watching --name witness.example.org "
                 "--cluster 59a7b4e3562e6d723599209c00ddf91e\n",
     .options = witness_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_witness},
};

const struct command_group cli_group_witness = {
    "witness", "Watch the cluster's log from outside, and cosign its checkpoints", witness_commands,
    1};
