/* See session.h. */
#include "shared/session/session.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/codec/envelope.h"
#include "common/codec/writer.h"
#include "client/answer/format.h"
#include "client/library/old_cluster.h"
#include "client/library/race.h"
#include "client/library/address.h"
#include "shell/files/map_file.h"
#include "shared/session/any_version.h"
#include "shared/session/own_clock.h"
#include "shared/session/target.h"
#include "shell/frame/warnings.h"
#include "shell/terminal/text.h"
#include "common/json/convert.h"
#include "shared/session/receipts_guard.h"

#define REQUEST_WIDTH 120u /* narrower terminals do not show the ids of requests */

static bool is_key_ready(const struct cli *cli)
{
    struct stat status;
    struct key_file file = {.locked = false};
    /* A pipe can be read only once. */
    bool is_ready = stat(cli->key_path, &status) == 0 && S_ISREG(status.st_mode) &&
                    key_file_read(cli->key_path, &file) == CONCLAVE_OK && !file.locked;
    key_file_wipe(&file);
    return is_ready;
}

static bool identify_as_reader(struct cli *cli, struct conclave_identity *identity)
{
    if (cli->reader_path == NULL || key_file_read(cli->reader_path, &cli->reader) != CONCLAVE_OK) {
        return false;
    }
    *identity = (struct conclave_identity){cli->reader.member_id, cli->reader.key.secret_key};
    return true;
}

/* Identifies the user to a node with the key file, or else with the host's reader key. Errors in
 * the key file are reported here, and cli_failure does not repeat them. */
static bool identify(void *context, struct conclave_identity *identity)
{
    struct cli *cli = context;
    if (!cli->key_loaded &&
        (cli->may_be_anonymous ? !is_key_ready(cli) : access(cli->key_path, F_OK) != 0)) {
        return identify_as_reader(cli, identity);
    }
    cli->identify_status = session_load_key(cli);
    *identity = (struct conclave_identity){cli->author, cli->key.secret_key};
    return cli->identify_status == 0;
}

int session_open_client(struct cli *cli, const char *const *endpoints, size_t count,
                        uint64_t timeout_ms, struct conclave_client **client)
{
    ASSERT(cli != NULL && client != NULL);
    struct conclave_failure failure = {.code = CONCLAVE_OK};
    const struct conclave_options options = {.endpoints = endpoints,
                                             .endpoint_count = count,
                                             .timeout_ms = timeout_ms,
                                             .ca_file = cli->ca,
                                             .certificate_file = cli->certificate,
                                             .certificate_key_file = cli->certificate_key,
                                             .identify = identify,
                                             .identify_context = cli,
                                             .failure = &failure};
    enum conclave_code code = conclave_open(&options, client);
    if (client_endpoint_is_url(failure.endpoint)) {
        return cli_error(cli, code, "", "the endpoint %s: %s", failure.endpoint, failure.message);
    }
    if (code == CONCLAVE_USAGE && failure.endpoint[0] != '\0') {
        return cli_error(cli, code, "an endpoint is HOST:PORT, such as 127.0.0.1:7201, or a URL",
                         "the endpoint %s is not an address", failure.endpoint);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, NULL, "%s", failure.message);
    }
    if (any_version_suffices(cli)) {
        old_cluster_accept(*client);
    }
    target_pin(cli, *client);
    client_race_allow_overtime(*client);
    code = receipts_guard(cli, *client);
    if (code != CONCLAVE_OK) {
        conclave_close(*client);
        *client = NULL;
        return cli_error(cli, code, "", "the directory of receipts: %s", conclave_code_text(code));
    }
    return 0;
}

int session_connect(struct cli *cli)
{
    ASSERT(cli != NULL);
    if (cli->client != NULL) {
        return 0;
    }
    return session_open_client(cli, cli->endpoints, cli->endpoint_count, cli->timeout_ms,
                               &cli->client);
}

int session_cluster_id(struct cli *cli, uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES])
{
    TRY(session_connect(cli));
    return conclave_cluster_id(cli->client, cluster) != CONCLAVE_OK ? cli_failure(cli, NULL) : 0;
}

int session_load_key(struct cli *cli)
{
    ASSERT(cli != NULL);
    if (cli->key_loaded) {
        return 0;
    }
    struct key_file file = {.locked = false};
    int status = key_open(cli, cli->key_path, &file);
    if (status == 0) {
        memcpy(cli->author, file.member_id, sizeof cli->author);
        cli->key = file.key;
        cli->key_loaded = true;
    }
    key_file_wipe(&file);
    return status;
}

static int finish_body(struct cli *cli, struct body *body, struct buffer *packed)
{
    enum conclave_code code = body_finish(body, packed);
    if (code == CONCLAVE_USAGE) {
        map_file_point_at_real(cli);
        return cli_error(cli, code, "", "the JSON has %s", body->problem);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, NULL, "%s", conclave_code_text(code));
    }
    return 0;
}

static enum conclave_code check_version(struct cli *cli)
{
    if (any_version_suffices(cli)) {
        return CONCLAVE_OK;
    }
    /* A vote needs the cluster's id and time anyway, and their `hello` also has the version. */
    if (strcmp(cli->group->name, "vote") == 0) {
        uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
        TRY(conclave_cluster_id(cli->client, cluster));
    }
    return old_cluster_check(cli->client, monotonic_now_ms() + cli->timeout_ms);
}

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    struct cli *cli = context;
    if (cli->client == NULL && (cli->status = session_connect(cli)) != 0) {
        return CONCLAVE_CONFIG;
    }
    struct conclave_bytes bytes = {.size = 0};
    *answer = slice_of(nullptr, 0);
    TRY(check_version(cli));
    enum conclave_code code = conclave_query(cli->client, method, params.data, params.size, &bytes);
    *answer = slice_of(bytes.data, bytes.size);
    return code;
}

static void report_failure(void *context, enum conclave_code code, const char *problem)
{
    struct cli *cli = context;
    if (problem != NULL) {
        bool has_hint = code != CONCLAVE_USAGE && code != CONCLAVE_INTERNAL;
        cli->status = cli_error(cli, code, has_hint ? NULL : "", "%s", problem);
    } else if (cli->client != NULL) { /* otherwise session_connect has reported why */
        cli->status = cli_failure(cli, NULL);
    }
}

/* Does not report a write error, because cli_main does so when the command ends. */
static bool flush_output(void *context)
{
    struct cli *cli = context;
    if (cli->output.file == NULL || output_flush(&cli->output)) {
        return true;
    }
    cli->status = conclave_code_exit_status(CONCLAVE_IO);
    return false;
}

struct source *cli_source(struct cli *cli)
{
    ASSERT(cli != NULL);
    cli->cluster = (struct source){.context = cli,
                                   .send = send_query,
                                   .report = report_failure,
                                   .wants_page = flush_output,
                                   .scope = &cli->scope,
                                   .is_stale = cli->stale,
                                   .code = cli->cluster.code};
    return &cli->cluster;
}

int cli_query_failure(struct cli *cli, enum conclave_code code)
{
    ASSERT(cli != NULL && cli->client != NULL && code != CONCLAVE_OK);
    return conclave_last_failure(cli->client)->code == code
               ? cli_failure(cli, NULL)
               : cli_error(cli, code, NULL, "%s", conclave_code_text(code));
}

bool cli_printed(struct cli *cli, const char *schema, struct answer answer)
{
    if (answer.json != NULL && cli->output.json) {
        output_json(&cli->output, schema, json_incref(answer.json));
        cli->status = 0;
    }
    return answer.json == NULL || cli->output.json;
}

/* Reports why a command was not accepted, and the cause if it is the author's clock. */
static int refuse(struct cli *cli, enum conclave_code code, int64_t offset_ms, const char *kind,
                  struct answer reply)
{
    const char *hint =
        code == CONCLAVE_EXPIRED ? own_clock_hint(&cli->scope, offset_ms)
        : code == CONCLAVE_UNKNOWN_KIND
            ? "`conclave status` shows whether the state machine version must be raised first"
        : code == CONCLAVE_BAD_REQUEST && answer_at(reply, "reason").json != nullptr
            ? scope_format(&cli->scope, "docs/reference/PROTOCOL.md has the fields of %s", kind)
        : answer_is(reply, "reason", "secret_close_early")
            ? "wait for its deadline: an early count could show how the first members voted. "
              "`conclave poll roll POLL --missing` lists the others"
        : code == CONCLAVE_ANSWER_DROPPED ? "`conclave ballot show POLL` shows your ballot, and "
                                            "--veto QUESTION=none withdraws a veto"
        : code == CONCLAVE_UNKNOWN_POLICY && strcmp(kind, "poll.open") == 0
            ? "name one with --policy ID: `conclave policy list` shows all policies"
        : code == CONCLAVE_UNKNOWN_PROPOSAL && strcmp(kind, "task.add") == 0
            ? "`conclave proposal list --all` shows all proposals. Name a decision as "
              "POLL/QUESTION"
            : NULL;
    if (code == cli->expected) {
        return conclave_code_exit_status(code);
    }
    if (hint == NULL) {
        own_clock_say(cli, offset_ms, strcmp(kind, "poll.open") == 0);
    }
    return cli_failure_hinted(cli, hint, reply.json);
}

struct answer cli_submit_packed(struct cli *cli, const char *kind, struct slice body)
{
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes packed;
    if (cli->draft != NULL) {
        buffer_append(cli->draft, body.data, body.size);
        cli->status = cli->draft->status == CONCLAVE_OK ? 0 : cli_no_memory(cli);
        return answer_borrow(&cli->scope, NULL);
    }
    enum conclave_code code = conclave_submit(cli->client, cli->author, cli->key.secret_key, kind,
                                              body.data, body.size, nonce, &packed);
    return cli_take_reply(cli, kind, code, nonce, packed);
}

struct answer cli_take_reply(struct cli *cli, const char *kind, enum conclave_code code,
                             const uint8_t nonce[CONCLAVE_NONCE_BYTES],
                             struct conclave_bytes packed)
{
    cli->request[0] = '\0';
    if (conclave_last_command(cli->client).size > 0) {
        (void)snprintf(cli->request, sizeof cli->request, "%s:%s", cli->author,
                       scope_hex(&cli->scope, slice_of(nonce, CONCLAVE_NONCE_BYTES)));
    }
    struct answer reply = answer_borrow(&cli->scope, NULL);
    if (packed.size > 0) {
        reply = answer_own(&cli->scope, convert_packed_to_json(slice_of(packed.data, packed.size)));
        (void)json_object_set_new(reply.json, "request", json_string(cli->request));
        (void)json_object_set_new(reply.json, "kind", json_string(kind));
    }
    int64_t offset_ms = own_clock_offset(cli, reply);
    own_clock_add(reply.json, offset_ms);
    if (code != CONCLAVE_OK) {
        cli->status = refuse(cli, code, offset_ms, kind, reply);
        return answer_borrow(&cli->scope, NULL);
    }
    own_clock_say(cli, offset_ms, strcmp(kind, "poll.open") == 0);
    if (reply.json == NULL) {
        cli->status =
            cli_error(cli, CONCLAVE_NO_MEMORY, "",
                      "the command was accepted, but there is no memory to show its reply");
    }
    return reply;
}

struct answer cli_submit(struct cli *cli, const char *kind, const struct param *fields)
{
    ASSERT(cli != NULL && kind != NULL);
    struct body body;
    struct buffer packed;
    struct answer reply = answer_borrow(&cli->scope, NULL);
    body_init(&body);
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    params_write(fields, &body);
    /* If the scope ran out of memory, a text in the body may be "" by mistake. Do not sign it. */
    int status = cli->scope.failed ? cli_no_memory(cli) : finish_body(cli, &body, &packed);
    status = status == 0 ? session_load_key(cli) : status;
    cli->status = status == 0 ? session_connect(cli) : status;
    if (cli->status == 0) {
        reply = cli_submit_packed(cli, kind, buffer_slice(&packed));
    }
    buffer_close(&packed);
    body_close(&body);
    return reply;
}

int cli_check_series(struct cli *cli, const char *kind, struct slice body, size_t *tried)
{
    const char *author = NULL;
    *tried = 0;
    TRY(session_own_id(cli, &author));
    TRY(session_connect(cli));
    struct answer check = cli_ask(
        cli, "command.check",
        PARAMS(param_text("author", author), param_text("kind", kind), param_bytes("body", body)),
        .is_fresh = true, .is_quiet = true);
    enum conclave_code code = cli_source(cli)->code;
    /* Any reader can keep the trials busy, which must not cost a member a vote. */
    if ((code == CONCLAVE_BUSY || code == CONCLAVE_RATE_LIMITED || code == CONCLAVE_INTERNAL) &&
        !args_given(&cli->args, "check")) {
        warnings_now(cli, "the cluster could not check the command first (%s)",
                     conclave_code_name(code));
        return 0;
    }
    if (check.json == NULL) {
        return code == CONCLAVE_NOT_ACTIVE ? 0 : cli_query_failure(cli, code);
    }
    *tried = (size_t)answer_u64(check, "tried");
    return answer_has(check, "refusal") ? cli_refusal(cli, answer_at(check, "refusal")) : 0;
}

int cli_check_packed(struct cli *cli, const char *kind, struct slice body)
{
    size_t tried;
    return cli_check_series(cli, kind, body, &tried);
}

int cli_check(struct cli *cli, const char *kind, const struct param *fields)
{
    struct body *body = body_new(&cli->scope);
    struct buffer *packed = scope_buffer(&cli->scope, LIMIT_FRAME_BYTES);
    if (body == NULL || packed == NULL) {
        return cli_no_memory(cli);
    }
    params_write(fields, body);
    TRY(finish_body(cli, body, packed));
    return cli_check_packed(cli, kind, buffer_slice(packed));
}

/* The last colon separates id and nonce, because ids may have colons. */
int session_parse_request(struct cli *cli, const char *text, struct body *params)
{
    ASSERT(cli != NULL && text != NULL && params != NULL);
    const char *colon = strrchr(text, ':');
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    size_t size = colon == NULL ? 0 : (size_t)(colon - text);
    if (!envelope_id_valid(slice_of(text, size)) ||
        !convert_hex_parse(colon + 1, nonce, sizeof nonce)) {
        return cli_usage(
            cli, "%s is not a request id: AUTHOR:NONCE, with a nonce of 32 hexadecimal digits",
            text);
    }
    body_text(params, "author", scope_copy(&cli->scope, slice_of(text, size)));
    body_bytes(params, "nonce", slice_of(nonce, sizeof nonce));
    return 0;
}

int cli_done(struct cli *cli, struct answer reply, const char *line)
{
    const struct output *output = &cli->output;
    if (cli_printed(cli, "reply", reply)) {
        return cli->status;
    }
    if (!output->quiet) {
        bool is_wide = output->width == 0 || output->width >= REQUEST_WIDTH;
        (void)fputs(line, output->file);
        output_print(output, OUTPUT_DIM, "%s\n",
                     answer_format(reply, is_wide ? "  (log {index}, request {request})"
                                                  : "  (log {index})"));
    }
    return 0;
}

int session_own_id(struct cli *cli, const char **id)
{
    ASSERT(cli != NULL && id != NULL);
    struct key_file file = {.locked = false};
    if (cli->key_loaded) {
        *id = cli->author;
        return 0;
    }
    if (access(cli->key_path, F_OK) != 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "sign in with `conclave login`, or name a member (`conclave todo ID`), or "
                         "your key file with --key FILE or "
                         "CONCLAVE_KEY",
                         "whose list? There is no key file %s", cli->key_path);
    }
    int status = key_read(cli, cli->key_path, &file);
    if (status == 0) {
        *id = scope_copy(&cli->scope, slice_of_text(file.member_id));
    }
    key_file_wipe(&file);
    return status;
}
