/* Sends single HTTP requests with client/library/http.h, and waits for their answers. Only http and
 * https URLs are accepted. A URL can contain a user and a password, but ~/.netrc is not read. */
#ifndef FETCH_FETCH_H
#define FETCH_FETCH_H

#include <conclave/limits.h>

#include "client/answer/scope.h"
#include "client/library/http.h"

struct fetch_request {
    const char *url;
    const struct client_http_trust *trust; /* NULL: the system's CAs */
    const char *const *headers;            /* each "Name: value", NULL after the last; NULL: none */
    /* The body of a POST request, sent as application/x-www-form-urlencoded unless `headers` has
     * another Content-Type. If `body.data` is NULL, the request is a GET. */
    struct slice body;
    bool is_put;         /* the body is sent by PUT instead of POST */
    uint64_t timeout_ms; /* for the whole request */
};

struct fetch_answer {
    unsigned status;         /* HTTP status, such as 200 */
    uint64_t retry_after_ms; /* the header Retry-After, but a day at most; 0: none */
    struct buffer body;      /* at most LIMIT_FETCH_BYTES */
    bool is_untrusted; /* after a failure: a certificate or a proxy kept the request from being sent
                        */
};

/* Returns a text in percent-encoding, for a segment of a path. Marks the scope as failed if that is
 * not possible. */
const char *fetch_encode(struct scope *scope, const char *text) MUST_USE;

/* These functions return NULL, or the reason for a failure as a text that `scope` owns. */

/* Checks that this is a valid http or https URL. */
const char *fetch_check_url(struct scope *scope, const char *url) MUST_USE;

/* Appends "name=value" to a form, such as the body of a POST request. Encodes the value, and
 * separates pairs with "&". The status of `form` shows whether memory ran out. */
const char *fetch_form_add(struct buffer *form, const char *name, const char *value) MUST_USE;

/* Sends the request. Succeeds if a complete answer arrives, even with an HTTP error status. The
 * caller then frees the answer with fetch_close, because a body can be large. */
const char *fetch(struct scope *scope, const struct fetch_request *request,
                  struct fetch_answer *answer) MUST_USE;
void fetch_close(struct fetch_answer *answer);

#endif
