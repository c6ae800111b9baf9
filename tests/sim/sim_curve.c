/* Caches the results of libsodium's group arithmetic. The linker redirects the calls here
 * (tests/cmake/Simulator.cmake).
 *
 * Every node, every replay after a crash, every trustee and the auditor check the same proofs of a
 * hidden poll. The functions are pure, so the cache changes nothing but the time. */
#include <pthread.h>
#include <string.h>
#include <xxhash.h>

#define WORD    32u
#define ENTRIES 65536u

typedef int operation(unsigned char *out, const unsigned char *first, const unsigned char *second);

static struct entry {
    operation *run; /* NULL: unused */
    unsigned char input[2 * WORD], output[WORD];
    int status;
} entries[ENTRIES];
static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER; /* the auditor has threads */

static int cached(operation *run, unsigned char *out, const unsigned char *first,
                  const unsigned char *second)
{
    struct entry wanted = {.run = run};
    memcpy(wanted.input, first, WORD);
    memcpy(wanted.input + WORD, second, WORD);
    struct entry *entry = &entries[XXH3_64bits(wanted.input, sizeof wanted.input) % ENTRIES];
    (void)pthread_mutex_lock(&lock);
    if (entry->run != run || memcmp(entry->input, wanted.input, sizeof wanted.input) != 0) {
        wanted.status = run(wanted.output, first, second);
        *entry = wanted;
    }
    memcpy(out, entry->output, WORD);
    int status = entry->status;
    (void)pthread_mutex_unlock(&lock);
    return status;
}

operation __real_crypto_scalarmult_ed25519_noclamp, __wrap_crypto_scalarmult_ed25519_noclamp;
operation __real_crypto_core_ed25519_add, __wrap_crypto_core_ed25519_add;
operation __real_crypto_core_ed25519_sub, __wrap_crypto_core_ed25519_sub;
int __real_crypto_scalarmult_ed25519_base_noclamp(unsigned char *out, const unsigned char *scalar);
int __wrap_crypto_scalarmult_ed25519_base_noclamp(unsigned char *out, const unsigned char *scalar);
int __real_crypto_core_ed25519_is_valid_point(const unsigned char *point);
int __wrap_crypto_core_ed25519_is_valid_point(const unsigned char *point);

int __wrap_crypto_scalarmult_ed25519_noclamp(unsigned char *out, const unsigned char *first,
                                             const unsigned char *second)
{
    return cached(__real_crypto_scalarmult_ed25519_noclamp, out, first, second);
}

int __wrap_crypto_core_ed25519_add(unsigned char *out, const unsigned char *first,
                                   const unsigned char *second)
{
    return cached(__real_crypto_core_ed25519_add, out, first, second);
}

int __wrap_crypto_core_ed25519_sub(unsigned char *out, const unsigned char *first,
                                   const unsigned char *second)
{
    return cached(__real_crypto_core_ed25519_sub, out, first, second);
}

static int multiply_base(unsigned char *out, const unsigned char *scalar,
                         const unsigned char *unused)
{
    (void)unused;
    return __real_crypto_scalarmult_ed25519_base_noclamp(out, scalar);
}

int __wrap_crypto_scalarmult_ed25519_base_noclamp(unsigned char *out, const unsigned char *scalar)
{
    return cached(multiply_base, out, scalar, scalar);
}

static int check_point(unsigned char *out, const unsigned char *point, const unsigned char *unused)
{
    (void)unused;
    memset(out, 0, WORD);
    return __real_crypto_core_ed25519_is_valid_point(point);
}

int __wrap_crypto_core_ed25519_is_valid_point(const unsigned char *point)
{
    static const unsigned char zeros[WORD];
    unsigned char out[WORD];
    return cached(check_point, out, point, zeros);
}
