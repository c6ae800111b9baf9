/* Reads the log for other nodes (replica_host.read_log) on a libuv worker thread, so that the event
 * loop never waits for the disk. */
#ifndef DAEMON_LOG_READER_H
#define DAEMON_LOG_READER_H

#include <uv.h>

#include "node/consensus/replica.h"

struct log_reader {
    uv_loop_t *loop;
    uv_work_t work;
    bool busy;
    struct replica_log_read *log_read;
    void (*done)(void *context); /* called on the event loop */
    void *context;
};

/* Starts a read. No other may be in progress. The event loop cannot end while the read is in
 * progress. */
void log_reader_begin(struct log_reader *log_reader, struct replica_log_read *log_read);

#endif
