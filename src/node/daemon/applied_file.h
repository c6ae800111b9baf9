/* The file APPLIED in the state's directory: index and term of the last applied entry.
 *
 * A log that lacks an applied entry was rolled back, and the node must not start with it. The state
 * on disk cannot show that for the last moments before a kill (common/kv/kv_buffered.h), so this
 * file is written before anybody is answered. It is never synced. After a power cut it may be
 * outdated or damaged, which refuses no log: a node applies only entries that are committed, and
 * durable in its own log. */
#ifndef DAEMON_APPLIED_FILE_H
#define DAEMON_APPLIED_FILE_H

#include "node/consensus/replica.h"

struct applied_file {
    bool is_open;
    int descriptor;
    struct replica_position saved;
};

/* Returns zeros if the file is missing, unreadable or damaged. */
struct replica_position applied_file_read(const char *directory);

/* Opens or creates the file, and reads it. On a full disk the node goes without it. Errors: IO. */
enum conclave_code applied_file_open(struct applied_file *file, const char *directory) MUST_USE;

/* Writes `applied` if it is later than what the file has. Errors: IO. A full disk is none. */
enum conclave_code applied_file_save(struct applied_file *file, struct replica_position applied)
    MUST_USE;

void applied_file_close(struct applied_file *file);

#endif
