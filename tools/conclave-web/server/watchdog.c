/* See watchdog.h. */
#include "server/watchdog.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>

#include "common/base/logger.h"

#define TICK_MS 100

static void postpone(const struct watchdog *watchdog)
{
    struct client_address addresses[LIMIT_NODES];
    struct itimerspec expiry = {0}; /* turns the timer off */
    if (known_nodes_copy(watchdog->nodes, addresses) > 1) {
        expiry.it_value.tv_sec = (time_t)(watchdog->timeout_ms / 1000u);
        expiry.it_value.tv_nsec = (long)(watchdog->timeout_ms % 1000u) * 1000000;
    }
    int rv = timer_settime(watchdog->timer, 0, &expiry, NULL);
    ASSERT(rv == 0);
}

static void *watch(void *context)
{
    const struct watchdog *watchdog = context;
    struct pollfd stop = {.fd = watchdog->stop.fd, .events = POLLIN};
    struct timespec used_before = {0};
    do {
        struct timespec used;
        int rv = clock_gettime(watchdog->loop_clock, &used);
        ASSERT(rv == 0);
        if (used.tv_sec != used_before.tv_sec || used.tv_nsec != used_before.tv_nsec) {
            postpone(watchdog);
        }
        used_before = used;
    } while (poll(&stop, 1, TICK_MS) <= 0);
    return NULL;
}

/* Returns 0 or an errno. */
static int start_thread(struct watchdog *watchdog)
{
    struct sigevent action = {.sigev_notify = SIGEV_SIGNAL, .sigev_signo = SIGKILL};
    int rv = pthread_getcpuclockid(pthread_self(), &watchdog->loop_clock);
    ASSERT(rv == 0);
    if (timer_create(CLOCK_MONOTONIC, &action, &watchdog->timer) != 0) {
        return errno;
    }
    int cause = portable_wakeup_open(&watchdog->stop)
                    ? pthread_create(&watchdog->thread, NULL, watch, watchdog)
                    : errno;
    if (cause != 0) {
        portable_wakeup_close(&watchdog->stop);
        (void)timer_delete(watchdog->timer);
    }
    return cause;
}

static void wake(evutil_socket_t none, short what, void *context)
{
    (void)none;
    (void)what;
    (void)context;
}

void watchdog_start(struct watchdog *watchdog, struct event_base *base)
{
    ASSERT(watchdog->tick == NULL);
    if (watchdog->timeout_ms == 0) {
        return;
    }
    int cause = start_thread(watchdog);
    if (cause != 0) {
        LOG_ERROR("cannot start the watchdog", FIELD_TEXT("reason", strerror(cause)));
        return;
    }
    watchdog->tick = event_new(base, -1, EV_PERSIST, wake, NULL);
    ASSERT(watchdog->tick != NULL);
    int rv = event_add(watchdog->tick, &(const struct timeval){.tv_usec = TICK_MS * 1000L});
    ASSERT(rv == 0);
    /* The gateway cannot log its own death, so this line must explain it. */
    LOG_INFO("the watchdog sends SIGKILL if the gateway hangs",
             FIELD_U64("watchdog_ms", watchdog->timeout_ms));
}

void watchdog_stop(struct watchdog *watchdog)
{
    if (watchdog->tick == NULL) {
        return;
    }
    portable_wakeup_send(&watchdog->stop);
    bool has_ended = pthread_join(watchdog->thread, NULL) == 0 &&
                     timer_delete(watchdog->timer) == 0;
    ASSERT(has_ended);
    portable_wakeup_close(&watchdog->stop);
    event_free(watchdog->tick);
    watchdog->tick = NULL;
}
