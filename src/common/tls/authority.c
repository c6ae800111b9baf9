/* Creates the TLS contexts of a cluster whose nodes have the CA's key: the context of such a node,
 * and that of a joining host, which knows only the hash of the CA's public key. */
#include <openssl/err.h>
#include <string.h>

#include "common/tls/context.h"
#include "common/tls/internal.h"
#include "common/tls/issue.h"

/* --- Nodes --- */

/* The files of a tls_issuer, after reading. */
struct loaded {
    STACK_OF(X509) * certificates;
    EVP_PKEY *key;
    X509 *ca; /* the element of `certificates` that belongs to `key` */
};

static enum conclave_code refuse_memory(struct tls_error *error)
{
    tls_error_set(error, "out of memory");
    ERR_clear_error();
    return CONCLAVE_NO_MEMORY;
}

/* Accepts the key of any listed CA, because a node keeps signing with the old CA until all nodes
 * trust the new one. */
static enum conclave_code load(const struct tls_issuer *issuer, struct loaded *loaded,
                               struct tls_error *error)
{
    TRY(certificate_load(issuer->ca, &loaded->certificates, error));
    TRY(certificate_load_key(issuer->ca_key, &loaded->key, error));
    loaded->ca = certificate_find_by_key(loaded->certificates, loaded->key);
    if (loaded->ca == NULL) {
        tls_error_set(error, "%s is the key of no certificate in %s", issuer->ca_key, issuer->ca);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code keep_authority(struct tls_authority *authority,
                                         const struct loaded *loaded, struct tls_error *error)
{
    struct certificate ca;
    certificate_of(loaded->ca, &ca);
    memcpy(authority->key_hash, ca.key_hash, sizeof ca.key_hash);
    bool kept = certificate_append_pem(&authority->key, NULL, loaded->key);
    for (int i = 0; kept && i < sk_X509_num(loaded->certificates); i++) {
        kept = certificate_append_pem(&authority->certificates,
                                      sk_X509_value(loaded->certificates, i), NULL);
    }
    return kept ? CONCLAVE_OK : refuse_memory(error);
}

/* Describes the node's certificate. Returns CONFIG if the CA belongs to another cluster. */
static enum conclave_code describe(const struct tls_issuer *issuer, X509 *ca,
                                   struct issue_request *request, struct tls_error *error)
{
    static const uint8_t unknown[CERTIFICATE_CLUSTER_BYTES] = {0};
    struct certificate says;
    certificate_of(ca, &says);
    bool known = memcmp(issuer->cluster_id, unknown, sizeof unknown) != 0;
    if (known && says.kind == CERTIFICATE_CA &&
        memcmp(issuer->cluster_id, says.cluster_id, sizeof says.cluster_id) != 0) {
        tls_error_set(error, "%s is the key of the CA of another cluster", issuer->ca_key);
        return CONCLAVE_CONFIG;
    }
    *request = (struct issue_request){.kind = CERTIFICATE_NODE,
                                      .node_id = issuer->node_id,
                                      .days = TLS_ISSUER_DAYS,
                                      .now_ms = issuer->now_ms > says.begins_ms ? issuer->now_ms
                                                                                : says.begins_ms};
    memcpy(request->cluster_id, known ? issuer->cluster_id : says.cluster_id, sizeof unknown);
    return CONCLAVE_OK;
}

static enum conclave_code show_own(struct tls_context *context, const struct tls_issuer *issuer,
                                   const struct loaded *loaded, struct tls_error *error)
{
    const struct tls_files files = {.certificate = issuer->ca, .any_time = issuer->any_time};
    struct issue_request request;
    TRY(describe(issuer, loaded->ca, &request, error));
    EVP_PKEY *key =
        EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, NULL, issuer->seed, CERTIFICATE_KEY_BYTES);
    if (key == NULL) {
        return refuse_memory(error);
    }
    X509 *own = issue_in_memory(&request, key, loaded->ca, loaded->key, error);
    STACK_OF(X509) *chain = sk_X509_new_null();
    enum conclave_code code;
    if (own == NULL) {
        code = CONCLAVE_INTERNAL;
    } else if (chain == NULL || sk_X509_push(chain, own) <= 0 ||
               sk_X509_push(chain, loaded->ca) <= 0) {
        code = refuse_memory(error);
    } else {
        code = tls_context_show(context, &files, chain, error);
    }
    if (code == CONCLAVE_OK && SSL_CTX_use_PrivateKey(context->ssl, key) != 1) {
        code = refuse_memory(error);
    }
    sk_X509_free(chain);
    X509_free(own);
    EVP_PKEY_free(key);
    return code;
}

/* The caller frees `loaded` and `*made`, also after an error. */
static enum conclave_code make_context(const struct tls_issuer *issuer, struct loaded *loaded,
                                       struct tls_context **made, struct tls_error *error)
{
    TRY(load(issuer, loaded, error));
    TRY(tls_context_open_empty(made, error));
    TRY(tls_context_trust(*made, issuer->ca, loaded->certificates, error));
    TRY(show_own(*made, issuer, loaded, error));
    return keep_authority(&(*made)->authority, loaded, error);
}

enum conclave_code tls_context_open_issuer(const struct tls_issuer *issuer,
                                           struct tls_context **context, struct tls_error *error)
{
    ASSERT(issuer != NULL && issuer->ca != NULL && issuer->ca_key != NULL && issuer->seed != NULL);
    struct tls_context *made = NULL;
    struct loaded loaded = {.ca = NULL};
    enum conclave_code code = make_context(issuer, &loaded, &made, error);
    sk_X509_pop_free(loaded.certificates, X509_free);
    EVP_PKEY_free(loaded.key);
    if (code != CONCLAVE_OK) {
        tls_context_release(made);
        return code;
    }
    *context = made;
    return CONCLAVE_OK;
}

const struct tls_authority *tls_context_authority(const struct tls_context *context)
{
    ASSERT(context != NULL);
    return context->authority.key.size > 0 ? &context->authority : NULL;
}

/* --- Joining hosts --- */

/* Returns the certificate of `sent` whose key has the hash, or NULL. It must be self-signed,
 * because anybody can put a public key into a certificate with other names and dates. */
static X509 *find_by_hash(STACK_OF(X509) * sent, const uint8_t wanted[CERTIFICATE_KEY_BYTES])
{
    for (int i = 1; i < sk_X509_num(sent); i++) {
        X509 *x509 = sk_X509_value(sent, i);
        struct certificate says;
        certificate_of(x509, &says);
        if (memcmp(says.key_hash, wanted, sizeof says.key_hash) == 0 &&
            X509_self_signed(x509, 1) == 1) {
            return x509;
        }
    }
    return NULL;
}

/* Verifies the server's certificate with the CA that the server itself has sent. See
 * SSL_CTX_set_cert_verify_callback(3). certificate_refusal has the texts of the two errors. */
static int verify_by_hash(X509_STORE_CTX *check, void *wanted)
{
    STACK_OF(X509) *sent = X509_STORE_CTX_get0_untrusted(check);
    X509 *ca = find_by_hash(sent, wanted);
    if (ca == NULL) {
        ERR_clear_error();
        X509_STORE_CTX_set_error(check, sk_X509_num(sent) > 1
                                            ? X509_V_ERR_CERT_UNTRUSTED
                                            : X509_V_ERR_APPLICATION_VERIFICATION);
        return 0;
    }
    STACK_OF(X509) *trusted = sk_X509_new_null();
    bool verified = false;
    if (trusted == NULL || sk_X509_push(trusted, ca) <= 0) {
        X509_STORE_CTX_set_error(check, X509_V_ERR_OUT_OF_MEM);
    } else {
        X509_STORE_CTX_set0_trusted_stack(check, trusted);
        verified = X509_verify_cert(check) == 1;
        X509_STORE_CTX_set0_trusted_stack(check, NULL);
    }
    sk_X509_free(trusted);
    return verified;
}

enum conclave_code tls_context_open_by_hash(const uint8_t ca_hash[CERTIFICATE_KEY_BYTES],
                                            struct tls_context **context, struct tls_error *error)
{
    ASSERT(ca_hash != NULL && context != NULL && error != NULL);
    TRY(tls_context_open_empty(context, error));
    uint8_t *wanted = (*context)->authority.key_hash;
    memcpy(wanted, ca_hash, CERTIFICATE_KEY_BYTES);
    SSL_CTX_set_cert_verify_callback((*context)->ssl, verify_by_hash, wanted);
    return CONCLAVE_OK;
}
