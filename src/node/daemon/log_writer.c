/* Writes the log on a thread of its own. The thread waits for a write, performs it, reports the
 * result, and waits again.
 *
 * Each side wakes the other after releasing the lock. Otherwise the woken thread could run at once
 * and wait for the lock. */
#include "node/daemon/log_writer.h"

#include "common/base/memory.h"
#include "node/daemon/wakeup.h"

struct log_writer {
    struct log *log;
    struct monitoring_instruments *instruments;
    void (*done)(void *context, enum conclave_code code);
    void *context;
    struct wakeup finished;
    uv_thread_t thread;
    bool busy; /* used by the event loop only: true from log_writer_write to `done` */
    uint64_t since_ms;

    uv_mutex_t lock; /* protects the fields below */
    uv_cond_t changed;
    bool wanted, ending;
    struct replica_write write;
    enum conclave_code code;
};

static void writer_thread(void *argument)
{
    struct log_writer *writer = argument;
    uv_mutex_lock(&writer->lock);
    for (;;) {
        while (!writer->wanted && !writer->ending) {
            uv_cond_wait(&writer->changed, &writer->lock);
        }
        if (!writer->wanted) {
            break;
        }
        struct replica_write write = writer->write;
        uv_mutex_unlock(&writer->lock);
        uint64_t started_us = clock_monotonic_us(&clock_system);
        enum conclave_code code =
            log_append(writer->log, write.first_index, write.entries, write.entry_count);
        metric_observe(&writer->instruments->sync_us,
                       clock_monotonic_us(&clock_system) - started_us);
        metric_observe(&writer->instruments->write_entries, write.entry_count);
        uv_mutex_lock(&writer->lock);
        writer->wanted = false;
        writer->code = code;
        uv_mutex_unlock(&writer->lock);
        wakeup_send(&writer->finished);
        uv_mutex_lock(&writer->lock);
    }
    uv_mutex_unlock(&writer->lock);
}

static void on_finished(void *context)
{
    struct log_writer *writer = context;
    uv_mutex_lock(&writer->lock);
    ASSERT(writer->busy && !writer->wanted);
    enum conclave_code code = writer->code;
    uv_mutex_unlock(&writer->lock);
    writer->busy = false;
    writer->done(writer->context, code);
}

static void end_thread(struct log_writer *writer)
{
    uv_mutex_lock(&writer->lock);
    writer->ending = true;
    uv_cond_signal(&writer->changed);
    uv_mutex_unlock(&writer->lock);
    int rv = uv_thread_join(&writer->thread);
    ASSERT(rv == 0);
}

enum conclave_code log_writer_open(uv_loop_t *loop, struct log *log,
                                   struct monitoring_instruments *instruments,
                                   void (*done)(void *context, enum conclave_code code),
                                   void *context, struct log_writer **writer)
{
    ASSERT(loop != NULL && log != NULL && instruments != NULL && done != NULL && writer != NULL);
    struct log_writer *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->log = log;
    made->instruments = instruments;
    made->done = done;
    made->context = context;
    if (uv_mutex_init(&made->lock) != 0) {
        goto err_after_allocate;
    }
    if (uv_cond_init(&made->changed) != 0) {
        goto err_after_lock;
    }
    if (uv_thread_create(&made->thread, writer_thread, made) != 0) {
        goto err_after_changed;
    }
    /* Open the wakeup last, because only the event loop can close it. No write starts before this
     * function returns. */
    if (wakeup_open(&made->finished, loop, on_finished, made) != CONCLAVE_OK) {
        goto err_after_thread;
    }
    *writer = made;
    return CONCLAVE_OK;

err_after_thread:
    end_thread(made);
err_after_changed:
    uv_cond_destroy(&made->changed);
err_after_lock:
    uv_mutex_destroy(&made->lock);
err_after_allocate:
    memory_free(made);
    return CONCLAVE_IO;
}

void log_writer_write(struct log_writer *writer, const struct replica_write *write)
{
    ASSERT(writer != NULL && write != NULL && !writer->busy);
    writer->busy = true;
    writer->since_ms = monotonic_now_ms();
    uv_mutex_lock(&writer->lock);
    ASSERT(!writer->wanted && !writer->ending);
    writer->write = *write;
    writer->wanted = true;
    uv_mutex_unlock(&writer->lock);
    uv_cond_signal(&writer->changed);
}

bool log_writer_busy(const struct log_writer *writer)
{
    ASSERT(writer != NULL);
    return writer->busy;
}

uint64_t log_writer_since_ms(const struct log_writer *writer)
{
    ASSERT(writer != NULL);
    return writer->busy ? writer->since_ms : 0;
}

static void on_closed(void *context)
{
    struct log_writer *writer = context;
    uv_cond_destroy(&writer->changed);
    uv_mutex_destroy(&writer->lock);
    memory_free(writer);
}

void log_writer_close(struct log_writer *writer)
{
    ASSERT(writer != NULL);
    end_thread(writer);
    wakeup_close(&writer->finished, on_closed);
}
