/* Finds invalid requests that evhttp accepts. */
#ifndef WEB_HTTP_CHECK_H
#define WEB_HTTP_CHECK_H

#include <event2/http.h>

#include "common/base/assert.h"

/* Checks that the request is valid by RFC 9112, and that a proxy in front would find the end of the
 * request at the same byte: one Host, one length, no body with GET. With `any_host`, Host may be
 * missing, as in health checks by HTTP/1.0. Returns a sentence about the fault, or NULL. */
const char *check_request(struct evhttp_request *request, bool any_host) MUST_USE;

/* Checks that a target is a plain path with an optional query (RFC 9112, section 3.2.1): no other
 * host, no empty, "." or ".." segment, no zero byte, not even percent-encoded. Returns a sentence
 * about the fault, or NULL. */
const char *check_target(const char *target) MUST_USE;

/* Returns whether the value of a Host header names one of `hosts` (NULL after the last) or, if
 * `loopback` is set, this machine. A port may follow. This prevents DNS rebinding, by which the
 * name of another site leads to this server. */
bool check_host(const char *host, const char *const *hosts, bool loopback) MUST_USE;

#endif
