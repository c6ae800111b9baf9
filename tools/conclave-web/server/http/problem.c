/* See problem.h. */
#include "server/http/problem.h"

#include <stdio.h>
#include <stdlib.h>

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
    /* indexed by the class of the code (codes.h) */
    static const int statuses[] = {200, 500, 400, 404, 403, 503, 422, 504};
    return statuses[conclave_code_exit_status(code)];
}

bool problem_is_retryable(enum conclave_code code)
{
    int status = problem_status(code);
    return status == 503 || status == 504 || status == 429;
}

static json_t *make(int status, enum conclave_code code, const char *detail)
{
    /* json_string returns NULL if the detail is not valid UTF-8 */
    json_t *sentence = detail == NULL || detail[0] == '\0' ? NULL : json_string(detail);
    return json_pack("{s:s, s:s, s:i, s:o, s:s, s:b}", "type", "about:blank", "title",
                     conclave_code_text(code), "status", status, "detail",
                     sentence == NULL ? json_string(conclave_code_text(code)) : sentence, "code",
                     conclave_code_name(code), "retryable", problem_is_retryable(code));
}

char *problem_text(int status, enum conclave_code code, const char *detail)
{
    json_t *problem = make(status, code, detail);
    char *text = problem == NULL ? NULL : json_dumps(problem, JSON_COMPACT);
    json_decref(problem);
    return text;
}

/* Answers with the problem, and releases it. */
static void answer(struct http_request *request, int status, json_t *problem)
{
    char *text = problem == NULL ? NULL : json_dumps(problem, JSON_COMPACT);
    const char *body = text == NULL ? "{\"status\":500,\"code\":\"no_memory\"}" : text;
    http_answer(request, text == NULL ? 500 : status, PROBLEM_TYPE, slice_of_text(body));
    free(text);
    json_decref(problem);
}

void problem_answer_as(struct http_request *request, int status, enum conclave_code code,
                       const char *detail)
{
    answer(request, status, make(status, code, detail));
}

void problem_answer_with(struct http_request *request, enum conclave_code code, const char *detail,
                         json_t *more)
{
    int status = problem_status(code);
    json_t *problem = make(status, code, detail);
    if (more != NULL) {
        (void)json_object_update_missing(problem, more);
        json_decref(more);
    }
    if (problem_is_retryable(code)) {
        json_int_t wait_ms = json_integer_value(json_object_get(problem, "retry_after_ms"));
        char seconds[24];
        (void)snprintf(seconds, sizeof seconds, "%lld",
                       wait_ms <= 1000 ? 1 : (long long)((wait_ms + 999) / 1000));
        http_add_header(request, "Retry-After", seconds);
    }
    answer(request, status, problem);
}

void problem_answer(struct http_request *request, enum conclave_code code, const char *detail)
{
    problem_answer_with(request, code, detail, NULL);
}
