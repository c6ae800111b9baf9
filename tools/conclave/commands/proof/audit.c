/* conclave audit: checks that a running cluster still has everything that the user's receipts
 * prove.
 *
 * Each receipt is first verified by itself (proof/audit/receipt.h). Then the cluster must prove
 * that the tree signed at that time is the beginning of the tree signed now (consistency), and that
 * the command's leaf is in the current tree (inclusion). A ballot must also still count, unless a
 * newer one has replaced it. A cluster whose log was rewritten cannot prove this, not even with the
 * keys of all nodes. */
#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdarg.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/clock.h"
#include "shell/frame/cli.h"
#include "shell/files/kept_file.h"
#include "common/json/convert.h"
#include "proof/audit/value.h"
#include "shared/receipts/anchor_file.h"
#include "shared/receipts/receipt_print.h"
#include "shared/receipts/receipts.h"
#include "shared/receipts/lost.h"
#include "shared/receipts/present.h"
#include "shared/session/receipts_guard.h"
#include "client/library/identity.h"

#define BEHIND_AGAIN_MS 200
#define BEHIND_MAX_MS   3000u

struct auditing {
    struct cli *cli;
    const char *directory;
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    struct audit_signers signers; /* the signers in genesis */
    const char *root;             /* has the directories of former clusters */
    struct answer losses;         /* of lost_find */
    struct tlog_checkpoint now;   /* the cluster's newest final checkpoint */
    size_t held, contradicted;
    const char *first; /* the message about the first contradiction */
    json_t *list;
    struct scope scope; /* owns the answers and texts about the current receipt */
    struct builder why; /* what is wrong with the current receipt */
    int status;         /* the exit status after all nodes stopped answering; 0: no error */
};

static bool fault(struct auditing *auditing, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Adds to the description of what is wrong with the receipt. Returns false. */
static bool fault(struct auditing *auditing, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    builder_add(&auditing->why, auditing->why.size > 0 ? "; " : "");
    builder_vformat(&auditing->why, format, arguments);
    va_end(arguments);
    return false;
}

/* Sends a query about one receipt, without reporting a failure. */
static struct answer ask(struct auditing *auditing, const char *method, const struct param *params)
{
    return cli_ask(auditing->cli, method, params, .scope = &auditing->scope, .is_quiet = true);
}

/* --- The command at a leaf's place --- */

/* Describes a command: "ballot.cast by bob in the poll lunch". */
static const char *describe_command(struct scope *scope, struct slice command)
{
    struct audit_receipt like = {.leaf = {.kind = LEAF_COMMAND}};
    struct codec_error error = {.text = "out of memory"};
    like.has_command = envelope_decode(&like.envelope, command, &error) == CONCLAVE_OK;
    if (!like.has_command) {
        return "an unreadable command";
    }
    const char *text = receipt_what(scope, &like);
    const char *poll = receipt_poll(scope, &like);
    if (poll != NULL) {
        text = scope_format(scope, "%s in the poll %s", text, poll);
    }
    envelope_close(&like.envelope);
    return text;
}

/* Describes the command at a log index and a position within that entry. */
static const char *describe_place(struct auditing *auditing, uint64_t index, uint32_t position)
{
    struct answer page =
        ask(auditing, "log.read", PARAMS(param_number("from", index), param_number("limit", 1)));
    struct answer item = answer_item(answer_at(page, "items.0.commands"), position);
    struct buffer *command = scope_buffer(page.scope, LIMIT_FRAME_BYTES);
    if (item.json != NULL && command != NULL &&
        convert_base64_parse(answer_text(item, "command"), command)) {
        return describe_command(page.scope, buffer_slice(command));
    }
    return scope_format(page.scope, "nothing at log %" PRIu64 ", position %" PRIu32, index,
                        position);
}

/* Describes a result: "ok at log 17, position 0, at 2026-08-01T12:00:00.123Z". */
static const char *describe_decision(struct scope *scope, const struct leaf *leaf)
{
    return scope_format(scope, "%s at log %" PRIu64 ", position %" PRIu32 ", %s",
                        scope_copy(scope, leaf->code), leaf->index, leaf->position,
                        scope_time_exact(scope, leaf->time_ms));
}

static void describe_difference(struct auditing *auditing, const struct audit_receipt *proven,
                                const struct leaf *there)
{
    const struct leaf *ours = &proven->leaf;
    struct scope *scope = &auditing->scope;
    if (!leaf_is_command(ours) || !leaf_is_command(there)) {
        (void)fault(auditing, "leaf %" PRIu64 " has changed", proven->receipt.number);
        return;
    }
    if (slice_equal(ours->envelope, there->envelope)) {
        const char *was = describe_decision(scope, ours);
        const char *is = describe_decision(scope, there);
        bool alike = strcmp(was, is) == 0;
        (void)fault(auditing, "leaf %" PRIu64 " was decided %s, and the cluster now shows %s%s",
                    proven->receipt.number, was, is, alike ? ", with a different reply" : "");
        return;
    }
    const char *was = proven->has_command ? describe_command(scope, proven->receipt.command)
                                          : "a command whose bytes are not in the receipt";
    const char *is = describe_place(auditing, there->index, there->position);
    bool alike = strcmp(was, is) == 0;
    (void)fault(auditing, "leaf %" PRIu64 " was %s, and the cluster now shows %s%s in its place",
                proven->receipt.number, was, alike ? "another " : "", is);
}

/* Explains why the cluster cannot prove that the leaf is in its tree. */
static void explain_leaf(struct auditing *auditing, const struct audit_receipt *proven)
{
    struct leaf there;
    struct answer page =
        ask(auditing, "record.leaves",
            PARAMS(param_number("from", proven->receipt.number), param_number("limit", 1)));
    const char *hex = answer_text(page, "items.0");
    size_t size = strlen(hex) / 2;
    uint8_t *at = size == 0 || size > LEAF_BYTES_MAX ? NULL : scope_allocate(page.scope, size, 1);
    if (at == NULL || !convert_hex_parse(hex, at, size)) {
        (void)fault(auditing, "the cluster has no leaf %" PRIu64 " any more",
                    proven->receipt.number);
    } else if (slice_equal(slice_of(at, size), proven->receipt.leaf)) {
        (void)fault(auditing,
                    "the cluster shows the same leaf %" PRIu64
                    ", but cannot prove that it is in the signed tree",
                    proven->receipt.number);
    } else if (leaf_decode(&there, slice_of(at, size)) != CONCLAVE_OK) {
        (void)fault(auditing, "the cluster now has invalid bytes as leaf %" PRIu64,
                    proven->receipt.number);
    } else {
        describe_difference(auditing, proven, &there);
        leaf_close(&there);
    }
}

/* --- One receipt --- */

/* Reports that no node answers, which is not the receipt's fault. Returns false. */
static bool give_up(struct auditing *auditing, enum conclave_code code)
{
    auditing->status = cli_query_failure(auditing->cli, code);
    return fault(auditing, "unknown, because no node answered the audit");
}

/* Checks that the cluster has signed at least as many leaves as in the receipt. Waits a moment,
 * because a node may lag. */
static bool check_size(struct auditing *auditing, const struct audit_receipt *proven)
{
    uint64_t size = proven->verdict.checkpoint.size;
    uint64_t until_ms = monotonic_now_ms() + BEHIND_MAX_MS;
    while (auditing->now.verdict.checkpoint.size < size && monotonic_now_ms() < until_ms) {
        struct codec_error error = {.text = "out of memory"};
        (void)poll(NULL, 0, BEHIND_AGAIN_MS);
        enum conclave_code code =
            tlog_newest(auditing->cli, &auditing->signers, &auditing->now, &error);
        if (code != CONCLAVE_OK) {
            return give_up(auditing, code);
        }
    }
    if (auditing->now.verdict.checkpoint.size >= size) {
        return true;
    }
    const char *signers = tlog_signers(&auditing->scope, &proven->verdict);
    return fault(auditing,
                 "nodes %s signed a log of %" PRIu64
                 " leaves, and the cluster now has only %" PRIu64 ": its end was cut off",
                 signers, size, auditing->now.verdict.checkpoint.size);
}

static bool check_consistency(struct auditing *auditing, const struct audit_receipt *proven,
                              bool *consistent, struct tlog_proof *proof)
{
    const struct checkpoint *then = &proven->verdict.checkpoint;
    const struct checkpoint *now = &auditing->now.verdict.checkpoint;
    enum conclave_code code = tlog_prove(auditing->cli, UINT64_MAX, then->size, now->size, proof);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return give_up(auditing, code);
    }
    *consistent =
        code == CONCLAVE_OK &&
        merkle_verify_consistency(then->size, &then->root, now->size, &now->root, &proof->proof);
    return true;
}

static bool check_inclusion(struct auditing *auditing, const struct audit_receipt *proven,
                            bool *included)
{
    const struct checkpoint *now = &auditing->now.verdict.checkpoint;
    struct tlog_proof proof;
    struct merkle_hash hash;
    enum conclave_code code =
        tlog_prove(auditing->cli, proven->receipt.number, 0, now->size, &proof);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return give_up(auditing, code);
    }
    merkle_hash_leaf(proven->receipt.leaf, &hash);
    *included = code == CONCLAVE_OK && merkle_verify_inclusion(&hash, proven->receipt.number,
                                                               now->size, &proof.proof, &now->root);
    return true;
}

static void explain_fork(struct auditing *auditing, const struct audit_receipt *proven,
                         const struct tlog_proof *proof)
{
    const struct checkpoint *then = &proven->verdict.checkpoint;
    struct scope *scope = &auditing->scope;
    (void)fault(
        auditing,
        "nodes %s signed the root %s... of %" PRIu64 " leaves, and the cluster's log of %" PRIu64
        " leaves does not continue from it (its root there is %s...): the log was rewritten, or "
        "the receipt is from another cluster",
        tlog_signers(scope, &proven->verdict), tlog_root(scope, &then->root), then->size,
        auditing->now.verdict.checkpoint.size, tlog_root(scope, &proof->from_root));
}

/* Returns true if the ballot of an answer is that of the leaf, or a later one. */
static bool is_not_before(struct answer ballot, const struct leaf *leaf)
{
    uint64_t index = answer_u64(ballot, "index");
    return index > leaf->index ||
           (index == leaf->index && answer_u64(ballot, "position") >= leaf->position);
}

/* Explains an encrypted ballot that the cluster does not show. Returns true if it is a revision
 * that the trustees have not opened in time. `first` is the member's ballot, which may be missing.
 */
static bool check_hidden(struct auditing *auditing, const char *poll_id, const char *member,
                         struct answer first)
{
    struct answer poll = ask(auditing, "poll.get", PARAMS(param_text("id", poll_id)));
    if (poll.json == NULL && auditing->cli->cluster.code != CONCLAVE_NOT_FOUND) {
        return give_up(auditing, auditing->cli->cluster.code);
    }
    if (first.json != NULL && answer_u64(poll, "hidden.round") > 1 &&
        answer_is(poll, "state", "closed") && answer_count(poll, "hidden.secret_keys") == 1) {
        return true;
    }
    return fault(auditing, "the log has the ballot of %s in the poll %s, but the cluster %s",
                 member, poll_id,
                 answer_u64(poll, "hidden.void") > 0
                     ? "has found it void: `conclave verify --export` checks whether that is right"
                     : "does not count it: its state contradicts its log");
}

/* Checks that the ballot in the receipt still counts, or that a later one has replaced it. */
static bool check_ballot(struct auditing *auditing, const struct audit_receipt *proven)
{
    const char *poll_id = receipt_poll(&auditing->scope, proven);
    if (poll_id == NULL || !slice_is_text(proven->leaf.code, conclave_code_name(CONCLAVE_OK))) {
        return true;
    }
    const char *member = scope_copy(&auditing->scope, proven->envelope.author);
    struct answer ballot = ask(auditing, "ballot.get",
                               PARAMS(param_text("poll", poll_id), param_text("member", member)));
    enum conclave_code code = auditing->cli->cluster.code;
    if (code != CONCLAVE_OK &&
        conclave_code_exit_status(code) != conclave_code_exit_status(CONCLAVE_NOT_FOUND)) {
        return give_up(auditing, code);
    }
    bool there = is_not_before(ballot, &proven->leaf) ||
                 is_not_before(answer_at(ballot, "revision"), &proven->leaf);
    if (!there && value_get(proven->envelope.body, "hidden") != NULL) {
        return check_hidden(auditing, poll_id, member, ballot);
    }
    return there || fault(auditing,
                          "the log has the ballot of %s in the poll %s, but the cluster does not "
                          "count it: its state contradicts its log",
                          member, poll_id);
}

/* Checks one receipt. Returns false with the reason in `why` if the cluster contradicts it. */
static bool check(struct auditing *auditing, const struct audit_receipt *proven)
{
    /* The checkpoint of a former cluster may reach beyond its backup, so only the leaf is checked.
     */
    bool is_former =
        memcmp(proven->signers.nodes.cluster_id, auditing->cluster_id, AUTH_CLUSTER_ID_BYTES) != 0;
    bool consistent = is_former;
    bool included = false;
    struct tlog_proof proof = {.proof = {.count = 0}};
    if ((!is_former && !check_size(auditing, proven)) ||
        !check_inclusion(auditing, proven, &included) ||
        (!is_former && !check_consistency(auditing, proven, &consistent, &proof))) {
        return false;
    }
    if (!included) {
        explain_leaf(auditing, proven);
    }
    if (!consistent) {
        explain_fork(auditing, proven, &proof);
    }
    return included && consistent && check_ballot(auditing, proven);
}

/* --- All receipts --- */

/* Counts and prints the result for one receipt. `good` is a parameter because an empty `why` can
 * also mean that memory ran out. */
static void report(struct auditing *auditing, const char *path, const struct audit_receipt *proven,
                   bool good)
{
    const struct output *output = &auditing->cli->output;
    const char *why = auditing->why.text;
    if (!good && auditing->contradicted++ == 0) {
        auditing->first = scope_copy(&auditing->cli->scope, slice_of_text(why));
    }
    if (output->json) {
        (void)json_array_append_new(auditing->list, json_pack("{s:s, s:b, s:s}", "file", path,
                                                              "consistent", good, "why", why));
        return;
    }
    if (good && output->quiet) {
        return;
    }
    output_print(output, good ? OUTPUT_GOOD : OUTPUT_BAD, "%-12s ",
                 good ? "consistent" : "contradicted");
    output_safe(output, OUTPUT_PLAIN, path);
    output_print(output, OUTPUT_PLAIN, "%s", good ? "  " : "\n    ");
    output_safe(output, good ? OUTPUT_DIM : OUTPUT_PLAIN,
                good ? receipt_what(&auditing->scope, proven) : why);
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Prints what a restore has lost. That counts as a contradiction while it needs attention. */
static void report_loss(struct auditing *auditing, struct answer loss)
{
    const struct output *output = &auditing->cli->output;
    auditing->held++;
    if (answer_has(loss, "matters") && auditing->contradicted++ == 0) {
        auditing->first = answer_text(loss, "text");
    }
    if (output->json) {
        (void)json_array_append_new(auditing->list,
                                    json_pack("{s:s, s:b, s:b, s:s}", "file",
                                              answer_text(loss, "file"), "consistent", false,
                                              "lost", true, "why", answer_text(loss, "text")));
    } else if (answer_has(loss, "matters") || !output->quiet) {
        output_print(output, OUTPUT_BAD, "%-12s ", "lost");
        output_print(output, OUTPUT_PLAIN, "%s\n", answer_format(loss, "{file}\n    {text}"));
    }
}

static bool audit_one(const char *name, void *context)
{
    struct auditing *auditing = context;
    struct buffer text;
    struct audit_receipt proven;
    struct codec_error error = {.text = ""};
    auditing->why = builder_begin(&auditing->scope);
    const char *path = scope_format(&auditing->scope, "%s/%s", auditing->directory, name);
    if (strlen(path) >= CLI_PATH_BYTES) {
        auditing->status = cli_usage(auditing->cli, "the path of %s is too long", name);
        return false;
    }
    answer_foreach (loss, auditing->losses, "") {
        if (answer_is(loss, "file", scope_safe(&auditing->scope, path))) {
            return true;
        }
    }
    auditing->held++;
    buffer_init(&text, RECEIPT_BYTES_MAX);
    enum conclave_code code = kept_file_read(path, &text);
    if (code != CONCLAVE_OK && code != CONCLAVE_TOO_LARGE) {
        auditing->status = cli_error(auditing->cli, CONCLAVE_IO, "", "%s cannot be read: %s", path,
                                     strerror(errno));
        buffer_close(&text);
        return false;
    }
    if (code == CONCLAVE_TOO_LARGE) {
        codec_error_set(&error, "%s", kept_file_why(&auditing->scope, code, &text));
        code = CONCLAVE_NOT_PROVEN;
    } else {
        code = present_open(auditing->cli, &proven, buffer_slice(&text), &error);
    }
    if (code == CONCLAVE_OK) {
        bool good = check(auditing, &proven);
        if (auditing->status == 0 && auditing->scope.failed) {
            auditing->status = cli_no_memory(auditing->cli);
        }
        if (auditing->status == 0) {
            report(auditing, path, &proven, good);
        }
        audit_receipt_close(&proven);
    } else {
        (void)fault(auditing, "%s",
                    code == CONCLAVE_NOT_PROVEN ? error.text : conclave_code_text(code));
        report(auditing, path, NULL, false);
    }
    buffer_close(&text);
    scope_clear(&auditing->scope);
    return auditing->status == 0;
}

/* Chooses the directory of the receipts: the given one, or its subdirectory for this cluster. */
static int choose_directory(struct auditing *auditing)
{
    struct cli *cli = auditing->cli;
    const char *given = args_text(&cli->args, "receipts");
    struct stat information;
    auditing->root = given;
    if (given == NULL) {
        const char *why;
        auditing->root = receipts_root(&cli->scope, &why);
        auditing->directory = receipts_directory(&cli->scope, auditing->cluster_id, &why);
        return auditing->directory != NULL ? 0
                                           : cli_usage(cli, "this machine keeps no receipts: name "
                                                            "their directory with --receipts DIR");
    }
    const char *path =
        scope_format(&cli->scope, "%s/%s", given,
                     scope_hex(&cli->scope, slice_of(auditing->cluster_id, AUTH_CLUSTER_ID_BYTES)));
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    if (strlen(path) >= CLI_PATH_BYTES) {
        return cli_usage(cli, "--receipts: the path is too long");
    }
    auditing->directory = stat(path, &information) == 0 && S_ISDIR(information.st_mode) ? path
                                                                                        : given;
    return 0;
}

static int conclude(struct auditing *auditing)
{
    const struct output *output = &auditing->cli->output;
    const struct checkpoint *now = &auditing->now.verdict.checkpoint;
    const char *signers = tlog_signers(&auditing->cli->scope, &auditing->now.verdict);
    if (output->json) {
        const char *cluster =
            scope_hex(&auditing->cli->scope, slice_of(auditing->cluster_id, AUTH_CLUSTER_ID_BYTES));
        const char *whole =
            scope_hex(&auditing->cli->scope, slice_of(now->root.bytes, MERKLE_HASH_BYTES));
        output_json(output, "audit",
                    json_pack("{s:s, s:o, s:s, s:o, s:o, s:O}", "cluster", cluster, "size",
                              json_sprintf("%" PRIu64, now->size), "root", whole, "receipts",
                              json_sprintf("%zu", auditing->held), "contradicted",
                              json_sprintf("%zu", auditing->contradicted), "items",
                              auditing->list));
    }
    if (auditing->contradicted > 0) {
        return cli_error(auditing->cli, CONCLAVE_NOT_PROVEN,
                         "keep the receipts, because they prove the change to everybody. Ask "
                         "others to audit their receipts",
                         "the cluster contradicts %zu of %zu receipts; the first: %s",
                         auditing->contradicted, auditing->held, auditing->first);
    }
    if (!output->json && !output->quiet) {
        output_print(output, OUTPUT_PLAIN,
                     "%zu receipt%s, all%s in the log of %" PRIu64
                     " leaves with the root %s..., signed by nodes %s\n",
                     auditing->held, auditing->held == 1 ? "" : "s",
                     answer_count(auditing->losses, "") > 0 ? " but the lost ones" : "", now->size,
                     tlog_root(&auditing->cli->scope, &now->root), signers);
    }
    return 0;
}

/* Audits the receipts that the user has kept under the former ids of a restored cluster. */
static int audit_former(struct auditing *auditing)
{
    struct cli *cli = auditing->cli;
    const struct client_identity *cluster = client_identity(cli->client);
    const char *own = auditing->directory;
    enum conclave_code code = lost_find(cli, auditing->root, auditing->losses);
    if (code != CONCLAVE_OK) {
        return cli_query_failure(cli, code);
    }
    answer_foreach (loss, auditing->losses, "") {
        report_loss(auditing, loss);
    }
    for (uint32_t i = 0; i < cluster->former_count && auditing->status == 0; i++) {
        const char *id =
            scope_hex(&cli->scope, slice_of(cluster->former[i], AUTH_CLUSTER_ID_BYTES));
        auditing->directory = scope_join(&cli->scope, "/", auditing->root, id);
        code = kept_directory_each(auditing->directory, RECEIPTS_SUFFIX, audit_one, auditing);
        if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
            return cli_error(cli, code, "", "%s cannot be read", auditing->directory);
        }
    }
    auditing->directory = own;
    return auditing->status;
}

static int run(struct auditing *auditing)
{
    struct codec_error error = {.text = "out of memory"};
    TRY(tlog_cluster(auditing->cli, auditing->cluster_id));
    TRY(choose_directory(auditing));
    TRY(tlog_nodes(auditing->cli, auditing->cluster_id, &auditing->signers, NULL));
    enum conclave_code code =
        tlog_newest(auditing->cli, &auditing->signers, &auditing->now, &error);
    const struct known anchor =
        anchor_file_kept(auditing->cli, auditing->cluster_id, known_read_remembered, NULL);
    if (code == CONCLAVE_OK && anchor.size > 0) {
        code = tlog_checkpoint_admit(&auditing->now, anchor.signers, &error);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(auditing->cli, code, NULL, "%s", error.text);
    }
    TRY(audit_former(auditing));
    code = kept_directory_each(auditing->directory, RECEIPTS_SUFFIX, audit_one, auditing);
    if (auditing->status != 0) {
        return auditing->status;
    }
    if ((code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) || auditing->held == 0) {
        return cli_error(
            auditing->cli, code == CONCLAVE_OK ? CONCLAVE_NOT_FOUND : code,
            "`conclave vote` keeps a receipt of each ballot, and `conclave receipt` gets others",
            "there are no receipts in %s", auditing->directory);
    }
    return conclude(auditing);
}

static int run_audit(struct cli *cli)
{
    struct auditing *auditing = scope_allocate(&cli->scope, 1, sizeof *auditing);
    if (auditing == NULL) {
        return cli_no_memory(cli);
    }
    auditing->cli = cli;
    auditing->scope.parent = &cli->scope;
    auditing->list = scope_json(&cli->scope, json_array());
    tlog_checkpoint_init(&auditing->now);
    auditing->losses = answer_own(&cli->scope, json_array());
    int status = run(auditing);
    scope_clear(&auditing->scope);
    tlog_checkpoint_close(&auditing->now);
    return status;
}

static const struct args_option audit_options[] = {
    {.name = "receipts",
     .argument = "DIR",
     .help = "The directory with the receipts (*.tlog-proof), or with a subdirectory for each "
             "cluster (default: CONCLAVE_RECEIPTS)"},
    {.name = "cluster",
     .argument = "ID",
     .help = "The id of the expected cluster, 32 hex digits (CONCLAVE_CLUSTER; default: the id "
             "that the nodes report)"},
    ARGS_END};

static const struct command audit_commands[] = {
    {.summary = "Check that the running cluster still has everything that your receipts prove",
     .usage = "[--receipts DIR] [--cluster ID]",
     .details = "For each receipt, the cluster must prove that its current transparency log "
                "continues the log that was signed then, and that the command is still at its "
                "place. If anything was changed, removed or moved since, no such proof exists. The "
                "command then reports the receipt, the difference and the nodes that signed. Exit "
                "status: 0 if all receipts are consistent with the log, 1 if one is not, 2 for "
                "wrong usage, 3 if there are no receipts, 5 if no node answers.",
     .manual = "A ballot must still count, unless a later one has replaced it. The exit status is "
               "4 if the cluster has another id. After a restore, the receipts under former ids "
               "are checked too. A lost ballot gives the status 1 until it is cast again or its "
               "poll is over; another loss for 30 days.",
     .examples = "conclave audit\n"
                 "conclave audit --receipts ./receipts --endpoint 127.0.0.1:7201 "
                 "--cluster 59a7b4e3562e6d723599209c00ddf91e\n",
     .options = audit_options,
     .run = run_audit},
};

const struct command_group cli_group_audit = {
    "audit", "Check the cluster's log against your receipts", audit_commands, 1};
