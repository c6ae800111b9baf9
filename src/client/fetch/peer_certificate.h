/* Gets the certificate of an HTTPS server without verifying it, so that a user can decide whether
 * to trust it. No request is sent. The environment can name a proxy, as for fetch.h. */
#ifndef FETCH_PEER_CERTIFICATE_H
#define FETCH_PEER_CERTIFICATE_H

#include <sodium.h>

#include "client/answer/scope.h"

struct peer_certificate {
    const char *pem; /* the server's own certificate, without its chain */
    uint8_t fingerprint[crypto_hash_sha256_BYTES]; /* of its DER form, as browsers and openssl show
                                                      it */
};

/* Returns NULL, or the reason for a failure. The scope owns the texts. */
const char *peer_certificate_fetch(struct scope *scope, const char *url, uint64_t timeout_ms,
                                   struct peer_certificate *certificate) MUST_USE;

#endif
