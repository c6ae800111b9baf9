/* See refusal.h. */
#include "server/http/refusal.h"

#include <event2/util.h>
#include <stdlib.h>
#include <string.h>

#include "server/http/problem.h"
#include "server/limits.h"

int refusal_status(struct evbuffer *output, size_t offset)
{
    char line[80] = "";
    struct evbuffer_ptr start;
    /* Use evbuffer_peek, because evbuffer_copyout fails on the output buffer of a socket. */
    struct evbuffer_iovec piece;
    if (evbuffer_ptr_set(output, &start, offset, EVBUFFER_PTR_SET) != 0 ||
        evbuffer_peek(output, -1, &start, &piece, 1) < 1 || piece.iov_len >= sizeof line) {
        return 0;
    }
    memcpy(line, piece.iov_base, piece.iov_len);
    const char *blank = strchr(line, ' ');
    const char *end = strchr(line, '\n');
    if (strncmp(line, "HTTP/", 5) != 0 || blank == NULL || end == NULL || end[1] != '\0') {
        return 0;
    }
    long status = strtol(blank, NULL, 10);
    return status >= 400 && status <= 599 ? (int)status : 0;
}

static const char *detail_of(struct scope *scope, int status)
{
    switch (status) {
    case 413:
        return scope_format(scope, "the body has more than %d bytes, or its chunks are invalid",
                            LIMIT_WEB_BODY_BYTES);
    case 417:
        return "the only Expect is 100-continue";
    case 501:
        return "the methods are GET, HEAD and POST";
    default:
        return scope_format(scope,
                            "the request is not valid HTTP, or its headers have more than %d bytes",
                            LIMIT_WEB_HEADER_BYTES);
    }
}

void refusal_complete(struct evbuffer *output, int status, bool head_only)
{
    char date[40];
    struct scope scope = {0};
    enum conclave_code code = status == 413 ? CONCLAVE_TOO_LARGE : CONCLAVE_BAD_REQUEST;
    const char *body = problem_text(&scope, status, code, detail_of(&scope, status));
    (void)evutil_date_rfc1123(date, sizeof date, NULL);
    /* If there is no memory, evhttp completes the answer with its own page. */
    if (body != NULL && evbuffer_add_printf(output,
                                            "Date: %s\r\n"
                                            "Content-Type: " PROBLEM_TYPE "\r\n"
                                            "Content-Length: %zu\r\n"
                                            "X-Content-Type-Options: nosniff\r\n"
                                            "Connection: close\r\n\r\n%s",
                                            date, strlen(body), head_only ? "" : body) > 0) {
        (void)evbuffer_freeze(output, 0);
    }
    scope_clear(&scope);
}
