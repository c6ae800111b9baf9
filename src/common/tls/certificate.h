/* Reads the contents of a certificate (X.509, RFC 5280) that Conclave uses: its owner, and when it
 * is valid.
 *
 * Certificates of Conclave identify their owner by a URI in the subjectAltName:
 *   conclave://<cluster id, 32 hex digits>/node/<node id>
 *   conclave://<cluster id, 32 hex digits>/client/<name>
 *   conclave://<cluster id, 32 hex digits>/ca
 */
#ifndef TLS_CERTIFICATE_H
#define TLS_CERTIFICATE_H

#include <conclave/codes.h>
#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"

#define TLS_ERROR_BYTES               1536u
#define CERTIFICATE_CLUSTER_BYTES     16u
#define CERTIFICATE_TEXT_BYTES        128u
#define CERTIFICATE_HOSTS_BYTES       256u
#define CERTIFICATE_FINGERPRINT_BYTES 32u
#define CERTIFICATE_KEY_BYTES         32u /* of an Ed25519 key, and of the hash of any key */
#define CERTIFICATE_BUNDLE_MAX        16u /* the most certificates in one PEM file */

/* The end of a certificate that never expires: 9999-12-31 23:59:59 (RFC 5280, section 4.1.2.5). */
#define CERTIFICATE_NEVER_MS 253402300799000ull

struct tls_error { /* an error message: one sentence for users */
    char text[TLS_ERROR_BYTES];
};
void tls_error_set(struct tls_error *error, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

enum certificate_kind {
    CERTIFICATE_OTHER, /* without a URI of Conclave */
    CERTIFICATE_CA,
    CERTIFICATE_NODE,
    CERTIFICATE_CLIENT
};

struct certificate {
    enum certificate_kind kind;
    uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES]; /* zeros for OTHER */
    uint64_t node_id;                              /* only for NODE */
    char name[CERTIFICATE_TEXT_BYTES];             /* the common name of the subject, or "" */
    char issuer[CERTIFICATE_TEXT_BYTES];           /* common name of the issuer, or "" */
    /* The hosts for which it is valid: "127.0.0.1, node1.example". Truncated if too long. */
    char hosts[CERTIFICATE_HOSTS_BYTES];
    char algorithm[16];                                 /* of the key: "P-256", "Ed25519", ... */
    uint8_t fingerprint[CERTIFICATE_FINGERPRINT_BYTES]; /* SHA-256 of the certificate */
    uint8_t ed25519[CERTIFICATE_KEY_BYTES];  /* the public key; zeros for another algorithm */
    uint8_t key_hash[CERTIFICATE_KEY_BYTES]; /* SHA-256 of the SubjectPublicKeyInfo, in DER */
    uint64_t begins_ms, ends_ms;             /* the validity period, in ms since 1970 */
};

/* Writes a description for users: "CA", "node 3", "client alice", "other". */
void certificate_describe_owner(const struct certificate *certificate,
                                char text[CERTIFICATE_TEXT_BYTES]);

/* Reads the certificates of a PEM file, in order. Returns CONFIG with `error` set if the file
 * cannot be read, has no certificate, or has more than `max`. */
enum conclave_code certificate_read(const char *path, struct certificate *certificates, size_t max,
                                    size_t *count, struct tls_error *error) MUST_USE;

#endif
