/* Manages the receipts on this machine. See receipts.h. */
#include "shared/receipts/receipts.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/codec/writer.h"
#include "shell/files/kept_file.h"
#include "shared/session/own_clock.h"
#include "client/history/history.h"
#include "common/json/convert.h"
#include "shared/receipts/anchor_file.h"
#include "shared/receipts/receipt_file.h"
#include "shared/receipts/receipt_print.h"
#include "shared/session/receipts_guard.h"

#define AGAIN_MS          100
#define PENDING_BYTES_MAX (2u * LIMIT_COMMAND_BYTES)
#define PENDING_AT_ONCE   32u /* most pending receipts that one command tries to get */
/* A command counts as never decided only this long after its `not_after`, because clocks differ. */
#define NEVER_AFTER_MS 60000u

/* --- Directories --- */

/* Returns `directory`/`name`, or NULL with the reason in `why`. */
static const char *join(struct scope *scope, const char *directory, const char *name,
                        const char **why)
{
    const char *path = scope_format(scope, "%s/%s", directory, name);
    if (scope->failed || strlen(path) >= CLI_PATH_BYTES) {
        *why = scope->failed ? "out of memory" : "its path is too long";
        return NULL;
    }
    return path;
}

const char *receipts_directory(struct scope *scope, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                               const char **why)
{
    ASSERT(cluster_id != NULL && why != NULL);
    const char *root = receipts_root(scope, why);
    if (root == NULL) {
        return NULL;
    }
    const char *path =
        join(scope, root, scope_hex(scope, slice_of(cluster_id, AUTH_CLUSTER_ID_BYTES)), why);
    *why = path != NULL ? "" : scope->failed ? *why : RECEIPTS_TOO_LONG;
    return path;
}

const char *receipts_name(struct scope *scope, const struct audit_receipt *proven)
{
    ASSERT(proven != NULL);
    const struct leaf *leaf = &proven->leaf;
    const char *end =
        scope_format(scope, "%" PRIu64 "-%" PRIu32 RECEIPTS_SUFFIX, leaf->index, leaf->position);
    if (!leaf_is_command(leaf) || !proven->has_command) {
        return scope_format(scope, "log.%s", end);
    }
    const char *what = receipt_poll(scope, proven);
    if (what == NULL) {
        what = scope_format(scope, "%.*s", (int)LIMIT_ID_BYTES,
                            scope_copy(scope, proven->envelope.kind));
    }
    /* A refused command can have any text as its kind, which must not become a path. */
    return scope_format(scope, "%s.%s.%s", strchr(what, '/') == NULL ? what : "command",
                        scope_copy(scope, proven->envelope.author), end);
}

/* --- Requests --- */

static enum conclave_code check_answer(const struct cli *cli, struct answer answer,
                                       const uint8_t *cluster_id, struct buffer *text,
                                       struct codec_error *error)
{
    const json_t *receipt = answer_at(answer, "receipt").json;
    struct audit_receipt proven;
    if (!json_is_string(receipt)) {
        codec_error_set(error, "the node's answer has no receipt");
        return CONCLAVE_NOT_PROVEN;
    }
    buffer_clear(text);
    buffer_append(text, json_string_value(receipt), json_string_length(receipt));
    if (text->status != CONCLAVE_OK) {
        return text->status;
    }
    TRY(audit_receipt_open_with(&proven, buffer_slice(text), cluster_id, cli->chair_key, error));
    const struct known anchor = anchor_file_kept(cli, cluster_id, known_read_remembered, NULL);
    enum conclave_code code = known_admit(&anchor, &proven, error);
    audit_receipt_close(&proven);
    return code;
}

enum conclave_code receipts_ask(struct cli *cli, const struct body *params,
                                const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                                uint64_t deadline_ms, struct buffer *text,
                                struct codec_error *error)
{
    ASSERT(cli != NULL && cli->client != NULL && params != NULL && cluster_id != NULL);
    ASSERT(text != NULL && error != NULL);
    enum conclave_code code;
    for (;;) {
        struct scope scope = {.parent = &cli->scope};
        uint64_t now_ms = monotonic_now_ms();
        conclave_set_timeout(cli->client, deadline_ms > now_ms ? deadline_ms - now_ms : 1);
        struct answer answer = cli_ask(cli, "record.receipt", PARAMS(param_body(params)),
                                       .scope = &scope, .is_quiet = true);
        code = answer.json == NULL ? cli->cluster.code
                                   : check_answer(cli, answer, cluster_id, text, error);
        scope_clear(&scope);
        if (code != CONCLAVE_NOT_FINAL) {
            break;
        }
        (void)poll(NULL, 0, AGAIN_MS);
        if (monotonic_now_ms() + AGAIN_MS >= deadline_ms) {
            break; /* a last attempt could time out, which would hide NOT_FINAL */
        }
    }
    conclave_set_timeout(cli->client, cli->timeout_ms);
    return code;
}

/* --- Pending receipts --- */

/* The contents of a pending file. */
struct pending {
    uint64_t index, position; /* the place in the log; index 0: unknown */
    uint64_t time_ms;
    struct buffer command;
    struct envelope envelope;
    bool decoded;
};

static void pending_close(struct pending *pending)
{
    if (pending->decoded) {
        envelope_close(&pending->envelope);
    }
    buffer_close(&pending->command);
}

static bool pending_read(const char *path, struct pending *pending)
{
    struct scope scope = {0};
    struct answer file = answer_borrow(&scope, NULL);
    struct buffer *bytes = scope_buffer(&scope, PENDING_BYTES_MAX);
    struct codec_error error;
    if (bytes != NULL && kept_file_read(path, bytes) == CONCLAVE_OK && bytes->size > 0) {
        file = answer_own(&scope, json_loadb((const char *)bytes->data, bytes->size, 0, NULL));
    }
    *pending = (struct pending){.index = answer_u64(file, "index"),
                                .position = answer_u64(file, "position"),
                                .time_ms = answer_u64(file, "time")};
    buffer_init(&pending->command, PENDING_BYTES_MAX);
    pending->decoded =
        convert_base64_parse(answer_text(file, "command"), &pending->command) &&
        envelope_decode(&pending->envelope, buffer_slice(&pending->command), &error) == CONCLAVE_OK;
    scope_clear(&scope);
    return pending->decoded;
}

bool receipts_read_pending(struct scope *scope, const char *path, struct receipts_ballot *ballot)
{
    struct pending pending;
    ballot->poll = NULL;
    if (pending_read(path, &pending)) {
        const struct audit_receipt like = {.has_command = true, .envelope = pending.envelope};
        *ballot = (struct receipts_ballot){.poll = receipt_poll(scope, &like),
                                           .member = scope_copy(scope, pending.envelope.author),
                                           .index = pending.index,
                                           .time_ms = pending.time_ms};
        memcpy(ballot->cluster, pending.envelope.cluster.data, sizeof ballot->cluster);
    }
    pending_close(&pending);
    return ballot->poll != NULL;
}

/* Writes the params of record.receipt. Uses the command's place in the log if it is known, because
 * the cluster keeps the reply to a request id only for a limited time. */
static void pending_params(const struct pending *pending, struct body *params)
{
    body_init(params);
    if (pending->index > 0) {
        body_u64(params, "index", pending->index);
        body_u64(params, "position", pending->position);
        return;
    }
    body_key(params, "author");
    codec_write_string(&params->pairs, pending->envelope.author);
    body_bytes(params, "nonce", pending->envelope.nonce);
}

/* Checks that the receipt is for exactly this command. Adds the command's bytes if the receipt does
 * not have them. */
static enum conclave_code match(const struct cli *cli, const struct pending *pending,
                                struct buffer *text, struct audit_receipt *proven,
                                struct codec_error *error)
{
    uint8_t digest[LEAF_DIGEST_BYTES];
    struct slice signature;
    TRY(leaf_bind(buffer_slice(&pending->command), digest, &signature));
    TRY(audit_receipt_open_with(proven, buffer_slice(text), pending->envelope.cluster.data,
                                cli->chair_key, error));
    if (!slice_equal(slice_of(digest, sizeof digest), proven->leaf.envelope) ||
        !slice_equal(signature, proven->leaf.signature)) {
        codec_error_set(error,
                        "the cluster has another command at log %" PRIu64 ", position %" PRIu32
                        " than the signed one",
                        proven->leaf.index, proven->leaf.position);
        audit_receipt_close(proven);
        return CONCLAVE_NOT_PROVEN;
    }
    if (proven->has_command) {
        return CONCLAVE_OK;
    }
    struct buffer whole;
    buffer_init(&whole, RECEIPT_BYTES_MAX);
    proven->receipt.command = buffer_slice(&pending->command);
    receipt_write(&whole, &proven->receipt);
    audit_receipt_close(proven);
    enum conclave_code code = whole.status;
    buffer_close(text);
    *text = whole;
    return code == CONCLAVE_OK
               ? audit_receipt_open_with(proven, buffer_slice(text), pending->envelope.cluster.data,
                                         cli->chair_key, error)
               : code;
}

/* Returns whether the command has expired by the cluster's time and is not in the log. */
static bool was_never_decided(struct cli *cli, const struct pending *pending)
{
    struct body params;
    if (pending->index > 0 ||
        own_clock_cluster_ms(cli) < pending->envelope.not_after_ms + NEVER_AFTER_MS) {
        return false;
    }
    pending_params(pending, &params);
    struct scope scope = {.parent = &cli->scope};
    struct answer answer =
        cli_ask(cli, "request", PARAMS(param_body(&params)), .scope = &scope, .is_quiet = true);
    bool absent = answer_is(answer, "state", "absent");
    scope_clear(&scope);
    body_close(&params);
    return absent;
}

/* Writes the receipt, and removes its pending file. */
static void replace_pending(struct cli *cli, const char *directory, const char *pending_path,
                            const struct audit_receipt *proven, const struct buffer *text,
                            struct receipts_result *result)
{
    const struct receipt_file file = {&cli->scope, proven, buffer_slice(text), cli->chair_key};
    const char *path =
        join(&cli->scope, directory, receipts_name(&cli->scope, proven), &result->why);
    if (path == NULL) {
        return;
    }
    result->path = path;
    receipt_file_keep(&file, result);
    if (result->state == RECEIPTS_PENDING) {
        return;
    }
    (void)unlink(pending_path); /* if this fails, the next command gets the receipt again */
}

/* Tries to get the receipt of one pending file. */
static void complete(struct cli *cli, const char *directory, const char *name, uint64_t deadline_ms,
                     struct receipts_result *result)
{
    struct pending pending;
    *result = (struct receipts_result){RECEIPTS_PENDING, "", ""};
    const char *path = join(&cli->scope, directory, name, &result->why);
    if (path == NULL) {
        return;
    }
    result->path = path;
    if (!pending_read(path, &pending)) {
        result->why = "this file is not a pending receipt: remove it";
        pending_close(&pending);
        return;
    }
    struct body params;
    struct buffer text;
    struct audit_receipt proven;
    struct codec_error error = {.text = ""};
    buffer_init(&text, RECEIPT_BYTES_MAX);
    pending_params(&pending, &params);
    enum conclave_code code =
        receipts_ask(cli, &params, pending.envelope.cluster.data, deadline_ms, &text, &error);
    if (code == CONCLAVE_OK) {
        code = match(cli, &pending, &text, &proven, &error);
    }
    if (code == CONCLAVE_OK) {
        replace_pending(cli, directory, path, &proven, &text, result);
        audit_receipt_close(&proven);
    } else if (code == CONCLAVE_NOT_PROVEN) {
        result->state = RECEIPTS_REFUSED;
        result->why = scope_copy(&cli->scope, slice_of_text(error.text));
    } else if (code == CONCLAVE_NOT_FOUND && was_never_decided(cli, &pending)) {
        result->state = RECEIPTS_NEVER_CAME;
        result->why = "the command was never decided, and has expired";
        (void)unlink(path);
    } else {
        result->why = conclave_code_text(code);
    }
    body_close(&params);
    buffer_close(&text);
    pending_close(&pending);
}

/* --- After a ballot --- */

/* Writes a pending file. Returns its name, or NULL with errno set. */
static const char *write_pending(struct scope *scope, const char *directory, const char *poll,
                                 const struct envelope *envelope, struct slice command,
                                 struct answer reply)
{
    const char *nonce = scope_hex(scope, envelope->nonce);
    const char *name = scope_format(scope, "%s.%s.%s" RECEIPTS_PENDING_SUFFIX, poll,
                                    scope_copy(scope, envelope->author), nonce);
    const char *path = scope_format(scope, "%s/%s", directory, name);
    const char *index = reply.json == NULL ? NULL : answer_text(reply, "index");
    const char *position = reply.json == NULL ? NULL : answer_text(reply, "position");
    const char *base64 = scope_own(scope, convert_base64(command), memory_free);
    json_t *json = json_pack("{s:s, s:s, s:s, s:s, s:s*, s:s*, s:O*}", "schema",
                             "conclave.pending.v1", "poll", poll, "nonce", nonce, "command", base64,
                             "index", index, "position", position, "time",
                             answer_at(reply, "time").json);
    const char *text = scope_own(scope, json_dumps(scope_json(scope, json), JSON_INDENT(1)), free);
    if (scope->failed) {
        errno = ENOMEM;
        return NULL;
    }
    return kept_directory_make(directory) == CONCLAVE_OK &&
                   kept_file_write(path, slice_of_text(text)) == CONCLAVE_OK
               ? name
               : NULL;
}

void receipts_keep(struct cli *cli, const char *poll, struct answer reply,
                   struct receipts_result *result)
{
    ASSERT(cli != NULL && cli->client != NULL);
    struct conclave_bytes command = conclave_last_command(cli->client);
    receipts_keep_command(cli, poll, slice_of(command.data, command.size), reply, result);
}

void receipts_keep_command(struct cli *cli, const char *poll, struct slice command,
                           struct answer reply, struct receipts_result *result)
{
    ASSERT(cli != NULL && cli->client != NULL && poll != NULL && result != NULL);
    *result = RECEIPTS_NO_RESULT;
    struct envelope envelope;
    struct codec_error error;
    if (command.size == 0 || !envelope_id_valid(slice_of_text(poll)) ||
        envelope_decode(&envelope, command, &error) != CONCLAVE_OK) {
        return;
    }
    struct scope *scope = &cli->scope;
    const char *directory = receipts_directory(scope, envelope.cluster.data, &result->why);
    const char *name =
        directory == NULL ? NULL : write_pending(scope, directory, poll, &envelope, command, reply);
    if (name != NULL && reply.json != NULL) {
        complete(cli, directory, name, monotonic_now_ms() + RECEIPTS_WAIT_MS, result);
    } else if (name != NULL) {
        result->state = RECEIPTS_PENDING;
        result->path = scope_format(scope, "%s/%s", directory, name);
    } else if (directory != NULL) {
        result->why = scope_format(scope, "%s cannot be written: %s", directory, strerror(errno));
    }
    envelope_close(&envelope);
}

/* --- Completing pending receipts --- */

struct catching_up {
    struct cli *cli;
    const char *directory;
    uint64_t deadline_ms;
    receipts_each *each;
    void *context;
    size_t count;
};

static bool catch_one_up(const char *name, void *context)
{
    struct catching_up *up = context;
    struct receipts_result result;
    complete(up->cli, up->directory, name, up->deadline_ms, &result);
    up->each(up->cli, &result, up->context);
    up->count++;
    return up->count < PENDING_AT_ONCE && monotonic_now_ms() < up->deadline_ms;
}

size_t receipts_catch_up(struct cli *cli, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                         uint64_t wait_ms, receipts_each *each, void *context)
{
    ASSERT(cli != NULL && cli->client != NULL && cluster_id != NULL && each != NULL);
    const char *why;
    const char *directory = receipts_directory(&cli->scope, cluster_id, &why);
    struct catching_up up = {.cli = cli,
                             .directory = directory,
                             .deadline_ms = monotonic_now_ms() + wait_ms,
                             .each = each,
                             .context = context};
    /* Without the directory nothing is pending. Ignore read errors, because the next write to the
     * directory reports them. */
    if (directory == NULL ||
        kept_directory_each(directory, RECEIPTS_PENDING_SUFFIX, catch_one_up, &up) != CONCLAVE_OK) {
        return 0;
    }
    return up.count;
}

static bool found_one(const char *name, void *context)
{
    (void)name;
    *(bool *)context = true;
    return false;
}

struct looking {
    struct scope *scope;
    const char *root;
    bool found;
};

/* Looks for a pending file in a cluster's directory. Returns false to stop if there is one. */
static bool look_into(const char *name, void *context)
{
    struct looking *looking = context;
    return strlen(name) != 2u * AUTH_CLUSTER_ID_BYTES ||
           kept_directory_each(scope_format(looking->scope, "%s/%s", looking->root, name),
                               RECEIPTS_PENDING_SUFFIX, found_one,
                               &looking->found) != CONCLAVE_OK ||
           !looking->found;
}

static void report_problem(struct cli *cli, const struct receipts_result *result, void *context)
{
    (void)context;
    if (result->state == RECEIPTS_REFUSED || result->state == RECEIPTS_NEVER_CAME ||
        result->state == RECEIPTS_FORK) {
        fprintf(cli->output.error, "conclave: the pending receipt %s: %s\n", result->path,
                result->why);
    }
}

void receipts_after_command(struct cli *cli)
{
    ASSERT(cli != NULL);
    const char *why;
    const char *root = cli->client == NULL ? NULL : receipts_root(&cli->scope, &why);
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    if (root == NULL) {
        return;
    }
    struct looking looking = {.scope = &cli->scope, .root = root};
    if (kept_directory_each(root, "", look_into, &looking) != CONCLAVE_OK || !looking.found) {
        return;
    }
    conclave_set_timeout(cli->client, RECEIPTS_CATCH_UP_MS);
    if (conclave_cluster_id(cli->client, cluster_id) == CONCLAVE_OK) {
        (void)receipts_catch_up(cli, cluster_id, RECEIPTS_CATCH_UP_MS, report_problem, NULL);
    }
}
