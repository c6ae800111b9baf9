/* Manages the receipts on this machine. See receipts.h. */
#include "proof/receipts.h"

#include <errno.h>
#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/memory.h"
#include "files/kept_file.h"
#include "frame/own_clock.h"
#include "client/history/history.h"
#include "common/json/convert.h"
#include "proof/receipt_file.h"
#include "proof/receipt_print.h"

#define AGAIN_MS          100
#define PENDING_BYTES_MAX (2u * LIMIT_COMMAND_BYTES)
#define PENDING_AT_ONCE   32u /* pending receipts that one command tries to get */
/* time after not_after until a command counts as never decided, because clocks differ */
#define NEVER_AFTER_MS     60000u
#define CLUSTER_TEXT_BYTES (2u * AUTH_CLUSTER_ID_BYTES + 1u)

/* --- Directories --- */

/* Finds the root directory of receipts (ROOT in receipts.h). Returns false if there is none. `root`
 * then has the reason, or "" if receipts are off. */
static bool find_root(char root[CLI_PATH_BYTES])
{
    const char *given = getenv("CONCLAVE_RECEIPTS");
    enum conclave_code code = CONCLAVE_OK;
    if (given != NULL && (strcmp(given, "off") == 0 || strcmp(given, "no") == 0)) {
        root[0] = '\0';
        return false;
    }
    if (given != NULL && given[0] != '\0') {
        int size = snprintf(root, CLI_PATH_BYTES, "%s", given);
        code = size < 0 || (size_t)size >= CLI_PATH_BYTES ? CONCLAVE_TOO_LARGE : CONCLAVE_OK;
    } else {
        code = kept_path("receipts", root, CLI_PATH_BYTES);
    }
    if (code != CONCLAVE_OK) {
        (void)snprintf(root, CLI_PATH_BYTES,
                       code == CONCLAVE_NOT_FOUND ? "HOME and CONCLAVE_RECEIPTS are not set"
                                                  : "the path is too long");
    }
    return code == CONCLAVE_OK;
}

/* Writes `directory`/`name` to `path`. Returns false if it is too long. */
static bool join(char path[CLI_PATH_BYTES], const char *directory, const char *name)
{
    int size = snprintf(path, CLI_PATH_BYTES, "%s/%s", directory, name);
    return size > 0 && (size_t)size < CLI_PATH_BYTES;
}

enum conclave_code receipts_directory(const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                                      char path[CLI_PATH_BYTES])
{
    ASSERT(cluster_id != NULL && path != NULL);
    char root[CLI_PATH_BYTES];
    if (!find_root(root)) {
        snprintf(path, CLI_PATH_BYTES, "%s", root);
        return CONCLAVE_USAGE;
    }
    char *cluster = convert_hex(slice_of(cluster_id, AUTH_CLUSTER_ID_BYTES));
    bool fits = cluster != NULL && join(path, root, cluster);
    memory_free(cluster);
    if (!fits) {
        snprintf(path, CLI_PATH_BYTES, "the path is too long");
    }
    return fits ? CONCLAVE_OK : CONCLAVE_USAGE;
}

static void warn(void *context, const char *message)
{
    const struct cli *cli = context;
    if (!cli->output.json) { /* programs parse standard error as one object */
        fprintf(cli->output.error, "conclave: %s\n", message);
    }
}

enum conclave_code receipts_guard(struct cli *cli, struct conclave_client *client)
{
    ASSERT(cli != NULL && client != NULL);
    char root[CLI_PATH_BYTES];
    const struct history_options options = {
        .root = root, .chair_key = cli->chair_key, .warn = warn, .context = cli};
    return find_root(root) ? history_guard_own(&options, client) : CONCLAVE_OK;
}

void receipts_name(const struct audit_receipt *proven, char name[RECEIPTS_NAME_BYTES])
{
    ASSERT(proven != NULL && name != NULL);
    char poll[LIMIT_ID_BYTES + 1];
    const struct leaf *leaf = &proven->leaf;
    if (!leaf_is_command(leaf) || !proven->has_command) {
        snprintf(name, RECEIPTS_NAME_BYTES, "log.%" PRIu64 "-%" PRIu32 RECEIPTS_SUFFIX, leaf->index,
                 leaf->position);
        return;
    }
    bool ballot = receipt_poll(proven, poll);
    struct slice what = ballot ? slice_of_text(poll) : proven->envelope.kind;
    what.size = what.size < LIMIT_ID_BYTES ? what.size : LIMIT_ID_BYTES;
    if (memchr(what.data, '/', what.size) != NULL) {
        what = slice_of_text("command"); /* a command of an unknown kind */
    }
    snprintf(name, RECEIPTS_NAME_BYTES, "%.*s.%.*s.%" PRIu64 "-%" PRIu32 RECEIPTS_SUFFIX,
             (int)what.size, (const char *)what.data, (int)proven->envelope.author.size,
             (const char *)proven->envelope.author.data, leaf->index, leaf->position);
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
    enum conclave_code code =
        audit_receipt_open_with(&proven, buffer_slice(text), cluster_id, cli->chair_key, error);
    if (code == CONCLAVE_OK) {
        audit_receipt_close(&proven);
    }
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
        uint64_t now_ms = clock_monotonic_ms(&clock_system);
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
        if (clock_monotonic_ms(&clock_system) + AGAIN_MS >= deadline_ms) {
            break; /* a later answer without a result would replace this reason */
        }
    }
    conclave_set_timeout(cli->client, cli->timeout_ms);
    return code;
}

/* --- Pending receipts --- */

/* The contents of a pending file. */
struct pending {
    uint64_t index, position; /* the place in the log; index 0: unknown */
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
    struct buffer bytes;
    struct codec_error error;
    json_t *json = NULL;
    *pending = (struct pending){.decoded = false};
    buffer_init(&bytes, PENDING_BYTES_MAX);
    buffer_init(&pending->command, PENDING_BYTES_MAX);
    if (kept_file_read(path, &bytes) == CONCLAVE_OK && bytes.size > 0) {
        json = json_loadb((const char *)bytes.data, bytes.size, 0, NULL);
    }
    buffer_close(&bytes);
    pending->decoded =
        convert_base64_parse(convert_text(json, "command"), &pending->command) &&
        envelope_decode(&pending->envelope, buffer_slice(&pending->command), &error) == CONCLAVE_OK;
    pending->index = convert_u64(json, "index");
    pending->position = convert_u64(json, "position");
    json_decref(json);
    return pending->decoded;
}

/* Writes the params of record.receipt. Uses the command's place in the log if it is known, because
 * the reply to a request expires. */
static void pending_params(const struct pending *pending, struct body *params)
{
    body_init(params);
    if (pending->index > 0) {
        body_u64(params, "index", pending->index);
        body_u64(params, "position", pending->position);
        return;
    }
    char author[LIMIT_ID_BYTES + 1];
    snprintf(author, sizeof author, "%.*s", (int)pending->envelope.author.size,
             (const char *)pending->envelope.author.data);
    body_text(params, "author", author);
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
    enum conclave_code code = leaf_bind(buffer_slice(&pending->command), digest, &signature);
    if (code == CONCLAVE_OK) {
        code = audit_receipt_open_with(proven, buffer_slice(text), pending->envelope.cluster.data,
                                       cli->chair_key, error);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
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
    code = whole.status;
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

static void keep_whole(const struct cli *cli, const char *directory, const char *pending_path,
                       const struct audit_receipt *proven, const struct buffer *text,
                       struct receipts_result *result)
{
    char name[RECEIPTS_NAME_BYTES];
    receipts_name(proven, name);
    const struct receipt_file file = {proven, buffer_slice(text), cli->chair_key};
    if (!join(result->path, directory, name)) {
        snprintf(result->why, sizeof result->why, "its path is too long");
        return;
    }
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
    char path[CLI_PATH_BYTES];
    struct pending pending;
    *result = (struct receipts_result){.state = RECEIPTS_PENDING};
    if (!join(path, directory, name)) {
        snprintf(result->why, sizeof result->why, "its path is too long");
        return;
    }
    snprintf(result->path, sizeof result->path, "%s", path);
    if (!pending_read(path, &pending)) {
        snprintf(result->why, sizeof result->why, "this file is not a pending receipt: remove it");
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
        keep_whole(cli, directory, path, &proven, &text, result);
        audit_receipt_close(&proven);
    } else if (code == CONCLAVE_NOT_PROVEN) {
        result->state = RECEIPTS_REFUSED;
        snprintf(result->why, sizeof result->why, "%s", error.text);
    } else if (code == CONCLAVE_NOT_FOUND && was_never_decided(cli, &pending)) {
        result->state = RECEIPTS_NEVER_CAME;
        snprintf(result->why, sizeof result->why, "the command was never decided, and has expired");
        (void)unlink(path);
    } else {
        snprintf(result->why, sizeof result->why, "%s", conclave_code_text(code));
    }
    body_close(&params);
    buffer_close(&text);
    pending_close(&pending);
}

/* --- After a ballot --- */

static bool write_pending(const char *directory, const char *poll, const struct envelope *envelope,
                          struct slice command, struct answer reply, char name[RECEIPTS_NAME_BYTES])
{
    char path[CLI_PATH_BYTES];
    char *nonce = convert_hex(envelope->nonce);
    char *base64 = convert_base64(command);
    json_t *json = json_pack("{s:s, s:s, s:s, s:s}", "schema", "conclave.pending.v1", "poll", poll,
                             "nonce", nonce == NULL ? "" : nonce, "command",
                             base64 == NULL ? "" : base64);
    if (reply.json != NULL) {
        (void)json_object_set_new(json, "index", json_string(answer_text(reply, "index")));
        (void)json_object_set_new(json, "position", json_string(answer_text(reply, "position")));
    }
    snprintf(name, RECEIPTS_NAME_BYTES, "%s.%.*s.%s" RECEIPTS_PENDING_SUFFIX, poll,
             (int)envelope->author.size, (const char *)envelope->author.data,
             nonce == NULL ? "" : nonce);
    char *text = json == NULL || base64 == NULL ? NULL : json_dumps(json, JSON_INDENT(1));
    bool written = text != NULL && kept_directory_make(directory) == CONCLAVE_OK &&
                   join(path, directory, name) &&
                   kept_file_write(path, slice_of_text(text)) == CONCLAVE_OK;
    free(text);
    json_decref(json);
    memory_free(base64);
    memory_free(nonce);
    return written;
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
    *result = (struct receipts_result){.state = RECEIPTS_NONE};
    struct envelope envelope;
    struct codec_error error;
    char directory[CLI_PATH_BYTES];
    char name[RECEIPTS_NAME_BYTES];
    if (command.size == 0 || !envelope_id_valid(slice_of_text(poll)) ||
        envelope_decode(&envelope, command, &error) != CONCLAVE_OK) {
        return;
    }
    if (receipts_directory(envelope.cluster.data, directory) != CONCLAVE_OK) {
        snprintf(result->why, sizeof result->why, "%.300s", directory);
    } else if (!write_pending(directory, poll, &envelope, command, reply, name)) {
        snprintf(result->why, sizeof result->why, "%.200s cannot be written: %s", directory,
                 strerror(errno));
    } else if (reply.json != NULL) {
        complete(cli, directory, name, clock_monotonic_ms(&clock_system) + RECEIPTS_WAIT_MS,
                 result);
    } else if (join(result->path, directory, name)) {
        result->state = RECEIPTS_PENDING;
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
    return up->count < PENDING_AT_ONCE && clock_monotonic_ms(&clock_system) < up->deadline_ms;
}

size_t receipts_catch_up(struct cli *cli, const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                         uint64_t wait_ms, receipts_each *each, void *context)
{
    ASSERT(cli != NULL && cli->client != NULL && cluster_id != NULL && each != NULL);
    char directory[CLI_PATH_BYTES];
    struct catching_up up = {.cli = cli,
                             .directory = directory,
                             .deadline_ms = clock_monotonic_ms(&clock_system) + wait_ms,
                             .each = each,
                             .context = context};
    /* Without the directory nothing is pending. Ignore read errors, because the next write to the
     * directory reports them. */
    if (receipts_directory(cluster_id, directory) != CONCLAVE_OK ||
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
    const char *root;
    bool found;
};

/* Examines a directory that is named after a cluster's id and has pending files. */
static bool look_into(const char *name, void *context)
{
    struct looking *looking = context;
    char path[CLI_PATH_BYTES];
    return strlen(name) != CLUSTER_TEXT_BYTES - 1 || !join(path, looking->root, name) ||
           kept_directory_each(path, RECEIPTS_PENDING_SUFFIX, found_one, &looking->found) !=
               CONCLAVE_OK ||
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
    char root[CLI_PATH_BYTES];
    uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES];
    if (cli->client == NULL || !find_root(root)) {
        return;
    }
    struct looking looking = {.root = root};
    if (kept_directory_each(root, "", look_into, &looking) != CONCLAVE_OK || !looking.found) {
        return;
    }
    conclave_set_timeout(cli->client, RECEIPTS_CATCH_UP_MS);
    if (conclave_cluster_id(cli->client, cluster_id) == CONCLAVE_OK) {
        (void)receipts_catch_up(cli, cluster_id, RECEIPTS_CATCH_UP_MS, report_problem, NULL);
    }
}
