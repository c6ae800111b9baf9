/* The contents of a TLS context. Only for context.c and session.c. */
#ifndef TLS_CONTEXT_H
#define TLS_CONTEXT_H

#include <openssl/ssl.h>

#include "common/tls/tls.h"

struct tls_context {
    SSL_CTX *ssl;
    BIO_METHOD *method; /* I/O functions of the connections: session.c */
    unsigned holders;
    bool shows; /* this side has a certificate, which is in `certificate` */
    struct certificate certificate;
    uint64_t ca_expires_ms;
};

/* In session.c. Returns the BIO methods of a connection, or NULL if there is no memory. */
BIO_METHOD *tls_session_method(void);

#endif
