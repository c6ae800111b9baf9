/* Shared by log_journal.c (appends, reads), log_journal_drain.c and log_journal_open.c.
 *
 * One lock protects everything except the fields of the appending thread. It is never held during a
 * write to the disk.
 */
#ifndef LOG_LOG_JOURNAL_INTERNAL_H
#define LOG_LOG_JOURNAL_INTERNAL_H

#include <pthread.h>
#include <stdatomic.h>

#include "node/log/log_journal.h"
#include "node/log/log_journal_file.h"
#include "node/log/log_lmdb.h"
#include "node/log/log_tail.h"

#define JOURNAL_FRAMES_AT LOG_FRAME_BLOCK_BYTES /* offset of the first frame */
/* Entries are moved to LMDB when their frames fill 1 / JOURNAL_DRAIN_SHARE of the file, or when
 * their total size reaches JOURNAL_DRAIN_BYTES. So each move is short, and delays concurrent
 * appends only a little. That size does not include the padding of frames. Otherwise a single
 * client would cause a move, which takes two syncs, after every 32 ballots. */
#define JOURNAL_DRAIN_SHARE 4u
#define JOURNAL_DRAIN_BYTES (128u * 1024u)

struct log_journal {
    struct log base;
    struct log *below; /* the LMDB backend */
    struct log_journal_file file;
    unsigned idle_ms;
    _Atomic uint64_t last_index;
    _Atomic bool poisoned;
    _Atomic bool full; /* there was no disk space for the last frame */
    bool opened;       /* the thread that moves entries to LMDB is running */

    /* Used by the appending thread only. */
    struct log_tail_entry **made;
    size_t made_capacity;
    uint8_t *memory; /* allocation that contains `frame` */
    uint8_t *frame;  /* aligned part of `memory` */
    size_t frame_capacity;

    pthread_t thread;
    pthread_mutex_t lock; /* protects the fields below */
    pthread_cond_t wanted;
    pthread_cond_t drained;
    bool ending;
    bool drain_now;
    bool draining;
    uint64_t rounds; /* completed rounds; a round is one move of the waiting entries to LMDB */
    enum conclave_code round_code; /* result of the last round */
    uint64_t appends;
    struct log_tail tail;
    /* last entry of the current round that has not been replaced since the round began */
    uint64_t drain_limit;
    uint64_t sequence; /* sequence number of the next frame */
    uint64_t offset;   /* offset of the next frame, if it fits there */
    /* Bytes of the file in use: the frames that are not in LMDB yet, plus any space at the end of
     * the file that was skipped because a frame did not fit. */
    uint64_t used;
};

extern const struct log_operations journal_operations;

static inline void journal_lock(struct log_journal *journal)
{
    int rv = pthread_mutex_lock(&journal->lock);
    ASSERT(rv == 0);
}

static inline void journal_unlock(struct log_journal *journal)
{
    int rv = pthread_mutex_unlock(&journal->lock);
    ASSERT(rv == 0);
}

static inline void journal_signal(pthread_cond_t *condition)
{
    int rv = pthread_cond_broadcast(condition);
    ASSERT(rv == 0);
}

/* Returns the space for frames in bytes. */
static inline uint64_t journal_capacity(const struct log_journal *journal)
{
    return journal->file.head.bytes - JOURNAL_FRAMES_AT;
}

/* The lock must be held for the functions below. */

/* Asserts the invariants of an open journal, in constant time:
 * - The tail ends with the last entry of the log.
 * - The next frame begins at a block of the file, after the first block.
 * - The frames in use fit the file, so no frame overwrites one that is not in LMDB yet.
 * - These frames contain all entries of the tail. Without entries, no frame is in use. */
void journal_check(struct log_journal *journal);

/* Returns true if the thread should begin a round. */
static inline bool journal_drain_due(const struct log_journal *journal)
{
    return journal->drain_now || journal->tail.bytes >= JOURNAL_DRAIN_BYTES ||
           journal->used >= journal_capacity(journal) / JOURNAL_DRAIN_SHARE;
}

/* Moves all entries appended so far to LMDB. Releases the lock meanwhile. `open` is stored in the
 * mark, and is false only if no more entries will be appended. */
enum conclave_code journal_drain_once(struct log_journal *journal, bool open) MUST_USE;

/* Waits for the end of a round that begins after this call. */
enum conclave_code journal_wait_round(struct log_journal *journal) MUST_USE;

/* The thread's function. `context` is the journal. */
void *journal_drain_thread(void *context);

/* Frees the memory of the journal. Nobody may use it any more. */
void journal_free(struct log_journal *journal);

#endif
