/* Writes the log on a thread of its own, one write at a time. So neither the event loop nor the
 * signature checks wait for an fsync, and no fsync waits for them. */
#ifndef DAEMON_LOG_WRITER_H
#define DAEMON_LOG_WRITER_H

#include <uv.h>

#include "node/consensus/replica.h"
#include "node/monitoring/http.h"

struct log_writer;

/* Starts the thread. `instruments` count every write. `done` is called on the event loop with the
 * result of log_append. Errors: NO_MEMORY, IO (no thread). */
enum conclave_code log_writer_open(uv_loop_t *loop, struct log *log,
                                   struct monitoring_instruments *instruments,
                                   void (*done)(void *context, enum conclave_code code),
                                   void *context, struct log_writer **writer) MUST_USE;

/* Starts a write. No other may be in progress. The caller keeps the entries valid until `done`. */
void log_writer_write(struct log_writer *writer, const struct replica_write *write);

bool log_writer_busy(const struct log_writer *writer);

/* Returns the monotonic time at which the write in progress began, or 0 if there is none. */
uint64_t log_writer_since_ms(const struct log_writer *writer);

/* Waits for a write in progress, without calling its `done`, and ends the thread. The event loop
 * frees the rest in its next iteration. */
void log_writer_close(struct log_writer *writer);

#endif
