/* Parses endpoints: "127.0.0.1:7201", "[::1]:7201" or "name:7201". An endpoint can also be
 * the URL of a gateway, which http.h parses. */
#ifndef CLIENT_ADDRESS_H
#define CLIENT_ADDRESS_H

#include <conclave/codes.h>

#include "common/base/assert.h"

#define CLIENT_ADDRESS_TEXT_BYTES 96u
#define CLIENT_ADDRESS_HOST_BYTES 80u
#define CLIENT_ADDRESS_PORT_BYTES 6u

struct client_address {
    char text[CLIENT_ADDRESS_TEXT_BYTES]; /* as the user wrote it */
    char host[CLIENT_ADDRESS_HOST_BYTES]; /* without brackets */
    char port[CLIENT_ADDRESS_PORT_BYTES]; /* "1" to "65535" */
};

/* Parses an endpoint. Returns USAGE if the text is not HOST:PORT. Does not resolve names, which
 * happens when connecting. */
enum conclave_code client_address_parse(struct client_address *address, const char *text) MUST_USE;

/* Returns true if the endpoint has the form of a URL, and so names a gateway. */
bool client_endpoint_is_url(const char *endpoint);

/* Writes an endpoint for messages, and returns `shown`. Leaves out the secrets of a URL,
 * and ends a long text with "...". */
const char *client_endpoint_shown(const char *endpoint, char shown[CLIENT_ADDRESS_TEXT_BYTES]);

#endif
