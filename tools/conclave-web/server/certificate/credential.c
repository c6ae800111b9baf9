/* See credential.h. */
#include "server/certificate/credential.h"

#include <openssl/err.h>
#include <openssl/pem.h>
#include <stdio.h>

#include "common/base/bounded_file.h"
#include "common/base/memory.h"

#define KEY_BYTES       4800 /* as DER, which is enough for RSA with 8,192 bits */
#define SIGNATURE_BYTES 1024u

static bool suits_browsers(const EVP_PKEY *key)
{
    char curve[sizeof SN_X9_62_prime256v1];
    return EVP_PKEY_is_a(key, "RSA") ||
           (EVP_PKEY_get_group_name(key, curve, sizeof curve, NULL) == 1 &&
            (strcmp(curve, SN_X9_62_prime256v1) == 0 || strcmp(curve, SN_secp384r1) == 0));
}

/* Checks the private half of a key, because TLS compares only the public half with the certificate.
 * OpenSSL's own check tests primes, which takes hours if another host has chosen them. */
static bool can_sign(EVP_PKEY *key)
{
    const uint8_t digest[SHA256_DIGEST_LENGTH] = {1};
    uint8_t signature[SIGNATURE_BYTES];
    size_t size = sizeof signature;
    EVP_PKEY_CTX *signer = EVP_PKEY_CTX_new(key, NULL);
    bool is_whole = signer != NULL && i2d_PrivateKey(key, NULL) <= KEY_BYTES &&
                    EVP_PKEY_sign_init(signer) == 1 &&
                    EVP_PKEY_sign(signer, signature, &size, digest, sizeof digest) == 1 &&
                    EVP_PKEY_verify_init(signer) == 1 &&
                    EVP_PKEY_verify(signer, signature, size, digest, sizeof digest) == 1;
    EVP_PKEY_CTX_free(signer);
    return is_whole;
}

/* Returns NULL unless the text has a key that works with browsers. */
static EVP_PKEY *parse_key(struct slice pem)
{
    char no_passphrase[] = "";
    BIO *text = BIO_new_mem_buf(pem.data, (int)pem.size);
    EVP_PKEY *key = text == NULL ? NULL : PEM_read_bio_PrivateKey(text, NULL, NULL, no_passphrase);
    BIO_free(text);
    if (key == NULL || !suits_browsers(key) || !can_sign(key)) {
        EVP_PKEY_free(key);
        return NULL;
    }
    return key;
}

static bool load(struct credential *made, EVP_PKEY *key)
{
    bool used = made->tls != NULL && made->chain != NULL && key != NULL &&
                SSL_CTX_use_cert_and_key(made->tls, sk_X509_value(made->chain, 0), key, NULL, 1) ==
                    1;
    for (int i = 1; used && i < sk_X509_num(made->chain); i++) {
        used = SSL_CTX_add1_chain_cert(made->tls, sk_X509_value(made->chain, i)) == 1;
    }
    return used && chain_write(made->chain, key, &made->pem);
}

static struct credential *credential_of(struct slice chain, struct slice key, const char *source)
{
    struct credential *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return NULL;
    }
    made->tls = SSL_CTX_new(TLS_server_method());
    made->chain = chain_parse(chain);
    buffer_init(&made->pem, CREDENTIAL_BYTES);
    (void)snprintf(made->source, sizeof made->source, "%s", source);
    EVP_PKEY *parsed = parse_key(key);
    bool is_loaded = load(made, parsed);
    EVP_PKEY_free(parsed);
    ERR_clear_error();
    if (!is_loaded) {
        credential_free(made);
        return NULL;
    }
    chain_period(made->chain, &made->begins_ms, &made->ends_ms);
    return made;
}

struct credential *credential_parse(struct slice pem, const char *source)
{
    return pem.size > CREDENTIAL_BYTES ? NULL : credential_of(pem, pem, source);
}

static bool read_file(const char *path, struct buffer *contents)
{
    FILE *file = fopen(path, "re");
    if (file == NULL) {
        return false;
    }
    enum conclave_code code = bounded_file_read(file, BOUNDED_FILE_SETTINGS_BYTES, contents);
    (void)fclose(file);
    return code == CONCLAVE_OK;
}

struct credential *credential_read(const char *certificate, const char *key, const char *source)
{
    struct buffer chain_text, key_text;
    buffer_init(&chain_text, BOUNDED_FILE_SETTINGS_BYTES);
    buffer_init(&key_text, BOUNDED_FILE_SETTINGS_BYTES);
    struct credential *made =
        read_file(certificate, &chain_text) && read_file(key, &key_text)
            ? credential_of(buffer_slice(&chain_text), buffer_slice(&key_text), source)
            : NULL;
    buffer_close(&key_text);
    buffer_close(&chain_text);
    return made;
}

void credential_free(struct credential *credential)
{
    if (credential == NULL) {
        return;
    }
    SSL_CTX_free(credential->tls);
    chain_free(credential->chain);
    buffer_close(&credential->pem);
    memory_free(credential);
}

bool credential_has_pem(const struct credential *credential, struct slice pem)
{
    return credential != NULL && slice_equal(buffer_slice(&credential->pem), pem);
}

bool credential_is_address(const char *name)
{
    return strchr(name, ':') != NULL || name[strspn(name, "0123456789.")] == '\0';
}

bool credential_ends_soon(const struct credential *credential, uint64_t now_ms, unsigned percent,
                          unsigned days)
{
    uint64_t left_ms = credential->ends_ms > now_ms ? credential->ends_ms - now_ms : 0;
    return left_ms < days * DAY_MS &&
           left_ms <= (credential->ends_ms - credential->begins_ms) / 100 * percent;
}

bool credential_is_newer(const struct credential *a, const struct credential *b)
{
    if (a->begins_ms != b->begins_ms) {
        return a->begins_ms > b->begins_ms;
    }
    return a->ends_ms != b->ends_ms
               ? a->ends_ms > b->ends_ms
               : X509_cmp(sk_X509_value(a->chain, 0), sk_X509_value(b->chain, 0)) > 0;
}
