/* See forks.h. */
#include "server/forks.h"

#include <stdio.h>

#include "common/base/log_repeat.h"
#include "common/base/memory.h"

/* Seconds from a command to the refresh; nodes make a checkpoint once a second. */
#define REFRESH_AFTER_S 2

struct forks {
    struct upstream_job job;
    struct gateway *gateway;
    struct history *history;
    struct event *timer;
    bool busy;  /* a refresh is scheduled or running */
    bool again; /* a command was accepted meanwhile, which the checkpoint may not cover */
    struct conclave_failure failure; /* the error of the refresh job */
};

static void warn(void *context, const char *message)
{
    (void)context;
    LOG_WARN("a problem with the cluster's checkpoints", FIELD_TEXT("reason", message));
}

void forks_report(struct conclave_failure *failure)
{
    ASSERT(failure != NULL && failure->code == CONCLAVE_FORK);
    LOG_REPEATING(LOGGER_ERROR, 0, "the cluster has forked: forwarding no commands",
                  FIELD_TEXT("reason", failure->message));
    (void)snprintf(failure->message, sizeof failure->message,
                   "the cluster has lost or changed its history, so nothing was sent: keep your "
                   "receipts, and tell the other members");
}

static void refresh(struct upstream_job *job, struct conclave_client *client)
{
    struct forks *forks = (struct forks *)job;
    if (history_refresh(client) != CONCLAVE_OK) {
        forks->failure = *conclave_last_failure(client);
    }
}

/* Handles the result of a refresh. Only a fork needs action: after any other failure, the next
 * command causes another refresh. */
static void refresh_done(struct upstream_job *job)
{
    struct forks *forks = (struct forks *)job;
    if (forks->failure.code == CONCLAVE_FORK) {
        forks_report(&forks->failure);
    }
    forks->busy = false;
    if (forks->again) {
        forks_refresh_soon(forks);
    }
}

static void start_refresh(evutil_socket_t socket, short what, void *context)
{
    struct forks *forks = context;
    (void)socket;
    (void)what;
    forks->failure.code = CONCLAVE_OK;
    if (!upstream_start(forks->gateway->upstream, UPSTREAM_WAITS, &forks->job)) {
        forks->again = true;
        refresh_done(&forks->job);
    }
}

void forks_refresh_soon(struct forks *forks)
{
    ASSERT(forks != NULL);
    forks->again = forks->busy;
    if (!forks->busy) {
        forks->busy = evtimer_add(forks->timer, &(struct timeval){.tv_sec = REFRESH_AFTER_S}) == 0;
    }
}

enum conclave_code forks_open(struct gateway *gateway, const char *state_dir)
{
    ASSERT(gateway != NULL && state_dir != NULL);
    struct forks *forks = memory_allocate_zeroed(1, sizeof *forks);
    if (forks == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    const struct history_options options = {.root = state_dir, .warn = warn};
    forks->job = (struct upstream_job){.run = refresh, .done = refresh_done};
    forks->gateway = gateway;
    forks->timer = evtimer_new(gateway->base, start_refresh, forks);
    enum conclave_code code = forks->timer == NULL ? CONCLAVE_NO_MEMORY
                                                   : history_open(&options, &forks->history);
    if (code != CONCLAVE_OK) {
        forks_close(forks);
        return code;
    }
    gateway->forks = forks;
    return CONCLAVE_OK;
}

void forks_close(struct forks *forks)
{
    if (forks == NULL) {
        return;
    }
    if (forks->timer != NULL) {
        event_free(forks->timer);
    }
    history_close(forks->history);
    memory_free(forks);
}

struct history *forks_history(const struct forks *forks)
{
    return forks->history;
}
