/* See the header. */
#include "node/daemon/log_reader.h"

static void on_thread(uv_work_t *work)
{
    const struct log_reader *log_reader = work->data;
    replica_log_read_run(log_reader->log_read);
}

static void on_loop(uv_work_t *work, int status)
{
    struct log_reader *log_reader = work->data;
    ASSERT(status == 0); /* the work is never cancelled */
    log_reader->busy = false;
    log_reader->done(log_reader->context);
}

void log_reader_begin(struct log_reader *log_reader, struct replica_log_read *log_read)
{
    ASSERT(log_reader != NULL && log_read != NULL && !log_reader->busy);
    log_reader->busy = true;
    log_reader->log_read = log_read;
    log_reader->work.data = log_reader;
    int rv = uv_queue_work(log_reader->loop, &log_reader->work, on_thread, on_loop);
    ASSERT(rv == 0); /* uv_queue_work fails only if the callback is NULL */
}
