/* See fetch.h. */
#include "client/fetch/fetch.h"

#include "client/library/libcurl.h"
#include "common/base/version.h"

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

/* The data that libcurl writes during a transfer. */
struct transfer {
    struct buffer *body;
    bool header_complete;
    char error[CURL_ERROR_SIZE]; /* a description, or "" */
};

static CURLcode set_options(CURL *handle, const struct fetch_request *request,
                            struct curl_slist *headers, struct transfer *transfer)
{
    CURLcode code = CURLE_OK;
#define SET(option_, value_) \
    code = code == CURLE_OK ? libcurl.curl_easy_setopt(handle, (option_), (value_)) : code
    SET(CURLOPT_URL, request->url);
    SET(CURLOPT_PROTOCOLS_STR, "http,https");
    SET(CURLOPT_USERAGENT, version_user_agent);
    SET(CURLOPT_HTTPHEADER, headers);
    SET(CURLOPT_TIMEOUT_MS, (long)request->timeout_ms);
    SET(CURLOPT_NOSIGNAL, 1L);
    SET(CURLOPT_ERRORBUFFER, transfer->error);
    SET(CURLOPT_HEADERFUNCTION, libcurl_check_header);
    SET(CURLOPT_HEADERDATA, &transfer->header_complete);
    SET(CURLOPT_WRITEFUNCTION, libcurl_keep_body);
    SET(CURLOPT_WRITEDATA, transfer->body);
    if (request->body.data != NULL) {
        SET(CURLOPT_POST, 1L);
        SET(CURLOPT_POSTFIELDS, (const char *)request->body.data);
        SET(CURLOPT_POSTFIELDSIZE_LARGE, (curl_off_t)request->body.size);
        SET(CURLOPT_CUSTOMREQUEST, request->is_put ? "PUT" : NULL);
    }
#undef SET
    return code;
}

/* Converts the headers to a list of libcurl. Returns false if there is no memory. */
static bool add_headers(const struct fetch_request *request, struct curl_slist **list)
{
    /* Suppress "Expect: 100-continue", which libcurl adds to bodies above 1 MiB. Servers that do
     * not support it delay the request by a second. */
    bool added = libcurl_add_header(list, "Expect:");
    for (const char *const *header = request->headers; added && header != NULL && *header != NULL;
         header++) {
        added = libcurl_add_header(list, *header);
    }
    return added;
}

/* Returns why there is no complete answer, or NULL if there is one. */
static const char *problem_of(struct scope *scope, CURLcode code, const struct transfer *transfer)
{
    if (code == CURLE_OK) {
        return transfer->header_complete
                   ? NULL
                   : "the server closed the connection within the header of its answer";
    }
    if (transfer->body->status == CONCLAVE_TOO_LARGE) {
        return scope_format(scope, "the answer has more than %u bytes", LIMIT_FETCH_BYTES);
    }
    if (transfer->body->status != CONCLAVE_OK) {
        return "not enough memory for the answer";
    }
    return transfer->error[0] != '\0' ? scope_copy(scope, slice_of_text(transfer->error))
                                      : libcurl.curl_easy_strerror(code);
}

const char *fetch(struct scope *scope, const struct fetch_request *request,
                  struct fetch_answer *answer)
{
    ASSERT(request->timeout_ms > 0 && request->timeout_ms <= INT_MAX); /* libcurl's limit */
    *answer = (struct fetch_answer){0};
    buffer_init(&answer->body, LIMIT_FETCH_BYTES);
    const char *problem = fetch_check_url(scope, request->url);
    if (problem != NULL) {
        return problem;
    }
    struct transfer transfer = {.body = &answer->body};
    struct curl_slist *headers = NULL;
    CURL *handle = libcurl.curl_easy_init();
    CURLcode code = handle != NULL && add_headers(request, &headers)
                        ? set_options(handle, request, headers, &transfer)
                        : CURLE_OUT_OF_MEMORY;
    if (code == CURLE_OK) {
        code = libcurl.curl_easy_perform(handle);
    }
    long status = 0;
    if (code == CURLE_OK) {
        code = libcurl.curl_easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &status);
    }
    problem = problem_of(scope, code, &transfer);
    if (problem == NULL) {
        answer->status = (unsigned)status;
        answer->retry_after_ms = libcurl_retry_after_ms(handle, FETCH_RETRY_AFTER_MS);
    } else {
        fetch_close(answer);
    }
    libcurl.curl_easy_cleanup(handle);
    libcurl.curl_slist_free_all(headers);
    return problem;
}

void fetch_close(struct fetch_answer *answer)
{
    buffer_close(&answer->body);
}
