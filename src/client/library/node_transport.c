/* The transport to a node: MessagePack-RPC on a TCP connection, whose session belongs to a member
 * after `prove` (docs/reference/PROTOCOL.md, "Sessions"). */
#include "client/library/client.h"
#include "client/library/race.h"
#include "common/auth/statement.h"
#include "common/codec/writer.h"

#define PARAMS_BYTES_MAX 512u
#define PING_MS          8000u /* a node answers within 5 s, even without a quorum */

static enum conclave_code open_connection(struct client_route route, uint64_t deadline_ms)
{
    return client_connection_open(route.connection, &route.endpoint->address, route.client->tls,
                                  deadline_ms);
}

static enum conclave_code call(struct client_route route, const char *method, struct slice params,
                               uint64_t deadline_ms, struct client_rpc_outcome *outcome)
{
    route.client->last_msgid++;
    return client_rpc_call(route.connection, route.client->last_msgid, method, params, deadline_ms,
                           outcome);
}

static enum conclave_code write_proof(const struct conclave_client *client,
                                      const struct client_connection *connection,
                                      const struct client_hello *hello, struct buffer *params)
{
    struct buffer text;
    struct slice member = slice_of_text(client->member);
    uint8_t binding[STATEMENT_BINDING_BYTES];
    bool bound = client_connection_binding(connection, binding);
    buffer_init(&text, PARAMS_BYTES_MAX);
    statement_session(&text, hello->cluster.data, hello->node_id, hello->challenge.data,
                      slice_of(binding, bound ? sizeof binding : 0), member);
    enum conclave_code rv = text.status;
    if (rv == CONCLAVE_OK) {
        uint8_t signature[AUTH_SIGNATURE_BYTES];
        client_sign_statement(client, buffer_slice(&text), signature);
        struct codec_map map = codec_map_begin(params);
        codec_write_text(params, "member");
        codec_write_string(params, member);
        codec_write_text(params, "signature");
        codec_write_bytes(params, slice_of(signature, sizeof signature));
        codec_map_end(map);
        rv = params->status;
    }
    buffer_close(&text);
    return rv;
}

static enum conclave_code prove(struct client_route route, uint64_t deadline_ms,
                                struct client_rpc_outcome *outcome)
{
    struct client_hello hello;
    if (call(route, "hello", client_no_params, deadline_ms, outcome) != CONCLAVE_OK ||
        client_check_hello(route, &hello, outcome) != CONCLAVE_OK) {
        return outcome->code;
    }
    if (hello.challenge.size != STATEMENT_CHALLENGE_BYTES || hello.node_id == 0) {
        outcome->answered = false;
        return client_rpc_fail(outcome, CONCLAVE_INTERNAL,
                               "the node's answer to hello has no challenge to sign");
    }
    struct buffer params;
    buffer_init(&params, PARAMS_BYTES_MAX);
    enum conclave_code rv = write_proof(route.client, route.connection, &hello, &params);
    if (rv == CONCLAVE_OK) {
        rv = call(route, "prove", buffer_slice(&params), deadline_ms, outcome);
        route.client->is_key_refused = rv == CONCLAVE_BAD_SIGNATURE ||
                                       rv == CONCLAVE_UNKNOWN_AUTHOR;
    } else {
        outcome->answered = false;
        client_rpc_fail(outcome, rv, conclave_code_text(rv));
    }
    buffer_close(&params);
    return rv;
}

/* Sends a query if the watch is idle, because a lost node is as silent as a quiet cluster. The
 * query is linearizable, so it also shows a node without a quorum. Returns false, and closes the
 * connection, if the watch is lost. */
static bool check_watch(struct client_route route, uint64_t deadline_ms)
{
    struct client_connection *connection = route.connection;
    struct client_race race = client_race_of_watch(route, deadline_ms);
    uint64_t now_ms = client_now_ms();
    bool is_awaited = connection->heard_ms < connection->pinged_ms;
    if ((is_awaited && now_ms >= connection->pinged_ms + PING_MS) ||
        ((is_awaited || connection->has_no_leader) && client_race_ends_wait(&race))) {
        client_connection_close(connection);
        return false;
    }
    if (is_awaited || now_ms < connection->heard_ms + TRANSPORT_IDLE_MS) {
        return true;
    }
    struct client_rpc_outcome outcome;
    connection->pinged_ms = client_now_ms();
    connection->probe_ms = connection->pinged_ms + RACE_SILENCE_MS;
    return client_rpc_send(connection, ++route.client->last_msgid, "cluster.get", client_no_params,
                           now_ms, &outcome) == CONCLAVE_OK;
}

static enum conclave_code next_event(struct client_route route, uint64_t deadline_ms,
                                     struct slice *event)
{
    enum conclave_code rv;
    do {
        uint64_t check_ms = client_now_ms() + RACE_SILENCE_MS / 2;
        rv = client_rpc_next_notification(route.connection, "event",
                                          check_ms < deadline_ms ? check_ms : deadline_ms, event);
        if (rv != CONCLAVE_UNKNOWN_OUTCOME || client_is_interrupted(route.client)) {
            return rv;
        }
        if (!check_watch(route, deadline_ms)) {
            return CONCLAVE_UNREACHABLE;
        }
    } while (client_now_ms() < deadline_ms);
    return rv;
}

const struct client_transport client_node_transport = {.open = open_connection,
                                                       .call = call,
                                                       .prove = prove,
                                                       .next_event = next_event,
                                                       .first_try_ms = 1000};
