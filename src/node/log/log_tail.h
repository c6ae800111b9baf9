/* The newest entries of a log, in memory, as stored records: those in the journal that are not in
 * LMDB yet.
 *
 * The journal's lock protects the tail and the reference counts. With a reference, a record may be
 * read without the lock.
 */
#ifndef LOG_LOG_TAIL_H
#define LOG_LOG_TAIL_H

#include "node/log/log.h"

struct log_tail_entry {
    unsigned references;
    size_t size;
    uint8_t record[]; /* format: log_record.h */
};

struct log_tail {
    struct log_tail_entry **ring; /* capacity is a power of two, or 0 */
    size_t capacity;
    size_t head; /* position of the first entry in `ring` */
    size_t count;
    size_t bytes; /* total size of the entries' records */
    /* log index of the first entry, or of the next one if the tail is empty */
    uint64_t first_index;
};

void log_tail_init(struct log_tail *tail, uint64_t first_index);
void log_tail_close(struct log_tail *tail);

/* Reserves space for `count` more entries. Errors: NO_MEMORY. */
enum conclave_code log_tail_reserve(struct log_tail *tail, size_t count) MUST_USE;

/* Adds an entry, and takes over the caller's reference. There must be space. */
void log_tail_push(struct log_tail *tail, struct log_tail_entry *entry);

/* Removes the entries from `index` on. The next entry pushed has that index, which may be less than
 * `first_index`. */
void log_tail_truncate(struct log_tail *tail, uint64_t index);

/* Removes the entries up to `index`. */
void log_tail_drop(struct log_tail *tail, uint64_t index);

/* Returns the entry at `index`, owned by the tail, or NULL if it is not here. */
struct log_tail_entry *log_tail_get(const struct log_tail *tail, uint64_t index);

static inline uint64_t log_tail_next_index(const struct log_tail *tail)
{
    return tail->first_index + tail->count;
}

/* Create an entry with one reference, which belongs to the caller. Return NULL if there is no
 * memory. */
struct log_tail_entry *log_tail_entry_make(uint64_t index, const struct log_entry *entry) MUST_USE;
struct log_tail_entry *log_tail_entry_copy(struct slice record) MUST_USE;
struct log_tail_entry *log_tail_entry_retain(struct log_tail_entry *entry);
void log_tail_entry_release(struct log_tail_entry *entry);

static inline struct slice log_tail_entry_record(const struct log_tail_entry *entry)
{
    return slice_of(entry->record, entry->size);
}

#endif
