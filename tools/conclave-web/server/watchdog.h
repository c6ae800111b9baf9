/* Lets the kernel kill a gateway that hangs, so that browsers go to another host.
 *
 * The kernel accepts connections for a program that hangs. A browser then waits there, and a page
 * cannot choose another address. Once the program is dead, its connections are reset and new ones
 * are refused, so the browser tries the next address of the name. The service manager starts the
 * gateway again.
 *
 * A POSIX timer sends SIGKILL, which works even if systemd hangs too. A thread postpones that timer
 * as long as the event loop uses processor time. So a blocked or stopped gateway dies, but no load
 * can kill a gateway. systemd's slower watchdog (monitoring.c) ends an endless loop.
 *
 * The timer is off while no other host is known, because browsers have nowhere else to go. */
#ifndef WEB_WATCHDOG_H
#define WEB_WATCHDOG_H

#include <event2/event.h>
#include <time.h>

#include "common/base/portable.h"
#include "server/known_nodes.h"

#define WATCHDOG_TIMEOUT_MIN_MS 1000u

/* Set the first two fields, and leave the rest zero. */
struct watchdog {
    uint64_t timeout_ms; /* 0: the watchdog is off */
    struct known_nodes *nodes;
    timer_t timer;
    clockid_t loop_clock; /* the processor time of the event loop's thread */
    struct event *tick;   /* wakes an idle event loop; NULL: not started */
    struct portable_wakeup stop;
    pthread_t thread;
};

/* Starts watching the calling thread, which must run the event loop next. If the system lacks the
 * resources, logs an error, and the gateway serves without this watchdog. */
void watchdog_start(struct watchdog *watchdog, struct event_base *base);
void watchdog_stop(struct watchdog *watchdog);

#endif
