/* Creates certificates with OpenSSL. */
#include "common/tls/issue.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <netinet/in.h>
#include <openssl/err.h>
#include <openssl/rand.h>
#include <openssl/x509v3.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>

#include "common/tls/issue_files.h"

#define SERIAL_BYTES 16
/* Certificates are valid from this long before their creation, because the clocks of other machines
 * may be behind. */
#define BACKDATE_S    3600
#define DAYS_MAX      36500u
#define CLUSTER_CHARS (2u * CERTIFICATE_CLUSTER_BYTES + 1u)
#define ALT_BYTES     2048u
#define HOST_BYTES    80u

static enum conclave_code fail_openssl(struct tls_error *error)
{
    tls_error_set(error, "the certificate could not be made: %s", certificate_openssl_reason());
    return CONCLAVE_INTERNAL;
}

static EVP_PKEY *generate_key(enum issue_algorithm algorithm)
{
    return algorithm == ISSUE_ED25519 ? EVP_PKEY_Q_keygen(NULL, NULL, "ED25519")
                                      : EVP_PKEY_Q_keygen(NULL, NULL, "EC", "P-256");
}

static enum issue_algorithm algorithm_of(EVP_PKEY *key)
{
    return EVP_PKEY_is_a(key, "ED25519") ? ISSUE_ED25519 : ISSUE_P256;
}

/* --- Fields --- */

static void cluster_hex(const uint8_t id[CERTIFICATE_CLUSTER_BYTES], char text[CLUSTER_CHARS])
{
    for (size_t i = 0; i < CERTIFICATE_CLUSTER_BYTES; i++) {
        (void)snprintf(text + 2 * i, 3, "%02x", id[i]);
    }
}

static bool is_ip(const char *host)
{
    uint8_t address[sizeof(struct in6_addr)];
    return inet_pton(AF_INET, host, address) == 1 || inet_pton(AF_INET6, host, address) == 1;
}

/* Checks a DNS name. Allows only letters, digits, dots and dashes, because other characters have a
 * meaning in OpenSSL's lists. */
static bool is_dns_name(const char *host)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                  "0123456789.-";
    size_t size = strlen(host);
    return size > 0 && size < HOST_BYTES && strspn(host, allowed) == size && host[0] != '-' &&
           host[0] != '.';
}

static bool is_client_name(const char *name)
{
    static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                  "0123456789._-:+@";
    size_t size = strlen(name);
    return size > 0 && size <= 64 && strspn(name, allowed) == size;
}

/* Writes the subjectAltName in OpenSSL's syntax. */
static enum conclave_code write_alt(const struct issue_request *request, char text[ALT_BYTES],
                                    struct tls_error *error)
{
    char cluster[CLUSTER_CHARS];
    int used = 0;
    cluster_hex(request->cluster_id, cluster);
    if (request->kind == CERTIFICATE_CA) {
        used = snprintf(text, ALT_BYTES, "URI:conclave://%s/ca", cluster);
    } else if (request->kind == CERTIFICATE_NODE) {
        used =
            snprintf(text, ALT_BYTES, "URI:conclave://%s/node/%" PRIu64, cluster, request->node_id);
    } else if (request->kind == CERTIFICATE_CLIENT) {
        if (!is_client_name(request->name)) {
            tls_error_set(error,
                          "\"%s\" is no name for a client: 1 to 64 letters, digits and . _ - : + @",
                          request->name);
            return CONCLAVE_BAD_VALUE;
        }
        used = snprintf(text, ALT_BYTES, "URI:conclave://%s/client/%s", cluster, request->name);
    }
    for (size_t i = 0; i < request->host_count; i++) {
        const char *host = request->hosts[i];
        bool ip = is_ip(host);
        if (!ip && !is_dns_name(host)) {
            tls_error_set(error, "\"%s\" is neither an IP address nor a host's name", host);
            return CONCLAVE_BAD_VALUE;
        }
        used += snprintf(text + used, ALT_BYTES - (size_t)used, "%s%s:%s", used == 0 ? "" : ",",
                         ip ? "IP" : "DNS", host);
        ASSERT(used > 0 && used < (int)ALT_BYTES);
    }
    return CONCLAVE_OK;
}

static bool set_name(X509 *x509, const struct issue_request *request)
{
    char text[65]; /* a common name has at most 64 characters */
    char random[9] = "";
    uint8_t bytes[4];
    if (request->kind == CERTIFICATE_NODE) {
        (void)snprintf(text, sizeof text, "node %" PRIu64, request->node_id);
    } else if (request->kind == CERTIFICATE_CLIENT) {
        (void)snprintf(text, sizeof text, "%s", request->name);
    } else if (request->kind == CERTIFICATE_OTHER) {
        (void)snprintf(text, sizeof text, "%s", request->hosts[0]);
    } else {
        /* Add random digits to the name, to distinguish the CA from its successor. */
        if (RAND_bytes(bytes, sizeof bytes) != 1) {
            return false;
        }
        (void)snprintf(random, sizeof random, "%02x%02x%02x%02x", bytes[0], bytes[1], bytes[2],
                       bytes[3]);
        (void)snprintf(text, sizeof text, "Conclave CA %s %.40s", random, request->name);
    }
    return X509_NAME_add_entry_by_txt(X509_get_subject_name(x509), "CN", MBSTRING_UTF8,
                                      (const unsigned char *)text, -1, -1, 0) == 1;
}

static bool set_serial(X509 *x509)
{
    uint8_t bytes[SERIAL_BYTES];
    if (RAND_bytes(bytes, sizeof bytes) != 1) {
        return false;
    }
    /* keep the serial number positive and of fixed length */
    bytes[0] = (uint8_t)((bytes[0] & 0x7f) | 0x40);
    BIGNUM *number = BN_bin2bn(bytes, sizeof bytes, NULL);
    bool done = number != NULL && BN_to_ASN1_INTEGER(number, X509_get_serialNumber(x509)) != NULL;
    BN_free(number);
    return done;
}

static bool set_times(X509 *x509, unsigned days, uint64_t now_ms)
{
    if (days == ISSUE_FOREVER) {
        return ASN1_TIME_set(X509_getm_notBefore(x509), 0) != NULL &&
               ASN1_TIME_set(X509_getm_notAfter(x509), CERTIFICATE_NEVER_MS / 1000u) != NULL;
    }
    ASSERT(days > 0 && days <= DAYS_MAX);
    time_t now = now_ms == 0 ? time(NULL) : (time_t)(now_ms / 1000u);
    return X509_time_adj_ex(X509_getm_notBefore(x509), 0, -BACKDATE_S, &now) != NULL &&
           X509_time_adj_ex(X509_getm_notAfter(x509), (int)days, 0, &now) != NULL;
}

static bool add_extension(X509 *x509, X509 *issuer, int nid, const char *value)
{
    X509V3_CTX context;
    X509V3_set_ctx_nodb(&context);
    X509V3_set_ctx(&context, issuer, x509, NULL, NULL, 0);
    X509_EXTENSION *extension = X509V3_EXT_conf_nid(NULL, &context, nid, value);
    bool added = extension != NULL && X509_add_ext(x509, extension, -1) == 1;
    X509_EXTENSION_free(extension);
    return added;
}

static bool add_extensions(X509 *x509, X509 *issuer, enum certificate_kind kind, const char *alt)
{
    bool ca = kind == CERTIFICATE_CA;
    const char *purposes = kind == CERTIFICATE_NODE     ? "serverAuth,clientAuth"
                           : kind == CERTIFICATE_CLIENT ? "clientAuth"
                                                        : "serverAuth";
    return add_extension(x509, issuer, NID_basic_constraints,
                         ca ? "critical,CA:TRUE,pathlen:0" : "critical,CA:FALSE") &&
           add_extension(x509, issuer, NID_key_usage,
                         ca ? "critical,keyCertSign,cRLSign" : "critical,digitalSignature") &&
           (ca || add_extension(x509, issuer, NID_ext_key_usage, purposes)) &&
           (alt == NULL || add_extension(x509, issuer, NID_subject_alt_name, alt)) &&
           add_extension(x509, issuer, NID_subject_key_identifier, "hash") &&
           add_extension(x509, issuer, NID_authority_key_identifier, "keyid:always");
}

static bool sign(X509 *x509, EVP_PKEY *key)
{
    return X509_sign(x509, key, algorithm_of(key) == ISSUE_ED25519 ? NULL : EVP_sha256()) > 0;
}

/* --- The CA --- */

struct ca {
    STACK_OF(X509) * certificates;
    X509 *current; /* the element of `certificates` that belongs to `key` */
    EVP_PKEY *key;
};

static void ca_close(struct ca *ca)
{
    sk_X509_pop_free(ca->certificates, X509_free);
    EVP_PKEY_free(ca->key);
}

/* Returns true if `current` was replaced: the bundle lists another CA certificate of the same
 * cluster before it, and that one is not older. The dates are compared because a bundle edited by
 * hand may have any order. */
static bool is_former_ca(STACK_OF(X509) * certificates, X509 *current)
{
    struct certificate own;
    certificate_of(current, &own);
    for (int i = 0; sk_X509_value(certificates, i) != current; i++) {
        struct certificate other;
        certificate_of(sk_X509_value(certificates, i), &other);
        if (other.kind == CERTIFICATE_CA && own.kind == CERTIFICATE_CA &&
            memcmp(other.cluster_id, own.cluster_id, sizeof own.cluster_id) == 0 &&
            other.begins_ms >= own.begins_ms) {
            return true;
        }
    }
    return false;
}

/* The caller closes `ca`, also after an error. */
static enum conclave_code ca_read(const struct issue_files *files, struct ca *ca,
                                  struct tls_error *error)
{
    bool finished;
    TRY(issue_finish(files, &finished, error));
    TRY(certificate_load(files->certificate, &ca->certificates, error));
    TRY(certificate_load_key(files->key, &ca->key, error));
    ca->current = certificate_find_by_key(ca->certificates, ca->key);
    if (ca->current == NULL) {
        tls_error_set(error, "%s is the key of no certificate in %s", files->key,
                      files->certificate);
        return CONCLAVE_CONFIG;
    }
    if (is_former_ca(ca->certificates, ca->current)) {
        tls_error_set(error,
                      "%s is the key of a former CA, not of the newest one in %s: `conclave "
                      "certs rotate` was cut off; run it again",
                      files->key, files->certificate);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code ca_load(const struct issue_files *files, struct ca *ca,
                                  struct tls_error *error)
{
    *ca = (struct ca){.certificates = NULL};
    enum conclave_code code = ca_read(files, ca, error);
    if (code != CONCLAVE_OK) {
        ca_close(ca);
    }
    return code;
}

/* Creates a certificate without extensions and signature. */
static X509 *draft(X509_NAME *issuer, EVP_PKEY *key, unsigned days, uint64_t now_ms)
{
    X509 *x509 = X509_new();
    if (x509 != NULL && X509_set_version(x509, X509_VERSION_3) == 1 && set_serial(x509) &&
        set_times(x509, days, now_ms) && X509_set_pubkey(x509, key) == 1 &&
        (issuer == NULL || X509_set_issuer_name(x509, issuer) == 1)) {
        return x509;
    }
    X509_free(x509);
    return NULL;
}

static X509 *make_self_signed(const struct issue_request *request, EVP_PKEY *key, const char *alt)
{
    X509 *x509 = draft(NULL, key, request->days, request->now_ms);
    if (x509 != NULL && set_name(x509, request) &&
        X509_set_issuer_name(x509, X509_get_subject_name(x509)) == 1 &&
        add_extensions(x509, x509, request->kind, alt) && sign(x509, key)) {
        return x509;
    }
    X509_free(x509);
    return NULL;
}

enum conclave_code issue_self_signed(const struct issue_request *request, X509 **x509,
                                     EVP_PKEY **key, struct tls_error *error)
{
    ASSERT(request->kind == CERTIFICATE_OTHER && request->host_count > 0);
    char alt[ALT_BYTES];
    TRY(write_alt(request, alt, error));
    *key = generate_key(request->algorithm);
    *x509 = *key == NULL ? NULL : make_self_signed(request, *key, alt);
    return *x509 == NULL ? fail_openssl(error) : CONCLAVE_OK;
}

/* Writes the CA's file with the new certificate first, followed by the old ones. */
static enum conclave_code write_beside(const struct issue_files *files, X509 *x509, EVP_PKEY *key,
                                       struct tls_error *error)
{
    STACK_OF(X509) *all = NULL;
    TRY(certificate_load(files->certificate, &all, error));
    enum conclave_code code = CONCLAVE_OK;
    if (sk_X509_num(all) >= (int)CERTIFICATE_BUNDLE_MAX) {
        tls_error_set(error, "%s has %u certificates already: drop the old ones first",
                      files->certificate, CERTIFICATE_BUNDLE_MAX);
        code = CONCLAVE_USAGE;
    } else if (X509_up_ref(x509) != 1 || sk_X509_unshift(all, x509) <= 0) {
        tls_error_set(error, "out of memory");
        code = CONCLAVE_NO_MEMORY;
    }
    if (code == CONCLAVE_OK) {
        code = issue_write(files, all, key, error);
    }
    sk_X509_pop_free(all, X509_free);
    return code;
}

enum conclave_code issue_ca(const struct issue_request *request, const struct issue_files *files,
                            bool beside_the_old, struct tls_error *error)
{
    ASSERT(request != NULL && request->kind == CERTIFICATE_CA && request->name != NULL);
    ASSERT(files != NULL && error != NULL && request->host_count == 0);
    char alt[ALT_BYTES];
    if (!beside_the_old) {
        TRY(issue_refuse_present(files, error));
    }
    TRY(write_alt(request, alt, error));
    EVP_PKEY *key = generate_key(request->algorithm);
    X509 *x509 = key == NULL ? NULL : make_self_signed(request, key, alt);
    enum conclave_code code;
    if (x509 == NULL) {
        code = fail_openssl(error);
    } else {
        code = beside_the_old ? write_beside(files, x509, key, error)
                              : issue_write_one(files, x509, key, error);
    }
    X509_free(x509);
    EVP_PKEY_free(key);
    return code;
}

enum conclave_code issue_drop_old_ca(const struct issue_files *files, unsigned *dropped,
                                     struct tls_error *error)
{
    ASSERT(files != NULL && dropped != NULL && error != NULL);
    struct ca ca;
    TRY(ca_load(files, &ca, error));
    *dropped = (unsigned)sk_X509_num(ca.certificates) - 1;
    enum conclave_code code = CONCLAVE_OK;
    if (*dropped > 0) {
        code = issue_write_one(files, ca.current, NULL, error);
    }
    ca_close(&ca);
    return code;
}

/* --- Certificates --- */

static X509 *make(const struct issue_request *request, const struct ca *ca, EVP_PKEY *key,
                  const char *alt)
{
    X509 *x509 = draft(X509_get_subject_name(ca->current), key, request->days, request->now_ms);
    if (x509 != NULL && set_name(x509, request) &&
        add_extensions(x509, ca->current, request->kind, alt) && sign(x509, ca->key)) {
        return x509;
    }
    X509_free(x509);
    return NULL;
}

enum conclave_code issue_certificate(const struct issue_request *request,
                                     const struct issue_files *ca_files,
                                     const struct issue_files *files, struct tls_error *error)
{
    ASSERT(request != NULL && ca_files != NULL && files != NULL && error != NULL);
    ASSERT(request->kind == CERTIFICATE_NODE || request->kind == CERTIFICATE_CLIENT);
    ASSERT(request->host_count <= ISSUE_HOSTS_MAX);
    char alt[ALT_BYTES];
    struct ca ca;
    TRY(issue_refuse_present(files, error));
    TRY(write_alt(request, alt, error));
    TRY(ca_load(ca_files, &ca, error));
    EVP_PKEY *key = generate_key(request->algorithm);
    X509 *x509 = key == NULL ? NULL : make(request, &ca, key, alt);
    enum conclave_code code = x509 == NULL ? fail_openssl(error)
                                           : issue_write_one(files, x509, key, error);
    X509_free(x509);
    EVP_PKEY_free(key);
    ca_close(&ca);
    return code;
}

X509 *issue_in_memory(const struct issue_request *request, EVP_PKEY *key, X509 *ca,
                      EVP_PKEY *ca_key, struct tls_error *error)
{
    ASSERT(request != NULL && request->kind == CERTIFICATE_NODE);
    char alt[ALT_BYTES];
    if (write_alt(request, alt, error) != CONCLAVE_OK) {
        return NULL;
    }
    X509 *x509 = draft(X509_get_subject_name(ca), key, request->days, request->now_ms);
    if (x509 != NULL && X509_set1_notBefore(x509, X509_get0_notBefore(ca)) == 1 &&
        (ASN1_TIME_compare(X509_get0_notAfter(x509), X509_get0_notAfter(ca)) <= 0 ||
         X509_set1_notAfter(x509, X509_get0_notAfter(ca)) == 1) &&
        set_name(x509, request) && add_extensions(x509, ca, request->kind, alt) &&
        sign(x509, ca_key)) {
        return x509;
    }
    X509_free(x509);
    (void)fail_openssl(error);
    return NULL;
}

static bool copy_alt(X509 *from, X509 *to)
{
    int place = X509_get_ext_by_NID(from, NID_subject_alt_name, -1);
    return place < 0 || X509_add_ext(to, X509_get_ext(from, place), -1) == 1;
}

static X509 *make_again(X509 *old, const struct ca *ca, EVP_PKEY *key, unsigned days)
{
    struct certificate says;
    certificate_of(old, &says);
    X509 *x509 = draft(X509_get_subject_name(ca->current), key, days, 0);
    if (x509 != NULL && X509_set_subject_name(x509, X509_get_subject_name(old)) == 1 &&
        copy_alt(old, x509) && add_extensions(x509, ca->current, says.kind, NULL) &&
        sign(x509, ca->key)) {
        return x509;
    }
    X509_free(x509);
    return NULL;
}

/* Returns the key for a renewed certificate: the old one, or a new one of the same type. */
static enum conclave_code renewal_key(const struct issue_files *files, X509 *old, bool new_key,
                                      EVP_PKEY **key, struct tls_error *error)
{
    if (new_key) {
        *key = generate_key(algorithm_of(X509_get0_pubkey(old)));
        return *key == NULL ? fail_openssl(error) : CONCLAVE_OK;
    }
    TRY(certificate_load_key(files->key, key, error));
    if (X509_check_private_key(old, *key) != 1) {
        tls_error_set(error,
                      "%s is not the key of the certificate %s: make a new one with `conclave "
                      "certs renew --new-key`",
                      files->key, files->certificate);
        ERR_clear_error();
        EVP_PKEY_free(*key);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

enum conclave_code issue_renewal(const struct issue_files *ca_files,
                                 const struct issue_files *files, unsigned days, bool new_key,
                                 struct tls_error *error)
{
    ASSERT(ca_files != NULL && files != NULL && error != NULL);
    struct certificate says;
    struct ca ca;
    STACK_OF(X509) *chain = NULL;
    EVP_PKEY *key = NULL;
    bool finished;
    enum conclave_code code = issue_finish(files, &finished, error);
    if (code == CONCLAVE_OK) {
        code = certificate_load(files->certificate, &chain, error);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    X509 *old = sk_X509_value(chain, 0);
    certificate_of(old, &says);
    if (says.kind != CERTIFICATE_NODE && says.kind != CERTIFICATE_CLIENT) {
        tls_error_set(error, "%s is not the certificate of a node or a client", files->certificate);
        code = CONCLAVE_USAGE;
        goto done;
    }
    code = renewal_key(files, old, new_key, &key, error);
    if (code != CONCLAVE_OK) {
        goto done;
    }
    code = ca_load(ca_files, &ca, error);
    if (code == CONCLAVE_OK) {
        X509 *x509 = make_again(old, &ca, key, days);
        code = x509 == NULL ? fail_openssl(error)
                            : issue_write_one(files, x509, new_key ? key : NULL, error);
        X509_free(x509);
        ca_close(&ca);
    }
    EVP_PKEY_free(key);
done:
    sk_X509_pop_free(chain, X509_free);
    return code;
}

/* --- Checking a certificate and its key --- */

/* Returns true if the certificate is signed by one of the CAs, directly or through the chain in its
 * own file. Ignores the validity period. */
static bool is_signed_by(STACK_OF(X509) * chain, STACK_OF(X509) * cas, X509 *only)
{
    X509_STORE *store = X509_STORE_new();
    X509_STORE_CTX *check = X509_STORE_CTX_new();
    bool made = store != NULL && check != NULL;
    for (int i = 0; made && i < sk_X509_num(cas); i++) {
        X509 *ca = sk_X509_value(cas, i);
        made = (only != NULL && ca != only) || X509_STORE_add_cert(store, ca) == 1;
    }
    bool is_signed = made && X509_STORE_set_flags(store, X509_V_FLAG_NO_CHECK_TIME) == 1 &&
                     X509_STORE_CTX_init(check, store, sk_X509_value(chain, 0), chain) == 1 &&
                     X509_verify_cert(check) == 1;
    X509_STORE_CTX_free(check);
    X509_STORE_free(store);
    ERR_clear_error();
    return is_signed;
}

static enum issue_key key_standing(const struct issue_files *files, STACK_OF(X509) * certificates)
{
    char beside[ISSUE_PATH_BYTES];
    struct tls_error ignored;
    EVP_PKEY *key = NULL;
    if (issue_key_beside(files->key, beside, &ignored) == CONCLAVE_OK &&
        issue_is_key_of(beside, sk_X509_value(certificates, 0))) {
        return ISSUE_KEY_BESIDE;
    }
    if (certificate_load_key(files->key, &key, &ignored) != CONCLAVE_OK) {
        return ISSUE_KEY_AWAY;
    }
    X509 *current = certificate_find_by_key(certificates, key);
    EVP_PKEY_free(key);
    return current == NULL || is_former_ca(certificates, current) ? ISSUE_KEY_OTHER
                                                                  : ISSUE_KEY_IN_PLACE;
}

enum conclave_code issue_examine(const struct issue_files *ca, const struct issue_files *files,
                                 struct issue_standing *standing, struct tls_error *error)
{
    ASSERT(ca != NULL && files != NULL && standing != NULL && error != NULL);
    STACK_OF(X509) *cas = NULL;
    STACK_OF(X509) *chain = NULL;
    EVP_PKEY *key = NULL;
    struct tls_error ignored;
    enum conclave_code code = certificate_load(ca->certificate, &cas, error);
    if (code == CONCLAVE_OK) {
        code = certificate_load(files->certificate, &chain, error);
    }
    if (code == CONCLAVE_OK) {
        X509 *current = certificate_load_key(ca->key, &key, &ignored) == CONCLAVE_OK
                            ? certificate_find_by_key(cas, key)
                            : NULL;
        current = current == NULL ? sk_X509_value(cas, 0) : current;
        standing->signer = is_signed_by(chain, cas, current) ? ISSUE_SIGNER_CURRENT
                           : is_signed_by(chain, cas, NULL)  ? ISSUE_SIGNER_FORMER
                                                             : ISSUE_SIGNER_UNKNOWN;
        standing->key = key_standing(files, chain);
    }
    EVP_PKEY_free(key);
    sk_X509_pop_free(cas, X509_free);
    sk_X509_pop_free(chain, X509_free);
    return code;
}
