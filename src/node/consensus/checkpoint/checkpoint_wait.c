/* Requests that wait until a final checkpoint covers a leaf. */
#include "common/base/memory.h"
#include "node/consensus/core.h"

#define WAITERS_MAX LIMIT_READS_IN_FLIGHT

/* Answers the waiters whose checkpoint is final, and with NOT_FINAL those whose deadline is at or
 * before `until_ms`. */
static void serve_waiters(struct replica *replica, uint64_t until_ms)
{
    struct checkpoints *checkpoints = &replica->checkpoints;
    const struct replica_host *host = replica->config.host;
    struct checkpoint_waiter **link = &checkpoints->waiters;
    while (*link != NULL) {
        struct checkpoint_waiter *waiter = *link;
        bool served = waiter->size <= checkpoints->final.size;
        if (!served && waiter->deadline_ms > until_ms) {
            link = &waiter->next;
            continue;
        }
        *link = waiter->next;
        checkpoints->waiter_count--;
        host->readable(host->context, waiter->token, served ? CONCLAVE_OK : CONCLAVE_NOT_FINAL);
        memory_free(waiter);
    }
}

void checkpoint_serve(struct replica *replica)
{
    serve_waiters(replica, 0);
}

void checkpoint_expire(struct replica *replica)
{
    serve_waiters(replica, replica->now_ms);
}

void checkpoint_give_up(struct replica *replica)
{
    serve_waiters(replica, UINT64_MAX);
}

enum conclave_code replica_await_final(struct replica *replica, uint64_t size, uint64_t token,
                                       uint64_t timeout_ms)
{
    ASSERT(replica != NULL);
    struct checkpoints *checkpoints = &replica->checkpoints;
    replica_advance(replica);
    if (!phase_allows(replica, PHASE_STEPS)) {
        return CONCLAVE_SHUTTING_DOWN;
    }
    if (checkpoints->waiter_count >= WAITERS_MAX) {
        return CONCLAVE_BUSY;
    }
    struct checkpoint_waiter *waiter = memory_allocate(sizeof *waiter);
    if (waiter == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *waiter = (struct checkpoint_waiter){.next = checkpoints->waiters,
                                         .token = token,
                                         .deadline_ms = replica->now_ms + timeout_ms,
                                         .size = size};
    checkpoints->waiters = waiter;
    checkpoints->waiter_count++;
    replica->work_pending |= size <= checkpoints->final.size;
    checkpoint_pace_expedite(replica, size);
    return CONCLAVE_OK;
}
