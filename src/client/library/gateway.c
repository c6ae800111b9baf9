/* Requests to a gateway, and the meaning of its answers. See gateway.h. */
#include "client/library/gateway.h"

#include <stdio.h>

#include "client/library/client.h"
#include "client/library/race.h"
#include "common/base/memory.h"

#define PACKED_TYPE "application/vnd.msgpack"
/* libcurl reconnects without notice, perhaps to another gateway behind the same URL. So a fork
 * check counts only for this long. */
#define CHECK_VALID_MS 5000u
#define PATH_BYTES     64u
#define HELD_MAX_MS    600000u /* the longest Retry-After that is obeyed */
#define FIRST_TRY_MS   3000u   /* a gateway may be far away, and behind proxies */

/* --- Requests --- */

static void start(struct client_route route, struct client_transfer *transfer, const char *path,
                  const char *accept, struct slice body, bool with_token)
{
    /* The header Authorization stays free for the password of a reverse proxy. The token's header
     * is sent even without a token, because the gateway then refuses with 403 instead of 401. */
    char authorization[sizeof "Conclave-Authorization: Bearer " + GATEWAY_TOKEN_BYTES];
    const char *token = with_token ? gateway_token(route) : "";
    snprintf(authorization, sizeof authorization, "Conclave-Authorization: %s%s",
             token[0] == '\0' ? "none" : "Bearer ", token);
    const char *const headers[] = {authorization, accept,
                                   body.size > 0 ? "Content-Type: " PACKED_TYPE : NULL, NULL};
    const struct client_http_server *server = &route.endpoint->gateway->server;
    char url[CLIENT_HTTP_URL_BYTES + PATH_BYTES];
    ASSERT(strlen(path) < PATH_BYTES);
    snprintf(url, sizeof url, "%s%s", server->url, path);
    const struct client_http_request request = {.url = url,
                                                .trust = server->trust,
                                                .headers = headers,
                                                .body = body.size > 0 ? body : slice_of(NULL, 0),
                                                .is_plain_gateway = server->is_plain,
                                                .filter = route.connection->filter,
                                                .answer_bytes_max = LIMIT_ANSWER_BYTES};
    client_http_start(&route.connection->session->http, transfer, &request);
}

void gateway_open_stream(struct client_route route)
{
    start(route, &route.connection->session->http.stream, "/api/v1/events",
          "Accept: text/event-stream, " PACKED_TYPE, slice_of(NULL, 0), true);
}

enum conclave_code gateway_send(struct client_route route, const char *method, struct slice params,
                                bool with_token, struct client_rpc_outcome *outcome)
{
    struct gateway_session *session = route.connection->session;
    struct buffer request;
    session->msgid = ++route.client->last_msgid;
    session->is_command = strcmp(method, "submit") == 0;
    session->sent_ms = client_now_ms();
    *outcome = (struct client_rpc_outcome){.code = CONCLAVE_OK};
    if (client_rpc_write_request(&request, session->msgid, method, params, outcome) ==
        CONCLAVE_OK) {
        start(route, &session->http.request, "/api/v1/rpc", "Accept: " PACKED_TYPE,
              buffer_slice(&request), with_token);
    }
    buffer_close(&request);
    return outcome->code;
}

/* --- Answers --- */

static bool has_text(const struct buffer *body, const char *text)
{
    return body->size > 0 && memmem(body->data, body->size, text, strlen(text)) != NULL;
}

/* Returns the code for an answer that is not from a gateway of this release, and sets `what`. */
static enum conclave_code judge_status(const struct client_transfer *transfer, const char **what)
{
    unsigned status = transfer->status;
    if (status == 401) {
        *what = "a proxy before the gateway wants a password, or refuses this one: use "
                "https://USER:PASSWORD@HOST";
        return CONCLAVE_UNAUTHORISED;
    }
    if (status == 400 && has_text(&transfer->body, "SSL certificate")) { /* nginx */
        *what = CLIENT_HTTP_WANTS_CERTIFICATE;
        return CONCLAVE_UNAUTHORISED;
    }
    if (status == 403 || status == 407) {
        *what = "a proxy or web server refuses the request: check the URL, or ask its operator";
        return CONCLAVE_UNAUTHORISED;
    }
    if (status == 413) {
        *what = "the request is too large for the gateway, or for a proxy before it";
        return CONCLAVE_TOO_LARGE;
    }
    if (status == 429) {
        *what = "a proxy before the gateway limits the rate of requests";
        return CONCLAVE_RATE_LIMITED;
    }
    if (status == 408 || (status >= 500 && status != 501)) {
        *what = "a proxy got no answer from the gateway";
        return CONCLAVE_UNREACHABLE;
    }
    if (status >= 300 && status < 400) {
        *what = "the server redirects, which the client does not follow: use the final URL";
    } else {
        *what = "no gateway answers at this URL: check its host, port and path";
    }
    return CONCLAVE_CONFIG;
}

/* Reads the gateway's own refusal. Returns false if the answer is not one. */
static bool read_refusal(const struct client_transfer *transfer, struct client_rpc_outcome *outcome)
{
    struct codec_tree tree;
    if (transfer->status < 400 || strcmp(transfer->type, PACKED_TYPE) != 0 ||
        codec_parse(&tree, buffer_slice(&transfer->body)) != CONCLAVE_OK) {
        return false;
    }
    outcome->answered = client_rpc_read_error(&tree.root, outcome);
    codec_tree_close(&tree);
    return outcome->answered;
}

static void explain_status(const struct client_transfer *transfer,
                           struct client_rpc_outcome *outcome)
{
    const char *what;
    outcome->code = judge_status(transfer, &what);
    snprintf(outcome->message, sizeof outcome->message, "%s (status %u)", what, transfer->status);
    /* A proxy gives these statuses before it forwards a request. Others prove nothing: nginx, for
     * example, answers 404 instead of 502 if its error page is missing. */
    bool declined = transfer->status == 401 || transfer->status == 407 || transfer->status == 413;
    outcome->answered = outcome->code == CONCLAVE_RATE_LIMITED;
    outcome->sent_any = !declined;
}

enum conclave_code gateway_explain(struct client_route route,
                                   const struct client_transfer *transfer,
                                   struct client_rpc_outcome *outcome)
{
    struct client_gateway *gateway = route.endpoint->gateway;
    *outcome = (struct client_rpc_outcome){.sent_any = transfer->sent};
    if (transfer->code != CONCLAVE_OK) {
        client_rpc_fail(outcome, transfer->code, transfer->why);
    } else if (transfer->running && transfer->status == 0) {
        client_rpc_fail(outcome, transfer->sent ? CONCLAVE_UNKNOWN_OUTCOME : CONCLAVE_UNREACHABLE,
                        transfer->sent ? "no answer in time" : "timed out");
    } else if (!read_refusal(transfer, outcome)) {
        explain_status(transfer, outcome);
    }
    if (!outcome->answered &&
        (outcome->code == CONCLAVE_CONFIG || outcome->code == CONCLAVE_UNAUTHORISED)) {
        /* A URL that has worked is right, and the obstacle may pass, such as during an upgrade. */
        outcome->lasting = gateway->has_answered ? CONCLAVE_OK : outcome->code;
        outcome->code = CONCLAVE_UNREACHABLE;
    }
    if (!outcome->answered && outcome->sent_any && outcome->code != CONCLAVE_UNKNOWN_OUTCOME) {
        /* A command may have taken effect. A query counts as not sent, because the caller would
         * otherwise blame a missing quorum. */
        outcome->sent_any = route.connection->session->is_command;
        outcome->code = outcome->sent_any ? CONCLAVE_UNKNOWN_OUTCOME : outcome->code;
    }
    if (transfer->retry_after_ms > 0) {
        outcome->retry_after_ms = transfer->retry_after_ms < HELD_MAX_MS ? transfer->retry_after_ms
                                                                         : HELD_MAX_MS;
        gateway->held_until_ms = client_now_ms() + outcome->retry_after_ms;
        gateway->held = *outcome;
    }
    return outcome->code;
}

enum conclave_code gateway_receive(struct client_route route, struct client_rpc_outcome *outcome)
{
    const struct gateway_session *session = route.connection->session;
    const struct client_transfer *transfer = &session->http.request;
    bool ours = false;
    *outcome = (struct client_rpc_outcome){.code = CONCLAVE_INTERNAL, .sent_any = true};
    route.connection->checked = route.connection->checked && !transfer->new_connection;
    memcpy(route.connection->cluster, transfer->cluster, sizeof transfer->cluster);
    if (transfer->running && transfer->status != 0) {
        return client_rpc_fail(outcome, CONCLAVE_UNKNOWN_OUTCOME, "no answer in time");
    }
    if (transfer->code != CONCLAVE_OK || transfer->status != 200 ||
        strcmp(transfer->type, PACKED_TYPE) != 0) {
        return gateway_explain(route, transfer, outcome);
    }
    if (client_rpc_read_response(buffer_slice(&transfer->body), session->msgid, &ours, outcome) !=
            CONCLAVE_OK ||
        !ours) {
        return client_rpc_fail(outcome, CONCLAVE_UNKNOWN_OUTCOME,
                               "the answer is not a valid response");
    }
    route.endpoint->gateway->has_answered = true;
    outcome->round_trip_ms = client_now_ms() - session->sent_ms;
    return outcome->code;
}

bool gateway_ends_wait(struct client_connection *connection, const struct client_transfer *transfer,
                       struct client_race *race)
{
    memcpy(connection->peer, transfer->peer, sizeof connection->peer);
    connection->reached_ms = transfer->sent_ms;
    connection->heard_ms = transfer->heard_ms;
    return transfer->running && client_race_ends_wait(race);
}

/* Handles a failed certificate check. Returns true if the pinned certificates have changed, so that
 * the request should be retried. */
static bool finds_new_pins(struct client_route route, struct client_transfer *transfer,
                           uint64_t deadline_ms)
{
    transfer->has_distrusted = false;
    if (transfer->ca_version == route.client->trust.ca_version &&
        !gateway_follow_pin(route, transfer->distrusted_ip, deadline_ms)) {
        return false;
    }
    route.endpoint->avoided.count = 0; /* the new pins may fit these addresses */
    route.connection->session->has_new_pins = true;
    return true;
}

bool gateway_wait(struct client_route route, struct client_transfer *transfer, uint64_t deadline_ms)
{
    struct client_connection *connection = route.connection;
    uint64_t tick_ms = client_now_ms() + RACE_TICK_MS;
    bool in_time = client_http_wait(&connection->session->http, connection->interrupt,
                                    tick_ms < deadline_ms ? tick_ms : deadline_ms) ||
                   (client_now_ms() < deadline_ms && !client_is_interrupted(route.client));
    /* Probe other addresses (race.h) before looking for a certificate error. While they are probed,
     * this transfer's handshake can fail, and the pinned certificates can change. */
    in_time = !gateway_ends_wait(connection, transfer, in_time ? connection->race : NULL) &&
              in_time;
    if (transfer->has_distrusted && !transfer->sent && in_time) {
        in_time = !finds_new_pins(route, transfer, deadline_ms);
    }
    return in_time;
}

/* Returns true once after the pins have changed. The transfer that has led to that was not sent. */
static bool takes_new_pins(struct gateway_session *session)
{
    bool has_new_pins = session->has_new_pins;
    session->has_new_pins = false;
    return has_new_pins;
}

enum conclave_code gateway_exchange(struct client_route route, const char *method,
                                    struct slice params, bool with_token, uint64_t deadline_ms,
                                    struct client_rpc_outcome *outcome)
{
    struct client_http *http = &route.connection->session->http;
    do {
        if (gateway_send(route, method, params, with_token, outcome) != CONCLAVE_OK) {
            return outcome->code;
        }
        for (bool in_time = true; in_time && http->request.running;) {
            in_time = gateway_wait(route, &http->request, deadline_ms);
        }
    } while (takes_new_pins(route.connection->session));
    return gateway_receive(route, outcome);
}

/* --- The transport --- */

/* Repeats the last refusal, without a request, until the time of its Retry-After has passed. */
static bool is_held(const struct client_gateway *gateway, struct client_rpc_outcome *outcome)
{
    uint64_t now_ms = client_now_ms();
    if (now_ms >= gateway->held_until_ms) {
        return false;
    }
    *outcome = gateway->held;
    outcome->sent_any = false;
    outcome->retry_after_ms = gateway->held_until_ms - now_ms;
    if (!outcome->answered || outcome->code == CONCLAVE_UNKNOWN_OUTCOME) {
        outcome->answered = false;
        outcome->code = CONCLAVE_UNREACHABLE;
    }
    return true;
}

/* Closes the connection after a failure, so that no transfer goes on unnoticed. */
static enum conclave_code settle(struct client_route route,
                                 const struct client_rpc_outcome *outcome)
{
    if (!outcome->answered) {
        client_connection_close(route.connection);
    }
    return outcome->code;
}

static enum conclave_code call(struct client_route route, const char *method, struct slice params,
                               uint64_t deadline_ms, struct client_rpc_outcome *outcome)
{
    if (is_held(route.endpoint->gateway, outcome)) {
        return outcome->code;
    }
    /* These need no token. The gateway would refuse one whose member or key has changed. */
    bool with_token = strcmp(method, "submit") != 0 && strcmp(method, "hello") != 0;
    do {
        outcome->code =
            route.connection == &route.client->watch && strcmp(method, "watch") == 0
                ? gateway_watch(route, deadline_ms, outcome)
                : gateway_exchange(route, method, params, with_token, deadline_ms, outcome);
    } while (takes_new_pins(route.connection->session));
    if (with_token && outcome->code == CONCLAVE_NOT_ACTIVE) {
        route.endpoint->gateway->token[0] = '\0'; /* without it, public queries still work */
    }
    return settle(route, outcome);
}

static enum conclave_code prove(struct client_route route, uint64_t deadline_ms,
                                struct client_rpc_outcome *outcome)
{
    outcome->code = gateway_prove(route, deadline_ms, outcome);
    return settle(route, outcome);
}

/* Does not connect yet, because libcurl does that for each request that needs it. */
static enum conclave_code open_session(struct client_route route, uint64_t deadline_ms)
{
    (void)deadline_ms;
    struct gateway_session *session = memory_allocate_zeroed(1, sizeof *session);
    if (session == NULL) {
        snprintf(route.connection->why, sizeof route.connection->why, "%s",
                 conclave_code_text(CONCLAVE_NO_MEMORY));
        return CONCLAVE_NO_MEMORY;
    }
    client_page_init(&session->watch.page);
    buffer_init(&session->result, LIMIT_QUERY_BYTES);
    route.connection->session = session;
    return CONCLAVE_OK;
}

void gateway_session_check(struct client_connection *connection)
{
    connection->checked = connection->checked &&
                          client_now_ms() - connection->checked_ms < CHECK_VALID_MS;
}

bool gateway_session_has_news(struct gateway_session *session)
{
    struct client_http *http = &session->http;
    const struct client_transfer *awaited = http->request.running ? &http->request : &http->stream;
    uint64_t heard_ms = awaited->heard_ms;
    (void)!client_http_wait(http, -1, 0);
    return !awaited->running || awaited->heard_ms != heard_ms;
}

void gateway_session_close(struct gateway_session *session)
{
    client_http_close(&session->http);
    buffer_close(&session->watch.page.events);
    buffer_close(&session->result);
    memory_free(session);
}

const struct client_transport client_gateway_transport = {.open = open_session,
                                                          .call = call,
                                                          .prove = prove,
                                                          .next_event = gateway_next_event,
                                                          .first_try_ms = FIRST_TRY_MS};
