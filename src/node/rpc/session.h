/* Client connections: splits their bytes into messages, applies limits, and closes them. */
#ifndef API_SESSION_H
#define API_SESSION_H

#include "node/rpc/state.h"

struct api_connection *session_find(struct api *api, uint64_t connection_id);

/* Errors: BUSY at the limit of connections; NO_MEMORY. */
enum conclave_code session_open(struct api *api, uint64_t connection_id) MUST_USE;

/* Processes received bytes, message by message. A malformed or too large message is answered if its
 * msgid can be read, and ends the connection. */
void session_receive(struct api *api, struct api_connection *connection, struct slice bytes);

/* Processes the remaining input of a connection that is no longer held. */
void session_go_on(struct api *api, struct api_connection *connection);

/* Asks the host to close the connection. Ignores further input, and sends nothing more. */
void session_end(struct api *api, struct api_connection *connection);

/* Frees a closed connection, and detaches its requests. */
void session_close(struct api *api, struct api_connection *connection);

#endif
