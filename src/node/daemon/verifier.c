/* Verifies signatures on libuv's thread pool, in batches. A signature takes about 50 us, and
 * passing work to a thread and back takes almost as long. So the event loop verifies a single
 * signature itself.
 *
 * The threads keep normal priority, because they limit the throughput: with nice 5 a node processed
 * 12 % fewer ballots. */
#include "node/daemon/verifier.h"

#include "common/base/memory.h"

#define VERIFIER_BATCH 32u

/* Maximum number of batches in the thread pool for each worker. The workers continue with these
 * while the event loop is busy with a long iteration. */
#define VERIFIER_JOBS_PER_WORKER 16u

struct job {
    struct verifier *verifier;
    uv_work_t work;
    bool busy;
    struct auth_verification *list;
};

struct verifier {
    uv_loop_t *loop;
    void (*done)(void *context, struct auth_verification *verification);
    void *context;
    struct auth_verification *first, **end; /* queue of waiting verifications */
    unsigned waiting;
    unsigned jobs_busy;
    unsigned workers;
    unsigned job_count;
    struct job jobs[];
};

enum conclave_code verifier_open(uv_loop_t *loop, unsigned workers,
                                 void (*done)(void *context,
                                              struct auth_verification *verification),
                                 void *context, struct verifier **verifier)
{
    ASSERT(loop != NULL && workers > 0 && done != NULL && verifier != NULL);
    unsigned job_count = workers * VERIFIER_JOBS_PER_WORKER;
    struct verifier *made =
        memory_allocate_zeroed(1, sizeof *made + job_count * sizeof made->jobs[0]);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->loop = loop;
    made->done = done;
    made->context = context;
    made->end = &made->first;
    made->workers = workers;
    made->job_count = job_count;
    for (unsigned i = 0; i < job_count; i++) {
        made->jobs[i].verifier = made;
        made->jobs[i].work.data = &made->jobs[i];
    }
    *verifier = made;
    return CONCLAVE_OK;
}

void verifier_add(struct verifier *verifier, struct auth_verification *verification)
{
    ASSERT(verifier != NULL && verification != NULL);
    verification->next = NULL;
    *verifier->end = verification;
    verifier->end = &verification->next;
    verifier->waiting++;
}

static bool is_signed(const struct auth_verification *verification)
{
#ifdef CONCLAVE_WITHOUT_SIGNATURES /* only for measurements and tests: tools/cmake/Bench.cmake */
    (void)verification;
    return true;
#else
    return auth_verify(verification->public_key, verification->message, verification->signature);
#endif
}

static void on_work(uv_work_t *work)
{
    const struct job *job = work->data;
    for (struct auth_verification *at = job->list; at != NULL; at = at->next) {
        at->valid = is_signed(at);
    }
}

static void on_worked(uv_work_t *work, int status)
{
    struct job *job = work->data;
    struct verifier *verifier = job->verifier;
    ASSERT(status == 0); /* work is never cancelled */
    struct auth_verification *at = job->list;
    job->list = NULL;
    job->busy = false;
    verifier->jobs_busy--;
    while (at != NULL) {
        struct auth_verification *next = at->next;
        verifier->done(verifier->context, at);
        at = next;
    }
}

/* Removes a batch from the front of the queue: an equal share for each worker, at most
 * VERIFIER_BATCH. */
static struct auth_verification *dequeue_batch(struct verifier *verifier)
{
    unsigned share = (verifier->waiting + verifier->workers - 1) / verifier->workers;
    unsigned count = share < VERIFIER_BATCH ? share : VERIFIER_BATCH;
    struct auth_verification *list = verifier->first, *last = list;
    for (unsigned i = 1; i < count; i++) {
        last = last->next;
    }
    verifier->first = last->next;
    if (verifier->first == NULL) {
        verifier->end = &verifier->first;
    }
    last->next = NULL;
    verifier->waiting -= count;
    return list;
}

bool verifier_run(struct verifier *verifier)
{
    ASSERT(verifier != NULL);
    if (verifier->waiting == 1 && verifier->jobs_busy == 0) {
        struct auth_verification *only = dequeue_batch(verifier);
        only->valid = is_signed(only);
        verifier->done(verifier->context, only);
        return true;
    }
    for (unsigned i = 0; i < verifier->job_count && verifier->first != NULL; i++) {
        struct job *job = &verifier->jobs[i];
        if (job->busy) {
            continue;
        }
        job->busy = true;
        job->list = dequeue_batch(verifier);
        verifier->jobs_busy++;
        int rv = uv_queue_work(verifier->loop, &job->work, on_work, on_worked);
        ASSERT(rv == 0);
    }
    return false;
}

bool verifier_busy(const struct verifier *verifier)
{
    ASSERT(verifier != NULL);
    return verifier->jobs_busy > 0 || verifier->first != NULL;
}

void verifier_close(struct verifier *verifier)
{
    ASSERT(verifier != NULL && verifier->jobs_busy == 0);
    memory_free(verifier);
}
