/* Replaces a log that is damaged beyond repair (a lost log, node/consensus/membership/lost_log.h).
 * The file `seat` records each step, so that a node that is killed at any moment continues there:
 *
 *   whole -> lost   the log must not be used any more, even if it becomes readable again;
 *   lost -> free    the other nodes have removed this node from the configuration
 * (node/daemon/lost_log.h);
 *   free            the damaged log is moved away, and a new one is made, its identity last;
 *   free -> whole   the next start finds the new identity.
 */
#ifndef DAEMON_LOG_REPLACE_H
#define DAEMON_LOG_REPLACE_H

#include "node/daemon/data_dir.h"
#include "node/daemon/node_file.h"
#include "node/log/log.h"

/* Returns true if this node can replace a lost log. A node without peers cannot. */
bool log_replace_possible(const struct node_file *node_file);

/* Generates a token, and records durably that the log is lost. Errors are those of
 * node_file_save. */
enum conclave_code log_replace_declare_lost(const char *data_dir, struct node_file *node_file,
                                            const char *reason, struct settings_error *error)
    MUST_USE;

/* Replaces the damaged log by an empty one, after the step `free`. Moves the damaged log away, or
 * deletes it if there is no disk space for both, and deletes the state made from it. May be
 * repeated. Returns IO, DISK_FULL or another error, with `error` set. */
enum conclave_code log_replace_make(const char *data_dir, const struct data_dir *paths,
                                    const struct node_file *node_file, struct settings_error *error)
    MUST_USE;

/* Checks whether a node can start with this log. Reads what a start reads: the headers of all
 * entries, the data of the first ones and of configurations, the vote, and the identity. Damaged
 * data of other entries can be fetched from a peer. Returns OK, CORRUPT, NO_MEMORY or IO. */
enum conclave_code log_replace_check(struct log *log) MUST_USE;

#endif
