/* Computes SHA-256 with OpenSSL, which uses the CPU's SHA instructions. libsodium's portable code
 * is several times slower. It is used only if OpenSSL has no memory or no SHA-256, so hashing never
 * fails. Each thread keeps its context, because creating one takes as long as a hash. */
#include "common/base/sha256.h"

#include <openssl/evp.h>
#include <pthread.h>
#include <sodium.h>

#include "common/base/assert.h"

static_assert(SHA256_BYTES == crypto_hash_sha256_BYTES, "one SHA-256");

static pthread_once_t started = PTHREAD_ONCE_INIT;
static EVP_MD *algorithm;         /* OpenSSL's SHA-256, never freed; NULL: not available */
static pthread_key_t thread_ends; /* frees the context when a thread ends */
static thread_local EVP_MD_CTX *own_context;

static void free_context(void *context)
{
    EVP_MD_CTX_free(context);
}

static void start(void)
{
    if (pthread_key_create(&thread_ends, free_context) == 0) {
        algorithm = EVP_MD_fetch(NULL, "SHA256", NULL);
    }
}

/* Returns the thread's context, or NULL. */
static EVP_MD_CTX *context_of_thread(void)
{
    if (own_context != NULL) {
        return own_context;
    }
    if (pthread_once(&started, start) != 0 || algorithm == NULL) {
        return NULL;
    }
    EVP_MD_CTX *made = EVP_MD_CTX_new();
    if (made != NULL && pthread_setspecific(thread_ends, made) != 0) {
        EVP_MD_CTX_free(made);
        made = NULL;
    }
    own_context = made;
    return made;
}

static bool by_openssl(const struct slice *parts, size_t count, uint8_t digest[SHA256_BYTES])
{
    unsigned size = 0;
    EVP_MD_CTX *context = context_of_thread();
    bool done = context != NULL && EVP_DigestInit_ex2(context, algorithm, NULL) == 1;
    for (size_t i = 0; i < count && done; i++) {
        done = parts[i].size == 0 || EVP_DigestUpdate(context, parts[i].data, parts[i].size) == 1;
    }
    return done && EVP_DigestFinal_ex(context, digest, &size) == 1 && size == SHA256_BYTES;
}

static void by_libsodium(const struct slice *parts, size_t count, uint8_t digest[SHA256_BYTES])
{
    crypto_hash_sha256_state state;
    crypto_hash_sha256_init(&state);
    for (size_t i = 0; i < count; i++) {
        crypto_hash_sha256_update(&state, parts[i].data, parts[i].size);
    }
    crypto_hash_sha256_final(&state, digest);
}

void sha256_parts(const struct slice *parts, size_t count, uint8_t digest[SHA256_BYTES])
{
    ASSERT(parts != NULL && digest != NULL);
    if (!by_openssl(parts, count, digest)) {
        by_libsodium(parts, count, digest);
    }
}

void sha256(struct slice message, uint8_t digest[SHA256_BYTES])
{
    sha256_parts(&message, 1, digest);
}

/* --- Streams --- */

void sha256_stream_begin(struct sha256_stream *stream)
{
    ASSERT(stream != NULL);
    bool available = pthread_once(&started, start) == 0 && algorithm != NULL;
    stream->context = available ? EVP_MD_CTX_new() : NULL;
    if (stream->context == NULL || EVP_DigestInit_ex2(stream->context, algorithm, NULL) != 1) {
        sha256_stream_close(stream);
    }
    crypto_hash_sha256_init(&stream->portable);
}

void sha256_stream_add(struct sha256_stream *stream, struct slice piece)
{
    ASSERT(stream != NULL);
    if (stream->context == NULL) {
        crypto_hash_sha256_update(&stream->portable, piece.data, piece.size);
        return;
    }
    int added = EVP_DigestUpdate(stream->context, piece.data, piece.size);
    ASSERT(added == 1); /* an initialized context needs no more memory */
}

void sha256_stream_end(struct sha256_stream *stream, uint8_t digest[SHA256_BYTES])
{
    ASSERT(stream != NULL && digest != NULL);
    if (stream->context == NULL) {
        crypto_hash_sha256_final(&stream->portable, digest);
        return;
    }
    int ended = EVP_DigestFinal_ex(stream->context, digest, NULL);
    ASSERT(ended == 1);
    sha256_stream_close(stream);
}

void sha256_stream_close(struct sha256_stream *stream)
{
    ASSERT(stream != NULL);
    EVP_MD_CTX_free(stream->context);
    stream->context = NULL;
}
