/* The in-memory backend of log.h, for tests and the simulator. Like a disk, it outlives the replica
 * that uses it. */
#ifndef SUPPORT_LOG_MEMORY_H
#define SUPPORT_LOG_MEMORY_H

#include "node/log/log.h"

/* Creates an empty log. log_close frees it. Errors: NO_MEMORY. */
enum conclave_code log_memory_open(struct log **log) MUST_USE;

/* For tests: makes the `countdown`-th append or save from now fail once with IO. 1 is the next one,
 * 0 none. */
void log_memory_fault_arm(struct log *log, uint64_t countdown);
bool log_memory_fault_hit(const struct log *log);

/* For tests: makes writes of entries fail with DISK_FULL, and with `votes` also those of terms and
 * votes. */
void log_memory_fill(struct log *log, bool entries, bool votes);

/* For tests: flips one bit in the stored data of an entry, as a failing disk would. `bit` counts
 * from the start of the data, and wraps at its end. For an entry without data, flips a bit of its
 * header. */
void log_memory_corrupt(struct log *log, uint64_t index, size_t bit);

/* Does the same for a bit of the header. */
void log_memory_corrupt_head(struct log *log, uint64_t index, size_t bit);

/* For tests: hides the archive's file, or shows it again. */
void log_memory_hide_archive(struct log *log, bool away);

#endif
