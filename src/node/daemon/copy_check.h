/* Detects a data directory that was copied while its node was running.
 *
 * Such a copy lacks what the node acknowledged later. The file `place` beside the log has the
 * creation time of the log's data file (statx, stx_btime), and whether the node is running. Copying
 * the files (cp, rsync, a backup program) creates new ones, so the times differ. A copy of a
 * stopped node is complete, and may start. The other nodes check that it is the newest copy
 * (common/net/disk.h).
 *
 * Two kinds of copies are not detected: snapshots of the block device, because they keep the
 * creation time, and copies on file systems without creation times.
 */
#ifndef DAEMON_COPY_CHECK_H
#define DAEMON_COPY_CHECK_H

#include "node/daemon/settings.h"

/* Checks the directory of the log. Returns CONFIG with `error` set if it is a copy made while the
 * node was running, or after the node was killed. The two cases look the same, so the operator must
 * say which one applies (copy_check_run). */
enum conclave_code copy_check_start(const char *log, struct settings_error *error) MUST_USE;

/* Records that the node is running, or has stopped. Logs a failure. */
void copy_check_note(const char *log, bool running);

/* Runs `conclaved copied`, by which the operator states when the copy was made. Returns the exit
 * status: 0; 1 for a disk that failed or is full; 2 for wrong usage, or a data directory that is
 * missing or in use. */
int copy_check_run(int argc, char **argv) MUST_USE;

#endif
