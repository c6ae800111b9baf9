/* Client connections: splits their bytes into messages, applies limits, and closes them. */
#ifndef RPC_SESSION_H
#define RPC_SESSION_H

#include "node/rpc/state.h"

struct rpc_connection *session_find(struct rpc *rpc, uint64_t connection_id);

/* Errors: BUSY at the limit of connections; NO_MEMORY. */
enum conclave_code session_open(struct rpc *rpc, uint64_t connection_id) MUST_USE;

/* Processes received bytes, message by message. A malformed or too large message is answered if its
 * msgid can be read, and ends the connection. */
void session_receive(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes);

/* Processes the remaining input of a connection that is no longer held. */
void session_resume(struct rpc *rpc, struct rpc_connection *connection);

/* Asks the host to close the connection. Ignores further input, and sends nothing more. */
void session_end(struct rpc *rpc, struct rpc_connection *connection);

/* Frees a closed connection, and detaches its requests. */
void session_close(struct rpc *rpc, struct rpc_connection *connection);

#endif
