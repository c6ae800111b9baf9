/* See server.h. */
#include "services/mailer/server.h"

#include <errno.h>
#include <event2/buffer.h>
#include <event2/http.h>
#include <event2/listener.h>
#include <stdlib.h>
#include <string.h>

#include "client/intercom/intercom.h"
#include "common/base/memory.h"
#include "common/net/address.h"
#include "services/mailer/allowance.h"
#include "services/mailer/siblings.h"
#include "services/mailer/request.h"
#include "services/mailer/signed.h"

#define BODY_BYTES   (128 * 1024)
#define HEADER_BYTES 8192
#define TIMEOUT_S    30
#define NONCES_MAX   300u /* a member's requests within SIGNED_AHEAD_MS */

struct server {
    struct mailer *mailer;
    struct evhttp *http;
    struct intercom_service *intercom;
};

static const struct action {
    const char *name;
    bool is_signed;
    void (*answer)(struct request *request);
} actions[] = {
    {"settings", true, request_settings},   {"change", true, request_change},
    {"reach", true, request_reach},         {"remind", true, request_remind},
    {"invite", true, request_invite},       {"correct", true, request_correct},
    {"addresses", true, request_addresses}, {"owners", true, request_owners},
    {"confirm", false, request_confirm},    {"unsubscribe", false, request_unsubscribe},
    {"lost", false, request_ticket},        {"recover", false, request_recover},
};

void request_refuse(struct request *request, enum conclave_code code, const char *detail)
{
    if (request->code == CONCLAVE_OK) {
        request->code = code;
        request->detail = detail;
    }
}

struct answer request_checked(struct request *request, struct answer answer)
{
    if (answer.json == NULL && !mailer_found_nothing(request->mailer)) {
        request_refuse(request, CONCLAVE_UNREACHABLE, "the mailer gets no answer from the cluster");
    }
    return answer;
}

bool request_has_power(const struct request *request, const char *power)
{
    struct answer author = request->author;
    return answer_is(author, "status", "active") &&
           (answer_has(author, "powers") ? answer_contains(author, "powers", power)
                                         : answer_contains(author, "roles", "chair"));
}

static bool has_key(struct answer member, const char *key)
{
    answer_foreach (own, member, "keys") {
        if (answer_is(own, "key", key) && !answer_has(own, "until")) {
            return true;
        }
    }
    return false;
}

/* Sets the request's author and mailbox, or refuses it. */
static void authenticate(struct request *request, const struct action *action, const char *header,
                         struct slice body)
{
    struct mailer *mailer = request->mailer;
    struct signed_request claim;
    if (!mailer->has_quorum) { /* the query would hold up the alarms */
        request_refuse(request, CONCLAVE_UNREACHABLE, "the mailer gets no answer from the cluster");
        return;
    }
    enum conclave_code code =
        signed_read(request->scope, header, mailer->cluster_id, action->name, body, &claim);
    if (code != CONCLAVE_OK) {
        request_refuse(request, code, "the header " SIGNED_HEADER " does not sign this request");
        return;
    }
    if (claim.not_after_ms < request->now_ms ||
        claim.not_after_ms > request->now_ms + SIGNED_AHEAD_MS) {
        request_refuse(request, CONCLAVE_EXPIRED, "not_after must be within the next 15 minutes");
        return;
    }
    request->author = request_ask(request, "member.get", PARAMS(param_text("id", claim.member)));
    if (!has_key(request->author, claim.key) || mailer_has_left(request->author)) {
        request_refuse(request, CONCLAVE_BAD_SIGNATURE, "this is not a device key of a member");
        return;
    }
    request->box = mailbox_open(mailer, claim.member);
    if (request->box == NULL) {
        request_refuse(request, CONCLAVE_NO_MEMORY, "");
        return;
    }
    /* The event of the join was missed, such as after a restore. */
    if (answer_u64(request->author, "joined_at") + SIGNED_AHEAD_MS < request->now_ms &&
        json_object_del(request->box->json, "inviter") == 0) {
        mailbox_changed(mailer, request->box);
    }
    struct answer nonces = answer_at(mailbox_fields(request->scope, request->box), "nonces");
    (void)allowance_tidy(nonces, request->now_ms);
    if (allowance_used(nonces, claim.nonce, request->now_ms) > 0) {
        request_refuse(request, CONCLAVE_NONCE_REUSED, "this request was sent before");
    } else if (answer_count(nonces, "") >= NONCES_MAX) {
        request_refuse(request, CONCLAVE_RATE_LIMITED, "too many requests: wait a few minutes");
    } else {
        allowance_count(nonces, claim.nonce, SIGNED_AHEAD_MS + 1, request->now_ms);
        mailbox_changed(mailer, request->box); /* the nonce must survive a restart */
    }
}

static void run(struct request *request, const char *target, const char *header, struct slice body)
{
    const struct action *action = NULL;
    for (size_t i = 0; i < sizeof actions / sizeof actions[0] && target[0] == '/'; i++) {
        action = strcmp(target + 1, actions[i].name) == 0 ? &actions[i] : action;
    }
    if (action == NULL) {
        request_refuse(request, CONCLAVE_NOT_FOUND, "the mailer has no such action");
        return;
    }
    json_t *json = json_loadb((const char *)body.data, body.size, JSON_REJECT_DUPLICATES, NULL);
    request->body =
        answer_borrow(request->scope, json == NULL ? NULL : scope_json(request->scope, json));
    if (!json_is_object(request->body.json)) {
        request_refuse(request, CONCLAVE_BAD_REQUEST, "the body must be a JSON object");
    } else if (action->is_signed) {
        authenticate(request, action, header, body);
    }
    if (request->code == CONCLAVE_OK) {
        action->answer(request);
    }
    if (request->box != NULL) {
        mailbox_save(request->mailer, request->box);
    }
}

/* Returns the answer as text, or NULL if memory runs out. Sets `is_done` unless it is a refusal. */
static const char *answer_request(struct mailer *mailer, struct scope *scope, const char *target,
                                  const char *header, struct slice body, bool *is_done)
{
    struct request request = {.mailer = mailer,
                              .scope = scope,
                              .now_ms = mailer_now_ms(mailer),
                              .reply = answer_own(scope, json_object())};
    const char *role = NULL;
    if (mailer->role == MAILER_IDLE) {
        role = "idle";
        request_refuse(&request, CONCLAVE_NOT_FOUND, "this group has no mailer");
    } else if (mailer->role != MAILER_ACTIVE) {
        role = "standby";
        request_refuse(&request, CONCLAVE_UNREACHABLE, "this host's mailer is not the active one");
    } else if (mailer->status == 0) {
        siblings_begin_urgent(mailer);
        run(&request, target, header, body);
        siblings_await(mailer);
    }
    if (mailer->status != 0 || scope->failed) {
        request_refuse(&request, CONCLAVE_SHUTTING_DOWN, "the mailer cannot store the change");
    }
    *is_done = request.code == CONCLAVE_OK;
    if (!*is_done) {
        request.reply = answer_own(scope, json_pack("{s:s, s:s, s:s*}", "code",
                                                    conclave_code_name(request.code), "detail",
                                                    request.detail, "role", role));
    }
    return scope_own(scope, json_dumps(request.reply.json, JSON_COMPACT), free);
}

static void handle(struct evhttp_request *raw, void *context)
{
    struct mailer *mailer = ((struct server *)context)->mailer;
    struct scope scope = {.parent = &mailer->cli->scope};
    struct evbuffer *input = evhttp_request_get_input_buffer(raw);
    const char *header = evhttp_find_header(evhttp_request_get_input_headers(raw), SIGNED_HEADER);
    const uint8_t *bytes = evbuffer_pullup(input, -1);
    struct slice body = bytes == NULL ? slice_of_text("")
                                      : slice_of(bytes, evbuffer_get_length(input));
    bool is_done = false;
    const char *text = answer_request(mailer, &scope, evhttp_request_get_uri(raw),
                                      header == NULL ? "" : header, body, &is_done);
    if (text == NULL ||
        evbuffer_add(evhttp_request_get_output_buffer(raw), text, strlen(text)) != 0) {
        evhttp_send_error(raw, HTTP_INTERNAL, NULL);
    } else {
        evhttp_send_reply(raw, is_done ? HTTP_OK : HTTP_BADREQUEST, NULL, NULL);
    }
    scope_clear(&scope);
}

static void handle_call(void *context, uint64_t caller, struct slice call, struct buffer *reply)
{
    struct mailer *mailer = context;
    (void)caller;
    if (!turns_lock(&mailer->turns)) {
        return;
    }
    struct scope scope = {.parent = &mailer->cli->scope};
    const char *target = scope_copy(&scope, mailer_take_line(&call));
    const char *header = scope_copy(&scope, mailer_take_line(&call));
    bool is_done = false;
    const char *text = answer_request(mailer, &scope, target, header, call, &is_done);
    if (text != NULL) {
        buffer_append(reply, text, strlen(text));
    }
    scope_clear(&scope);
    turns_unlock(&mailer->turns);
}

int server_join_intercom(struct server *server)
{
    struct mailer *mailer = server->mailer;
    return server->intercom != NULL || intercom_serve(&mailer->nodes, "mail", handle_call, mailer,
                                                      &server->intercom) == CONCLAVE_OK
               ? 0
               : cli_no_memory(mailer->cli);
}

int server_open(struct mailer *mailer, const char *listen, struct server **server)
{
    struct cli *cli = mailer->cli;
    union net_address address;
    struct codec_error why;
    if (net_address_parse(listen, false, &address, &why) != CONCLAVE_OK) {
        return cli_usage(cli, "--listen: %s", why.text);
    }
    if (!net_address_is_loopback(&address)) {
        return cli_usage(cli, "--listen: requests are not encrypted, so use a loopback address");
    }
    *server = memory_allocate_zeroed(1, sizeof **server);
    struct evhttp *http = *server == NULL ? NULL : evhttp_new(mailer->base);
    if (http == NULL) {
        return cli_no_memory(cli);
    }
    **server = (struct server){.mailer = mailer, .http = http};
    evhttp_set_allowed_methods(http, EVHTTP_REQ_POST);
    evhttp_set_default_content_type(http, "application/json");
    evhttp_set_max_body_size(http, BODY_BYTES);
    evhttp_set_max_headers_size(http, HEADER_BYTES);
    evhttp_set_timeout(http, TIMEOUT_S);
    evhttp_set_gencb(http, handle, *server);
    struct evconnlistener *listener = evconnlistener_new_bind(
        mailer->base, NULL, NULL, LEV_OPT_CLOSE_ON_FREE | LEV_OPT_CLOSE_ON_EXEC | LEV_OPT_REUSEABLE,
        -1, &address.any,
        address.any.sa_family == AF_INET ? (int)sizeof address.v4 : (int)sizeof address.v6);
    if (listener == NULL) {
        return cli_error(cli, CONCLAVE_IO, "", "cannot listen on %s: %s", listen,
                         net_address_why(&address, errno));
    }
    if (evhttp_bind_listener(http, listener) == NULL) {
        evconnlistener_free(listener);
        return cli_no_memory(cli);
    }
    return 0;
}

void server_close(struct server *server)
{
    if (server != NULL && server->http != NULL) {
        intercom_stop(server->intercom);
        evhttp_free(server->http);
    }
    memory_free(server);
}
