/* The connections of a server: how many there are, and how long each state may last.
 *
 * evhttp does not count connections, and its timeout begins again with each byte. So each
 * connection has a state with a deadline here:
 *
 *     arriving -> handled -> answering -> idle -> arriving -> ...
 *        |           `-> streaming
 *        `-> refused
 *
 * `arriving` includes the TLS handshake, and `answering` lasts until the client has the whole
 * answer. Closed connections are released when evhttp reports their end, or by the next sweep if no
 * complete request ever arrived on them.
 *
 * A connection is `refused` if evhttp cannot read its request, for example because the body is too
 * large. The answer is sent at once, because the client may wait for it (Expect: 100-continue).
 * Other clients read only after they have sent the whole body, and would lose the answer if the
 * socket were closed. So their bytes are discarded while they arrive (RFC 9112, section 9.6). */
#ifndef WEB_HTTP_CONNECTION_H
#define WEB_HTTP_CONNECTION_H

#include <event2/http.h>
#include <openssl/ssl.h>

#include "server/http/http.h"
#include "server/http/quota.h"

enum connection_state {
    CONNECTION_IDLE,
    CONNECTION_ARRIVING,
    CONNECTION_HANDLED,
    CONNECTION_ANSWERING,
    CONNECTION_STREAMING,
    CONNECTION_REFUSED
};

struct connections;

struct connection {
    struct connections *connections;
    struct bufferevent *stream;
    struct connection *next, **link;
    int socket; /* -1 until the stream has a socket */
    bool heard; /* the client has sent something */
    bool begun; /* the first bytes of the present request have been examined */
    bool head;  /* the present request is a HEAD request */
    bool proxy; /* the peer is a trusted proxy */
    struct http_address peer;
    struct quota_entry *quota; /* the quota that counts this connection, or NULL */
    enum connection_state state;
    uint64_t since_ms;            /* when the state began, or `refused` last got bytes */
    uint64_t until_ms;            /* deadline of the present state; 0: none */
    struct http_request *request; /* the request that is handled or streaming, or NULL */
};

struct connections {
    struct event_base *base;
    const struct http_options *options;
    struct http_metrics *metrics;
    struct quota *quota;
    SSL_CTX *tls; /* NULL: no TLS */
    struct evconnlistener *listeners[HTTP_ADDRESSES_MAX];
    unsigned listener_count;
    struct connection *first;
    /* The object for the next connection. It is allocated in advance, because evhttp would continue
     * without TLS if the allocation failed after a client has connected. NULL: the listeners are
     * disabled. */
    struct connection *spare;
    struct connection **by_socket; /* connections by socket number; has `sockets_size` elements */
    unsigned sockets_size;
    unsigned count, stream_count, busy_count;
    unsigned count_max, streams_max;
    bool accepting, stopping;
    struct event *sweep, *accepted, *drained;
};

/* Prepares the first connection. Returns NO_MEMORY if that is impossible. */
enum conclave_code connections_open(struct connections *connections) MUST_USE;

/* Frees what remains after evhttp_free. */
void connections_close(struct connections *connections);

/* Replaces the certificate of later connections. Takes ownership of `tls`. */
void connections_set_tls(struct connections *connections, SSL_CTX *tls);

/* Returns the stream for a new connection. This is the callback for evhttp_set_bevcb. */
struct bufferevent *connections_accept(struct event_base *base, void *context);

/* Stops listening, and closes connections without a request. Activates the event `drained` when all
 * requests are answered. */
void connections_stop(struct connections *connections);

/* Returns the connection of a request that has arrived, which is then `handled`. NULL: the client
 * has left, or there was no memory. */
struct connection *connection_handle(struct connections *connections, struct evhttp_request *raw);

/* Notes that an answer of `size` bytes is being sent, and sets the deadline for reading it. */
void connection_answer(struct connection *connection, struct evhttp_request *raw, size_t size);

/* Returns whether the number of streams is below its limit. */
bool connections_have_stream(const struct connections *connections);

/* Turns the connection into a stream. Returns false if there are too many streams, or too many
 * connections from the client's address. */
bool connection_begin_stream(struct connection *connection, const struct http_address *client)
    MUST_USE;
void connection_end_stream(struct connection *connection);

/* Shuts down the socket. evhttp then reports from the event loop that the client has left. */
void connection_shut(const struct connection *connection);

#endif
