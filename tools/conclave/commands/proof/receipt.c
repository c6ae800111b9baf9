/* conclave receipt: gets receipts, also those that were pending. */
#include <errno.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/plural.h"
#include "common/codec/envelope.h"
#include "shell/frame/cli.h"
#include "shell/files/kept_file.h"
#include "shared/session/member_id.h"
#include "shared/receipts/receipt_file.h"
#include "shared/receipts/receipt_print.h"
#include "shared/receipts/receipts.h"

/* --- Choosing the command --- */

/* Reads POLL [MEMBER]. The default member is the user. */
static int parse_ballot(struct cli *cli, struct body *params)
{
    const char *member = args_word(&cli->args, 1);
    body_text(params, "poll", args_word(&cli->args, 0));
    if (member != NULL) {
        int status = member_id_resolve(cli, &member);
        body_text(params, "member", member);
        return status;
    }
    struct key_file file = {.locked = false};
    int status = key_read(cli, cli->key_path, &file); /* a locked file shows its member, too */
    if (status == 0) {
        body_text(params, "member", file.member_id);
    }
    key_file_wipe(&file);
    return status;
}

static int parse_place(struct cli *cli, struct body *params)
{
    uint64_t index;
    uint64_t position;
    TRY(cli_number(cli, "index", 1, UINT64_MAX, 0, &index));
    TRY(cli_number(cli, "position", 0, UINT32_MAX, 0, &position));
    body_u64(params, "index", index);
    body_u64(params, "position", position);
    return 0;
}

static int parse_command(struct cli *cli, struct body *params)
{
    bool by_ballot = cli->args.word_count > 0;
    bool by_place = args_given(&cli->args, "index");
    const char *request = args_text(&cli->args, "request");
    if (by_ballot + by_place + (request != NULL) != 1) {
        return cli_usage(cli,
                         "name the receipt: POLL [MEMBER], --index N, or --request AUTHOR:NONCE");
    }
    if (args_given(&cli->args, "position") && !by_place) {
        return cli_usage(cli, "--position needs --index");
    }
    if (by_ballot) {
        return parse_ballot(cli, params);
    }
    return by_place ? parse_place(cli, params) : session_parse_request(cli, request, params);
}

/* --- One receipt --- */

/* Chooses the receipt's file: the one in --out, or its name in the user's directory of receipts. */
static int choose_path(struct cli *cli, const struct audit_receipt *proven, const char **path)
{
    *path = args_text(&cli->args, "out");
    if (*path == NULL) {
        const char *why;
        const char *directory =
            receipts_directory(&cli->scope, proven->signers.nodes.cluster_id, &why);
        if (directory == NULL) {
            return cli_usage(cli, "this machine keeps no receipts%s%s: name a file with --out FILE",
                             why[0] == '\0' ? "" : ": ", why);
        }
        if (kept_directory_make(directory) != CONCLAVE_OK) {
            return cli_error(cli, CONCLAVE_IO, "", "%s cannot be created: %s", directory,
                             strerror(errno));
        }
        *path = scope_format(&cli->scope, "%s/%s", directory, receipts_name(&cli->scope, proven));
    }
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    return strlen(*path) >= CLI_PATH_BYTES ? cli_usage(cli, "the path is too long") : 0;
}

/* Prints the receipt in the file, which may be an older one for the same command. */
static int print_file(struct cli *cli, const char *path, bool pinned)
{
    struct audit_receipt proven;
    struct buffer text;
    struct codec_error error = {.text = "out of memory"};
    buffer_init(&text, RECEIPT_BYTES_MAX);
    int status = input_file_read_text(cli, path, RECEIPT_BYTES_MAX, &text);
    if (status == 0) {
        enum conclave_code code =
            audit_receipt_open_with(&proven, buffer_slice(&text), NULL, cli->chair_key, &error);
        status = code == CONCLAVE_OK ? 0 : cli_error(cli, code, "", "%s: %s", path, error.text);
    }
    if (status == 0) {
        const struct receipt_shown shown = {.path = path, .pinned = pinned};
        receipt_print(cli, &proven, &shown);
        audit_receipt_close(&proven);
    }
    buffer_close(&text);
    return status;
}

static int write_receipt(struct cli *cli, const struct audit_receipt *proven,
                         const struct buffer *text, bool pinned)
{
    const struct receipt_file file = {&cli->scope, proven, buffer_slice(text), cli->chair_key};
    struct receipts_result result = RECEIPTS_NO_RESULT;
    TRY(choose_path(cli, proven, &result.path));
    if (args_given(&cli->args, "out")) {
        receipt_file_put(&file, &result);
    } else {
        receipt_file_keep(&file, &result);
    }
    if (result.state != RECEIPTS_KEPT) {
        return cli_error(cli, result.state == RECEIPTS_FORK ? CONCLAVE_FORK : CONCLAVE_IO, NULL,
                         "%s", result.why);
    }
    if (cli->output.quiet && !cli->output.json) {
        return 0;
    }
    if (result.why[0] != '\0' && !cli->output.json) {
        fprintf(cli->output.error, "conclave: %s\n", result.why);
    }
    return print_file(cli, result.path, pinned);
}

static int deliver(struct cli *cli, const struct buffer *text,
                   const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES], bool pinned)
{
    struct audit_receipt proven;
    struct codec_error error = {.text = "out of memory"};
    const char *out = args_text(&cli->args, "out");
    enum conclave_code code =
        audit_receipt_open_with(&proven, buffer_slice(text), cluster_id, cli->chair_key, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, "", "%s", error.text);
    }
    int status = 0;
    if (out != NULL && strcmp(out, "-") == 0) {
        (void)fwrite(text->data, 1, text->size,
                     cli->output.file); /* the framework reports write errors */
    } else {
        status = write_receipt(cli, &proven, text, pinned);
    }
    audit_receipt_close(&proven);
    return status;
}

static int get_one(struct cli *cli, const struct body *params)
{
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    uint8_t named_id[AUTH_CLUSTER_ID_BYTES];
    bool named;
    struct buffer text;
    struct codec_error error = {.text = ""};
    TRY(tlog_named_cluster(cli, named_id, &named));
    TRY(tlog_cluster(cli, cluster_id));
    buffer_init(&text, RECEIPT_BYTES_MAX);
    enum conclave_code code =
        receipts_ask(cli, params, cluster_id, monotonic_now_ms() + cli->timeout_ms, &text, &error);
    int status;
    if (code == CONCLAVE_OK) {
        status = deliver(cli, &text, cluster_id, named);
    } else if (code == CONCLAVE_NOT_PROVEN) {
        status = cli_error(cli, code,
                           "keep the receipts that you have, and ask the cluster's operators",
                           "the cluster's receipt does not prove the command: %s", error.text);
    } else {
        status = cli_query_failure(cli, code);
    }
    buffer_close(&text);
    return status;
}

/* --- Pending receipts --- */

struct pending_counts {
    size_t kept, pending, refused, gone, forks;
    json_t *list;
};

static void report_pending(struct cli *cli, const struct receipts_result *result, void *context)
{
    static const char *const states[] = {"none",    "kept",          "pending",
                                         "refused", "never decided", "fork"};
    struct pending_counts *tally = context;
    const struct output *output = &cli->output;
    tally->kept += result->state == RECEIPTS_KEPT;
    tally->pending += result->state == RECEIPTS_PENDING;
    tally->refused += result->state == RECEIPTS_REFUSED;
    tally->gone += result->state == RECEIPTS_NEVER_CAME;
    tally->forks += result->state == RECEIPTS_FORK;
    if (output->json) {
        (void)json_array_append_new(tally->list,
                                    json_pack("{s:s, s:s, s:s}", "state", states[result->state],
                                              "file", result->path, "why", result->why));
        return;
    }
    if (output->quiet && result->state == RECEIPTS_KEPT) {
        return;
    }
    bool bad = result->state == RECEIPTS_REFUSED || result->state == RECEIPTS_FORK;
    output_print(output,
                 result->state == RECEIPTS_KEPT ? OUTPUT_GOOD
                 : bad                          ? OUTPUT_BAD
                                                : OUTPUT_NOTICE,
                 "%-9s ", states[result->state]);
    output_safe(output, OUTPUT_PLAIN, result->path);
    if (result->why[0] != '\0') {
        output_print(output, OUTPUT_PLAIN, ": ");
        output_safe(output, OUTPUT_PLAIN, result->why);
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

static int get_pending(struct cli *cli)
{
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    struct pending_counts tally = {.kept = 0};
    TRY(tlog_cluster(cli, cluster_id));
    tally.list = scope_json(&cli->scope, json_array());
    size_t count = receipts_catch_up(cli, cluster_id, cli->timeout_ms, report_pending, &tally);
    if (cli->output.json) {
        output_json(&cli->output, "pending", json_pack("{s:O}", "items", tally.list));
    } else if (count == 0 && !cli->output.quiet) {
        output_print(&cli->output, OUTPUT_PLAIN, "no receipt is pending\n");
    }
    if (tally.forks > 0) {
        return cli_error(cli, CONCLAVE_FORK, NULL, "the cluster contradicts " PLURAL_FORMAT,
                         PLURAL(tally.forks, "earlier receipt", "earlier receipts"));
    }
    if (tally.refused > 0) {
        return cli_error(cli, CONCLAVE_NOT_PROVEN,
                         "keep the pending files as evidence: they have the signed ballots",
                         "the log has other commands in the place of " PLURAL_FORMAT,
                         PLURAL(tally.refused, "signed ballot", "signed ballots"));
    }
    return tally.pending > 0 ? conclave_code_exit_status(CONCLAVE_NOT_FINAL) : 0;
}

static int run_receipt(struct cli *cli)
{
    if (args_given(&cli->args, "pending")) {
        if (cli->args.word_count > 0 || args_given(&cli->args, "index") ||
            args_given(&cli->args, "request") || args_given(&cli->args, "out")) {
            return cli_usage(cli,
                             "--pending gets all pending receipts, and takes no other arguments");
        }
        return get_pending(cli);
    }
    struct body params;
    body_init(&params);
    int status = parse_command(cli, &params);
    if (status == 0) {
        status = get_one(cli, &params);
    }
    body_close(&params);
    return status;
}

static const struct args_option receipt_options[] = {
    {.name = "index", .argument = "N", .help = "The command's log entry"},
    {.name = "position",
     .argument = "N",
     .help = "The command's position in the entry, from 0 (default 0)"},
    {.name = "request", .argument = "AUTHOR:NONCE", .help = "The command's request id"},
    {.name = "pending", .help = "Get the receipts that were not ready when the ballots were cast"},
    {.name = "out",
     .argument = "FILE",
     .help = "The file for the receipt, or - for standard output (default: your directory of "
             "receipts)"},
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster, 32 hex digits (CONCLAVE_CLUSTER; default: the id "
             "that the nodes report)"},
    ARGS_END};

static const struct command receipt_commands[] = {
    {.summary = "Get a receipt, which proves that a ballot or another command is in the log",
     .usage = "POLL [MEMBER] | --index N [--position N] | --request AUTHOR:NONCE | --pending",
     .details =
         "A receipt is a small text file with the command, its result and time, the proof that it "
         "is in the transparency log, and a checkpoint signed by a majority of the nodes. With it "
         "you can prove the result without a server (`conclave verify`), and check later that the "
         "log was not rewritten (`conclave audit`). Without MEMBER, the command gets the receipt "
         "of your own ballot. It verifies each receipt before writing the file, and never "
         "overwrites one.\n\n"
         "`conclave vote` keeps a receipt of each ballot in CONCLAVE_RECEIPTS, or in "
         "~/.local/share/conclave/receipts, with a directory for each cluster. A receipt that is "
         "not ready at once is pending. The next command gets it, or `conclave receipt --pending`. "
         "Exit status with --pending: 0 if none is pending any more, 1 if the log has another "
         "command than the signed one, 5 if a receipt is not ready yet.",
     .manual = "`vote` waits at most 1.5 seconds for a receipt. Without --pending, the exit "
               "status is 1 if the answer proves nothing or contradicts a stored receipt, and 4 "
               "if the cluster has another id.",
     .examples = "conclave receipt lunch\n"
                 "conclave receipt lunch bob --out bob.tlog-proof\n"
                 "conclave receipt --index 17 --position 2 --out - | less\n"
                 "conclave receipt --pending\n",
     .options = receipt_options,
     .words_max = 2,
     .run = run_receipt},
};

const struct command_group cli_group_receipt = {
    "receipt", "Get a receipt: the proof that your ballot is in the log", receipt_commands, 1};
