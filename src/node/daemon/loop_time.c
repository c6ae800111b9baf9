/* See the header. */
#include "node/daemon/loop_time.h"

#include <conclave/limits.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "common/base/logger.h"

#define MS_NS   1000000u
#define READ_NS (100u * MS_NS)   /* interval between reads of the kernel's counters */
#define LOG_NS  (10000u * MS_NS) /* interval between log lines */

/* Reads how long this thread ran and how long it waited for a CPU: the first two numbers of its
 * schedstat (Documentation/scheduler/sched-stats.rst). A kernel without these counters has no such
 * file, or zeros in it. */
static void read_shares(struct loop_time *loop_time, uint64_t now_ns)
{
    char text[80];
    uint64_t ran_ns, queued_ns;
    ssize_t size = loop_time->file < 0 ? -1 : pread(loop_time->file, text, sizeof text - 1, 0);
    text[size < 0 ? 0 : size] = '\0';
    if (sscanf(text, "%" SCNu64 " %" SCNu64, &ran_ns, &queued_ns) == 2) {
        loop_time->ran_ns = ran_ns;
        loop_time->queued_ns = queued_ns;
    }
    loop_time->read_ns = now_ns;
}

void loop_time_open(struct loop_time *loop_time, uv_loop_t *loop, struct metric_counter *late)
{
    ASSERT(loop_time != NULL && loop != NULL && late != NULL);
    *loop_time =
        (struct loop_time){.loop = loop,
                           .late = late,
                           .file = open("/proc/thread-self/schedstat", O_RDONLY | O_CLOEXEC),
                           .at_ns = uv_hrtime(),
                           .idle_ns = uv_metrics_idle_time(loop)};
    read_shares(loop_time, loop_time->at_ns);
}

const char *loop_time_reason(uint64_t iteration_ms, uint64_t ran_ms, uint64_t queued_ms)
{
    if (queued_ms * 2 > iteration_ms) {
        return "the machine is busy: it waited for a core";
    }
    return ran_ms * 2 > iteration_ms ? "it had much to do"
                                     : "it waited for the disk, or for memory";
}

/* Returns by how much a kernel counter has grown during the iteration. `since_ns` was read up to
 * READ_NS before the iteration began, so the result is capped at the iteration's length. */
static uint64_t share_ms(uint64_t since_ns, uint64_t now_ns, uint64_t iteration_ms)
{
    uint64_t ms = (now_ns - since_ns) / MS_NS;
    return ms < iteration_ms ? ms : iteration_ms;
}

static void log_blocked(struct loop_time *loop_time, uint64_t iteration_ms, uint64_t now_ns)
{
    uint64_t ran_ns = loop_time->ran_ns;
    uint64_t queued_ns = loop_time->queued_ns;
    read_shares(loop_time, now_ns);
    uint64_t ran_ms = share_ms(ran_ns, loop_time->ran_ns, iteration_ms);
    uint64_t queued_ms = share_ms(queued_ns, loop_time->queued_ns, iteration_ms);
    LOG_WARN("the event loop was blocked: if that lasts too long, another leader is elected",
             FIELD_U64("ms", iteration_ms), FIELD_U64("worked_ms", ran_ms),
             FIELD_U64("waited_for_a_core_ms", queued_ms),
             FIELD_TEXT("why", loop_time_reason(iteration_ms, ran_ms, queued_ms)),
             FIELD_U64("times", loop_time->unlogged));
    loop_time->logged_ns = now_ns;
    loop_time->unlogged = 0;
}

void loop_time_end_iteration(struct loop_time *loop_time)
{
    uint64_t now_ns = uv_hrtime();
    uint64_t idle_ns = uv_metrics_idle_time(loop_time->loop);
    uint64_t passed_ns = now_ns - loop_time->at_ns;
    uint64_t waited_ns = idle_ns - loop_time->idle_ns;
    uint64_t iteration_ms = passed_ns > waited_ns ? (passed_ns - waited_ns) / MS_NS : 0;
    loop_time->at_ns = now_ns;
    loop_time->idle_ns = idle_ns;
    if (iteration_ms > LIMIT_TURN_MS) {
        metric_add(loop_time->late, 1);
        loop_time->unlogged++;
        if (loop_time->logged_ns == 0 || now_ns - loop_time->logged_ns >= LOG_NS) {
            log_blocked(loop_time, iteration_ms, now_ns);
        }
    }
    if (now_ns - loop_time->read_ns >= READ_NS) {
        read_shares(loop_time, now_ns);
    }
}

void loop_time_close(struct loop_time *loop_time)
{
    if (loop_time->file >= 0) {
        (void)close(loop_time->file);
    }
    loop_time->file = -1;
}
