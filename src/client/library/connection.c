/* Connects, sends and receives with deadlines. The sockets are non-blocking, and poll() waits. With
 * TLS, `output` has the encrypted bytes to send, and `input` the decrypted bytes received. */
#include "client/library/connection.h"

#include <conclave/limits.h>
#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "client/library/gateway.h"
#include "client/library/race.h"
#include "common/base/clock.h"
#include "common/base/lookup.h"
#include "common/base/portable.h"

#define RECEIVE_BYTES 16384u
/* the first byte of a TLS alert (RFC 8446 section 5.1); no answer of a node begins with it */
#define TLS_ALERT 21u
/* The size limit for an encrypted request together with TLS's own messages. */
#define OUTPUT_BYTES_MAX (LIMIT_FRAME_BYTES + 65536u)

uint64_t client_now_ms(void)
{
    return monotonic_now_ms();
}

void client_connection_init(struct client_connection *connection)
{
    ASSERT(connection != NULL);
    *connection = (struct client_connection){.fd = -1, .interrupt = -1};
    buffer_init(&connection->input, LIMIT_ANSWER_BYTES + RECEIVE_BYTES);
    buffer_init(&connection->output, OUTPUT_BYTES_MAX);
}

void client_connection_close(struct client_connection *connection)
{
    ASSERT(connection != NULL);
    if (connection->fd >= 0) {
        close(connection->fd);
    }
    connection->fd = -1;
    if (connection->session != NULL) {
        gateway_session_close(connection->session);
        connection->session = NULL;
    }
    tls_close(connection->tls);
    connection->tls = NULL;
    connection->answered = false;
    connection->checked = false;
    connection->greeted_ms = 0;
    connection->cluster[0] = '\0';
    connection->has_no_leader = false;
    buffer_close(&connection->output);
    buffer_init(&connection->output, OUTPUT_BYTES_MAX);
    connection->consumed = 0;
    connection->scan = (struct codec_scan){0};
    buffer_close(&connection->input);
    buffer_init(&connection->input, LIMIT_ANSWER_BYTES + RECEIVE_BYTES);
}

bool client_connection_is_open(const struct client_connection *connection)
{
    ASSERT(connection != NULL);
    return connection->fd >= 0 || connection->session != NULL;
}

bool client_connection_binding(const struct client_connection *connection, uint8_t binding[32])
{
    ASSERT(client_connection_is_open(connection) && binding != NULL);
    return connection->tls != NULL && tls_binding(connection->tls, binding);
}

static enum conclave_code read_some(struct client_connection *connection);

void client_connection_check(struct client_connection *connection)
{
    ASSERT(connection != NULL);
    if (!ip_filter_admits(connection->filter, connection->peer)) {
        client_connection_close(connection);
    }
    if (connection->session != NULL) {
        gateway_session_check(connection);
    }
    if (connection->fd < 0) {
        return;
    }
    if (connection->tls != NULL) { /* the node may have sent a TLS close_notify */
        buffer_consume(&connection->input, connection->consumed);
        connection->consumed = 0;
        if (read_some(connection) != CONCLAVE_OK) {
            client_connection_close(connection);
        }
        return;
    }
    uint8_t byte;
    ssize_t got = recv(connection->fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT);
    if (got == 0 || (got < 0 && errno != EAGAIN && errno != EWOULDBLOCK && errno != EINTR)) {
        client_connection_close(connection);
    }
}

bool client_connection_has_news(struct client_connection *connection)
{
    struct pollfd wanted = {.fd = connection->fd, .events = POLLIN};
    return connection->session != NULL ? gateway_session_has_news(connection->session)
                                       : poll(&wanted, 1, 0) > 0;
}

/* Sets the reason of a TLS error, and whether a certificate was refused. */
static void set_why_tls(struct client_connection *connection)
{
    const struct tls *tls = connection->tls;
    connection->distrusted = tls_failed_by_certificate(tls);
    connection->unread = tls_was_refused(tls) && !connection->answered;
    snprintf(connection->why, sizeof connection->why, "%s", tls_reason(tls));
}

static void set_why(struct client_connection *connection, const char *why)
{
    ASSERT(why != NULL);
    snprintf(connection->why, sizeof connection->why, "%s", why);
}

static void set_why_errno(struct client_connection *connection, int error)
{
    switch (error) {
    case ECONNREFUSED:
        set_why(connection, "connection refused");
        break;
    case ECONNRESET:
    case EPIPE:
        set_why(connection, "the node closed the connection");
        break;
    case ETIMEDOUT:
        set_why(connection, "timed out");
        break;
    default: {
        char text[CLIENT_WHY_BYTES];
        set_why(connection, portable_error_text(error, text, sizeof text));
    }
    }
}

/* Waits for the socket. Returns false if the deadline passes, after an interrupt, or if a race ends
 * the wait. */
static bool wait_for(struct client_connection *connection, short events, uint64_t deadline_ms)
{
    for (;;) {
        uint64_t now_ms = client_now_ms();
        uint64_t left_ms = deadline_ms > now_ms ? deadline_ms - now_ms : 0;
        struct pollfd wanted[] = {{.fd = connection->fd, .events = events},
                                  {.fd = connection->interrupt, .events = POLLIN}};
        uint64_t most_ms = connection->race != NULL ? RACE_TICK_MS : INT32_MAX;
        int ready = poll(wanted, 2, (int)(left_ms < most_ms ? left_ms : most_ms));
        if (ready > 0) {
            connection->heard_ms = client_now_ms();
            return wanted[1].revents == 0;
        }
        if (ready == 0 && (left_ms == 0 || client_race_ends_wait(connection->race))) {
            return false;
        }
        if (ready < 0 && errno != EINTR) {
            return true; /* the next call on the socket reports the error */
        }
    }
}

/* Connects to one address. Returns 0 or the errno. */
static int connect_one(struct client_connection *connection, const union lookup_address *address,
                       uint64_t deadline_ms)
{
    socklen_t address_size = address->any.sa_family == AF_INET ? sizeof address->v4
                                                               : sizeof address->v6;
    (void)ip_text(&address->any, connection->peer);
    connection->heard_ms = client_now_ms();
    connection->fd = portable_socket(address->any.sa_family, SOCK_STREAM, false);
    if (connection->fd < 0) {
        return errno;
    }
    int one = 1;
    (void)setsockopt(connection->fd, IPPROTO_TCP, TCP_NODELAY, &one, sizeof one);
    int error = connect(connection->fd, &address->any, address_size) == 0 ? 0 : errno;
    if (error == EINPROGRESS || error == EINTR) {
        socklen_t size = sizeof error;
        if (!wait_for(connection, POLLOUT, deadline_ms)) {
            error = ETIMEDOUT;
        } else if (getsockopt(connection->fd, SOL_SOCKET, SO_ERROR, &error, &size) != 0) {
            error = errno;
        }
    }
    if (error != 0) {
        close(connection->fd);
        connection->fd = -1;
    }
    return error;
}

static bool is_loopback(const union lookup_address *address)
{
    return address->any.sa_family == AF_INET ? ntohl(address->v4.sin_addr.s_addr) >> 24 == 127
                                             : IN6_IS_ADDR_LOOPBACK(&address->v6.sin6_addr);
}

static_assert(CLIENT_ADDRESS_HOST_BYTES <= LOOKUP_HOST_BYTES, "every host can be looked up");

/* Looks the host up until the deadline or an interrupt. Returns false, and sets the reason, if no
 * address was found. */
static bool resolve(struct client_connection *connection, const struct client_address *address,
                    uint64_t deadline_ms, struct lookup *lookup)
{
    struct pollfd interrupt = {.fd = connection->interrupt, .events = POLLIN};
    lookup_begin(lookup, address->host, (uint16_t)strtoul(address->port, NULL, 10));
    bool ready = lookup_ready(lookup);
    while (!ready && client_now_ms() < deadline_ms && poll(&interrupt, 1, LOOKUP_POLL_MS) <= 0) {
        ready = lookup_ready(lookup);
    }
    if (lookup->result.count == 0) {
        set_why(connection, ready ? lookup->result.why : LOOKUP_NO_ANSWER);
    }
    return lookup->result.count > 0;
}

/* Removes the addresses that the filter does not admit, or puts them last if it only avoids them.
 */
static void apply_filter(const struct ip_filter *filter, struct lookup_result *found)
{
    const struct lookup_result all = *found;
    unsigned passes = filter != NULL && filter->mode == IP_FILTER_AVOID ? 2 : 1;
    found->count = 0;
    for (unsigned pass = 0; pass < passes; pass++) {
        for (unsigned i = 0; i < all.count; i++) {
            char ip[IP_TEXT_BYTES];
            if (ip_filter_admits(filter, ip_text(&all.addresses[i].any, ip)) == (pass == 0)) {
                found->addresses[found->count++] = all.addresses[i];
            }
        }
    }
}

static enum conclave_code connect_any(struct client_connection *connection,
                                      const struct client_address *address, bool encrypted,
                                      uint64_t deadline_ms)
{
    struct lookup lookup;
    if (!resolve(connection, address, deadline_ms, &lookup)) {
        return CONCLAVE_UNREACHABLE;
    }
    struct lookup_result *found = &lookup.result;
    connection->has_one_address = found->count == 1;
    apply_filter(connection->filter, found);
    bool allowed = false;
    int error = EADDRNOTAVAIL;
    for (unsigned i = 0; i < found->count && error != 0; i++) {
        /* Share the time, so that an address that does not answer leaves some for the others. */
        uint64_t now_ms = client_now_ms();
        uint64_t share_ms = deadline_ms > now_ms ? (deadline_ms - now_ms) / (found->count - i) : 0;
        if (encrypted || is_loopback(&found->addresses[i])) {
            int failed = connect_one(connection, &found->addresses[i], now_ms + share_ms);
            /* A refusal says most about the node: a name often has an address without a route. */
            error = failed != 0 && error == ECONNREFUSED ? error : failed;
            allowed = true;
        }
        if (connection->race != NULL && connection->race->is_lost) {
            break;
        }
    }
    if (allowed && !ip_filter_admits(connection->filter, connection->peer)) {
        connection->filter->count = 0; /* the other addresses are no better */
    }
    if (!allowed) {
        set_why(connection, "only loopback addresses are allowed without a CA for encryption");
        connection->distrusted = true;
        return CONCLAVE_UNREACHABLE;
    }
    if (error != 0) {
        set_why_errno(connection, error);
        return CONCLAVE_UNREACHABLE;
    }
    return CONCLAVE_OK;
}

/* Sends bytes without encryption. */
static enum conclave_code send_raw(struct client_connection *connection, struct slice bytes,
                                   uint64_t deadline_ms, bool *sent_any)
{
    while (bytes.size > 0) {
        ssize_t sent = portable_send(connection->fd, bytes);
        if (sent > 0) {
            *sent_any = true;
            bytes = slice_of(bytes.data + sent, bytes.size - (size_t)sent);
            continue;
        }
        if (sent < 0 && errno == EINTR) {
            continue;
        }
        if (sent < 0 && (errno == EAGAIN || errno == EWOULDBLOCK)) {
            if (wait_for(connection, POLLOUT, deadline_ms)) {
                continue;
            }
            set_why(connection, "timed out while sending");
            return CONCLAVE_UNKNOWN_OUTCOME;
        }
        set_why_errno(connection, sent == 0 ? EPIPE : errno);
        return CONCLAVE_UNREACHABLE;
    }
    return CONCLAVE_OK;
}

/* Sends the bytes in `output`. */
static enum conclave_code send_output(struct client_connection *connection, uint64_t deadline_ms,
                                      bool *sent_any)
{
    enum conclave_code rv =
        send_raw(connection, buffer_slice(&connection->output), deadline_ms, sent_any);
    buffer_clear(&connection->output);
    return rv;
}

/* Checks that the certificate is a node's, or names the host of the endpoint. */
static enum conclave_code check_node(struct client_connection *connection,
                                     const struct client_address *address)
{
    const struct certificate *shown = tls_peer(connection->tls);
    if (shown != NULL &&
        (shown->kind == CERTIFICATE_NODE || tls_peer_names(connection->tls, address->host))) {
        return CONCLAVE_OK;
    }
    snprintf(connection->why, sizeof connection->why,
             "the certificate is neither a node's nor that of %s", address->host);
    connection->distrusted = true;
    return CONCLAVE_UNREACHABLE;
}

/* Performs one step of the TLS handshake. Sets `done` when the handshake is complete. */
static enum conclave_code handshake_step(struct client_connection *connection, uint64_t deadline_ms,
                                         bool *done)
{
    bool sent_any = false;
    enum tls_status status = tls_handshake(connection->tls);
    enum conclave_code rv = CONCLAVE_OK;
    if (status == TLS_FAILED) {
        set_why_tls(connection);
        rv = connection->output.status == CONCLAVE_OK ? CONCLAVE_UNREACHABLE
                                                      : connection->output.status;
    }
    enum conclave_code sent = send_output(connection, deadline_ms, &sent_any);
    *done = status == TLS_DONE;
    return rv == CONCLAVE_OK
               ? sent
               : rv; /* the handshake has failed, whether or not the alert could be sent */
}

static enum conclave_code run_handshake(struct client_connection *connection, uint64_t deadline_ms)
{
    uint8_t bytes[RECEIVE_BYTES];
    for (;;) {
        bool done;
        TRY(handshake_step(connection, deadline_ms, &done));
        if (done) {
            return CONCLAVE_OK;
        }
        if (!wait_for(connection, POLLIN, deadline_ms)) {
            set_why(connection, "timed out: no answer to the TLS handshake");
            return CONCLAVE_UNREACHABLE;
        }
        ssize_t got = recv(connection->fd, bytes, sizeof bytes, 0);
        if (got > 0) {
            tls_input(connection->tls, slice_of(bytes, (size_t)got));
        } else if (got == 0) {
            set_why(connection, "the node closed the connection in the TLS handshake; if the "
                                "cluster has no certificates, omit --ca");
            return CONCLAVE_UNREACHABLE;
        } else if (errno != EINTR && errno != EAGAIN && errno != EWOULDBLOCK) {
            set_why_errno(connection, errno);
            return CONCLAVE_UNREACHABLE;
        }
    }
}

enum conclave_code client_connection_open(struct client_connection *connection,
                                          const struct client_address *address,
                                          struct tls_context *context, uint64_t deadline_ms)
{
    ASSERT(connection->fd < 0);
    ASSERT(address != NULL && address->host[0] != '\0');
    connection->distrusted = connection->unread = false;
    connection->peer[0] = '\0';
    TRY(connect_any(connection, address, context != NULL, deadline_ms));
    connection->reached_ms = client_now_ms();
    if (context == NULL) {
        return CONCLAVE_OK;
    }
    connection->tls = tls_open(context, TLS_CLIENT, &connection->output);
    enum conclave_code rv;
    if (connection->tls == NULL) {
        set_why(connection, conclave_code_text(CONCLAVE_NO_MEMORY));
        rv = CONCLAVE_NO_MEMORY;
    } else {
        rv = run_handshake(connection, deadline_ms);
    }
    if (rv == CONCLAVE_OK) {
        rv = check_node(connection, address);
    }
    if (rv != CONCLAVE_OK) {
        client_connection_close(connection);
        return rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_UNREACHABLE;
    }
    connection->reached_ms = client_now_ms();
    return CONCLAVE_OK;
}

enum conclave_code client_connection_send(struct client_connection *connection, struct slice bytes,
                                          uint64_t deadline_ms, bool *sent_any)
{
    ASSERT(connection->fd >= 0 && sent_any != NULL);
    ASSERT(bytes.size > 0);
    *sent_any = false;
    enum conclave_code rv;
    tls_forget_errors(); /* OpenSSL errors left by the application would look like ours */
    if (connection->tls == NULL) {
        rv = send_raw(connection, bytes, deadline_ms, sent_any);
    } else if (tls_write(connection->tls, bytes) == TLS_DONE) {
        rv = send_output(connection, deadline_ms, sent_any);
    } else {
        set_why_tls(connection);
        rv = connection->output.status == CONCLAVE_NO_MEMORY ? CONCLAVE_NO_MEMORY
                                                             : CONCLAVE_UNREACHABLE;
    }
    if (rv != CONCLAVE_OK) {
        client_connection_close(connection);
    }
    return rv;
}

/* Decrypts received bytes. */
static enum conclave_code read_tls(struct client_connection *connection, struct slice bytes)
{
    tls_input(connection->tls, bytes);
    tls_forget_errors();
    for (;;) {
        size_t got;
        uint8_t *at = buffer_reserve(&connection->input, RECEIVE_BYTES);
        if (at == NULL) {
            set_why(connection, conclave_code_text(connection->input.status));
            return connection->input.status == CONCLAVE_TOO_LARGE ? CONCLAVE_BAD_REQUEST
                                                                  : CONCLAVE_NO_MEMORY;
        }
        enum tls_status status = tls_read(connection->tls, at, RECEIVE_BYTES, &got);
        connection->input.size += got;
        connection->answered = connection->answered || got > 0;
        if (status == TLS_MORE) {
            return CONCLAVE_OK;
        }
        if (status == TLS_CLOSED) {
            set_why_errno(connection, ECONNRESET);
            return CONCLAVE_UNREACHABLE;
        }
        if (status == TLS_FAILED) {
            set_why_tls(connection);
            return CONCLAVE_UNREACHABLE;
        }
    }
}

/* Reads the available bytes. Returns OK, UNREACHABLE if the node has closed the connection, or
 * NO_MEMORY. */
static enum conclave_code read_some(struct client_connection *connection)
{
    uint8_t encrypted[RECEIVE_BYTES];
    uint8_t *at = connection->tls != NULL ? encrypted
                                          : buffer_reserve(&connection->input, RECEIVE_BYTES);
    if (at == NULL) {
        set_why(connection, conclave_code_text(connection->input.status));
        return connection->input.status == CONCLAVE_TOO_LARGE ? CONCLAVE_BAD_REQUEST
                                                              : CONCLAVE_NO_MEMORY;
    }
    ssize_t got = recv(connection->fd, at, RECEIVE_BYTES, 0);
    if (got > 0 && connection->tls != NULL) {
        /* cppcheck-suppress uninitvar ; recv has filled it */
        return read_tls(connection, slice_of(encrypted, (size_t)got));
    }
    if (got > 0 && !connection->answered && *at == TLS_ALERT) {
        set_why(connection, "the node requires TLS: use the cluster's CA (--ca)");
        connection->distrusted = connection->unread = true;
        return CONCLAVE_UNREACHABLE;
    }
    if (got > 0) {
        connection->answered = true;
        connection->input.size += (size_t)got;
        return CONCLAVE_OK;
    }
    if (got < 0 && (errno == EINTR || errno == EAGAIN || errno == EWOULDBLOCK)) {
        return CONCLAVE_OK;
    }
    set_why_errno(connection, got == 0 ? ECONNRESET : errno);
    return CONCLAVE_UNREACHABLE;
}

enum conclave_code client_connection_receive(struct client_connection *connection,
                                             uint64_t deadline_ms, struct slice *value)
{
    ASSERT(connection->fd >= 0 && value != NULL);
    buffer_consume(&connection->input, connection->consumed);
    connection->consumed = 0;
    for (;;) {
        struct slice input = buffer_slice(&connection->input);
        enum codec_scan_result result = codec_scan(&connection->scan, input);
        enum conclave_code rv;
        if (result == CODEC_SCAN_COMPLETE) {
            *value = slice_of(input.data, connection->scan.offset);
            connection->consumed = connection->scan.offset;
            connection->scan = (struct codec_scan){0};
            return CONCLAVE_OK;
        }
        if (result == CODEC_SCAN_MALFORMED) {
            set_why(connection, "the other side does not speak Conclave's protocol");
            client_connection_close(connection);
            return CONCLAVE_BAD_REQUEST;
        }
        if (!wait_for(connection, POLLIN, deadline_ms)) {
            set_why(connection, "no answer in time");
            return CONCLAVE_UNKNOWN_OUTCOME;
        }
        rv = read_some(connection);
        if (rv != CONCLAVE_OK) {
            client_connection_close(connection);
            return rv;
        }
    }
}
