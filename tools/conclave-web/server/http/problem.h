/* Errors of the HTTP API: application/problem+json (RFC 9457). */
#ifndef WEB_PROBLEM_H
#define WEB_PROBLEM_H

#include <jansson.h>

#include "server/http/http.h"

#define PROBLEM_TYPE "application/problem+json"
/* A request that accepts this type gets a problem as the packed array [code, detail, {}]. */
#define PROBLEM_PACKED_TYPE "application/vnd.msgpack"

/* Answers with the status of the code and
 *
 *     {"type": "about:blank", "title": the code's sentence, "status": 404, "detail": `detail`,
 *      "code": "unknown_poll", "retryable": false}
 *
 * `detail` is a sentence for people and may contain text of users. */
void problem_answer(struct http_request *request, enum conclave_code code, const char *detail);

/* Answers as problem_answer does, with the members of `more` (NULL: none) added to the object. If
 * `more` has `retry_after_ms`, the header Retry-After contains that time in seconds. Takes
 * ownership of `more`. */
void problem_answer_with(struct http_request *request, enum conclave_code code, const char *detail,
                         json_t *more);

/* Answers as problem_answer does, but with another status than that of the code. */
void problem_answer_as(struct http_request *request, int status, enum conclave_code code,
                       const char *detail);

/* Returns the body of a problem+json answer, or NULL if there is no memory. */
const char *problem_text(struct scope *scope, int status, enum conclave_code code,
                         const char *detail) MUST_USE;

/* Returns the HTTP status of a code: 404 for unknown_poll. */
int problem_status(enum conclave_code code);

/* Returns whether the same request can succeed later. */
bool problem_is_retryable(enum conclave_code code);

#endif
