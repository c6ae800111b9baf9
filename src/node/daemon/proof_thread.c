/* See proof_thread.h. */
#include "node/daemon/proof_thread.h"

#include <sys/resource.h>

#define NICENESS 10 /* a check takes milliseconds, and ballots of other polls go first */

static void run(void *context)
{
    struct proof_thread *thread = context;
    /* On Linux this changes only the calling thread. It fails if the priority is already lower. */
    (void)setpriority(PRIO_PROCESS, 0, NICENESS);
    proof_check_run(thread->check);
    wakeup_send(&thread->finished);
}

/* Waits for the end of the thread, which also makes its result visible. Returns its check. */
static struct proof_check *join(struct proof_thread *thread)
{
    int rv = uv_thread_join(&thread->thread);
    ASSERT(rv == 0);
    struct proof_check *check = thread->check;
    thread->check = NULL;
    return check;
}

static void on_finished(void *context)
{
    struct proof_thread *thread = context;
    ASSERT(thread->check != NULL);
    thread->done(thread->context, join(thread));
}

enum conclave_code proof_thread_open(struct proof_thread *thread, uv_loop_t *loop,
                                     void (*done)(void *context, struct proof_check *check),
                                     void *context)
{
    ASSERT(thread != NULL && loop != NULL && done != NULL);
    *thread = (struct proof_thread){.done = done, .context = context};
    enum conclave_code code = wakeup_open(&thread->finished, loop, on_finished, thread);
    thread->is_open = code == CONCLAVE_OK;
    return code;
}

void proof_thread_start(struct proof_thread *thread, struct proof_check *check)
{
    ASSERT(thread != NULL && thread->check == NULL && check != NULL);
    if (!thread->is_open) {
        return;
    }
    thread->check = check;
    if (uv_thread_create(&thread->thread, run, thread) != 0) {
        thread->check = NULL;
        check->code = CONCLAVE_BUSY;
        thread->done(thread->context, check);
    }
}

static void on_closed(void *context)
{
    (void)context;
}

void proof_thread_close(struct proof_thread *thread)
{
    ASSERT(thread != NULL);
    if (thread->check != NULL) {
        (void)join(thread);
    }
    if (thread->is_open) {
        thread->is_open = false;
        wakeup_close(&thread->finished, on_closed);
    }
}
