/* Stands in for a faulty lib25519, which accepts every signature. Conclave must not use it. */
#include <string.h>

__attribute__((visibility("default"))) int lib25519_sign_ed25519_open(
    unsigned char *message, long long *message_size, const unsigned char *signed_bytes,
    long long signed_size, const unsigned char *public_key);

int lib25519_sign_ed25519_open(unsigned char *message, long long *message_size,
                               const unsigned char *signed_bytes, long long signed_size,
                               const unsigned char *public_key)
{
    (void)public_key;
    *message_size = signed_size - 64;
    memcpy(message, signed_bytes + 64, (size_t)*message_size);
    return 0;
}
