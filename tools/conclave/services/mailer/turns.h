/* Lets threads that wait for the network use the mailer's state. The main thread holds one lock
 * over all of it, and releases the lock only in its event loop. So a thread's turn is like a
 * callback of that loop, and the other files need no locks. */
#ifndef MAILER_TURNS_H
#define MAILER_TURNS_H

#include <pthread.h>
#include <stdatomic.h>

#include "common/base/portable.h"

struct event_base;

struct turns {
    pthread_mutex_t lock;
    pthread_cond_t given;
    atomic_uint waiting; /* threads between turns_lock and turns_unlock */
    atomic_bool have_ended;
    struct portable_wakeup wanted;
    struct event *event; /* NULL: not open */
};

/* For the main thread. turns_end refuses all further turns, so that the threads can be joined. */
bool turns_open(struct turns *turns, struct event_base *base) MUST_USE;
void turns_end(struct turns *turns);
void turns_close(struct turns *turns);

/* For other threads. turns_lock returns false, without the lock, if the program is ending. */
bool turns_lock(struct turns *turns) MUST_USE;
void turns_unlock(struct turns *turns);

/* Releases the lock until another thread has had a turn. Returns false if the program is ending. */
bool turns_wait(struct turns *turns) MUST_USE;

/* A thread that calls `round` once a second, and whenever it is woken, until turns_end. */
struct worker {
    struct turns *turns;
    void (*round)(void *context);
    void *context;
    bool is_started;
    pthread_t thread;
    struct portable_wakeup woken;
};

/* The first three fields must be set. Returns false if the system has no resources. */
bool worker_start(struct worker *worker) MUST_USE;
void worker_wake(const struct worker *worker);

/* Does nothing if the worker was not started. */
void worker_join(struct worker *worker);

#endif
