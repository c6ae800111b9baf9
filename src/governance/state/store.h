/* Functions for single records and for scans, used by all files of the state machine. Also
 * distinguishes failures of the store from refusals.
 *
 * Slices that point into the store are valid until the next write (common/kv/kv.h).
 */
#ifndef GOVERNANCE_STORE_H
#define GOVERNANCE_STORE_H

#include "common/base/buffer.h"
#include "governance/state/keys.h"

/* Returns whether the code is a failure of the store, of memory, or of the log's bytes. A failure
 * stops the node. Every other code is a success or a refusal. */
static inline bool store_failed(enum conclave_code code)
{
    return code == CONCLAVE_NO_MEMORY || code == CONCLAVE_IO || code == CONCLAVE_DISK_FULL ||
           code == CONCLAVE_CORRUPT || code == CONCLAVE_INTERNAL;
}

/* Returns the failure for a buffer whose status is not OK. limits.h bounds everything that the
 * state machine writes, so a full buffer is a bug, and not a lack of memory. */
static inline enum conclave_code store_buffer_failure(const struct buffer *buffer)
{
    return buffer->status == CONCLAVE_NO_MEMORY ? CONCLAVE_NO_MEMORY : CONCLAVE_INTERNAL;
}

static inline MUST_USE enum conclave_code store_get(struct kv_transaction *transaction,
                                                    const struct key *key, struct slice *value)
{
    return kv_get(transaction, key_slice(key), value);
}

/* Reads a record that must exist. Returns CORRUPT if it does not. */
enum conclave_code store_get_known(struct kv_transaction *transaction, const struct key *key,
                                   struct slice *value) MUST_USE;

/* Sets `has` to whether the key exists. */
enum conclave_code store_has(struct kv_transaction *transaction, const struct key *key, bool *has)
    MUST_USE;

/* Stores an encoded record. Returns the buffer's error if the encoding failed. */
enum conclave_code store_put(struct kv_transaction *transaction, const struct key *key,
                             const struct buffer *record) MUST_USE;

/* Store and read values that are a number, or empty. */
enum conclave_code store_put_u32(struct kv_transaction *transaction, const struct key *key,
                                 uint32_t number) MUST_USE;
enum conclave_code store_get_u32(struct kv_transaction *transaction, const struct key *key,
                                 uint32_t *number) MUST_USE;
enum conclave_code store_put_empty(struct kv_transaction *transaction, const struct key *key)
    MUST_USE;

/* Loads one version of an object. `numbers` is the key space with the newest version of each id,
 * and `records` the one with the keys of key_of_version. `version` 0 asks for the newest version,
 * and is set to it. Returns NOT_FOUND if there is no such version. */
enum conclave_code store_get_version(struct kv_transaction *transaction, enum key_space numbers,
                                     enum key_space records, struct slice id, uint32_t *version,
                                     struct slice *value) MUST_USE;

/* Removes a key that must exist. Returns CORRUPT if it does not. */
enum conclave_code store_remove(struct kv_transaction *transaction, const struct key *key) MUST_USE;

/* Removes a key if it exists. */
enum conclave_code store_remove_if_present(struct kv_transaction *transaction,
                                           const struct key *key) MUST_USE;

/* Removes all keys that start with `prefix`. */
enum conclave_code store_remove_prefix(struct kv_transaction *transaction, const struct key *prefix)
    MUST_USE;

/* A scan over all keys with a prefix, in order. Keys may be written and removed during the scan. */
struct scan {
    struct key prefix;
    struct key next;
};

void scan_begin(struct scan *scan, const struct key *prefix);

/* Continues the scan after `key`, which must have the prefix but need not exist. */
void scan_after(struct scan *scan, const struct key *key);

/* Reads the next key and value, or returns NOT_FOUND at the end. `rest` is the key without the
 * prefix. Either output may be NULL. The slices point into the store. */
enum conclave_code scan_next(struct kv_transaction *transaction, struct scan *scan,
                             struct slice *rest, struct slice *value) MUST_USE;

#endif
