/* Tests which certificates a gateway takes from other hosts, and which endorsements a client
 * follows. Times are days after an arbitrary start. The system trusts only `public_ca`. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>
#include <stdlib.h>

#include "common/tls/endorsement.h"
#include "support/scratch.h"
#include "tools/conclave-web/server/certificate/certificate_set.h"

#define NAME      "vote.example.org"
#define ACME      "0a0b0c0d"
#define DAY(days) ((20000ull + (days)) * DAY_MS)
#define MADE_MAX  128u

struct wish {
    const struct credential *issuer; /* NULL: it signs itself */
    unsigned from, until;
    const char *source;  /* NULL: ACME with an issuer, and else self-signed */
    const char *name;    /* NULL: NAME */
    const char *purpose; /* NULL: for servers */
    const char *curve;   /* NULL: P-256 */
    bool is_rsa, is_ca;
};

static struct credential *made[MADE_MAX];
static size_t made_count;
static const struct credential *public_ca, *private_ca, *other_ca;
static char directory[SCRATCH_PATH_BYTES];
static struct certificate_sources sources;
static struct keyring *const ring = &sources.ring;

static void extend(X509 *x509, int nid, const char *value)
{
    X509_EXTENSION *extension = X509V3_EXT_conf_nid(NULL, NULL, nid, value);
    assert_int_equal(X509_add_ext(x509, extension, -1), 1);
    X509_EXTENSION_free(extension);
}

static X509 *draft(struct wish wish, EVP_PKEY *key)
{
    char text[64];
    X509 *x509 = X509_new();
    (void)snprintf(text, sizeof text, "number %zu", made_count);
    assert_true(X509_set_version(x509, X509_VERSION_3) && X509_set_pubkey(x509, key) &&
                ASN1_TIME_set(X509_getm_notBefore(x509), (time_t)(DAY(wish.from) / 1000)) &&
                ASN1_TIME_set(X509_getm_notAfter(x509), (time_t)(DAY(wish.until) / 1000)) &&
                X509_NAME_add_entry_by_txt(X509_get_subject_name(x509), "CN", MBSTRING_ASC,
                                           (const uint8_t *)text, -1, -1, 0));
    (void)snprintf(text, sizeof text, "DNS:%s", wish.name == NULL ? NAME : wish.name);
    extend(x509, NID_subject_alt_name, text);
    extend(x509, NID_basic_constraints, wish.is_ca ? "CA:TRUE" : "CA:FALSE");
    extend(x509, NID_ext_key_usage, wish.purpose == NULL ? "serverAuth" : wish.purpose);
    return x509;
}

/* Returns NULL if a gateway refuses such a credential. */
static const struct credential *try_make(struct wish wish)
{
    EVP_PKEY *key = wish.is_rsa ? EVP_RSA_gen(2048)
                                : EVP_EC_gen(wish.curve == NULL ? "P-256" : wish.curve);
    X509 *x509 = draft(wish, key);
    X509 *issuer = wish.issuer == NULL ? x509 : sk_X509_value(wish.issuer->chain, 0);
    EVP_PKEY *signer = wish.issuer == NULL ? key : SSL_CTX_get0_privatekey(wish.issuer->tls);
    BIO *pem = BIO_new(BIO_s_mem());
    assert_true(X509_set_issuer_name(x509, X509_get_subject_name(issuer)) &&
                X509_sign(x509, signer, EVP_sha256()) && PEM_write_bio_X509(pem, x509) &&
                (issuer == x509 || PEM_write_bio_X509(pem, issuer)) &&
                PEM_write_bio_PrivateKey(pem, key, NULL, NULL, 0, NULL, NULL));
    char *text = NULL;
    long size = BIO_get_mem_data(pem, &text);
    const char *usual = wish.issuer == NULL ? CREDENTIAL_SELF_SIGNED : ACME;
    assert_true(made_count < MADE_MAX);
    made[made_count] =
        credential_parse(slice_of(text, (size_t)size), wish.source == NULL ? usual : wish.source);
    BIO_free(pem);
    X509_free(x509);
    EVP_PKEY_free(key);
    return made[made_count++];
}

static const struct credential *make(struct wish wish)
{
    const struct credential *credential = try_make(wish);
    assert_non_null(credential);
    return credential;
}

#define MAKE(...) make((struct wish){.issuer = __VA_ARGS__})

static int setup(void **state)
{
    char path[SCRATCH_PATH_BYTES];
    (void)state;
    public_ca = MAKE(NULL, 0, 9000, .is_ca = true);
    private_ca = MAKE(NULL, 0, 9000, .is_ca = true);
    other_ca = MAKE(NULL, 0, 9000, .is_ca = true);
    scratch_make(directory);
    scratch_join(path, directory, "system.pem");
    FILE *file = fopen(path, "we");
    assert_non_null(file);
    /* cppcheck-suppress deallocuse ; it is written before it is closed */
    assert_true(PEM_write_X509(file, sk_X509_value(public_ca->chain, 0)) && fclose(file) == 0);
    sources = (struct certificate_sources){.names = {NAME}, .takes_issued = true};
    *ring = (struct keyring){.names = sources.names, .name_count = 1, .source = ACME};
    return setenv("SSL_CERT_FILE", path, 1);
}

static int teardown(void **state)
{
    (void)state;
    keyring_close(ring);
    while (made_count > 0) {
        credential_free(made[--made_count]);
    }
    scratch_remove(directory);
    return 0;
}

/* Returns true if the gateway shows another host's offer afterwards. */
static bool shows(const struct credential *offer, unsigned day)
{
    keyring_offer(ring, offer, false, DAY(day));
    return credential_has_pem(certificate_choose(&sources, 0, DAY(day)), buffer_slice(&offer->pem));
}

static void a_trusted_certificate_yields_only_to_a_newer_trusted_one(void **state)
{
    (void)state;
    assert_true(shows(MAKE(public_ca, 10, 100), 20));
    assert_false(shows(MAKE(public_ca, 5, 200), 20));
    assert_false(shows(MAKE(public_ca, 30, 120), 20)); /* not valid yet */
    assert_false(shows(MAKE(public_ca, 11, 19), 20));
    assert_false(shows(MAKE(public_ca, 15, 105, .name = "other.example.org"), 20));
    assert_false(shows(MAKE(public_ca, 15, 105, .purpose = "clientAuth"), 20));
    assert_false(shows(MAKE(private_ca, 15, 5000), 20));
    assert_false(shows(MAKE(NULL, 15, 5000, .source = ACME), 20));
    assert_false(shows(MAKE(NULL, 15, 5000, .source = CREDENTIAL_FILES), 20));
    assert_false(shows(MAKE(NULL, 0, 800), 20));
    assert_true(shows(MAKE(public_ca, 15, 60), 20));
}

static void a_private_issuer_yields_to_itself_and_to_the_system(void **state)
{
    (void)state;
    ring->source = NULL;
    assert_true(shows(MAKE(private_ca, 10, 100, .source = CREDENTIAL_FILES), 20));
    assert_false(shows(MAKE(other_ca, 15, 500, .source = CREDENTIAL_FILES), 20));
    assert_true(shows(MAKE(private_ca, 15, 105, .source = CREDENTIAL_FILES), 20));
    assert_true(shows(MAKE(other_ca, 16, 500, .source = CREDENTIAL_FILES),
                      106)); /* the former has expired */
    assert_true(shows(MAKE(public_ca, 1, 300, .source = CREDENTIAL_FILES), 106));
}

static void nobody_keeps_the_others_from_asking_lets_encrypt(void **state)
{
    (void)state;
    ring->is_public = true;
    assert_false(shows(MAKE(private_ca, 10, 5000), 20));
    assert_true(shows(MAKE(public_ca, 15, 400, .source = CREDENTIAL_FILES), 20));
    assert_false(keyring_is_wanted(ring, ring->issued[0]));
    assert_true(shows(MAKE(public_ca, 10, 100), 20));
}

static void an_expired_certificate_is_shown_only_if_it_should_be_renewed(void **state)
{
    (void)state;
    assert_true(shows(MAKE(public_ca, 10, 100), 20));
    assert_non_null(keyring_issued(ring, 0, DAY(101)));
    ring->source = NULL;
    assert_non_null(keyring_issued(ring, 0, DAY(99)));
    assert_null(keyring_issued(ring, 0, DAY(101)));
}

static void own_settings_win(void **state)
{
    (void)state;
    assert_true(shows(MAKE(NULL, 0, 800), 20));
    sources.takes_issued = false;
    assert_false(shows(MAKE(public_ca, 10, 100), 20));
    sources.takes_issued = sources.has_files = true;
    assert_false(shows(MAKE(public_ca, 11, 101), 20));
}

static void a_key_must_be_whole(void **state)
{
    (void)state;
    const struct credential *genuine = MAKE(public_ca, 10, 100);
    struct buffer pem;
    buffer_init(&pem, CREDENTIAL_BYTES);
    assert_true(chain_write(genuine->chain, SSL_CTX_get0_privatekey(other_ca->tls), &pem));
    assert_null(credential_parse(buffer_slice(&pem), ACME));
    /* In PKCS #8, the 32 bytes of a private P-256 key follow a head of 36 bytes, so they cover the
     * characters 48 to 90 of the base64. The public key stays as it is. */
    buffer_clear(&pem);
    buffer_append(&pem, genuine->pem.data, genuine->pem.size);
    uint8_t *key = memmem(pem.data, pem.size, "PRIVATE KEY-----\n", 17);
    assert_non_null(key);
    key[17 + 55] = key[17 + 55] == 'A' ? 'B' : 'A';
    assert_null(credential_parse(buffer_slice(&pem), ACME));
    buffer_close(&pem);
}

static void a_key_must_be_of_a_kind_that_browsers_have(void **state)
{
    (void)state;
    assert_non_null(try_make((struct wish){.until = 800, .is_rsa = true}));
    assert_non_null(try_make((struct wish){.until = 800, .curve = "P-384"}));
    assert_null(try_make((struct wish){.until = 800, .curve = "P-521"}));
    assert_null(try_make((struct wish){.until = 800, .curve = "secp256k1"}));
}

/* Appends 2 to the power of `bits`, minus 1. */
static void push_mersenne(ASN1_SEQUENCE_ANY *fields, int bits)
{
    BIGNUM *number = BN_new();
    ASN1_TYPE *field = ASN1_TYPE_new();
    assert_true(BN_set_bit(number, bits) && BN_sub_word(number, 1));
    ASN1_TYPE_set(field, V_ASN1_INTEGER, BN_to_ASN1_INTEGER(number, NULL));
    assert_true(sk_ASN1_TYPE_push(fields, field) > 0);
    BN_free(number);
}

/* Returns an RSA key whose first prime is 2 to the power of `bits`, minus 1. It is read from DER
 * (RFC 8017, A.1.2), because EVP_PKEY_fromdata of OpenSSL 3.6 refuses it. */
static EVP_PKEY *mersenne_key(int bits)
{
    /* version, n, e, d, p, q, two exponents and the coefficient */
    const int field_bits[] = {0, 2048, 17, 1, bits, 2, 1, 1, 1};
    ASN1_SEQUENCE_ANY *fields = sk_ASN1_TYPE_new_null();
    for (size_t i = 0; i < sizeof field_bits / sizeof *field_bits; i++) {
        push_mersenne(fields, field_bits[i]);
    }
    uint8_t *der = NULL;
    int size = i2d_ASN1_SEQUENCE_ANY(fields, &der);
    EVP_PKEY *key = d2i_PrivateKey(EVP_PKEY_RSA, NULL, &(const uint8_t *){der}, size);
    assert_non_null(key);
    OPENSSL_free(der);
    sk_ASN1_TYPE_pop_free(fields, ASN1_TYPE_free);
    return key;
}

/* The number is prime, and a test of that would take hours. */
static void a_huge_factor_is_not_tested(void **state)
{
    (void)state;
    EVP_PKEY *key = mersenne_key(86243);
    struct buffer pem;
    buffer_init(&pem, CREDENTIAL_BYTES);
    assert_true(chain_write(public_ca->chain, key, &pem));
    assert_null(credential_parse(buffer_slice(&pem), ACME));
    buffer_close(&pem);
    EVP_PKEY_free(key);
}

static void the_oldest_self_signed_certificate_is_shown_until_it_is_due(void **state)
{
    (void)state;
    const struct credential *second = MAKE(NULL, 11, 811);
    assert_true(shows(second, 20));
    assert_true(shows(MAKE(NULL, 10, 810), 20));
    assert_false(shows(MAKE(NULL, 12, 812), 20));
    assert_false(shows(MAKE(NULL, 1, 801, .purpose = "clientAuth"), 20));
    assert_false(shows(MAKE(NULL, 1, 801, .is_ca = true), 20));
    assert_false(shows(MAKE(other_ca, 1, 801, .source = CREDENTIAL_SELF_SIGNED), 20));
    assert_true(shows(second, 750));
    assert_null(certificate_choose(&sources, 0, DAY(752)));
}

static void a_flood_pushes_out_no_key(void **state)
{
    (void)state;
    const struct credential *pinned = MAKE(NULL, 10, 810);
    assert_true(shows(pinned, 20));
    for (unsigned i = 0; i < 2 * KEYRING_SELF_SIGNED_MAX; i++) {
        assert_false(shows(MAKE(NULL, 11, 5000), 20));
    }
    assert_int_equal(ring->changes, KEYRING_SELF_SIGNED_MAX);
    assert_true(shows(pinned, 20));
}

/* --- Endorsements --- */

/* Returns the number of pins that a client has after it has read the gateway's endorsements on a
 * day, or -1 if its pin stays. */
static int follow(const struct credential *pin, const char *host, unsigned day)
{
    struct certificate_set *set = certificate_set_make(&sources, "", DAY(20));
    struct buffer pins, next;
    buffer_init(&pins, CREDENTIAL_BYTES);
    buffer_init(&next, CREDENTIAL_BYTES);
    assert_true(chain_write(pin->chain, NULL, &pins));
    struct slice text = buffer_slice(&set->items[0].endorsements);
    assert_null(memmem(text.data, text.size, "PRIVATE", 7));
    bool follows = endorsement_may_move(buffer_slice(&pins)) &&
                   endorsement_follow(buffer_slice(&pins), text, host, DAY(day), &next);
    STACK_OF(X509) *chain = next.size == 0 ? NULL : chain_parse(buffer_slice(&next));
    int count = !follows ? -1 : chain == NULL ? 0 : sk_X509_num(chain);
    chain_free(chain);
    buffer_close(&next);
    buffer_close(&pins);
    certificate_set_free(set);
    return count;
}

static void a_pin_follows_only_its_own_key(void **state)
{
    (void)state;
    const struct credential *shown = MAKE(NULL, 10, 810), *retired = MAKE(NULL, 0, 50);
    assert_true(shows(shown, 20));
    assert_false(shows(retired, 20));
    assert_int_equal(follow(retired, NAME, 20), 2);
    assert_int_equal(follow(retired, NAME, 51), 1);
    assert_int_equal(follow(retired, NAME, 811), -1);
    assert_int_equal(follow(retired, "other.example.org", 20), -1);
    assert_int_equal(follow(shown, NAME, 20), -1);
    assert_int_equal(follow(MAKE(NULL, 0, 800), NAME, 20), -1);
}

static void a_pin_ends_only_if_the_system_trusts_the_successor(void **state)
{
    (void)state;
    const struct credential *pin = MAKE(NULL, 0, 800);
    assert_true(shows(pin, 20));
    keyring_offer(ring, other_ca, true, DAY(20));
    assert_true(shows(MAKE(private_ca, 10, 100), 20));
    assert_int_equal(follow(pin, NAME, 20), 2);
    assert_true(shows(MAKE(public_ca, 11, 101), 20));
    assert_int_equal(follow(pin, NAME, 20), 0);
    assert_int_equal(follow(MAKE(NULL, 0, 800), NAME, 20), -1);
    assert_int_equal(follow(other_ca, NAME, 20), -1);
}

static void the_pin_of_another_gateway_stays(void **state)
{
    (void)state;
    const struct credential *pin = MAKE(NULL, 0, 800);
    assert_true(shows(pin, 20));
    assert_true(shows(MAKE(public_ca, 11, 101), 20));
    X509 *other = sk_X509_value(MAKE(NULL, 0, 800, .name = "mirror.example.org")->chain, 0);
    assert_true(X509_add_cert(pin->chain, other, X509_ADD_FLAG_UP_REF));
    assert_int_equal(follow(pin, NAME, 20), 3);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST(a_trusted_certificate_yields_only_to_a_newer_trusted_one),
        TEST(a_private_issuer_yields_to_itself_and_to_the_system),
        TEST(nobody_keeps_the_others_from_asking_lets_encrypt),
        TEST(an_expired_certificate_is_shown_only_if_it_should_be_renewed),
        TEST(own_settings_win),
        TEST(a_key_must_be_whole),
        TEST(a_key_must_be_of_a_kind_that_browsers_have),
        TEST(a_huge_factor_is_not_tested),
        TEST(the_oldest_self_signed_certificate_is_shown_until_it_is_due),
        TEST(a_flood_pushes_out_no_key),
        TEST(a_pin_follows_only_its_own_key),
        TEST(a_pin_ends_only_if_the_system_trusts_the_successor),
        TEST(the_pin_of_another_gateway_stays),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
