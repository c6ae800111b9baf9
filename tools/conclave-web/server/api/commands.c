/* See commands.h. */
#include "server/api/commands.h"

#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "common/schema/schema.h"
#include "server/api/api.h"
#include "server/api/job.h"
#include "server/api/signer.h"
#include "server/forks.h"
#include "server/http/problem.h"
#include "server/limits.h"

struct command {
    struct api_job job; /* its params are the command's bytes */
    /* The caller of POST rpc. For POST commands only its `request` is set. */
    struct rpc_caller caller;
    bool is_rpc; /* the job's answer is the reply in MessagePack, not in JSON */
    /* The command's signed envelope, and the cluster id that it names. */
    struct slice envelope, cluster;
    /* Points into the command. NULL: the command is malformed or too large, so nodes refuse it
     * without checking a signature. */
    const uint8_t *signature;
    const uint8_t *named_key; /* points into the command; NULL: a device key signs it */
    uint64_t generation;      /* the access generation in which `signer` was prepared */
    struct signer signer;
    bool passed; /* the command was passed to the cluster */
};

/* Finds the parts of a command, and prepares the check of its signature. */
static void prepare(struct command *command)
{
    const struct access *access = &command->job.gateway->api->access;
    struct envelope envelope;
    struct codec_error error;
    command->generation = access->generation;
    if (envelope_decode(&envelope, buffer_slice(&command->job.params), &error) != CONCLAVE_OK) {
        access_prepare(access, slice_of("", 0), &command->signer);
        return;
    }
    bool large = slice_is_text(envelope.kind, "ballot.cast") &&
                 envelope.bytes.size > LIMIT_BALLOT_BYTES;
    command->envelope = envelope.bytes;
    command->cluster = envelope.cluster;
    command->signature = large ? NULL : envelope.signature.data;
    command->named_key = schema_named_key(&envelope);
    access_prepare(access, envelope.author, &command->signer);
    envelope_close(&envelope);
}

/* Refuses a command with a wrong signature, with the same code and message as a node. */
static void refuse_signature(struct command *command)
{
    const struct signer *signer = &command->signer;
    struct api_job *job = &command->job;
    bool hidden = !signer->hello.reads_public;
    bool unknown = !hidden && !signer->keys.exists;
    job_refuse(job, unknown ? CONCLAVE_UNKNOWN_AUTHOR : CONCLAVE_BAD_SIGNATURE,
               scope_format(
                   &job->scope,
                   unknown ? "the author \"%s\" is not a member of this cluster: ask to be admitted"
                   : hidden ? "\"%s\" is not a member of this cluster, or has another key"
                            : "the signature does not verify with a key of \"%s\"",
                   signer->member));
}

static bool is_for_cluster(const struct command *command)
{
    const struct signer_hello *hello = &command->signer.hello;
    return hello->has_cluster_id &&
           slice_equal(command->cluster, slice_of(hello->cluster_id, sizeof hello->cluster_id));
}

/* Checks the signature of a command that names its signer. The node decides whose key that is. */
static bool check_named_key(struct command *command)
{
    if (auth_verify(command->named_key, command->envelope, command->signature)) {
        return true;
    }
    command->signer.result = SIGNER_NONE;
    job_refuse(&command->job, CONCLAVE_BAD_SIGNATURE,
               "the signature does not verify with the key in `by`");
    return false;
}

/* Returns whether to forward the command to the cluster. If not, sets the job's error.
 *
 * A node rate-limits a connection that sends wrong signatures, which would delay the next voters on
 * that connection. So the gateway checks signatures first. It passes a command on unchecked if a
 * node refuses it before looking at the signature, or if the gateway may not query members' keys.
 */
static bool check_signature(struct command *command, struct conclave_client *client)
{
    struct signer *signer = &command->signer;
    if (command->signature == NULL) {
        return true;
    }
    if (command->named_key != NULL) {
        return check_named_key(command);
    }
    signer_check(signer, client, command->envelope, command->signature);
    if (signer->result == SIGNER_NOT_TOLD && problem_is_retryable(signer->code)) {
        command->job.code = signer->code;
        command->job.failure = signer->failure;
        return false;
    }
    if (signer->result == SIGNER_NONE && is_for_cluster(command)) {
        refuse_signature(command);
        return false;
    }
    return true;
}

static bool has_time(struct command *command, struct conclave_client *client)
{
    return !command->is_rpc || job_limit_time(&command->job, client, command->caller.deadline_ms);
}

static void run(struct upstream_job *job, struct conclave_client *client)
{
    struct command *command = (struct command *)job;
    struct api_job *this = &command->job;
    struct conclave_bytes packed;
    command->passed = has_time(command, client) && check_signature(command, client) &&
                      has_time(command, client);
    if (!command->passed) {
        return;
    }
    this->code = conclave_submit_signed(client, this->params.data, this->params.size, &packed);
    if (this->code != CONCLAVE_OK) {
        this->failure = *conclave_last_failure(client);
    }
    if (packed.size == 0) {
        return;
    }
    struct answer reply =
        answer_own(&this->scope, convert_packed_to_json(slice_of(packed.data, packed.size)));
    this->index = answer_u64(reply, "index");
    if (command->is_rpc) {
        buffer_append(&this->answer, packed.data, packed.size);
    } else {
        job_answer_json(this, reply);
    }
}

static void answer_json(const struct command *command)
{
    const struct api_job *job = &command->job;
    struct http_request *request = command->caller.request;
    if (job->code == CONCLAVE_OK) {
        http_add_header(request, "Cache-Control", "private, no-cache");
        http_add_header(request, "Conclave-Index", scope_number(http_scope(request), job->index));
        http_answer(request, 200, job->type, buffer_slice(&job->answer));
    } else if (job->answer.size > 0) {
        /* The problem of a refused command contains the reply, with its code and its sentence. */
        struct answer reply = answer_own(
            http_scope(request),
            json_loadb((const char *)job->answer.data, job->answer.size, JSON_ALLOW_NUL, NULL));
        problem_answer_with(request, job->code, answer_text(reply, "message"),
                            json_pack("{s:O?}", "reply", reply.json));
    } else {
        job_answer_failure(request, job->code, &job->failure);
    }
}

static void answer_rpc(const struct command *command)
{
    const struct api_job *job = &command->job;
    if (job->answer.size > 0) {
        rpc_caller_answer(&command->caller, buffer_slice(&job->answer), job->index);
    } else if (job->answer.status != CONCLAVE_OK) { /* the command was decided */
        rpc_caller_refuse(&command->caller, CONCLAVE_UNKNOWN_OUTCOME,
                          "the gateway had no memory for the reply: send the same bytes again");
    } else {
        rpc_caller_fail(&command->caller, job);
    }
}

/* Returns whether a command may change a member or the settings. */
static bool changes_access(struct slice command)
{
    struct slice kind = envelope_kind(command);
    return kind.size > 7 &&
           (memcmp(kind.data, "member.", 7) == 0 || memcmp(kind.data, "cluster", 7) == 0 ||
            slice_is_text(kind, "constitution.apply"));
}

/* Counts a wrong signature towards the rate limit of the client's address. */
static void charge(const struct command *command)
{
    enum conclave_code code = command->job.code;
    bool refused = command->passed &&
                   (code == CONCLAVE_BAD_SIGNATURE || code == CONCLAVE_UNKNOWN_AUTHOR);
    /* A node charges its connection for each refusal of a named key. Most are of used links, so
     * they cost little here. */
    bool ended = command->named_key != NULL && code != CONCLAVE_OK && !problem_is_retryable(code);
    if (refused || ended || command->signer.result == SIGNER_NONE) {
        http_charge(command->job.gateway->http, command->caller.request,
                    refused ? LIMIT_WEB_COST_PASSED : LIMIT_WEB_COST_WRONG);
    }
}

static void done(struct upstream_job *job)
{
    struct command *command = (struct command *)job;
    struct api_job *this = &command->job;
    struct api *api = this->gateway->api;
    charge(command);
    (void)access_learn(&api->access, &command->signer, command->generation);
    job_know_index(this);
    if (command->passed && changes_access(buffer_slice(&this->params))) {
        access_changed(&api->access);
    }
    if (this->code == CONCLAVE_FORK) {
        forks_report(&this->failure);
    }
    if (this->code == CONCLAVE_OK) {
        forks_refresh_soon(this->gateway->forks);
    }
    if (command->is_rpc) {
        answer_rpc(command);
    } else {
        answer_json(command);
    }
    job_close(this);
    memory_free(command);
}

static void start(struct gateway *gateway, const struct rpc_caller *caller, bool is_rpc,
                  struct slice bytes)
{
    if (bytes.size > LIMIT_COMMAND_BYTES) {
        problem_answer(caller->request, CONCLAVE_TOO_LARGE, NULL);
        return;
    }
    if (bytes.size == 0 || envelope_kind(bytes).size == 0) {
        problem_answer(
            caller->request, CONCLAVE_BAD_REQUEST,
            "the body must be a signed command; docs/reference/HTTP.md shows how to make one");
        return;
    }
    struct command *command = memory_allocate_zeroed(1, sizeof *command);
    struct buffer params;
    buffer_init(&params, bytes.size);
    buffer_append(&params, bytes.data, bytes.size);
    if (command == NULL || params.status != CONCLAVE_OK) {
        problem_answer(caller->request, CONCLAVE_NO_MEMORY, NULL);
        buffer_close(&params);
        memory_free(command);
        return;
    }
    job_open(&command->job, gateway, &params);
    command->job.job = (struct upstream_job){.run = run, .done = done};
    command->caller = *caller;
    command->is_rpc = is_rpc;
    prepare(command);
    job_start(&command->job, UPSTREAM_COMMANDS);
}

void commands_answer(struct gateway *gateway, struct http_request *request)
{
    start(gateway, &(const struct rpc_caller){.request = request}, false, http_body(request));
}

void commands_answer_rpc(struct gateway *gateway, const struct rpc_caller *caller,
                         struct slice command)
{
    if (envelope_kind(command).size == 0) {
        rpc_caller_refuse(caller, CONCLAVE_BAD_REQUEST,
                          "`command` is no signed command: see \"Commands\" in "
                          "docs/reference/PROTOCOL.md");
    } else {
        start(gateway, caller, true, command);
    }
}
