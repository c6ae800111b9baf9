/* See rpc_caller.h. */
#include "server/api/rpc_caller.h"

#include "common/codec/utf8.h"
#include "common/codec/writer.h"
#include "server/http/problem.h"

#define TYPE_RESPONSE 1u
#define HEAD_BYTES    1024u /* enough for everything in a response except its result */

static void begin(const struct rpc_caller *caller, struct buffer *response, size_t result_bytes)
{
    buffer_init(response, HEAD_BYTES + result_bytes);
    codec_write_array(response, 4);
    codec_write_u64(response, TYPE_RESPONSE);
    codec_write_u64(response, caller->message_id);
}

static void finish(const struct rpc_caller *caller, struct buffer *response)
{
    if (response->status == CONCLAVE_OK) {
        http_add_header(caller->request, "Cache-Control", "no-store");
        http_answer(caller->request, 200, RPC_MEDIA_TYPE, buffer_slice(response));
    } else {
        problem_answer(caller->request, CONCLAVE_NO_MEMORY, NULL);
    }
    buffer_close(response);
}

void rpc_caller_answer(const struct rpc_caller *caller, struct slice result, uint64_t index)
{
    struct buffer response;
    begin(caller, &response, result.size);
    codec_write_nil(&response);
    codec_write_raw(&response, result);
    if (index > 0) {
        http_add_header(caller->request, "Conclave-Index",
                        scope_number(http_scope(caller->request), index));
    }
    finish(caller, &response);
}

static void answer_error(const struct rpc_caller *caller, enum conclave_code code,
                         const char *message, uint64_t retry_after_ms)
{
    /* A message that was cut to its buffer may end within a character. */
    bool is_text = message[0] != '\0' && codec_utf8_valid(slice_of_text(message));
    struct buffer response;
    begin(caller, &response, 0);
    codec_write_array(&response, 3);
    codec_write_text(&response, conclave_code_name(code));
    codec_write_text(&response, is_text ? message : conclave_code_text(code));
    struct codec_map details = codec_map_begin(&response);
    if (retry_after_ms > 0) {
        codec_write_text(&response, "retry_after_ms");
        codec_write_u64(&response, retry_after_ms);
    }
    codec_map_end(details);
    codec_write_nil(&response);
    finish(caller, &response);
}

void rpc_caller_refuse(const struct rpc_caller *caller, enum conclave_code code,
                       const char *message)
{
    answer_error(caller, code, message, 0);
}

void rpc_caller_fail(const struct rpc_caller *caller, const struct api_job *job)
{
    switch (job->code) {
    case CONCLAVE_BUSY:
    case CONCLAVE_SHUTTING_DOWN:
    case CONCLAVE_NO_MEMORY:
    case CONCLAVE_UNAUTHORISED: /* the gateway and the nodes do not trust each other */
    case CONCLAVE_PROOF_NEEDED: /* the gateway has no key */
        job_answer_failure(caller->request, job->code, &job->failure);
        return;
    case CONCLAVE_UNREACHABLE:
        /* No node answers with this code. After NO_LEADER a client tries its next endpoint. */
        answer_error(caller, CONCLAVE_NO_LEADER, job->failure.message, 0);
        return;
    default:
        answer_error(caller, job->code, job->failure.message, job->failure.retry_after_ms);
    }
}
