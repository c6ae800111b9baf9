/* See secret_batch.h. */
#include "common/hidden/secret_batch.h"

#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>

#include "common/base/memory.h"
#include "common/hidden/secret_ballot.h"

enum conclave_code secret_batch_add(struct secret_batch *batch, struct slice member,
                                    struct slice ballot)
{
    ASSERT(batch->count < SECRET_BATCH_BALLOTS);
    uint8_t *copy = memory_allocate(ballot.size + member.size + 1); /* both may be empty */
    if (copy == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (ballot.size > 0) {
        memcpy(copy, ballot.data, ballot.size);
    }
    if (member.size > 0) {
        memcpy(copy + ballot.size, member.data, member.size);
    }
    batch->checks[batch->count++] =
        (struct secret_check){.member = slice_of(copy + ballot.size, member.size),
                              .ballot = slice_of(copy, ballot.size),
                              .copy = copy};
    return CONCLAVE_OK;
}

void secret_batch_clear(struct secret_batch *batch)
{
    while (batch->count > 0) {
        memory_free(batch->checks[--batch->count].copy);
    }
}

struct work {
    struct secret_batch *batch;
    const struct secret_election *election;
    atomic_size_t next; /* the first ballot that no thread has taken */
};

static void *check_ballots(void *context)
{
    struct work *work = context;
    size_t taken;
    while ((taken = atomic_fetch_add(&work->next, 1)) < work->batch->count) {
        struct secret_check *check = &work->batch->checks[taken];
        check->valid = secret_ballot_valid(check->ballot, work->election, check->member);
    }
    return NULL;
}

void secret_batch_check(struct secret_batch *batch, const struct secret_election *election,
                        unsigned threads)
{
    struct work work = {.batch = batch, .election = election};
    pthread_t others[SECRET_BATCH_BALLOTS];
    size_t started = 0;
    sigset_t all, before; /* only the caller's thread handles signals */
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_SETMASK, &all, &before);
    while (started + 1 < threads && started + 1 < batch->count &&
           pthread_create(&others[started], NULL, check_ballots, &work) == 0) {
        started++;
    }
    (void)pthread_sigmask(SIG_SETMASK, &before, NULL);
    (void)check_ballots(&work);
    while (started > 0) {
        int error = pthread_join(others[--started], NULL);
        ASSERT(error == 0);
    }
}
