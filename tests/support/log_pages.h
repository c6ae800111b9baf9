/* Entries of the size of a disk page, whose terms and bytes are derived from their index. They fill
 * a log, and show that the log has kept them. */
#ifndef SUPPORT_LOG_PAGES_H
#define SUPPORT_LOG_PAGES_H

#include "node/log/log.h"

#define LOG_PAGES_BYTES 4000u

/* Appends `count` entries, at most 2,000. Returns the result of log_append. */
enum conclave_code log_pages_append(struct log *log, uint64_t first_index, size_t count);

/* A callback for log_read: expects the entry to be one of these, and counts it in `context`, a
 * uint64_t. */
enum conclave_code log_pages_expect_one(void *context, uint64_t index,
                                        const struct log_entry *entry);

/* Expects the log to have exactly these entries, from 1 to `count`. */
void log_pages_expect(struct log *log, uint64_t count);

#endif
