/* Handles SIGTERM, SIGINT and SIGHUP. All threads block them, and one descriptor receives them.
 *
 * While an event loop runs, it reads the signals and its owner handles them. Before and after that
 * a thread handles them, because opening the storage can take minutes and closing it takes time,
 * too. The thread reopens the log file on SIGHUP, and ends the process at once on SIGTERM and
 * SIGINT. That is as safe as `kill -9`, because everything acknowledged is on the disk.
 */
#ifndef DAEMON_SIGNALS_H
#define DAEMON_SIGNALS_H

#include <conclave/codes.h>
#include <uv.h>

#include "common/base/assert.h"

/* The signal handler of an event loop. */
struct signals {
    uv_poll_t poll;
    void (*received)(void *context, int number);
    void *context;
};

#define SIGNALS_STARTING "stopped before the node had started"

/* Blocks SIGHUP, so that it stays pending until the node handles signals. Otherwise an early SIGHUP
 * would end the process, and service managers do not restart a process that ended by SIGHUP. Call
 * this function first. */
void signals_delay_hangup(void);

/* Blocks the signals in the calling thread and in all threads that it starts later. Call it before
 * any other thread is started. Returns IO if no descriptor is free. */
enum conclave_code signals_open(void) MUST_USE;

/* Lets a background thread handle the signals while no event loop runs. On SIGTERM or SIGINT it
 * logs `message` and ends the process with `status`. Another call changes both. */
void signals_install(const char *message, int status);

/* Lets an event loop handle the signals. If the background thread has received a SIGHUP, sends it
 * again, because the owner of the loop may have to reload more than the log file. */
void signals_yield(struct signals *signals, uv_loop_t *loop,
                   void (*received)(void *context, int number), void *context);

/* Reopens the log file, because log rotation may have moved it. If that fails, the old file stays
 * open and the reason is logged there. */
void signals_reopen_log(void);

/* Ends the thread, if it runs. The signals stay blocked. */
void signals_close(void);

#endif
