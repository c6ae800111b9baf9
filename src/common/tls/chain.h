/* The certificate chain of a web server: its own certificate first, then those of its issuers. */
#ifndef TLS_CHAIN_H
#define TLS_CHAIN_H

#include <openssl/x509.h>

#include "common/base/buffer.h"

/* Returns the certificates of a PEM text, and skips its other blocks. Returns NULL if it has none,
 * an invalid one, or more than CERTIFICATE_BUNDLE_MAX. */
STACK_OF(X509) * chain_parse(struct slice pem);

/* Accepts NULL. */
void chain_free(STACK_OF(X509) * chain);

/* Appends the certificates as PEM, and then `key` unless it is NULL. Returns false on failure. */
bool chain_write(STACK_OF(X509) * chain, EVP_PKEY *key, struct buffer *pem) MUST_USE;

/* Reads when the first certificate is valid, in ms since 1970. */
void chain_period(STACK_OF(X509) * chain, uint64_t *begins_ms, uint64_t *ends_ms);

/* Returns true if the first certificate is for this DNS name or IP address. */
bool chain_covers(STACK_OF(X509) * chain, const char *host);

/* Returns true if each of the certificates is. */
bool chain_all_cover(STACK_OF(X509) * certificates, const char *host);

/* Returns true if a client that trusts `anchors` accepts the chain from a server at `time_ms`. If
 * `anchors` is NULL, the client trusts the system's CAs, or those of SSL_CERT_FILE. */
bool chain_is_trusted(STACK_OF(X509) * chain, STACK_OF(X509) * anchors, uint64_t time_ms);

/* Returns the file with the system's CAs, which SSL_CERT_FILE overrides as in OpenSSL and the
 * program curl. Returns NULL if the libraries' own default is right. */
const char *chain_system_file(void);

#endif
