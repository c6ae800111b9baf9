/* See mailers.h. */
#include "server/api/mailers.h"

#include <event2/buffer.h>
#include <event2/event.h>
#include <event2/http.h>
#include <poll.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "server/limits.h"

#define PROBE_MS 3000u
#define PAUSE_MS 250

enum conclave_code mailers_open(struct mailers *mailers, const char *address,
                                const struct conclave_options *host)
{
    if (host != NULL) {
        TRY(intercom_open(host, &mailers->intercom));
    }
    if (address == NULL) {
        return CONCLAVE_OK;
    }
    struct scope scope = {0};
    const char *colon = strrchr(address, ':');
    uint64_t port = 0;
    bool is_valid = colon != NULL && decimal_parse_u64(colon + 1, &port);
    ASSERT(is_valid); /* the value was validated when it was set */
    size_t bracket = address[0] == '[' ? 1 : 0;
    const char *ip =
        scope_copy(&scope, slice_of(address + bracket, (size_t)(colon - address) - 2 * bracket));
    mailers->base = scope.failed ? NULL : event_base_new();
    if (mailers->base != NULL) {
        mailers->own = evhttp_connection_base_new(mailers->base, NULL, ip, (uint16_t)port);
    }
    scope_clear(&scope);
    if (mailers->own == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    evhttp_connection_set_max_body_size(mailers->own, LIMIT_FETCH_BYTES);
    return CONCLAVE_OK;
}

void mailers_close(struct mailers *mailers)
{
    intercom_close(mailers->intercom);
    if (mailers->own != NULL) {
        evhttp_connection_free(mailers->own);
    }
    if (mailers->base != NULL) {
        event_base_free(mailers->base);
    }
}

/* --- One mailer --- */

struct own_call {
    struct buffer *reply;
    bool has_ended;
};

static void call_own_done(struct evhttp_request *raw, void *context)
{
    struct own_call *call = context;
    struct evbuffer *input = raw == NULL ? NULL : evhttp_request_get_input_buffer(raw);
    const uint8_t *bytes = input == NULL ? NULL : evbuffer_pullup(input, -1);
    if (bytes != NULL) {
        buffer_append(call->reply, bytes, evbuffer_get_length(input));
    }
    call->has_ended = true;
}

static void call_own(struct mailers *mailers, const struct mailers_request *request,
                     uint32_t timeout_ms, struct buffer *reply)
{
    struct own_call call = {.reply = reply};
    struct evhttp_request *raw = evhttp_request_new(call_own_done, &call);
    if (raw == NULL) {
        return;
    }
    struct evkeyvalq *headers = evhttp_request_get_output_headers(raw);
    /* A connection for each request, so that none is sent while the mailer closes an idle one. */
    if (evhttp_add_header(headers, "Host", "localhost") != 0 ||
        evhttp_add_header(headers, "Connection", "close") != 0 ||
        evhttp_add_header(headers, "Conclave-Signature", request->signature) != 0 ||
        (request->body.size > 0 && evbuffer_add(evhttp_request_get_output_buffer(raw),
                                                request->body.data, request->body.size) != 0)) {
        evhttp_request_free(raw);
        return;
    }
    evhttp_connection_set_timeout(mailers->own, (int)(timeout_ms / 1000));
    if (evhttp_make_request(mailers->own, raw, EVHTTP_REQ_POST, request->path) == 0) {
        while (!call.has_ended && event_base_loop(mailers->base, EVLOOP_ONCE) == 0) {
        }
    }
}

/* Returns the answer of the mailer on a node's host, or of the own one for node 0. */
static struct answer call(struct mailers *mailers, struct scope *scope, uint64_t node,
                          const struct mailers_request *request, uint32_t timeout_ms)
{
    struct buffer *message = scope_buffer(scope, INTERCOM_BODY_BYTES);
    struct buffer *reply = scope_buffer(scope, LIMIT_FETCH_BYTES);
    if (message == NULL || reply == NULL) {
        return answer_borrow(scope, NULL);
    }
    if (node != 0) {
        const char *head = scope_format(scope, "%s\n%s\n", request->path, request->signature);
        buffer_append(message, head, strlen(head));
        buffer_append(message, request->body.data, request->body.size);
        if (message->status == CONCLAVE_OK) {
            (void)!intercom_call(mailers->intercom, node, "mail", buffer_slice(message), timeout_ms,
                                 reply);
        }
    } else if (mailers->own != NULL) {
        call_own(mailers, request, timeout_ms, reply);
    }
    json_t *json = json_loadb((const char *)reply->data, reply->size, 0, NULL);
    return json == NULL ? answer_borrow(scope, NULL) : answer_own(scope, json);
}

/* --- The search --- */

/* The active mailer refuses an unknown action without a role. */
static enum mailers_found probe(struct mailers *mailers, uint64_t node, uint32_t timeout_ms)
{
    const struct mailers_request request = {"/role", "", slice_of_text("{}")};
    struct scope scope = {0};
    uint64_t began_ms = monotonic_now_ms();
    struct answer answer = call(mailers, &scope, node, &request, timeout_ms);
    enum mailers_found found = answer_is(answer, "role", "idle") ? MAILERS_IDLE
                               : answer_has(answer, "role")      ? MAILERS_STANDBY
                                                                 : MAILERS_ACTIVE;
    if (answer.json == NULL) { /* an own mailer that does not refuse the connection is only busy */
        found = node == 0 && monotonic_now_ms() >= began_ms + timeout_ms / 2 ? MAILERS_STANDBY
                                                                             : MAILERS_NONE;
    }
    mailers->last = found == MAILERS_ACTIVE ? node : mailers->last;
    scope_clear(&scope);
    return found;
}

enum mailers_found mailers_search(struct mailers *mailers, uint32_t timeout_ms)
{
    struct intercom_host hosts[LIMIT_NODES + 1] = {{.node_id = 0}};
    uint64_t first = mailers->last;
    enum mailers_found best = probe(mailers, first, timeout_ms);
    size_t count = best == MAILERS_ACTIVE || mailers->intercom == NULL
                       ? 0
                       : 1 + intercom_hosts(mailers->intercom, hosts + 1);
    for (size_t i = 0; i < count && best != MAILERS_ACTIVE; i++) {
        enum mailers_found found =
            hosts[i].node_id == first ? MAILERS_NONE : probe(mailers, hosts[i].node_id, timeout_ms);
        best = found > best ? found : best;
    }
    mailers->found = best;
    return best;
}

struct answer mailers_ask(struct mailers *mailers, struct scope *scope,
                          const struct mailers_request *request, enum mailers_found awaited,
                          uint64_t end_ms)
{
    while (monotonic_now_ms() < end_ms) {
        enum mailers_found found = mailers->intercom == NULL ? MAILERS_ACTIVE
                                                             : mailers_search(mailers, PROBE_MS);
        if (found < awaited) {
            break;
        }
        if (found == MAILERS_ACTIVE) {
            struct answer answer =
                call(mailers, scope, mailers->last, request, LIMIT_WEB_MAIL_S * 1000);
            if (!answer_is(answer, "role", "standby")) {
                return answer;
            }
        }
        (void)poll(NULL, 0, PAUSE_MS);
    }
    return answer_borrow(scope, NULL);
}
