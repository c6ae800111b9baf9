/* See chain.h. */
#include "common/tls/chain.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <stdlib.h>

#include "common/base/bundle.h"
#include "common/tls/internal.h"

STACK_OF(X509) * chain_parse(struct slice pem)
{
    ASSERT(pem.size <= INT_MAX);
    STACK_OF(X509) *chain = sk_X509_new_reserve(NULL, CERTIFICATE_BUNDLE_MAX + 1);
    BIO *text = chain == NULL ? NULL : BIO_new_mem_buf(pem.data, (int)pem.size);
    char no_passphrase[] = ""; /* otherwise OpenSSL would ask for one at the terminal */
    X509 *x509;
    ERR_clear_error();
    while (text != NULL && sk_X509_num(chain) <= (int)CERTIFICATE_BUNDLE_MAX &&
           (x509 = PEM_read_bio_X509_AUX(text, NULL, NULL, no_passphrase)) != NULL) {
        (void)sk_X509_push(chain, x509); /* the place is reserved */
    }
    if (sk_X509_num(chain) <= 0 || ERR_GET_REASON(ERR_peek_last_error()) != PEM_R_NO_START_LINE) {
        chain_free(chain);
        chain = NULL;
    }
    BIO_free(text);
    ERR_clear_error();
    return chain;
}

void chain_free(STACK_OF(X509) * chain)
{
    sk_X509_pop_free(chain, X509_free);
}

bool chain_write(STACK_OF(X509) * chain, EVP_PKEY *key, struct buffer *pem)
{
    for (int i = 0; i < sk_X509_num(chain); i++) {
        if (!certificate_append_pem(pem, sk_X509_value(chain, i), NULL)) {
            return false;
        }
    }
    return key == NULL || certificate_append_pem(pem, NULL, key);
}

void chain_period(STACK_OF(X509) * chain, uint64_t *begins_ms, uint64_t *ends_ms)
{
    struct certificate first;
    certificate_of(sk_X509_value(chain, 0), &first);
    *begins_ms = first.begins_ms;
    *ends_ms = first.ends_ms;
}

static bool covers(X509 *x509, const char *host)
{
    bool fits = X509_check_ip_asc(x509, host, 0) == 1 ||
                X509_check_host(x509, host, 0, 0, NULL) == 1;
    ERR_clear_error();
    return fits;
}

bool chain_covers(STACK_OF(X509) * chain, const char *host)
{
    return covers(sk_X509_value(chain, 0), host);
}

bool chain_all_cover(STACK_OF(X509) * certificates, const char *host)
{
    for (int i = 0; i < sk_X509_num(certificates); i++) {
        if (!covers(sk_X509_value(certificates, i), host)) {
            return false;
        }
    }
    return true;
}

const char *chain_system_file(void)
{
    const char *chosen = getenv("SSL_CERT_FILE");
    if (chosen != NULL && chosen[0] != '\0') {
        return chosen;
    }
    return bundle_system_cas();
}

static bool trust_system(X509_STORE *store)
{
    const char *file = chain_system_file();
    if (file != NULL) {
        (void)X509_STORE_load_file(store, file); /* without it, the default directory remains */
    }
    return X509_STORE_set_default_paths(store) == 1;
}

bool chain_is_trusted(STACK_OF(X509) * chain, STACK_OF(X509) * anchors, uint64_t time_ms)
{
    X509_STORE *store = X509_STORE_new();
    X509_STORE_CTX *check = X509_STORE_CTX_new();
    bool is_trusted = store != NULL && check != NULL && (anchors != NULL || trust_system(store)) &&
                      X509_STORE_CTX_init(check, store, sk_X509_value(chain, 0), chain) == 1 &&
                      X509_STORE_CTX_set_purpose(check, X509_PURPOSE_SSL_SERVER) == 1;
    if (is_trusted) {
        if (anchors != NULL) {
            X509_STORE_CTX_set0_trusted_stack(check, anchors);
            X509_STORE_CTX_set_flags(check, X509_V_FLAG_PARTIAL_CHAIN);
        }
        X509_STORE_CTX_set_time(check, 0, (time_t)(time_ms / 1000u));
        is_trusted = X509_verify_cert(check) == 1;
    }
    X509_STORE_CTX_free(check);
    X509_STORE_free(store);
    ERR_clear_error();
    return is_trusted;
}
