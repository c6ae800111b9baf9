/* Collects equal ballots: a multiset of byte strings with weights. */
#ifndef CONCLAVE_ELECTION_BAG_H
#define CONCLAVE_ELECTION_BAG_H

#include "common/base/buffer.h"

struct bag_item {
    size_t key; /* offset of the item's key in bag->keys */
    uint32_t size;
    uint64_t weight;
    struct slice source; /* the first such ballot in the file; borrowed */
};

struct bag {
    struct buffer keys, items;
    uint32_t *slots; /* hash table: an index into `items` plus one, or 0 for a free slot */
    size_t slot_count;
    bool failed; /* out of memory */
};

void bag_init(struct bag *bag);
void bag_close(struct bag *bag);

/* Adds item->weight to the item with this key. If there is none, adds a copy of `item`, and sets
 * its key and size. The total weight must fit in 64 bits. On failure only sets `failed`. */
void bag_add(struct bag *bag, struct slice key, const struct bag_item *item);

/* Returns the item with this key, or NULL. */
const struct bag_item *bag_find(const struct bag *bag, struct slice key);

size_t bag_count(const struct bag *bag);
const struct bag_item *bag_at(const struct bag *bag, size_t i);
struct slice bag_key(const struct bag *bag, const struct bag_item *item);

#endif
