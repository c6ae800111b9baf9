/* A write transaction that adds every put and remove, in order, to a running digest (XXH3-128).
 *
 * Replicas that make the same writes from the same start have the same digest. So comparing the
 * digests at the same applied index shows whether their states are equal (invariant I3). The digest
 * detects accidents, not attacks.
 */
#ifndef KV_KV_DIGEST_H
#define KV_KV_DIGEST_H

#include "common/kv/kv.h"

#define KV_DIGEST_BYTES 16u

struct kv_digest {
    struct kv_transaction base; /* must be first, because the struct is used as a kv_transaction */
    struct kv_transaction *inner;
    void *state; /* state of XXH3, owned */
};

/* Wraps `inner`, which is not owned. The digest continues from `previous`. Errors: NO_MEMORY. */
enum conclave_code kv_digest_open(struct kv_digest *digest, struct kv_transaction *inner,
                                  const uint8_t previous[KV_DIGEST_BYTES]) MUST_USE;

/* Returns the digest of `previous` and all writes so far. */
void kv_digest_value(const struct kv_digest *digest, uint8_t value[KV_DIGEST_BYTES]);

/* Frees the digest, but does not end `inner`. Call commit and abort on `inner`, never on the
 * wrapper. */
void kv_digest_close(struct kv_digest *digest);

#endif
