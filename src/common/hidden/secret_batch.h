/* Checks the proofs of many secret ballots at once, on several threads. Each ballot is checked by
 * itself, with secret_ballot_valid, so no verdict depends on the others or on the threads. */
#ifndef HIDDEN_SECRET_BATCH_H
#define HIDDEN_SECRET_BATCH_H

#include "common/hidden/secret_election.h"

#define SECRET_BATCH_BALLOTS 256u

struct secret_check {
    struct slice member, ballot;
    void *copy; /* holds the bytes of both */
    bool valid; /* set by secret_batch_check */
};

/* A batch of zeros is empty. */
struct secret_batch {
    struct secret_check checks[SECRET_BATCH_BALLOTS];
    size_t count;
};

/* Adds a copy of the ballot to a batch that is not full. Errors: NO_MEMORY. */
enum conclave_code secret_batch_add(struct secret_batch *batch, struct slice member,
                                    struct slice ballot) MUST_USE;

/* Checks all ballots, on the caller's thread and on up to `threads` - 1 others, which have ended
 * when this returns. If the system refuses a thread, it only takes longer. */
void secret_batch_check(struct secret_batch *batch, const struct secret_election *election,
                        unsigned threads);

/* Frees the copies, and leaves the batch empty. */
void secret_batch_clear(struct secret_batch *batch);

#endif
