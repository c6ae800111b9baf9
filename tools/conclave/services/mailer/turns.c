/* See turns.h. */
#include "services/mailer/turns.h"

#include <event2/event.h>
#include <poll.h>

#define ROUND_MS 1000

/* Serves only as many threads as wait now, so that they cannot starve the main thread. */
static void grant(evutil_socket_t none, short what, void *context)
{
    struct turns *turns = context;
    (void)none;
    (void)what;
    portable_wakeup_clear(&turns->wanted);
    for (unsigned left = turns->waiting; left > 0 && turns->waiting > 0; left--) {
        (void)pthread_cond_wait(&turns->given, &turns->lock);
    }
    if (turns->waiting > 0) {
        portable_wakeup_send(&turns->wanted);
    }
}

bool turns_open(struct turns *turns, struct event_base *base)
{
    if (!portable_wakeup_open(&turns->wanted)) {
        return false;
    }
    turns->event = event_new(base, turns->wanted.fd, EV_READ | EV_PERSIST, grant, turns);
    if (turns->event == NULL) {
        portable_wakeup_close(&turns->wanted);
        return false;
    }
    (void)pthread_mutex_init(&turns->lock, NULL);
    (void)pthread_cond_init(&turns->given, NULL);
    (void)pthread_mutex_lock(&turns->lock);
    return event_add(turns->event, NULL) == 0;
}

void turns_end(struct turns *turns)
{
    if (turns->event != NULL) {
        turns->have_ended = true;
        (void)pthread_cond_broadcast(&turns->given);
        (void)pthread_mutex_unlock(&turns->lock);
    }
}

void turns_close(struct turns *turns)
{
    if (turns->event != NULL) {
        event_free(turns->event);
        portable_wakeup_close(&turns->wanted);
        (void)pthread_cond_destroy(&turns->given);
        (void)pthread_mutex_destroy(&turns->lock);
    }
}

bool turns_lock(struct turns *turns)
{
    turns->waiting++;
    portable_wakeup_send(&turns->wanted);
    (void)pthread_mutex_lock(&turns->lock);
    if (turns->have_ended) {
        turns_unlock(turns);
        return false;
    }
    return true;
}

void turns_unlock(struct turns *turns)
{
    turns->waiting--;
    (void)pthread_cond_broadcast(&turns->given);
    (void)pthread_mutex_unlock(&turns->lock);
}

bool turns_wait(struct turns *turns)
{
    (void)pthread_cond_wait(&turns->given, &turns->lock);
    return !turns->have_ended;
}

static void *repeat(void *context)
{
    const struct worker *worker = context;
    while (!worker->turns->have_ended) {
        worker->round(worker->context);
        (void)poll(&(struct pollfd){.fd = worker->woken.fd, .events = POLLIN}, 1, ROUND_MS);
        portable_wakeup_clear(&worker->woken);
    }
    return NULL;
}

bool worker_start(struct worker *worker)
{
    if (!portable_wakeup_open(&worker->woken)) {
        return false;
    }
    worker->is_started = pthread_create(&worker->thread, NULL, repeat, worker) == 0;
    if (!worker->is_started) {
        portable_wakeup_close(&worker->woken);
    }
    return worker->is_started;
}

void worker_wake(const struct worker *worker)
{
    portable_wakeup_send(&worker->woken);
}

void worker_join(struct worker *worker)
{
    if (worker->is_started) {
        worker_wake(worker);
        (void)pthread_join(worker->thread, NULL);
        portable_wakeup_close(&worker->woken);
    }
}
