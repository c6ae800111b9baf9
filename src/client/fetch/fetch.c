/* See fetch.h. */
#include "client/fetch/fetch.h"

#include "client/library/libcurl.h"

const char *fetch_encode(struct scope *scope, const char *text)
{
    char *encoded = libcurl_start() == NULL ? libcurl.curl_easy_escape(NULL, text, 0) : NULL;
    if (encoded == NULL) {
        scope_fail(scope);
        return "";
    }
    const char *copy = scope_copy(scope, slice_of_text(encoded));
    libcurl.curl_free(encoded);
    return copy;
}

const char *fetch_check_url(struct scope *scope, const char *url)
{
    const char *problem = libcurl_start();
    if (problem != NULL) {
        return problem;
    }
    CURLU *parsed = libcurl.curl_url();
    char *scheme = NULL;
    CURLUcode code = parsed == NULL ? CURLUE_OUT_OF_MEMORY
                                    : libcurl.curl_url_set(parsed, CURLUPART_URL, url, 0);
    if (code == CURLUE_OK) {
        code = libcurl.curl_url_get(parsed, CURLUPART_SCHEME, &scheme, 0);
    }
    bool accepted = code == CURLUE_OK &&
                    (strcmp(scheme, "http") == 0 || strcmp(scheme, "https") == 0);
    if (!accepted &&
        (code == CURLUE_OK || code == CURLUE_BAD_SCHEME || code == CURLUE_UNSUPPORTED_SCHEME)) {
        problem = "not an http or https URL, such as https://example.org/path";
    } else if (!accepted) {
        problem = scope_format(scope, "not a URL: %s", libcurl.curl_url_strerror(code));
    }
    libcurl.curl_free(scheme);
    libcurl.curl_url_cleanup(parsed);
    return problem;
}

const char *fetch_form_add(struct buffer *form, const char *name, const char *value)
{
    const char *problem = libcurl_start();
    if (problem != NULL) {
        return problem;
    }
    ASSERT(strlen(value) <= INT_MAX);
    char *encoded = libcurl.curl_easy_escape(NULL, value, (int)strlen(value));
    if (encoded == NULL) {
        return "not enough memory for the request";
    }
    buffer_append(form, "&", form->size > 0 ? 1 : 0);
    buffer_append(form, name, strlen(name));
    buffer_append(form, "=", 1);
    buffer_append(form, encoded, strlen(encoded));
    libcurl.curl_free(encoded);
    return NULL;
}

static const char *problem_of(struct scope *scope, const struct client_transfer *transfer)
{
    if (transfer->body.status == CONCLAVE_TOO_LARGE) {
        return scope_format(scope, "the answer has more than %u bytes", LIMIT_FETCH_BYTES);
    }
    return transfer->body.status != CONCLAVE_OK ? "not enough memory for the answer"
                                                : scope_copy(scope, slice_of_text(transfer->cause));
}

const char *fetch(struct scope *scope, const struct fetch_request *request,
                  struct fetch_answer *answer)
{
    ASSERT(request->timeout_ms > 0);
    *answer = (struct fetch_answer){0};
    buffer_init(&answer->body, LIMIT_FETCH_BYTES);
    const char *problem = fetch_check_url(scope, request->url);
    if (problem != NULL) {
        return problem;
    }
    struct client_http http = {0};
    struct client_transfer *transfer = &http.request;
    client_http_start(&http, transfer,
                      &(struct client_http_request){.url = request->url,
                                                    .trust = request->trust,
                                                    .headers = request->headers,
                                                    .body = request->body,
                                                    .is_put = request->is_put,
                                                    .answer_bytes_max = LIMIT_FETCH_BYTES,
                                                    .timeout_ms = request->timeout_ms});
    while (transfer->running && client_http_wait(&http, -1, UINT64_MAX)) {
    }
    if (transfer->code == CONCLAVE_OK) {
        *answer = (struct fetch_answer){.status = transfer->status,
                                        .retry_after_ms = transfer->retry_after_ms,
                                        .body = transfer->body};
        buffer_init(&transfer->body, LIMIT_FETCH_BYTES); /* the bytes now belong to the answer */
    } else {
        problem = problem_of(scope, transfer);
        answer->is_untrusted = transfer->code == CONCLAVE_UNAUTHORISED && !transfer->sent;
    }
    client_http_close(&http);
    return problem;
}

void fetch_close(struct fetch_answer *answer)
{
    buffer_close(&answer->body);
}
