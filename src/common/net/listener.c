/* Listens on a port, and performs the TLS handshakes of accepted connections. The owner gets a
 * connection only after its handshake.
 *
 * The happy path is: the port is readable -> accept -> TLS handshake -> the owner gets the
 * connection. The failure modes of accept are: no free descriptor (the listener pauses and tries
 * again, while connections wait in the kernel's queue), and no memory (the connection is closed).
 * Neither ends the listener.
 *
 * uv_listen is not used, because without a free descriptor libuv (1.44, uv__server_io) retries
 * accept in a busy loop. It also stops accepting after a connection that its caller did not
 * accept. */
#include <errno.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/net/endpoint.h"
#include "common/net/net_internal.h"

/* The backlog is large, because a thousand clients may connect at once, and one that finds the
 * backlog full must wait a second. The kernel reduces the value to its own limit. */
#define LISTENER_BACKLOG  4096
#define LISTENER_AT_ONCE  256u /* most connections accepted in one loop iteration */
#define LISTENER_PAUSE_MS 100u /* pause after a failed accept */

static void on_listener_closed(uv_handle_t *handle)
{
    struct net_listener *listener = handle->data;
    struct net *net = listener->net;
    if (--listener->handles > 0) {
        return;
    }
    struct net_listener **at = &net->listeners;
    while (*at != listener) {
        at = &(*at)->next;
    }
    *at = listener->next;
    memory_free(listener);
    net_check_closed(net);
}

void listener_remove_half_open(struct net_connection *connection)
{
    struct net_listener *listener = connection->listener;
    if (listener == NULL) {
        return;
    }
    ASSERT(listener->half_open_count > 0);
    if (connection->half_open_previous != NULL) {
        connection->half_open_previous->half_open_next = connection->half_open_next;
    } else {
        listener->half_open = connection->half_open_next;
    }
    if (connection->half_open_next != NULL) {
        connection->half_open_next->half_open_previous = connection->half_open_previous;
    } else {
        listener->half_open_last = connection->half_open_previous;
    }
    listener->half_open_count--;
    connection->listener = NULL;
    connection->half_open_next = connection->half_open_previous = NULL;
}

static void log_refused(struct net_listener *listener)
{
    listener->turned_away++;
    LOG_REPEATING(LOGGER_WARN, 0, "too many TLS handshakes: some were closed",
                  FIELD_U64("under_way", listener->half_open_count),
                  FIELD_U64("cut_off", listener->turned_away));
}

static void make_room(struct net_listener *listener)
{
    net_connection_close(listener->half_open, NET_BUSY);
    log_refused(listener);
}

/* Limits the rate of handshakes. Each costs a signature and a key exchange, so a flood of them
 * would leave no time for other work. */
static bool may_start_handshake(struct net_listener *listener)
{
    static const struct rate_limit limit = {LIMIT_HANDSHAKES_A_SECOND,
                                            2 * LIMIT_HANDSHAKES_A_SECOND};
    if (rate_take(&listener->handshakes, &limit, 1000 * uv_now(listener->net->loop))) {
        return true;
    }
    log_refused(listener);
    return false;
}

void listener_add_half_open(struct net_listener *listener, struct net_connection *connection)
{
    ASSERT(listener != NULL && connection->listener == NULL);
    if (listener->half_open_count >= listener->net->half_open_most) {
        make_room(listener);
    }
    connection->listener = listener;
    connection->half_open_previous = listener->half_open_last;
    if (listener->half_open_last != NULL) {
        listener->half_open_last->half_open_next = connection;
    } else {
        listener->half_open = connection;
    }
    listener->half_open_last = connection;
    listener->half_open_count++;
}

static void log_accept_error(const char *error)
{
    LOG_REPEATING(LOGGER_WARN, log_repeat_subject(0, error), "a connection could not be accepted",
                  FIELD_TEXT("error", error));
}

/* Creates a connection for an accepted socket. Closes the socket if there is no memory. */
static struct net_connection *adopt(struct net_listener *listener, int file)
{
    struct net_connection *connection =
        connection_create(listener->net, listener->output_limit_bytes);
    if (connection == NULL) {
        log_accept_error("out of memory");
        (void)close(file);
        return NULL;
    }
    connection->state = CONNECTION_OFFERED;
    int rv = uv_tcp_open(&connection->tcp, file);
    if (rv != 0) {
        log_accept_error(uv_strerror(rv));
        (void)close(file);
        net_connection_close(connection, NET_CLOSED);
        return NULL;
    }
    return connection;
}

static void adopt_socket(struct net_listener *listener, int file)
{
    struct net_connection *connection = adopt(listener, file);
    if (connection == NULL) {
        return;
    }
    connection->stalled_ms = listener->stalled_ms;
    connection->total_bytes = listener->total_bytes;
    if (listener->net->tls != NULL) {
        if (!may_start_handshake(listener)) {
            net_connection_close(connection, NET_BUSY);
            return;
        }
        connection_secure(connection, listener);
        return;
    }
    listener->accepted(listener->context, connection);
    ASSERT(connection->state != CONNECTION_OFFERED);
}

static void start_polling(struct net_listener *listener);

static void on_pause_ended(uv_timer_t *timer)
{
    start_polling(timer->data);
}

/* Stops accepting for a moment after a failure. Otherwise polling would report the port as readable
 * all the time, and keep the event loop busy with failures. */
static void pause_accepting(struct net_listener *listener)
{
    int rv = uv_poll_stop(&listener->poll);
    ASSERT(rv == 0);
    rv = uv_timer_start(&listener->pause_timer, on_pause_ended, LISTENER_PAUSE_MS, 0);
    ASSERT(rv == 0);
}

static void on_readable(uv_poll_t *poll, int status, int events)
{
    struct net_listener *listener = poll->data;
    (void)events;
    if (status < 0) {
        log_accept_error(uv_strerror(status));
        pause_accepting(listener);
        return;
    }
    /* The owner may close the listener within this loop. */
    for (unsigned i = 0; i < LISTENER_AT_ONCE && !uv_is_closing((uv_handle_t *)poll); i++) {
        int file = accept4(listener->file, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
        if (file >= 0) {
            adopt_socket(listener, file);
        } else if (errno == EAGAIN || errno == EWOULDBLOCK) {
            return;
        } else if (errno != EINTR && errno != ECONNABORTED) {
            log_accept_error(uv_strerror(uv_translate_sys_error(errno)));
            pause_accepting(listener);
            return;
        }
    }
}

static void start_polling(struct net_listener *listener)
{
    int rv = uv_poll_start(&listener->poll, UV_READABLE, on_readable);
    ASSERT(rv == 0);
}

/* Returns the code for `why`, the errno of listening on `address`, and sets `error`. */
static enum conclave_code listen_error(const union net_address *parsed, int why,
                                       const char *address, struct codec_error *error)
{
    if (why == EADDRINUSE) {
        codec_error_set(error, "%s is in use", address);
        return CONCLAVE_BUSY;
    }
    codec_error_set(error, "cannot listen on %s: %s", address, net_address_why(parsed, why));
    return why == EACCES ? CONCLAVE_UNAUTHORISED : CONCLAVE_IO;
}

/* Opens a listening socket. Returns 0 or an errno. */
static int open_port(const union net_address *address, bool dual_stack, int *file)
{
    const int on = 1, off = 0;
    int made = socket(address->any.sa_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (made < 0) {
        return errno;
    }
    if (setsockopt(made, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        (dual_stack && setsockopt(made, IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off) != 0) ||
        bind(made, &address->any, net_address_size(address)) != 0 ||
        listen(made, LISTENER_BACKLOG) != 0) {
        int rv = errno;
        (void)close(made);
        return rv;
    }
    *file = made;
    return 0;
}

/* Opens a listening socket for an endpoint, and sets `bound` to its address. A name stands for all
 * interfaces, because it may not resolve yet, or to the address of a forwarder. Returns 0 or an
 * errno. */
static int open_endpoint(const struct net_endpoint *endpoint, union net_address *bound, int *file)
{
    if (endpoint->kind == NET_HOST_IP) {
        *bound = endpoint->address;
        return open_port(bound, false, file);
    }
    bool loopback = endpoint->kind == NET_HOST_LOCALHOST;
    if (!loopback) {
        bound->v6 = (struct sockaddr_in6){.sin6_family = AF_INET6};
        net_address_set_port(bound, endpoint->port);
        int rv = open_port(bound, true, file);
        if (rv != EAFNOSUPPORT && rv != EADDRNOTAVAIL) { /* these mean that IPv6 is absent */
            return rv;
        }
    }
    bound->v4 = (struct sockaddr_in){
        .sin_family = AF_INET, .sin_addr.s_addr = htonl(loopback ? INADDR_LOOPBACK : INADDR_ANY)};
    net_address_set_port(bound, endpoint->port);
    return open_port(bound, false, file);
}

/* Parses the address of a listener. Unlike other endpoints, an IP address may have the port 0. */
static enum conclave_code parse_listen_address(const struct net *net, const char *text,
                                               struct net_endpoint *endpoint,
                                               struct codec_error *error)
{
    *endpoint = (struct net_endpoint){.kind = NET_HOST_IP};
    if (net_address_parse(text, true, &endpoint->address, error) != CONCLAVE_OK) {
        return net_endpoint_check(text, net->tls != NULL, endpoint, error);
    }
    return net->tls != NULL ? CONCLAVE_OK
                            : net_address_check_allowed(&endpoint->address, text, error);
}

enum conclave_code net_listen(struct net *net, const char *address, size_t output_limit_bytes,
                              net_accepted accepted, void *context, struct net_listener **listener,
                              struct codec_error *error)
{
    ASSERT(net != NULL && !net->closing && accepted != NULL && listener != NULL);
    union net_address parsed;
    struct net_endpoint endpoint;
    TRY(parse_listen_address(net, address, &endpoint, error));
    int file = -1;
    int rv = open_endpoint(&endpoint, &parsed, &file);
    if (rv != 0) {
        return listen_error(&parsed, rv, address, error);
    }
    struct net_listener *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        (void)close(file);
        codec_error_set(error, "out of memory");
        return CONCLAVE_NO_MEMORY;
    }
    *made = (struct net_listener){.net = net,
                                  .file = file,
                                  .output_limit_bytes = output_limit_bytes,
                                  .accepted = accepted,
                                  .context = context};
    rv = uv_poll_init(net->loop, &made->poll, file);
    if (rv != 0) {
        (void)close(file);
        memory_free(made);
        return listen_error(&parsed, -rv, address, error);
    }
    made->poll.data = made->pause_timer.data = made;
    made->handles = 2;
    rv = uv_timer_init(net->loop, &made->pause_timer);
    ASSERT(rv == 0);
    made->next = net->listeners;
    net->listeners = made;
    start_polling(made);
    *listener = made;
    return CONCLAVE_OK;
}

void net_listener_require_certificates(struct net_listener *listener, bool required)
{
    ASSERT(listener != NULL);
    listener->certificates_required = required;
}

void net_listener_limit_readers(struct net_listener *listener, uint64_t stalled_ms,
                                size_t total_bytes)
{
    ASSERT(listener != NULL && stalled_ms > 0 && total_bytes > 0);
    listener->stalled_ms = stalled_ms;
    listener->total_bytes = total_bytes;
}

void net_listener_address(const struct net_listener *listener, char text[LIMIT_ADDRESS_BYTES + 1])
{
    ASSERT(listener != NULL);
    union net_address address;
    socklen_t size = sizeof address;
    int rv = getsockname(listener->file, &address.any, &size);
    ASSERT(rv == 0);
    net_address_text(&address, text);
}

void net_listener_close(struct net_listener *listener)
{
    ASSERT(listener != NULL);
    if (!uv_is_closing((uv_handle_t *)&listener->poll)) {
        while (listener->half_open != NULL) {
            net_connection_close(listener->half_open, NET_OK);
        }
        uv_close((uv_handle_t *)&listener->poll, on_listener_closed);
        uv_close((uv_handle_t *)&listener->pause_timer, on_listener_closed);
        (void)close(listener->file); /* the event loop no longer polls it */
    }
}
