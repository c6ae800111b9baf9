/* Parses and writes addresses such as "127.0.0.1:7101" and "[::1]:7101". endpoint.h also allows
 * host names. */
#ifndef NET_ADDRESS_H
#define NET_ADDRESS_H

#include <conclave/codes.h>
#include <conclave/limits.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include "common/base/assert.h"
#include "common/codec/reader.h"

union net_address {
    struct sockaddr any;
    struct sockaddr_in v4;
    struct sockaddr_in6 v6;
};

/* Parses an address. Returns BAD_VALUE with `error` set, which suggests what was probably meant.
 * Port 0 (any free port, for tests) is allowed only if `port_zero` is set. */
enum conclave_code net_address_parse(const char *text, bool port_zero, union net_address *address,
                                     struct codec_error *error) MUST_USE;

/* Parses a port from 0 to 65535. */
bool net_port_parse(const char *text, uint16_t *port) MUST_USE;

/* Returns the size of the address for bind and connect. */
socklen_t net_address_size(const union net_address *address);

void net_address_set_port(union net_address *address, uint16_t port);

/* Writes the address in the form that net_address_parse reads. */
void net_address_text(const union net_address *address, char text[LIMIT_ADDRESS_BYTES + 1]);

/* Returns a text for users that explains why listening on the address failed with the errno
 * `error`. */
const char *net_address_why(const union net_address *address, int error);

/* Returns true for 127.0.0.0/8 and ::1. */
bool net_address_is_loopback(const union net_address *address);

/* Checks that an address may be used without TLS. Returns BAD_VALUE with `error` set unless it is a
 * loopback address, because unencrypted data must not leave the machine. */
enum conclave_code net_address_check_allowed(const union net_address *address, const char *text,
                                             struct codec_error *error) MUST_USE;

/* Sets `error` to say that the address `text` needs TLS. Returns BAD_VALUE. */
enum conclave_code net_address_refuse_unencrypted(const char *text, struct codec_error *error)
    MUST_USE;

#endif
