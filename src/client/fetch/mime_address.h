/* Checks and compares mail addresses. */
#ifndef FETCH_MIME_ADDRESS_H
#define FETCH_MIME_ADDRESS_H

#include "client/answer/scope.h"

#define MIME_ADDRESS_BYTES 255u /* with the NUL (RFC 5321, section 4.5.3.1.3) */
#define MIME_ALPHANUMERIC  "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"

/* Returns NULL if a text is a single address whose ASCII form is valid in a header: letters, digits
 * and the special characters of RFC 5322 "atom", with one @ inside. Only the domain may be
 * international. Otherwise returns the problem. */
const char *mime_address_problem(const char *text);

static inline bool mime_is_address(const char *text)
{
    return mime_address_problem(text) == NULL;
}

/* Like mime_is_address, for addresses from other people. Refuses local users, IP addresses and the
 * characters with which an address can name a route through other servers. */
bool mime_is_public_address(const char *typed);

/* Returns the ASCII form of an address, for headers, envelopes and keys. Addresses are stored and
 * shown as they were typed. A text that is no address stays as it is. */
const char *mime_ascii_address(struct scope *scope, const char *text) MUST_USE;

/* Returns whether the ASCII forms differ at most in letter case. */
bool mime_same_address(struct scope *scope, const char *a, const char *b);

#endif
