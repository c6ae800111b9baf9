/* An in-memory store (common/kv/kv_memory.h) whose writes a test can make fail. */
#ifndef TESTS_SUPPORT_KV_FAULTY_H
#define TESTS_SUPPORT_KV_FAULTY_H

#include "common/kv/kv.h"

/* Creates an empty store. kv_close frees it. Errors: NO_MEMORY. */
enum conclave_code kv_faulty_open(struct kv **kv) MUST_USE;

/* Makes the `countdown`-th put, remove or commit from now fail once with IO. 1 is the next one, 0
 * none. kv_faulty_hit returns whether it has failed since. */
void kv_faulty_arm(struct kv *kv, uint64_t countdown);
bool kv_faulty_hit(const struct kv *kv);

/* Makes all commits and reservations fail with DISK_FULL while `full` is set. */
void kv_faulty_fill(struct kv *kv, bool full);

/* Returns how many values were read by their keys. A test can bound the cost of a query by this. */
uint64_t kv_faulty_gets(struct kv *kv);

#endif
