/* See the header. */
#include "node/daemon/wakeup.h"

#include <errno.h>
#include <sys/eventfd.h>
#include <unistd.h>

static void on_readable(uv_poll_t *poll, int status, int events)
{
    struct wakeup *wakeup = poll->data;
    eventfd_t count;
    (void)events;
    ASSERT(status == 0); /* an eventfd has no errors */
    if (eventfd_read(wakeup->file, &count) == 0) {
        wakeup->woken(wakeup->context);
    }
}

enum conclave_code wakeup_open(struct wakeup *wakeup, uv_loop_t *loop, void (*woken)(void *context),
                               void *context)
{
    ASSERT(wakeup != NULL && loop != NULL && woken != NULL);
    *wakeup = (struct wakeup){
        .file = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK), .woken = woken, .context = context};
    if (wakeup->file < 0) {
        return CONCLAVE_IO;
    }
    if (uv_poll_init(loop, &wakeup->poll, wakeup->file) != 0) {
        (void)close(wakeup->file);
        return CONCLAVE_IO;
    }
    wakeup->poll.data = wakeup;
    int rv = uv_poll_start(&wakeup->poll, UV_READABLE, on_readable);
    ASSERT(rv == 0);
    return CONCLAVE_OK;
}

void wakeup_send(struct wakeup *wakeup)
{
    ASSERT(wakeup != NULL);
    int rv;
    do {
        rv = eventfd_write(wakeup->file, 1);
    } while (rv != 0 && errno == EINTR);
    ASSERT(rv == 0); /* the counter cannot overflow, because the event loop resets it */
}

static void on_closed(uv_handle_t *handle)
{
    struct wakeup *wakeup = handle->data;
    wakeup->closed(wakeup->context);
}

void wakeup_close(struct wakeup *wakeup, void (*closed)(void *context))
{
    ASSERT(wakeup != NULL && closed != NULL);
    wakeup->closed = closed;
    uv_close((uv_handle_t *)&wakeup->poll, on_closed);
    (void)close(wakeup->file); /* the event loop no longer polls it */
}
