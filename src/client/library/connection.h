/* A TCP connection to a node, with TLS if a CA is given. Connects, sends and receives complete
 * MessagePack values, each with a deadline on the monotonic clock.
 *
 * The happy path is client_connection_open -> client_connection_send -> client_connection_receive.
 * The failure modes are: the node does not listen, or closes the connection (UNREACHABLE); the
 * deadline passes (UNKNOWN_OUTCOME); the node sends invalid MessagePack, or a value larger than
 * LIMIT_ANSWER_BYTES (BAD_REQUEST); and a failed TLS handshake (UNREACHABLE, with `distrusted` set
 * if a certificate was refused). Every failure closes the connection, except a timeout while
 * receiving. A timeout while sending closes it, because half a value may have been sent.
 *
 * The node's certificate must be signed by the CA, and must be a node certificate or name the
 * endpoint's host. Without a CA, only loopback addresses are allowed. */
#ifndef CLIENT_CONNECTION_H
#define CLIENT_CONNECTION_H

#include <conclave/client.h>
#include <conclave/codes.h>

#include "common/base/buffer.h"
#include "client/library/address.h"
#include "client/library/ip_filter.h"
#include "common/codec/reader.h"
#include "common/tls/tls.h"

#define CLIENT_WHY_BYTES         256u
#define CLIENT_CLUSTER_HEX_BYTES (2u * CONCLAVE_CLUSTER_ID_BYTES + 1u)

struct client_connection {
    int fd; /* of the connection to a node; -1: none */
    /* Takes the place of the socket if the endpoint is a gateway (gateway.h); NULL: none. */
    struct gateway_session *session;
    struct tls *tls;      /* NULL: no TLS */
    struct buffer output; /* encrypted bytes to send */
    bool answered;        /* the node has answered at least once */
    bool checked;         /* the node has passed the fork check (guard.h) */
    uint64_t checked_ms;  /* when it passed */
    uint64_t greeted_ms;  /* when `hello` has shown the expected cluster; 0: not yet */
    /* The id, in hex, of the cluster that has given the last answer; "": not known. */
    char cluster[CLIENT_CLUSTER_HEX_BYTES];
    bool distrusted; /* a certificate of the node or of the client was refused */
    bool unread;     /* the connection failed before the node had read any request */
    struct buffer input;
    size_t consumed; /* size of the value that was returned last */
    struct codec_scan scan;
    char why[CLIENT_WHY_BYTES]; /* the reason of the last failure: "connection refused" */
    /* a descriptor that interrupts all waits while it is readable; -1: none */
    int interrupt;
    struct ip_filter *filter; /* chooses among the addresses of a name; NULL: any */
    char peer[IP_TEXT_BYTES]; /* the address that was tried last; stays after closing */
    uint64_t reached_ms;      /* when the connection was ready for a request */
    struct client_race *race; /* can end the present waits (race.h); NULL: none */
    uint64_t heard_ms;        /* when the last request began, or bytes arrived */
    uint64_t probe_ms;        /* the earliest time for the race's next probes */
    uint64_t pinged_ms;       /* when an idle watch last sent a request */
    bool has_no_leader;       /* that was the node's last answer to such a request */
    bool has_one_address;     /* of a node's name */
};

uint64_t client_now_ms(void);

void client_connection_init(struct client_connection *connection);
void client_connection_close(struct client_connection *connection);
bool client_connection_is_open(const struct client_connection *connection);

/* Gets the TLS exporter value of the connection (`tls-exporter`, RFC 9266). Returns false without
 * TLS. */
bool client_connection_binding(const struct client_connection *connection, uint8_t binding[32]);

/* Closes the connection if the node has closed it while it was idle between two requests, or if the
 * filter no longer admits its address. */
void client_connection_check(struct client_connection *connection);

/* Returns true if more of an answer has arrived, or the connection has ended. Does not wait. */
bool client_connection_has_news(struct client_connection *connection) MUST_USE;

/* Connects. The connection must be closed before. `context` is NULL without TLS. Returns
 * UNREACHABLE with the reason in `why`, or NO_MEMORY on failure. */
enum conclave_code client_connection_open(struct client_connection *connection,
                                          const struct client_address *address,
                                          struct tls_context *context, uint64_t deadline_ms)
    MUST_USE;

/* Sends all bytes. Any failure closes the connection. `sent_any` tells whether the node may have
 * received some of the bytes. */
enum conclave_code client_connection_send(struct client_connection *connection, struct slice bytes,
                                          uint64_t deadline_ms, bool *sent_any) MUST_USE;

/* Receives the next value, which is valid until the next call on the connection. */
enum conclave_code client_connection_receive(struct client_connection *connection,
                                             uint64_t deadline_ms, struct slice *value) MUST_USE;

#endif
