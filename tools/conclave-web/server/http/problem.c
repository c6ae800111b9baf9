/* See problem.h. */
#include "server/http/problem.h"

#include <conclave/limits.h>
#include <stdlib.h>

#include "common/codec/writer.h"

int problem_status(enum conclave_code code)
{
    switch (code) {
    case CONCLAVE_OK:
        return 200;
    case CONCLAVE_TOO_LARGE:
        return 413;
    case CONCLAVE_PROOF_NEEDED:
        return 401;
    case CONCLAVE_RATE_LIMITED:
        return 429;
    default:
        break;
    }
    /* The HTTP status for each exit status of a code (codes.h). */
    static const int statuses[] = {200, 500, 400, 404, 403, 503, 422, 504};
    return statuses[conclave_code_exit_status(code)];
}

bool problem_is_retryable(enum conclave_code code)
{
    int status = problem_status(code);
    return status == 503 || status == 504 || status == 429;
}

static json_t *make(struct scope *scope, int status, enum conclave_code code, const char *detail)
{
    /* `sentence` is also NULL if the detail is not valid UTF-8. */
    json_t *sentence = detail == NULL || detail[0] == '\0' ? NULL : json_string(detail);
    return scope_json(scope,
                      json_pack("{s:s, s:s, s:i, s:o, s:s, s:b}", "type", "about:blank", "title",
                                conclave_code_text(code), "status", status, "detail",
                                sentence == NULL ? json_string(conclave_code_text(code)) : sentence,
                                "code", conclave_code_name(code), "retryable",
                                problem_is_retryable(code)));
}

static const char *text_of(struct scope *scope, const json_t *problem)
{
    return scope_own(scope, json_dumps(problem, JSON_COMPACT), free);
}

const char *problem_text(struct scope *scope, int status, enum conclave_code code,
                         const char *detail)
{
    return text_of(scope, make(scope, status, code, detail));
}

/* Answers with the problem as an error of the nodes' protocol, for clients without JSON. */
static void answer_packed(struct http_request *request, int status, const json_t *problem)
{
    struct buffer error;
    buffer_init(&error, LIMIT_FRAME_BYTES);
    codec_write_array(&error, 3);
    codec_write_text(&error, json_string_value(json_object_get(problem, "code")));
    codec_write_text(&error, json_string_value(json_object_get(problem, "detail")));
    codec_write_map(&error, 0);
    http_answer(request, status, PROBLEM_PACKED_TYPE,
                error.status == CONCLAVE_OK ? buffer_slice(&error) : slice_of_text(""));
    buffer_close(&error);
}

static void answer(struct http_request *request, int status, const json_t *problem)
{
    const char *accept = http_header(request, "Accept");
    if (problem != NULL && accept != NULL && strstr(accept, PROBLEM_PACKED_TYPE) != NULL) {
        answer_packed(request, status, problem);
        return;
    }
    const char *text = text_of(http_scope(request), problem);
    http_answer(request, status, PROBLEM_TYPE, slice_of_text(text == NULL ? "" : text));
}

void problem_answer_as(struct http_request *request, int status, enum conclave_code code,
                       const char *detail)
{
    answer(request, status, make(http_scope(request), status, code, detail));
}

void problem_answer_with(struct http_request *request, enum conclave_code code, const char *detail,
                         json_t *more)
{
    int status = problem_status(code);
    struct scope *scope = http_scope(request);
    json_t *problem = make(scope, status, code, detail);
    if (more != NULL) {
        (void)json_object_update_missing(problem, scope_json(scope, more));
    }
    if (problem_is_retryable(code)) {
        json_int_t wait_ms = json_integer_value(json_object_get(problem, "retry_after_ms"));
        uint64_t seconds = wait_ms <= 1000 ? 1 : ((uint64_t)wait_ms + 999) / 1000;
        http_add_header(request, "Retry-After", scope_number(scope, seconds));
    }
    answer(request, status, problem);
}

void problem_answer(struct http_request *request, enum conclave_code code, const char *detail)
{
    problem_answer_with(request, code, detail, NULL);
}
