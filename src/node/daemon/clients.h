/* Maps client connections to the connection ids of the RPC server. */
#ifndef DAEMON_CLIENTS_H
#define DAEMON_CLIENTS_H

#include "node/rpc/rpc.h"
#include "common/net/net.h"

struct clients;

/* Maximum number of connections that are accepted beyond the RPC server's limit, only to be
 * answered `busy` and closed. */
#define CLIENTS_TURNED_AWAY 64u
#define CLIENTS_MAX         (LIMIT_CONNECTIONS + CLIENTS_TURNED_AWAY)

/* Prepares for up to `most` connections at once, including those answered `busy`. Further ones are
 * closed without an answer. Errors: NO_MEMORY. */
enum conclave_code clients_open(struct net *net, uint32_t most, struct clients **clients) MUST_USE;

/* Listens at `address`. With TLS, clients must show a certificate if `certificates_required` is
 * set. Connections are accepted once the event loop runs. clients_serve must have set the RPC
 * server by then. Errors are those of net_listen. */
enum conclave_code clients_listen(struct clients *clients, const char *address,
                                  bool certificates_required, struct codec_error *error) MUST_USE;
void clients_serve(struct clients *clients, struct rpc *rpc);

/* These functions are the RPC server's host functions send, close and pause. They ignore ids of
 * closed connections. */
void clients_send(struct clients *clients, uint64_t connection_id, struct slice bytes);
void clients_hang_up(struct clients *clients, uint64_t connection_id);
bool clients_binding(struct clients *clients, uint64_t connection_id, uint8_t binding[32]) MUST_USE;
size_t clients_unsent(struct clients *clients, uint64_t connection_id);
void clients_pause(struct clients *clients, uint64_t connection_id, bool paused);

/* Stops accepting connections. */
void clients_stop_listening(struct clients *clients);

/* Closes each connection once its pending data is sent. Calls `closed` when no connection is left,
 * which may be at once. */
void clients_finish(struct clients *clients, void (*closed)(void *context), void *context);

/* Frees `clients`. All connections and the listener must be closed. */
void clients_close(struct clients *clients);

#endif
