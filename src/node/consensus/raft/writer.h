/* Group commit: at most one write of log entries is in progress. Entries that arrive meanwhile go
 * into the next one.
 *
 * If the log is truncated during a write, the write acknowledges only the entries before that
 * point: a replaced entry must never count as stored.
 */
#ifndef CONSENSUS_WRITER_H
#define CONSENSUS_WRITER_H

#include "node/consensus/replica.h"

struct cache_entry;

struct writer {
    bool active;          /* the host is writing */
    uint64_t acknowledge; /* highest index that the write may acknowledge; 0: none */
    uint64_t next_index;  /* first index that was not given to a write yet */
    struct replica_write write;
    struct log_entry *views; /* the array behind write.entries */
    struct cache_entry **held;
    size_t capacity;
};

void writer_init(struct writer *writer, uint64_t next_index);
void writer_close(struct writer *writer);

/* Records that the cache has new entries from `first_index` on, in place of any previous ones. */
void writer_entries(struct writer *writer, uint64_t first_index);

/* Returns true if no write is in progress and no entry waits for one. */
bool writer_idle(const struct replica *replica);

/* Starts a write if there are entries to write and none is in progress. */
void writer_start(struct replica *replica);

/* Gives the same write to the host again, because the disk was full. */
void writer_again(struct replica *replica);

/* Handles a successful write: reports its entries to the Raft core as stored. */
void writer_done(struct replica *replica);

#endif
