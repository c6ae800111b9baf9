/* See tls.h. */
#include "server/http/tls.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <stdio.h>
#include <time.h>

#include "common/base/bounded_file.h"

static enum conclave_code refuse(struct builder *problem, const char *file, const char *what)
{
    const char *reason = ERR_reason_error_string(ERR_peek_last_error());
    builder_format(problem, "%s: %s%s%s", file, what, reason == NULL ? "" : ": ",
                   reason == NULL ? "" : reason);
    ERR_clear_error();
    return CONCLAVE_CONFIG;
}

/* Loads the server's certificate and the chain behind it, as SSL_CTX_use_certificate_chain_file
 * does. That function is not used, because it reads files of any size. */
static bool use_chain(SSL_CTX *tls, FILE *file)
{
    X509 *x509 = PEM_read_X509_AUX(file, NULL, NULL, NULL);
    bool used = x509 != NULL && SSL_CTX_use_certificate(tls, x509) == 1;
    X509_free(x509);
    while (used && (x509 = PEM_read_X509(file, NULL, NULL, NULL)) != NULL) {
        used = SSL_CTX_add1_chain_cert(tls, x509) == 1;
        X509_free(x509);
    }
    return used && ERR_GET_REASON(ERR_peek_last_error()) == PEM_R_NO_START_LINE;
}

/* Only SSL_CTX_check_private_key detects that the key has another type than the certificate. */
static bool use_key(SSL_CTX *tls, FILE *file)
{
    EVP_PKEY *key = PEM_read_PrivateKey(file, NULL, NULL, NULL);
    bool used = key != NULL && SSL_CTX_use_PrivateKey(tls, key) == 1 &&
                SSL_CTX_check_private_key(tls) == 1;
    EVP_PKEY_free(key);
    return used;
}

/* Reads a file with the function `use`. `what` is the error message if that fails. */
static enum conclave_code use_file(SSL_CTX *tls, const char *path, bool (*use)(SSL_CTX *, FILE *),
                                   const char *what, struct builder *problem)
{
    char why[FILE_OWNER_TEXT_BYTES];
    enum conclave_code code;
    FILE *file = bounded_file_open(path, BOUNDED_FILE_SETTINGS_BYTES, NULL, &code, why);
    if (file == NULL) {
        builder_format(problem, "%s: %s: %s", path, what, why);
        return CONCLAVE_CONFIG;
    }
    code = use(tls, file) ? CONCLAVE_OK : refuse(problem, path, what);
    ERR_clear_error();
    (void)fclose(file);
    return code;
}

static enum conclave_code load(SSL_CTX *tls, const char *certificate, const char *key,
                               struct builder *problem)
{
    ERR_clear_error();
    TRY(use_file(tls, certificate, use_chain, "cannot be read as a certificate (PEM)", problem));
    const EVP_PKEY *public_key = X509_get0_pubkey(SSL_CTX_get0_certificate(tls));
    if (public_key != NULL && EVP_PKEY_get_id(public_key) == EVP_PKEY_ED25519) {
        return refuse(problem, certificate,
                      "browsers do not accept certificates with an Ed25519 key: use one with an "
                      "ECDSA (P-256) or RSA key");
    }
    return use_file(tls, key, use_key, "is not the key of the certificate (PEM)", problem);
}

enum conclave_code http_tls_load(const char *certificate, const char *key, SSL_CTX **context,
                                 struct builder *problem)
{
    ASSERT(certificate != NULL && key != NULL && context != NULL);
    SSL_CTX *tls = SSL_CTX_new(TLS_server_method());
    if (tls == NULL || SSL_CTX_set_min_proto_version(tls, TLS1_2_VERSION) != 1) {
        SSL_CTX_free(tls);
        return refuse(problem, certificate, "TLS cannot be set up");
    }
    (void)SSL_CTX_set_mode(tls, SSL_MODE_RELEASE_BUFFERS);
    (void)SSL_CTX_set_options(tls, SSL_OP_NO_RENEGOTIATION);
    (void)SSL_CTX_set_session_cache_mode(tls, SSL_SESS_CACHE_OFF); /* session tickets suffice */
    enum conclave_code code = load(tls, certificate, key, problem);
    if (code != CONCLAVE_OK) {
        SSL_CTX_free(tls);
        return code;
    }
    *context = tls;
    return CONCLAVE_OK;
}

uint64_t http_tls_ends_ms(const SSL_CTX *context)
{
    struct tm end;
    const X509 *certificate = SSL_CTX_get0_certificate(context);
    if (certificate == NULL || ASN1_TIME_to_tm(X509_get0_notAfter(certificate), &end) != 1) {
        return 0;
    }
    time_t seconds = timegm(&end);
    return seconds > 0 ? (uint64_t)seconds * 1000u : 0;
}
