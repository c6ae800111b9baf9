/* Signed requests to the mailer (docs/reference/HTTP.md, "Mail"). The header Conclave-Signature
 * has, in base64url:
 *
 *     "conclave mail v1\n", cluster id (16), not_after in ms (8, big endian), nonce (16),
 *     SHA-256 of ACTION "\n" BODY (32), public key (32), member id, signature of all that (64) */
#ifndef MAILER_SIGNED_H
#define MAILER_SIGNED_H

#include "shell/frame/cli.h"

#define SIGNED_HEADER   "Conclave-Signature"
#define SIGNED_AHEAD_MS (15u * UINT64_C(60000)) /* the latest not_after */

/* What a valid header says. The texts belong to the scope. */
struct signed_request {
    const char *member;
    const char *key, *nonce; /* in hexadecimal digits */
    uint64_t not_after_ms;
};

/* Checks that a header is signed by the key that it names, for this cluster, action and body.
 * Returns BAD_REQUEST, WRONG_CLUSTER or BAD_SIGNATURE otherwise. The caller checks the time, the
 * nonce, and whose key it is. */
enum conclave_code signed_read(struct scope *scope, const char *header,
                               const uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES],
                               const char *action, struct slice body,
                               struct signed_request *request) MUST_USE;

/* Signs a request with the user's key, and sends it through the gateway at `site`. The session must
 * have its key and its connection. Returns NULL and sets `reply`, or returns the problem. */
const char *signed_send(struct cli *cli, const char *site, const char *action, const json_t *body,
                        struct answer *reply) MUST_USE;

#endif
