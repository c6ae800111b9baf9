/* TLS 1.3 (RFC 8446) with OpenSSL, without I/O: received bytes are passed in, and bytes to send are
 * appended to a buffer. So nodes (src/common/net, libuv) and clients (src/client/library, blocking)
 * share this code.
 *
 * A context has this side's certificate and the trusted CAs. A connection keeps the context with
 * which it began. So certificates can be replaced without a restart: new connections get a new
 * context.
 *
 * The happy path is: tls_open -> tls_handshake, with tls_input for received bytes -> TLS_DONE ->
 * tls_write and tls_read -> tls_end -> tls_close. The failure modes are: the other side does not
 * use TLS 1.3, one side refuses the other's certificate, a record is damaged, or there is no
 * memory. The result is then TLS_FAILED, and tls_reason returns the reason as a sentence. The
 * output has the alert for the other side.
 *
 * Not supported: TLS 1.2 and earlier, early data, compression, renegotiation, and session
 * resumption. Connections live long, so a full handshake costs little, and without resumption no
 * replaced certificate stays in use.
 */
#ifndef TLS_TLS_H
#define TLS_TLS_H

#include "common/base/buffer.h"
#include "common/tls/certificate.h"

struct tls;
struct tls_context;

/* Keeps the memory of freed record buffers for later records (buffer_pool.c). This affects all uses
 * of OpenSSL in the process. So only `main` may call it, before any other use of OpenSSL, and a
 * library never. */
void tls_pool_buffers(void);

/* Initialises OpenSSL cheaply for a short-lived process. OpenSSL then skips its cleanup at exit,
 * and does not fill the table for EVP_get_cipherbyname, which TLS does not need. Only `main` may
 * call it, because it affects the whole process. Returns false if OpenSSL does not start. */
bool tls_start_for_command(void) MUST_USE;

/* --- Contexts --- */

struct tls_files {
    const char *ca; /* PEM: one or more trusted certificates */
    /* PEM: this side's certificate, and those between it and the CA; NULL: none. */
    const char *certificate;
    /* PEM: the certificate's key, readable only by its owner; NULL: none. */
    const char *key;
    bool any_time; /* accept an expired or not yet valid certificate */
};

/* Loads the files and checks that they are PEM, that only the owner can read the key, that the key
 * belongs to the certificate, and that the certificate is signed by the CA and valid now. Errors:
 * CONFIG, where `error` names the file and the remedy; IO if a retry may help; NO_MEMORY;
 * INTERNAL. */
enum conclave_code tls_context_open(const struct tls_files *files, struct tls_context **context,
                                    struct tls_error *error) MUST_USE;

/* Checks a certificate and its key for another TLS implementation: that they are PEM, and that only
 * the owner can read the key. Ignores `ca`. Errors are those of tls_context_open. */
enum conclave_code tls_files_check_own(const struct tls_files *files, struct tls_error *error)
    MUST_USE;

/* A node that has the CA's key, and so makes its own certificate. */
struct tls_issuer {
    const char *ca;     /* PEM: one or more trusted certificates */
    const char *ca_key; /* PEM: the key of one of them, readable only by its owner */
    uint8_t cluster_id[CERTIFICATE_CLUSTER_BYTES]; /* zeros: the cluster that the CA names */
    uint64_t node_id;
    const uint8_t *seed; /* of the node's Ed25519 key: CERTIFICATE_KEY_BYTES */
    uint64_t now_ms;
    bool any_time; /* accept an expired or not yet valid CA */
};

/* Opens a context with a certificate that exists only in memory, and that handshakes send together
 * with the CA's. The certificate is valid from the start of the CA, so clocks that are behind
 * accept it. It expires after TLS_ISSUER_DAYS, or with the CA. Errors are those of
 * tls_context_open. */
#define TLS_ISSUER_DAYS 90u
enum conclave_code tls_context_open_issuer(const struct tls_issuer *issuer,
                                           struct tls_context **context, struct tls_error *error)
    MUST_USE;

/* The CA of a context from tls_context_open_issuer. */
struct tls_authority {
    uint8_t key_hash[CERTIFICATE_KEY_BYTES]; /* as in struct certificate */
    struct buffer certificates;              /* PEM: all trusted certificates */
    struct buffer key;                       /* PEM */
};

/* Returns the CA, or NULL if the context does not have the CA's key. */
const struct tls_authority *tls_context_authority(const struct tls_context *context);

/* Opens a context for a client that knows only the hash of the CA's key. A handshake succeeds if
 * the server sends a self-signed certificate with that key, and its own certificate is signed by
 * that CA. Errors: NO_MEMORY, INTERNAL. */
enum conclave_code tls_context_open_by_hash(const uint8_t ca_hash[CERTIFICATE_KEY_BYTES],
                                            struct tls_context **context, struct tls_error *error)
    MUST_USE;

/* Take and release a reference to a context. The opener of a context and each of its connections
 * hold one. The last release frees the context. */
void tls_context_hold(struct tls_context *context);
void tls_context_release(struct tls_context *context);

/* Returns this side's certificate, or NULL. */
const struct certificate *tls_context_certificate(const struct tls_context *context);

/* Returns when the CA that signed this side's certificate expires, in ms since 1970. Without a
 * certificate, returns when the first of the trusted CAs expires. */
uint64_t tls_context_ca_expires_ms(const struct tls_context *context);

/* --- Connections --- */

/* Clears OpenSSL's list of errors of this thread. It must be empty before tls_read and tls_write,
 * because OpenSSL uses it to determine their results. This module always leaves it empty. Call this
 * function if other code of the thread (such as a library) may have used OpenSSL. Clearing it for
 * each record would cost 3 % of the record's time. */
void tls_forget_errors(void);

enum tls_role {
    TLS_CLIENT,       /* starts the handshake; requires a server certificate */
    TLS_SERVER,       /* requests a client certificate, which is optional */
    TLS_SERVER_MUTUAL /* requires a client certificate */
};

enum tls_status {
    TLS_DONE,
    TLS_MORE,   /* needs more received bytes */
    TLS_CLOSED, /* the other side has closed the connection */
    TLS_FAILED  /* see tls_reason; the connection cannot be used any more */
};

/* Opens a connection. `output` gets the bytes for the socket, and must outlive the connection. If
 * appending to it fails (size limit, no memory), the connection fails too. Returns NULL if there is
 * no memory. */
struct tls *tls_open(struct tls_context *context, enum tls_role role, struct buffer *output)
    MUST_USE;
void tls_close(struct tls *tls);

/* Passes in received bytes. They must stay valid until tls_handshake or tls_read returns TLS_MORE,
 * which means that all are consumed. The previous input must have been consumed. */
void tls_input(struct tls *tls, struct slice bytes);

/* Continues the handshake. Returns DONE, MORE or FAILED. */
enum tls_status tls_handshake(struct tls *tls) MUST_USE;

/* Decrypts received bytes into `data`, and sets `got` to their number, whatever the result: MORE
 * (all input is used), DONE (`data` is full, or nearly), CLOSED, FAILED. */
enum tls_status tls_read(struct tls *tls, uint8_t *data, size_t size, size_t *got) MUST_USE;

/* Encrypts bytes into the output, in as few records as possible. Returns DONE or FAILED. */
enum tls_status tls_write(struct tls *tls, struct slice bytes) MUST_USE;

/* Writes the closing message (close_notify). */
void tls_end(struct tls *tls);

/* Returns the reason for a failure, for example "the certificate of the other side has expired". */
const char *tls_reason(const struct tls *tls);

/* Returns true if a certificate of either side caused the failure. */
bool tls_failed_by_certificate(const struct tls *tls);

/* Returns true if the other side refused the handshake. It has then ignored all application data
 * that this side sent. */
bool tls_was_refused(const struct tls *tls);

/* Gets the `tls-exporter` channel binding (RFC 9266), a value that only the two sides of this
 * connection know. Call it after the handshake. Returns false if there is no memory. */
#define TLS_BINDING_BYTES 32u
bool tls_binding(const struct tls *tls, uint8_t binding[TLS_BINDING_BYTES]) MUST_USE;

/* Returns the other side's certificate, or NULL if it has shown none. Call it after the
 * handshake. */
const struct certificate *tls_peer(const struct tls *tls);

/* Returns true if the other side's certificate is valid for this host, a DNS name or an IP
 * address. */
bool tls_peer_names(const struct tls *tls, const char *host);

/* Appends the certificate of the CA that signed the other side's certificate, as PEM. Call it after
 * the handshake of a client. Returns false if there is no memory. */
bool tls_peer_ca(const struct tls *tls, struct buffer *pem) MUST_USE;

#endif
