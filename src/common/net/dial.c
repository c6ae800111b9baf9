/* Establishes an outgoing connection.
 *
 * The happy path is: look the host up -> connect to its first address -> TLS handshake ->
 * events.opened. If an address refuses or does not answer, the socket is replaced and the next
 * address is tried. The failure modes are: the name does not resolve in time, or its last address
 * fails too. Both end in events.closed. */
#include <stdio.h>

#include "common/base/memory.h"
#include "common/net/endpoint.h"
#include "common/net/net_internal.h"

static void connect_next(struct net_connection *connection);

static void on_socket_closed(uv_handle_t *handle)
{
    struct net_connection *connection = handle->data;
    if (connection->state == CONNECTION_CLOSING) {
        connection_handle_closed(handle);
        return;
    }
    int rv = uv_tcp_init(connection->net->loop, &connection->tcp);
    ASSERT(rv == 0);
    connect_next(connection);
}

/* Goes on to the next address, or closes the connection after the last one. */
static void address_failed(struct net_connection *connection, enum net_error error)
{
    struct dial *dial = connection->dial;
    /* A refusal says most about the node: a name often has an address that has no route. */
    dial->error = dial->error == NET_REFUSED ? NET_REFUSED : error;
    if (dial->tried == dial->lookup.result.count) {
        net_connection_close(connection, dial->error);
        return;
    }
    net_connection_set_deadline(connection, 0);
    uv_close((uv_handle_t *)&connection->tcp, on_socket_closed);
}

static void on_connected(uv_connect_t *request, int status)
{
    struct net_connection *connection = request->data;
    if (uv_is_closing((uv_handle_t *)&connection->tcp)) {
        return;
    }
    if (status < 0) {
        address_failed(connection, connection_error_of(status));
        return;
    }
    if (connection->net->tls != NULL) {
        connection_secure(connection, NULL);
        return;
    }
    net_connection_set_deadline(connection, 0);
    connection->state = CONNECTION_OPEN;
    connection_start(connection);
    if (connection->state == CONNECTION_OPEN && connection->events.opened != NULL) {
        connection->events.opened(connection->events.context, connection);
    }
    /* Send what was queued before the connection was established. */
    connection_mark_dirty(connection);
}

static void on_timeout(uv_timer_t *timer)
{
    struct net_connection *connection = timer->data;
    if (connection->state == CONNECTION_CONNECTING) {
        address_failed(connection, NET_TIMED_OUT);
    } else {
        net_connection_close(connection, NET_TIMED_OUT);
    }
}

static void connect_next(struct net_connection *connection)
{
    struct dial *dial = connection->dial;
    const union lookup_address *address = &dial->lookup.result.addresses[dial->tried++];
    int rv = uv_timer_start(&connection->timer, on_timeout, dial->timeout_ms, 0);
    ASSERT(rv == 0);
    rv = uv_tcp_connect(&connection->connect, &connection->tcp, &address->any, on_connected);
    if (rv != 0) {
        address_failed(connection, connection_error_of(rv));
    }
}

/* Connects once the lookup has ended, and polls it until then. */
static void await_lookup(uv_timer_t *timer)
{
    struct net_connection *connection = timer->data;
    struct dial *dial = connection->dial;
    bool ready = lookup_ready(&dial->lookup);
    uint64_t waited_ms = uv_now(timer->loop) - dial->begun_ms;
    if (ready && dial->lookup.result.count > 0) {
        connect_next(connection);
    } else if (ready || waited_ms >= dial->timeout_ms) {
        (void)snprintf(dial->reason, sizeof dial->reason, "cannot resolve %s: %s",
                       dial->lookup.host, ready ? dial->lookup.result.why : LOOKUP_NO_ANSWER);
        net_connection_close(connection, NET_UNREACHABLE);
    } else {
        int rv = uv_timer_start(timer, await_lookup, LOOKUP_POLL_MS + waited_ms / 8, 0);
        ASSERT(rv == 0);
    }
}

enum conclave_code net_dial(struct net *net, const char *address, size_t output_limit_bytes,
                            uint64_t timeout_ms, const struct net_events *events,
                            struct net_connection **connection, struct codec_error *error)
{
    ASSERT(net != NULL && !net->closing && connection != NULL && timeout_ms > 0);
    ASSERT(events != NULL && events->received != NULL && events->closed != NULL);
    struct net_endpoint endpoint;
    TRY(net_endpoint_check(address, net->tls != NULL, &endpoint, error));
    struct dial *dial = memory_allocate_zeroed(1, sizeof *dial);
    struct net_connection *made = dial == NULL ? NULL : connection_create(net, output_limit_bytes);
    if (made == NULL) {
        memory_free(dial);
        codec_error_set(error, "out of memory");
        return CONCLAVE_NO_MEMORY;
    }
    dial->timeout_ms = timeout_ms;
    dial->begun_ms = uv_now(net->loop);
    lookup_begin(&dial->lookup, endpoint.host, endpoint.port);
    made->dial = dial;
    made->events = *events;
    made->state = CONNECTION_CONNECTING;
    made->connect.data = made;
    await_lookup(&made->timer);
    *connection = made;
    return CONCLAVE_OK;
}
