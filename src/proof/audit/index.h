/* Finds the auditor's records by a key, such as an id: a hash table in the auditor's heap. The hash
 * is SipHash with a random secret, so that nobody can cause collisions on purpose. */
#ifndef AUDIT_INDEX_H
#define AUDIT_INDEX_H

#include <sodium.h>

#include "common/base/paged.h"
#include "common/base/slice.h"

/* A struct of zeros is an empty index. */
struct audit_index {
    struct audit_slot *slots; /* open addressing, linear probing */
    size_t slot_count, count;
    uint8_t secret[crypto_shorthash_KEYBYTES];
};

/* Frees the index, but not the records. */
void audit_index_close(struct audit_index *index, struct paged *heap);

/* Returns the record with this key, or NULL. */
void *audit_index_find(const struct audit_index *index, struct slice key);

/* Adds a record, in place of any other with its key. `key` must be a part of the record that never
 * changes. Errors: NO_MEMORY. */
enum conclave_code audit_index_put(struct audit_index *index, struct paged *heap, void *record,
                                   struct slice key) MUST_USE;

#endif
