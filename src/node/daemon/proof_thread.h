/* Checks the proofs of secret ballots, one at a time. A check takes as long as thousands of
 * signatures, so it runs on a thread of its own, and not in the pool that verifies those. The
 * thread is started for each check, which costs far less than the check. */
#ifndef DAEMON_PROOF_THREAD_H
#define DAEMON_PROOF_THREAD_H

#include "node/daemon/wakeup.h"
#include "node/rpc/proof_check.h"

struct proof_thread {
    bool is_open;
    struct wakeup finished;
    uv_thread_t thread;
    struct proof_check *check; /* in progress, or NULL */
    void (*done)(void *context, struct proof_check *check);
    void *context;
};

/* `done` is called with each finished check. Returns IO if no descriptor is free. */
enum conclave_code proof_thread_open(struct proof_thread *thread, uv_loop_t *loop,
                                     void (*done)(void *context, struct proof_check *check),
                                     void *context) MUST_USE;

/* Starts a check. No other may be in progress. If no thread can be started, calls `done` at once,
 * with the code BUSY. Does nothing after proof_thread_close. */
void proof_thread_start(struct proof_thread *thread, struct proof_check *check);

/* Waits for a check in progress, and drops its result. The memory of `thread` must stay until the
 * event loop has ended. Does nothing if `thread` is all zeros. */
void proof_thread_close(struct proof_thread *thread);

#endif
