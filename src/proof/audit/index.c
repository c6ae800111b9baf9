/* See index.h. */
#include "proof/audit/index.h"

#define FIRST_SLOTS 16u

struct audit_slot {
    uint8_t *record; /* NULL: the slot is free */
    uint32_t hash;
    uint16_t key_offset, key_size;
};

void audit_index_close(struct audit_index *index, struct paged *heap)
{
    paged_free(heap, index->slots);
    *index = (struct audit_index){0};
}

static uint32_t hash_of(const struct audit_index *index, struct slice key)
{
    uint8_t bytes[crypto_shorthash_BYTES];
    uint32_t hash;
    (void)crypto_shorthash(bytes, key.data, key.size, index->secret);
    memcpy(&hash, bytes, sizeof hash);
    return hash;
}

/* Returns the slot of a key, or the free slot where it belongs. */
static struct audit_slot *find_slot(const struct audit_index *index, struct slice key,
                                    uint32_t hash)
{
    ASSERT(index->count < index->slot_count);
    for (size_t at = hash;; at++) {
        struct audit_slot *slot = &index->slots[at & (index->slot_count - 1)];
        if (slot->record == NULL ||
            (slot->hash == hash &&
             slice_equal(key, slice_of(slot->record + slot->key_offset, slot->key_size)))) {
            return slot;
        }
    }
}

static enum conclave_code grow(struct audit_index *index, struct paged *heap)
{
    size_t slot_count = index->slot_count == 0 ? FIRST_SLOTS : 2 * index->slot_count;
    struct audit_slot *slots = paged_allocate(heap, slot_count, sizeof *slots);
    if (slots == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (index->slot_count == 0) {
        randombytes_buf(index->secret, sizeof index->secret);
    }
    for (size_t i = 0; i < index->slot_count; i++) {
        if (index->slots[i].record != NULL) {
            size_t at = index->slots[i].hash;
            while (slots[at & (slot_count - 1)].record != NULL) {
                at++;
            }
            slots[at & (slot_count - 1)] = index->slots[i];
            paged_enforce_limit(heap);
        }
    }
    paged_free(heap, index->slots);
    index->slots = slots;
    index->slot_count = slot_count;
    return CONCLAVE_OK;
}

void *audit_index_find(const struct audit_index *index, struct slice key)
{
    return index->count == 0 || key.size == 0 ? NULL
                                              : find_slot(index, key, hash_of(index, key))->record;
}

enum conclave_code audit_index_put(struct audit_index *index, struct paged *heap, void *record,
                                   struct slice key)
{
    size_t key_offset = (size_t)(key.data - (const uint8_t *)record);
    ASSERT(key_offset <= UINT16_MAX && key.size <= UINT16_MAX);
    if (2 * index->count >= index->slot_count) {
        TRY(grow(index, heap));
    }
    uint32_t hash = hash_of(index, key);
    struct audit_slot *slot = find_slot(index, key, hash);
    index->count += slot->record == NULL;
    *slot = (struct audit_slot){record, hash, (uint16_t)key_offset, (uint16_t)key.size};
    return CONCLAVE_OK;
}
