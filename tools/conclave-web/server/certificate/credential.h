/* A certificate for browsers, with its chain and its key. It never changes after it is made. */
#ifndef WEB_CERTIFICATE_CREDENTIAL_H
#define WEB_CERTIFICATE_CREDENTIAL_H

#include <openssl/ssl.h>

#include "common/base/numbers.h"
#include "common/tls/chain.h"

#define CREDENTIAL_BYTES        (16u * 1024u) /* as PEM */
#define CREDENTIAL_SOURCE_BYTES 16u

/* The sources that are no ACME server. certbot_source names the others. */
#define CREDENTIAL_SELF_SIGNED "self-signed"
#define CREDENTIAL_FILES       "files"

struct credential {
    SSL_CTX *tls;
    STACK_OF(X509) * chain;
    struct buffer pem; /* chain and key; equal credentials have equal bytes */
    uint64_t begins_ms, ends_ms;
    char source[CREDENTIAL_SOURCE_BYTES];
};

/* These return NULL unless a server could use the certificate and the key with browsers. */
struct credential *credential_parse(struct slice pem, const char *source);
struct credential *credential_read(const char *certificate, const char *key, const char *source);

/* Accepts NULL. */
void credential_free(struct credential *credential);

/* Returns true if the credential has this text. Accepts NULL. */
bool credential_has_pem(const struct credential *credential, struct slice pem);

/* Returns true if a name of a certificate is an IP address. */
bool credential_is_address(const char *name);

/* Returns true if less than `percent` of the lifetime is left, and also less than `days`. */
bool credential_ends_soon(const struct credential *credential, uint64_t now_ms, unsigned percent,
                          unsigned days);

/* Returns true if `a` was issued after `b`. All gateways break ties alike. */
bool credential_is_newer(const struct credential *a, const struct credential *b);

#endif
