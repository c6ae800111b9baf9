/* Reads an export line by line and passes its contents to the auditor (src/proof/audit), which
 * finds the first fault.
 *
 * The happy path is: head line -> checkpoint line (optional) -> entry lines in order -> decision
 * lines -> end line. A backup also has a proof line (optional) before the end line, and a checksum
 * line after it. The failure modes are: an invalid line (reported with file and line), a missing
 * end line (the file was cut off), and a fault that the auditor finds (reported with the log
 * index).
 *
 * After a fault the file is read again, without the auditor's second opinion. If it passes then,
 * the fault is only a dispute between the auditor and the state machine.
 *
 * This thread reads and replays the log. Signatures are checked on all processors, a little later
 * (verify_signatures.h). */
#include "commands/proof/verify_export.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "proof/audit/receipt.h"
#include "proof/audit/replay.h"
#include "common/auth/fast_verify.h"
#include "common/auth/signature_probes.h"
#include "common/base/memory.h"
#include "common/base/portable.h"
#include "shell/files/kept_file.h"
#include "shell/frame/warnings.h"
#include "commands/proof/readable.h"
#include "shell/terminal/text.h"
#include "common/json/convert.h"
#include "commands/proof/verify_lines.h"

/* --- Errors --- */

#define HINT "compare the file with another node's export, and with receipts of voters"

/* Ends this pass over the file with a fault at the entry `index`, or at no entry if that is 0. */
__attribute__((format(printf, 4, 5))) static int refuse(struct verify *verify,
                                                        enum conclave_code code, uint64_t index,
                                                        const char *format, ...)
{
    struct audit_summary summary;
    audit_totals(verify->audit, &summary);
    verify->fault->code = code;
    verify->fault->index = index > 0 ? index : summary.last_index;
    va_list arguments;
    va_start(arguments, format);
    verify->fault->text = scope_vformat(&verify->cli->scope, format, arguments);
    va_end(arguments);
    return conclave_code_exit_status(code);
}

static int report_audit_fault(struct verify *verify)
{
    const struct audit_fault *fault = audit_fault(verify->audit);
    const char *where = "";
    verify->fault->invariant = fault->invariant;
    verify->fault->needs_upgrade = fault->needs_upgrade;
    if (fault->index > 0 && fault->has_position) {
        where = scope_format(&verify->cli->scope, "log %" PRIu64 ", command %" PRIu32 ": ",
                             fault->index, fault->position);
    } else if (fault->index > 0) {
        where = scope_format(&verify->cli->scope, "log %" PRIu64 ": ", fault->index);
    }
    return refuse(verify, CONCLAVE_NOT_PROVEN, fault->index, "%s%s", where, fault->text);
}

int verify_settle(struct verify *verify)
{
    const struct audit_signature *wrong = verify_signatures_finish(verify->signatures);
    progress_end(&verify->progress);
    if (wrong != NULL) {
        (void)audit_signature_fault(verify->audit, wrong);
        return report_audit_fault(verify);
    }
    if (verify->cache.store != NULL && kv_scratch_failure(verify->cache.store) != CONCLAVE_OK) {
        warnings_now(verify->cli, "the cache in %s cannot be used: %s", verify->wish->cache,
                     conclave_code_text(kv_scratch_failure(verify->cache.store)));
        return VERIFY_AGAIN;
    }
    return verify_scratch_failure(&verify->scratch) == CONCLAVE_OK
               ? 0
               : verify_scratch_error(&verify->scratch, verify->cli);
}

int verify_out_of_memory(struct verify *verify)
{
    TRY(verify_settle(verify));
    return cli_no_memory(verify->cli);
}

int verify_bad_line(struct verify *verify, const char *what)
{
    TRY(verify_settle(verify));
    verify->fault->of_form = true;
    return refuse(verify, CONCLAVE_NOT_PROVEN, 0, "%s:%" PRIu64 ": %s", verify->path, verify->line,
                  what);
}

int verify_conclude(struct verify *verify, enum conclave_code code)
{
    if (code != CONCLAVE_OK) {
        TRY(verify_settle(verify));
    }
    if (code == CONCLAVE_OK) {
        return 0;
    }
    return code == CONCLAVE_NOT_PROVEN ? report_audit_fault(verify)
                                       : refuse(verify, code, 0, "%s:%" PRIu64 ": %s", verify->path,
                                                verify->line, conclave_code_text(code));
}

int verify_compare(struct verify *verify, uint64_t index, const json_t *shown, json_t *derived)
{
    struct readable_difference difference = {.where = ""};
    if (derived == NULL || shown == NULL) {
        json_decref(derived);
        return verify_out_of_memory(verify);
    }
    bool differs = readable_differs(shown, derived, &difference);
    json_decref(derived);
    if (!differs) {
        return 0;
    }
    TRY(verify_settle(verify));
    const char *where;
    if (index > 0) {
        where = scope_format(&verify->cli->scope, "log %" PRIu64, index);
    } else {
        where = scope_format(&verify->cli->scope, "the line %s", convert_text(shown, "schema"));
    }
    return refuse(verify, CONCLAVE_NOT_PROVEN, index,
                  "%s: \"%s\" shows %s, but the signed bytes give %s", where, difference.where,
                  difference.shown, difference.derived);
}

void verify_doubt(struct verify *verify, const char *format, ...)
{
    char text[AUDIT_FAULT_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    if (verify->doubt_count++ < VERIFY_DOUBTS_MAX) {
        char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
        (void)json_array_append_new(verify->doubts, json_string(safe == NULL ? "" : safe));
        memory_free(safe);
    }
}

/* --- Lines --- */

/* Parses a line. NUL characters are allowed only in the texts of commands, including refused ones,
 * and of the decisions that follow from them. Those lines are compared as a whole. */
static json_t *parse_line(const char *text, size_t size, json_error_t *error)
{
    json_t *json = json_loadb(text, size, JSON_REJECT_DUPLICATES, error);
    if (json != NULL || json_error_code(error) != json_error_null_character) {
        return json;
    }
    json_error_t first = *error;
    json = json_loadb(text, size, JSON_REJECT_DUPLICATES | JSON_ALLOW_NUL, error);
    const char *schema = convert_text(json, "schema");
    if (json != NULL && strcmp(schema, "conclave.entry.v1") != 0 &&
        strcmp(schema, "conclave.decision.v1") != 0) {
        json_decref(json);
        *error = first;
        return NULL;
    }
    return json;
}

static int read_line(struct verify *verify, const char *text, size_t size)
{
    json_error_t error;
    verify->line++;
    verify->bytes += size;
    if (verify->expected == EXPECT_CHECKSUM) {
        return verify_checksum(verify, text, size);
    }
    if (verify->backup || verify->expected == EXPECT_HEAD) { /* an export has no checksum */
        backup_hash_add(&verify->hash, text, size);
    }
    if ((verify->expected == EXPECT_CHECKPOINT || verify->expected == EXPECT_ENTRY) &&
        entry_line_recognise(&verify->usual, slice_of(text, size))) {
        verify->expected = EXPECT_ENTRY;
        return verify_usual_entry(verify, slice_of(text, size));
    }
    char problem[BOUNDS_PROBLEM_BYTES];
    if (!backup_line_check(slice_of(text, size), problem)) {
        return verify_bad_line(verify, problem);
    }
    json_t *json = parse_line(text, size, &error);
    int status = json == NULL ? verify_bad_line(verify, error.text) : verify_line(verify, json);
    json_decref(json);
    return status;
}

/* Handles the end of the input. `code` is the reason for it. */
static int end_lines(struct verify *verify, enum conclave_code code)
{
    const char *cause = code == CONCLAVE_IO ? backup_source_failure(&verify->input.source) : "";
    TRY(verify_settle(verify));
    switch (code) {
    case CONCLAVE_IO:
        return cli_error(verify->cli, verify->input.source.failure, "", "%s cannot be read: %s",
                         verify->path, cause);
    case CONCLAVE_NO_MEMORY:
        return verify_out_of_memory(verify);
    case CONCLAVE_TOO_LARGE:
        verify->line++;
        return verify_bad_line(verify, BACKUP_LINE_TOO_LONG);
    default:
        return verify->expected == EXPECT_NOTHING
                   ? 0
                   : verify_bad_line(verify, "the file has no end line: it was cut off");
    }
}

static int read_lines(struct verify *verify)
{
    struct slice line;
    enum conclave_code code = CONCLAVE_OK;
    verify->progress = (struct progress){
        .output = &verify->cli->output,
        .clock = &clock_system,
        .action = verify->dispute == NULL ? "verifying" : "verifying without the second opinion",
        .items = "commands",
        .total = verify->input.source.size_bytes};
    progress_begin(&verify->progress);
    while (!verify_signatures_failed(verify->signatures) &&
           (code = verify_input_next(&verify->input, &line)) == CONCLAVE_OK) {
        TRY(read_line(verify, (const char *)line.data, line.size));
        progress_show(&verify->progress, verify->bytes, verify->command_count);
    }
    return end_lines(verify, code);
}

/* --- Receipts --- */

/* Opens a receipt of this cluster, or of a former cluster from whose backup this one was restored.
 * Its leaf and its root must be in the log in either case. The error for an invalid receipt refers
 * to this cluster. */
static enum conclave_code open_receipt(const struct cli *cli, struct audit_receipt *proven,
                                       struct slice text, const uint8_t *cluster_id,
                                       struct codec_error *error)
{
    struct codec_error other;
    enum conclave_code code =
        audit_receipt_open_with(proven, text, cluster_id, cli->chair_key, error);
    if (code != CONCLAVE_NOT_PROVEN || cluster_id == NULL) {
        return code;
    }
    enum conclave_code again = audit_receipt_open_with(proven, text, NULL, cli->chair_key, &other);
    return again == CONCLAVE_NOT_PROVEN ? code : again;
}

/* Adds the receipt's leaf and signed root to what the auditor expects in the log. */
static int expect_receipt(struct verify *verify, const char *name, struct slice text)
{
    struct audit_receipt proven;
    struct codec_error error = {.text = ""};
    enum conclave_code code =
        open_receipt(verify->cli, &proven, text, verify->wish->cluster_id, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(verify->cli, code, "", "%s: %s", name, error.text);
    }
    struct audit_expected leaf = {.is_leaf = true, .at = proven.receipt.number};
    struct audit_expected root = {.at = proven.verdict.checkpoint.size,
                                  .hash = proven.verdict.checkpoint.root};
    merkle_hash_leaf(proven.receipt.leaf, &leaf.hash);
    snprintf(leaf.name, sizeof leaf.name, "%s", name);
    snprintf(root.name, sizeof root.name, "%s", name);
    audit_receipt_close(&proven);
    TRY(verify_conclude(verify, audit_expect_proven(verify->audit, &leaf)));
    return verify_conclude(verify, audit_expect_proven(verify->audit, &root));
}

static int expect_receipt_file(struct verify *verify, const char *path)
{
    struct cli *cli = verify->cli;
    struct buffer text;
    buffer_init(&text, RECEIPT_BYTES_MAX);
    enum conclave_code code = kept_file_read(path, &text);
    int status = code == CONCLAVE_OK ? expect_receipt(verify, path, buffer_slice(&text))
                                     : cli_error(cli, code, "", "%s cannot be read: %s", path,
                                                 kept_file_why(&cli->scope, code, &text));
    buffer_close(&text);
    return status;
}

/* --- The file --- */

/* Verifies the open file. */
static int run_audit(struct verify *verify)
{
    struct cli *cli = verify->cli;
    const struct verify_wish *wish = verify->wish;
    if (verify->use != VERIFY_CACHE_NONE && !verify_cache_open(verify)) {
        return VERIFY_AGAIN;
    }
    bool continues = verify->use == VERIFY_CACHE_CONTINUE;
    struct kv *cached = verify->cache.store;
    const struct audit_options options = {.cluster_id = wish->cluster_id,
                                          .store = cached != NULL ? cached : verify->scratch.store,
                                          .heap = verify->scratch.heap,
                                          .proof_only = verify->dispute != NULL || continues,
                                          .threads = portable_processors()};
    if (audit_open_with(&options, &verify->audit) != CONCLAVE_OK) {
        return verify_out_of_memory(verify);
    }
    if (continues) {
        audit_resume(verify->audit, &verify->kept.progress);
    }
    for (size_t i = wish->first_receipt; i < cli->args.word_count; i++) {
        TRY(expect_receipt_file(verify, args_word(&cli->args, i)));
    }
    if (wish->anchor.data != nullptr) {
        TRY(expect_receipt(verify, wish->anchor_name, wish->anchor));
    }
    audit_set_checker(verify->audit, verify_signatures_checker(verify->signatures));
    int status = read_lines(verify);
    audit_set_checker(verify->audit, (struct audit_checker){.defer = NULL});
    bool lacks_checkpoint = status == 0 && verify->checkpoint == NULL &&
                            verify->input.source.parts > verify->kept.parts;
    TRY(continues && (verify->fault->code != CONCLAVE_OK || lacks_checkpoint) ? VERIFY_AGAIN
                                                                              : status);
    if (wish->summary != NULL) {
        audit_summary(verify->audit, wish->summary);
    }
    if (wish->taken_ms != NULL) {
        *wish->taken_ms = convert_u64(verify->head, "taken");
    }
    if (wish->access != NULL) {
        TRY(backup_access_read(cli, verify->audit, wish->path, wish->access));
    }
    if (cached != NULL) {
        verify_cache_save(verify);
    }
    return wish->proven != NULL ? wish->proven(cli, verify->audit, verify->dispute, wish->context)
                                : verify_print(verify);
}

static int open_and_run(struct verify *verify)
{
    enum conclave_code code = verify_input_open(&verify->input, verify->path);
    if (code != CONCLAVE_OK) {
        return cli_error(verify->cli, code, "", "%s cannot be read: %s", verify->path,
                         verify->input.source.error.text);
    }
    verify->signatures = verify_signatures_open(portable_processors());
    if (verify->signatures == NULL) {
        return cli_no_memory(verify->cli);
    }
    verify_scratch_open(&verify->scratch, verify->cli);
    int status = run_audit(verify);
    audit_close(verify->audit);
    replay_cache_close(&verify->cache);
    verify_scratch_close(&verify->scratch);
    verify_signatures_close(verify->signatures);
    return status;
}

/* Reads the file once. A fault of the file is returned in `fault`, and not printed. */
static int read_file(struct cli *cli, const struct verify_wish *wish, enum verify_cache_use use,
                     const struct verify_fault *dispute, struct verify_fault *fault)
{
    struct verify *verify = memory_allocate_zeroed(1, sizeof *verify);
    if (verify == NULL) {
        return cli_no_memory(cli);
    }
    verify->cli = cli;
    verify->wish = wish;
    verify->dispute = dispute;
    verify->use = use;
    verify->fault = fault;
    *fault = (struct verify_fault){.text = ""};
    verify->path = wish->path;
    verify->doubts = scope_json(&cli->scope, json_array());
    backup_hash_begin(&verify->hash);
    buffer_init(&verify->commands, 2 * LIMIT_BATCH_BYTES);
    entry_line_open(&verify->usual);
    int status = open_and_run(verify);
    verify_input_close(&verify->input);
    entry_line_close(&verify->usual);
    backup_hash_close(&verify->hash);
    json_decref(verify->head);
    json_decref(verify->checkpoint);
    buffer_close(&verify->commands);
    memory_free(verify);
    return status;
}

static bool can_read_again(const char *path)
{
    struct stat status;
    return strcmp(path, "-") != 0 && stat(path, &status) == 0 &&
           (S_ISREG(status.st_mode) || S_ISDIR(status.st_mode));
}

static int print_fault(struct cli *cli, const struct verify_fault *fault, const char *hint)
{
    if (fault->of_form) {
        hint = "export the log again: this file can be neither proven nor refuted";
    }
    return cli_error(cli, fault->code, fault->code == CONCLAVE_NOT_PROVEN ? hint : NULL, "%s",
                     fault->text);
}

static void warn_of_faulty_library(struct cli *cli)
{
    const char *use = getenv("CONCLAVE_LIB25519");
    const char *problem;
    bool is_off = use != NULL && strcmp(use, "off") == 0;
    char sodium_problem[LIBRARY_PROBLEM_BYTES];
    if (!signature_probes_check_libsodium(sodium_problem)) {
        warnings_now(cli, "the result may be wrong: %s", sodium_problem);
    }
    if (!is_off && fast_verify_start(&problem) == FAST_VERIFY_DISAGREES) {
        warnings_now(cli, "%s, so signatures are checked with libsodium alone", problem);
    }
}

int verify_export(struct cli *cli, const struct verify_wish *wish)
{
    ASSERT(cli != NULL && wish != NULL && cli->args.word_count >= wish->first_receipt);
    struct verify_fault first = {.text = ""};
    struct verify_fault second = {.text = ""};
    warn_of_faulty_library(cli);
    int status = VERIFY_AGAIN;
    enum verify_cache_use use = wish->cache == NULL ? VERIFY_CACHE_NONE : VERIFY_CACHE_CONTINUE;
    while (status == VERIFY_AGAIN) {
        status = read_file(cli, wish, use++, NULL, &first);
    }
    if (first.code == CONCLAVE_OK) {
        return status;
    }
    if (first.needs_upgrade) {
        return print_fault(cli, &first, "install the release that the cluster runs");
    }
    if (first.of_form || audit_is_failure(first.code)) {
        return print_fault(cli, &first, HINT);
    }
    if (!can_read_again(wish->path)) {
        return print_fault(cli, &first,
                           HINT ". To learn whether only the auditor's second opinion differs, "
                                "verify a file instead of a pipe");
    }
    status = read_file(cli, wish, VERIFY_CACHE_NONE, &first, &second);
    if (second.code == CONCLAVE_OK) {
        return status;
    }
    if (strcmp(first.text, second.text) == 0) {
        return print_fault(cli, &first, HINT);
    }
    const char *hint = scope_format(
        &cli->scope, HINT ". It also fails without the second opinion: %s", second.text);
    return print_fault(cli, &first, hint);
}
