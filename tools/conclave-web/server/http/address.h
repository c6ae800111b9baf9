/* Addresses of clients and networks. Pure functions. */
#ifndef WEB_HTTP_ADDRESS_H
#define WEB_HTTP_ADDRESS_H

#include <stddef.h>
#include <stdint.h>
#include <sys/socket.h>

#include "common/base/assert.h"

/* An IPv6 address, or an IPv4 address as ::ffff:a.b.c.d (RFC 4291, section 2.5.5.2). */
struct http_address {
    uint8_t bytes[16];
};

#define HTTP_ADDRESS_TEXT_BYTES 46u /* INET6_ADDRSTRLEN */

/* All addresses that begin with the first `bits` bits of `address`. */
struct http_network {
    struct http_address address;
    unsigned bits;
};

/* Returns the address of a socket, or all zeros for one that is neither IPv4 nor IPv6. */
struct http_address http_address_of(const struct sockaddr *socket);

/* Parses "10.0.0.1", "::1", "[::1]", and with a port: "10.0.0.1:5000", "[::1]:5000". */
bool http_address_parse(const char *text, size_t size, struct http_address *address) MUST_USE;
void http_address_write(const struct http_address *address, char text[HTTP_ADDRESS_TEXT_BYTES]);

/* Parses "10.0.0.1", "10.0.0.0/8", "::1" or "fd00::/8". */
bool http_network_parse(const char *text, size_t size, struct http_network *network) MUST_USE;
bool http_network_has(const struct http_network *networks, size_t count,
                      const struct http_address *address) MUST_USE;

/* Applies the value of an X-Forwarded-For header to `client`, which was the address of the sender
 * or the result for the previous header. Each proxy appends the address that it got the request
 * from. So the client is the last address that is not a trusted proxy. Addresses before it may be
 * invented by the client. */
void http_address_forwarded(const char *forwarded, const struct http_network *proxies, size_t count,
                            struct http_address *client);

#endif
