/* Reuses the buffers of OpenSSL.
 *
 * An idle connection keeps no buffers (SSL_MODE_RELEASE_BUFFERS). So OpenSSL allocates and frees 16
 * KiB for each record that it reads or writes. malloc is slow for blocks of that size, because it
 * splits and merges them each time. So the last freed buffers are kept for the next connection,
 * which also finds them in the CPU's cache. Other sizes are passed to malloc.
 */
#include <openssl/crypto.h>
#include <stdatomic.h>
#include <stdlib.h>

#include "common/base/portable.h"
#include "common/tls/tls.h"

/* A record has at most 2^14 + 256 bytes (RFC 8446, section 5.2), and OpenSSL adds a few. */
#define SPARE_MIN_BYTES 16384u
#define SPARE_BYTES     17408u
#define SPARE_MAX_BYTES (SPARE_BYTES + 64u) /* malloc rounds sizes up */
#define SPARE_COUNT     4u

static _Atomic(void *) spares[SPARE_COUNT];

static void *spare_allocate(size_t size, const char *file, int line)
{
    (void)file;
    (void)line;
    if (size < SPARE_MIN_BYTES || size > SPARE_BYTES) {
        return size == 0 ? NULL : malloc(size);
    }
    for (unsigned i = 0; i < SPARE_COUNT; i++) {
        void *spare = atomic_load_explicit(&spares[i], memory_order_relaxed);
        if (spare != NULL && (spare = atomic_exchange(&spares[i], NULL)) != NULL) {
            return spare;
        }
    }
    return malloc(SPARE_BYTES);
}

static void *spare_resize(void *memory, size_t size, const char *file, int line)
{
    (void)file;
    (void)line;
    return realloc(memory, size);
}

static void spare_free(void *memory, const char *file, int line)
{
    (void)file;
    (void)line;
    size_t size = portable_block_bytes(memory);
    for (unsigned i = 0; i < SPARE_COUNT && size >= SPARE_BYTES && size <= SPARE_MAX_BYTES; i++) {
        void *none = NULL;
        if (atomic_load_explicit(&spares[i], memory_order_relaxed) == NULL &&
            atomic_compare_exchange_strong(&spares[i], &none, memory)) {
            return;
        }
    }
    free(memory);
}

void tls_pool_buffers(void)
{
    /* The call fails if OpenSSL has already allocated memory. OpenSSL then keeps using malloc. */
    (void)CRYPTO_set_mem_functions(spare_allocate, spare_resize, spare_free);
}
