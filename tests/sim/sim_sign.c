/* Signatures without elliptic curves, which replace libsodium's Ed25519 in the simulator. The
 * linker redirects calls to these two functions (tests/cmake/Simulator.cmake). With real
 * signatures, a quarter of a run's time went into elliptic curves.
 *
 * A signature is a hash of the public key and the message. Like a real one, it fits one key and one
 * message. No code in the simulated world computes it without the secret key. Unit tests check
 * Ed25519 itself with published vectors.
 */
#include <sodium.h>
#include <string.h>
#include <xxhash.h>

#define PUBLIC_KEY_AT (crypto_sign_SECRETKEYBYTES - crypto_sign_PUBLICKEYBYTES)

int __wrap_crypto_sign_detached(unsigned char *signature, unsigned long long *signature_size,
                                const unsigned char *message, unsigned long long size,
                                const unsigned char *secret_key);
int __wrap_crypto_sign_verify_detached(const unsigned char *signature, const unsigned char *message,
                                       unsigned long long size, const unsigned char *public_key);

static void compute(const unsigned char *message, unsigned long long size,
                    const unsigned char *public_key, unsigned char *signature)
{
    const XXH64_hash_t key = XXH3_64bits(public_key, crypto_sign_PUBLICKEYBYTES);
    const XXH64_hash_t hash = XXH3_64bits_withSeed(message, (size_t)size, key);
    for (unsigned at = 0; at < crypto_sign_BYTES; at += sizeof(XXH64_canonical_t)) {
        XXH64_canonical_t part;
        XXH64_canonicalFromHash(&part, XXH3_64bits_withSeed(public_key, sizeof hash, hash + at));
        memcpy(signature + at, &part, sizeof part);
    }
}

int __wrap_crypto_sign_detached(unsigned char *signature, unsigned long long *signature_size,
                                const unsigned char *message, unsigned long long size,
                                const unsigned char *secret_key)
{
    compute(message, size, secret_key + PUBLIC_KEY_AT, signature);
    if (signature_size != NULL) {
        *signature_size = crypto_sign_BYTES;
    }
    return 0;
}

int __wrap_crypto_sign_verify_detached(const unsigned char *signature, const unsigned char *message,
                                       unsigned long long size, const unsigned char *public_key)
{
    unsigned char right[crypto_sign_BYTES];
    compute(message, size, public_key, right);
    return memcmp(signature, right, sizeof right) == 0 ? 0 : -1;
}
