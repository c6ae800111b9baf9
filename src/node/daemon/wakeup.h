/* Wakes the event loop from another thread, with one system call on each side.
 *
 * uv_async_t is not used, because its receiver (libuv 1.44, uv__async_spin) waits in a busy loop
 * until the sender has left uv_async_send. On a busy machine the sender is often preempted there by
 * the event loop that it has just woken.
 */
#ifndef DAEMON_WAKEUP_H
#define DAEMON_WAKEUP_H

#include <uv.h>

#include <conclave/codes.h>

#include "common/base/assert.h"

struct wakeup {
    int file; /* an eventfd */
    uv_poll_t poll;
    void (*woken)(void *context);
    void (*closed)(void *context);
    void *context;
};

/* `woken` is called on the event loop, once for one or more calls of wakeup_send. Returns IO if no
 * descriptor is free; then there is nothing to close. */
enum conclave_code wakeup_open(struct wakeup *wakeup, uv_loop_t *loop, void (*woken)(void *context),
                               void *context) MUST_USE;

/* Wakes the event loop. Any thread may call it until wakeup_close. */
void wakeup_send(struct wakeup *wakeup);

/* Closes the wakeup. `closed` is called on the event loop, and may free its memory. */
void wakeup_close(struct wakeup *wakeup, void (*closed)(void *context));

#endif
