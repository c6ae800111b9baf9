/* See mail.h. */
#include "server/api/mail.h"

#include <event2/buffer.h>
#include <event2/http.h>
#include <string.h>

#include "client/answer/answer.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "server/http/problem.h"
#include "server/limits.h"

#define SIGNATURE "Conclave-Signature"
#define BASE64URL "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_"

struct mail {
    struct evhttp_connection *connection;
    struct http_request *waiting[LIMIT_WEB_MAIL_WAITING]; /* NULL: the place is free */
};

enum conclave_code mail_open(struct gateway *gateway, const char *address)
{
    if (address == NULL) {
        return CONCLAVE_OK;
    }
    struct scope scope = {0};
    const char *colon = strrchr(address, ':');
    uint64_t port = 0;
    bool is_valid = colon != NULL && decimal_parse_u64(colon + 1, &port);
    ASSERT(is_valid); /* the value was validated when it was set */
    size_t bracket = address[0] == '[' ? 1 : 0;
    const char *host =
        scope_copy(&scope, slice_of(address + bracket, (size_t)(colon - address) - 2 * bracket));
    struct mail *mail = scope.failed ? NULL : memory_allocate_zeroed(1, sizeof *mail);
    if (mail != NULL) {
        mail->connection = evhttp_connection_base_new(gateway->base, NULL, host, (uint16_t)port);
    }
    scope_clear(&scope);
    if (mail == NULL || mail->connection == NULL) {
        memory_free(mail);
        return CONCLAVE_NO_MEMORY;
    }
    evhttp_connection_set_timeout(mail->connection, LIMIT_WEB_MAIL_S);
    evhttp_connection_set_max_body_size(mail->connection, LIMIT_FETCH_BYTES);
    gateway->mail = mail;
    return CONCLAVE_OK;
}

void mail_close(struct gateway *gateway)
{
    struct mail *mail = gateway->mail;
    if (mail == NULL) {
        return;
    }
    evhttp_connection_free(mail->connection); /* calls no callback of a request */
    for (size_t i = 0; i < LIMIT_WEB_MAIL_WAITING; i++) {
        if (mail->waiting[i] != NULL) {
            problem_answer(mail->waiting[i], CONCLAVE_SHUTTING_DOWN, NULL);
        }
    }
    memory_free(mail);
    gateway->mail = NULL;
}

/* Passes the mailer's answer on. `raw` is NULL, or has no status, if there is none. */
static void forward_done(struct evhttp_request *raw, void *context)
{
    struct http_request **place = context;
    struct http_request *request = *place;
    *place = NULL;
    int status = raw == NULL ? 0 : evhttp_request_get_response_code(raw);
    struct evbuffer *input = status == 0 ? NULL : evhttp_request_get_input_buffer(raw);
    const uint8_t *bytes = input == NULL ? NULL : evbuffer_pullup(input, -1);
    struct slice body = bytes == NULL ? slice_of_text("")
                                      : slice_of(bytes, evbuffer_get_length(input));
    if (status == 200) {
        http_add_header(request, "Cache-Control", "no-store");
        http_answer(request, 200, "application/json", body);
        return;
    }
    json_t *json = json_loadb((const char *)body.data, body.size, 0, NULL);
    struct answer refusal = answer_borrow(http_scope(request), json);
    const char *name = answer_text(refusal, "code");
    enum conclave_code code = conclave_code_from_name(name, strlen(name));
    if (code == CONCLAVE_CODE_COUNT || code == CONCLAVE_OK) {
        problem_answer(request, CONCLAVE_UNREACHABLE, "the mailer does not answer");
    } else {
        problem_answer(request, code, answer_text(refusal, "detail"));
    }
    json_decref(json);
}

static void forward(struct gateway *gateway, struct http_request *request, const char *path,
                    struct slice body)
{
    struct mail *mail = gateway->mail;
    const char *signature = http_header(request, SIGNATURE);
    size_t at = 0;
    while (at < LIMIT_WEB_MAIL_WAITING && mail->waiting[at] != NULL) {
        at++;
    }
    if (at == LIMIT_WEB_MAIL_WAITING) {
        problem_answer(request, CONCLAVE_BUSY, "too many requests wait for the mailer");
        return;
    }
    http_charge(gateway->http, request, LIMIT_WEB_COST_MAIL);
    struct evhttp_request *raw = evhttp_request_new(forward_done, &mail->waiting[at]);
    struct evkeyvalq *headers = raw == NULL ? NULL : evhttp_request_get_output_headers(raw);
    /* A connection for each request, so that none is sent while the mailer closes an idle one. */
    if (raw == NULL || evhttp_add_header(headers, "Host", "localhost") != 0 ||
        evhttp_add_header(headers, "Connection", "close") != 0 ||
        (signature != NULL && evhttp_add_header(headers, SIGNATURE, signature) != 0) ||
        (body.size > 0 &&
         evbuffer_add(evhttp_request_get_output_buffer(raw), body.data, body.size) != 0)) {
        if (raw != NULL) {
            evhttp_request_free(raw);
        }
        problem_answer(request, CONCLAVE_NO_MEMORY, NULL);
        return;
    }
    mail->waiting[at] = request;
    if (evhttp_make_request(mail->connection, raw, EVHTTP_REQ_POST, path) != 0 &&
        mail->waiting[at] != NULL) {
        forward_done(NULL, &mail->waiting[at]);
    }
}

/* Handles the URL of the header List-Unsubscribe (RFC 8058). A mail program posts a form to it, and
 * a GET must change nothing. */
static void unsubscribe(struct gateway *gateway, struct http_request *request, const char *path)
{
    struct scope *scope = http_scope(request);
    const char *token = http_parameter(request, "token");
    if (token == NULL || token[strspn(token, BASE64URL)] != '\0') {
        problem_answer(request, CONCLAVE_BAD_REQUEST, "the parameter \"token\" must be a token");
    } else if (http_method(request) == HTTP_POST) {
        forward(gateway, request, path,
                slice_of_text(scope_format(scope, "{\"token\":\"%s\"}", token)));
    } else {
        http_add_header(request, "Location",
                        scope_format(scope, "%s/mail/unsubscribe#%s", http_root(request), token));
        http_answer(request, 303, "text/plain; charset=utf-8", slice_of_text("See the page.\n"));
    }
}

void mail_answer(struct gateway *gateway, struct http_request *request, const char *path)
{
    if (path[0] == '\0') {
        http_add_header(request, "Cache-Control", "no-cache");
        http_answer(
            request, 200, "application/json",
            slice_of_text(gateway->mail != NULL ? "{\"mailer\":true}" : "{\"mailer\":false}"));
    } else if (gateway->mail == NULL) {
        problem_answer(request, CONCLAVE_NOT_FOUND, "this gateway has no mailer");
    } else if (strcmp(path, "/unsubscribe") == 0) {
        unsubscribe(gateway, request, path);
    } else {
        forward(gateway, request, path, http_body(request));
    }
}
