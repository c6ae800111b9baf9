/* The in-memory backend of kv.h. A store may only be used by one thread, but others may get and
 * seek in an open read transaction.
 *
 * It is a persistent treap (Seidel and Aragon, "Randomized Search Trees", 1996). Nodes have
 * reference counts, a write transaction copies the path to each change, and a snapshot is a root.
 * The priorities are hashes of the keys. So the shape depends only on the keys, and runs are
 * reproducible.
 */
#ifndef KV_KV_MEMORY_H
#define KV_KV_MEMORY_H

#include "common/kv/kv.h"

/* Creates an empty store. kv_close frees it. Errors: NO_MEMORY. */
enum conclave_code kv_memory_open(struct kv **kv) MUST_USE;

/* Gives an empty store a secret seed for the priorities, so that nobody can choose keys that make
 * the treap deep. */
void kv_memory_seed(struct kv *kv, uint64_t seed);

#endif
