/* See signals.h. */
#include "node/daemon/signals.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <sys/eventfd.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "common/base/file_owner.h"
#include "common/base/logger.h"
#include "common/service/notify.h"

static struct {
    bool threaded;
    int signal_file, end_file;
    pthread_t thread;
    _Atomic(const char *) message;
    atomic_int status;
    atomic_bool hung_up;
} process = {.signal_file = -1, .end_file = -1};

/* Returns the next pending signal, or 0. */
static int read_signal(void)
{
    struct signalfd_siginfo info;
    return read(process.signal_file, &info, sizeof info) == (ssize_t)sizeof info
               ? (int)info.ssi_signo
               : 0;
}

void signals_reopen_log(void)
{
    char why[FILE_OWNER_TEXT_BYTES];
    if (logger_reopen() != CONCLAVE_OK) {
        int error = errno;
        LOG_ERROR("the log file could not be reopened: the old one is kept",
                  FIELD_TEXT("file", logger_path()),
                  FIELD_TEXT("reason", file_owner_why(logger_path(), error, why)));
    } else {
        LOG_INFO("the log file was reopened");
    }
}

/* --- The thread --- */

static void handle(int number)
{
    if (number != SIGHUP) {
        LOG_INFO(atomic_load(&process.message),
                 FIELD_TEXT("signal", number == SIGTERM ? "SIGTERM" : "SIGINT"));
        notify_stopping();
        _exit(atomic_load(&process.status));
    }
    atomic_store(&process.hung_up, true);
    signals_reopen_log();
}

static void *run(void *argument)
{
    struct pollfd files[] = {{.fd = process.end_file, .events = POLLIN},
                             {.fd = process.signal_file, .events = POLLIN}};
    (void)argument;
    for (;;) {
        (void)poll(files, 2, -1);
        if (files[0].revents != 0) {
            return NULL; /* the thread must end; pending signals are left for the event loop */
        }
        int number = files[1].revents != 0 ? read_signal() : 0;
        if (number != 0) {
            handle(number);
        }
    }
}

void signals_delay_hangup(void)
{
    sigset_t set;
    (void)sigemptyset(&set);
    (void)sigaddset(&set, SIGHUP);
    int rv = pthread_sigmask(SIG_BLOCK, &set, NULL);
    ASSERT(rv == 0);
}

enum conclave_code signals_open(void)
{
    ASSERT(process.signal_file < 0);
    sigset_t set;
    (void)sigemptyset(&set);
    (void)sigaddset(&set, SIGTERM);
    (void)sigaddset(&set, SIGINT);
    (void)sigaddset(&set, SIGHUP);
    int rv = pthread_sigmask(SIG_BLOCK, &set, NULL);
    ASSERT(rv == 0);
    process.signal_file = signalfd(-1, &set, SFD_CLOEXEC | SFD_NONBLOCK);
    process.end_file = eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    return process.signal_file >= 0 && process.end_file >= 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

void signals_install(const char *message, int status)
{
    ASSERT(message != NULL && process.signal_file >= 0);
    atomic_store(&process.message, message);
    atomic_store(&process.status, status);
    if (!process.threaded) {
        process.threaded = pthread_create(&process.thread, NULL, run, NULL) == 0;
        if (!process.threaded) {
            LOG_WARN("cannot start a thread for signals: they wait until the node runs");
        }
    }
}

void signals_close(void)
{
    eventfd_t count;
    if (!process.threaded) {
        return;
    }
    int rv = eventfd_write(process.end_file, 1);
    ASSERT(rv == 0);
    rv = pthread_join(process.thread, NULL);
    ASSERT(rv == 0);
    rv = eventfd_read(process.end_file, &count);
    ASSERT(rv == 0);
    process.threaded = false;
}

/* --- The loop --- */

static void on_readable(uv_poll_t *poll, int status, int events)
{
    const struct signals *signals = poll->data;
    (void)status; /* a signalfd has no errors */
    (void)events;
    int number;
    while (!uv_is_closing((const uv_handle_t *)poll) && (number = read_signal()) != 0) {
        signals->received(signals->context, number);
    }
}

void signals_yield(struct signals *signals, uv_loop_t *loop,
                   void (*received)(void *context, int number), void *context)
{
    ASSERT(signals != NULL && loop != NULL && received != NULL && process.signal_file >= 0);
    signals_close();
    signals->received = received;
    signals->context = context;
    int rv = uv_poll_init(loop, &signals->poll, process.signal_file);
    ASSERT(rv == 0);
    signals->poll.data = signals;
    rv = uv_poll_start(&signals->poll, UV_READABLE, on_readable);
    ASSERT(rv == 0);
    if (atomic_exchange(&process.hung_up, false)) {
        rv = kill(getpid(), SIGHUP);
        ASSERT(rv == 0);
    }
}
