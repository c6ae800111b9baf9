/* The TLS certificate that browsers see. */
#ifndef WEB_HTTP_TLS_H
#define WEB_HTTP_TLS_H

#include <openssl/ssl.h>

#include "server/http/http.h"

/* Loads a certificate chain and its key. Refuses Ed25519 keys, because Chromium does not accept
 * their certificates and offers no way past its warning. Returns CONFIG with a sentence in
 * `problem`. */
enum conclave_code http_tls_load(const char *certificate, const char *key, SSL_CTX **context,
                                 struct builder *problem) MUST_USE;

/* Returns when the certificate expires, in ms since 1970. */
uint64_t http_tls_ends_ms(const SSL_CTX *context);

#endif
