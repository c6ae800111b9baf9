/* The in-memory backend of kv.h, for tests and the simulator. A store may only be used by one
 * thread.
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

/* For tests: makes the `countdown`-th put, remove or commit from now fail once with IO. 1 is the
 * next one, 0 none. */
void kv_memory_fault_arm(struct kv *kv, uint64_t countdown);
bool kv_memory_fault_hit(const struct kv *kv);

/* For tests: makes all commits fail with DISK_FULL while `full` is set. */
void kv_memory_fill(struct kv *kv, bool full);

#endif
