/* Cache of recent log entries: all that are not durable yet, and the latest of the durable ones.
 *
 * The entries have consecutive indexes and are reference-counted. So a write in progress keeps its
 * entries even if the log is truncated meanwhile.
 */
#ifndef CONSENSUS_CACHE_H
#define CONSENSUS_CACHE_H

#include "node/log/log.h"

struct cache_entry {
    uint32_t references;
    enum log_entry_type type;
    uint64_t term;
    size_t size;
    uint8_t data[];
};

struct cache {
    struct cache_entry **ring; /* capacity is a power of two, or 0 */
    size_t capacity;
    size_t head; /* position of the first entry in the ring */
    size_t count;
    uint64_t first_index; /* index of the first entry, or of the next one if the cache is empty */
    size_t bytes;
    uint64_t pushed_bytes; /* bytes of all entries ever pushed */
};

/* Initialises an empty cache whose first entry will have `first_index`. */
void cache_init(struct cache *cache, uint64_t first_index);
void cache_close(struct cache *cache);

/* Appends a copy of an entry. Returns NO_MEMORY. */
enum conclave_code cache_push(struct cache *cache, const struct log_entry *entry) MUST_USE;

/* Drops the entry at `index` and all later ones. The next entry pushed gets that index, which may
 * be less than `first_index`. */
void cache_truncate(struct cache *cache, uint64_t index);

/* Drops entries from the front, up to `index`, while the cache is larger than `bytes_max`. */
void cache_evict(struct cache *cache, uint64_t index, size_t bytes_max);

/* Returns the entry at `index`, owned by the cache, or NULL if it is not cached. */
struct cache_entry *cache_get(const struct cache *cache, uint64_t index);

/* Returns the index of the next entry to be pushed. */
static inline uint64_t cache_next_index(const struct cache *cache)
{
    return cache->first_index + cache->count;
}

/* Take and release a reference to an entry. */
struct cache_entry *cache_entry_retain(struct cache_entry *entry);
void cache_entry_release(struct cache_entry *entry);

static inline struct log_entry cache_entry_view(const struct cache_entry *entry)
{
    return (struct log_entry){.term = entry->term,
                              .type = entry->type,
                              .data = slice_of(entry->size == 0 ? NULL : entry->data, entry->size)};
}

#endif
