/* See bag.h. */
#include "import/election/bag.h"

#include <stdckdint.h>

#include "common/base/memory.h"

#define SLOTS_MIN 1024u

void bag_init(struct bag *bag)
{
    *bag = (struct bag){0};
    buffer_init(&bag->keys, SIZE_MAX / 2);
    buffer_init(&bag->items, UINT32_MAX * sizeof(struct bag_item));
}

void bag_close(struct bag *bag)
{
    buffer_close(&bag->keys);
    buffer_close(&bag->items);
    memory_free(bag->slots);
    bag->slots = NULL;
    bag->slot_count = 0;
}

size_t bag_count(const struct bag *bag)
{
    return bag->items.size / sizeof(struct bag_item);
}

static struct bag_item *item_at(const struct bag *bag, size_t i)
{
    ASSERT(i < bag_count(bag));
    return (struct bag_item *)(void *)bag->items.data + i;
}

const struct bag_item *bag_at(const struct bag *bag, size_t i)
{
    return item_at(bag, i);
}

struct slice bag_key(const struct bag *bag, const struct bag_item *item)
{
    return slice_of(bag->keys.data + item->key, item->size);
}

/* FNV-1a, http://www.isthe.com/chongo/tech/comp/fnv/ */
static uint64_t hash_of(struct slice key)
{
    uint64_t hash = 0xcbf29ce484222325u;
    for (size_t i = 0; i < key.size; i++) {
        hash = (hash ^ key.data[i]) * 0x100000001b3u;
    }
    return hash;
}

/* Returns the slot of the key, or the free slot where it belongs. */
static uint32_t *slot_of(const struct bag *bag, struct slice key)
{
    size_t at = (size_t)hash_of(key) & (bag->slot_count - 1);
    while (bag->slots[at] != 0 &&
           !slice_equal(bag_key(bag, item_at(bag, bag->slots[at] - 1)), key)) {
        at = (at + 1) & (bag->slot_count - 1);
    }
    return &bag->slots[at];
}

const struct bag_item *bag_find(const struct bag *bag, struct slice key)
{
    uint32_t slot = bag->slot_count == 0 ? 0 : *slot_of(bag, key);
    return slot == 0 ? NULL : item_at(bag, slot - 1);
}

/* Keeps at least half of the slots free. */
static bool grow(struct bag *bag)
{
    size_t count = bag_count(bag);
    if (2 * (count + 1) <= bag->slot_count) {
        return true;
    }
    size_t wanted = bag->slot_count == 0 ? SLOTS_MIN : 2 * bag->slot_count;
    uint32_t *slots = memory_allocate_zeroed(wanted, sizeof *slots);
    if (slots == NULL) {
        return false;
    }
    memory_free(bag->slots);
    bag->slots = slots;
    bag->slot_count = wanted;
    for (size_t i = 0; i < count; i++) {
        *slot_of(bag, bag_key(bag, item_at(bag, i))) = (uint32_t)i + 1;
    }
    return true;
}

void bag_add(struct bag *bag, struct slice key, const struct bag_item *item)
{
    ASSERT(key.size <= UINT32_MAX);
    if (bag->failed || !grow(bag)) {
        bag->failed = true;
        return;
    }
    uint32_t *slot = slot_of(bag, key);
    if (*slot != 0) {
        uint64_t *weight = &item_at(bag, *slot - 1)->weight;
        ASSERT(!ckd_add(weight, *weight, item->weight));
        return;
    }
    struct bag_item added = *item;
    added.key = bag->keys.size;
    added.size = (uint32_t)key.size;
    buffer_append(&bag->keys, key.data, key.size);
    buffer_append(&bag->items, &added, sizeof added);
    bag->failed = bag->keys.status != CONCLAVE_OK || bag->items.status != CONCLAVE_OK;
    if (!bag->failed) {
        *slot = (uint32_t)bag_count(bag);
    }
}
