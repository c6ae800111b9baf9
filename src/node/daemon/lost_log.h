/* Runs a node whose log is lost. The node reports that to the other nodes, and waits until they
 * have removed it from the configuration (node/consensus/membership/lost_log.h). Meanwhile it
 * serves no clients and takes no part in Raft. It answers /livez and /readyz, and ends on SIGTERM.
 *
 * The happy path is: connect to the nodes in the file `seat` -> send MESSAGE_LOST_LOG to all of
 * them repeatedly -> receive MESSAGE_MAY_RETURN from the leader. The failure modes are: no leader,
 * no majority, a cluster with an older state machine version (the leader logs that), a disk that
 * the other nodes refuse, and a node that was removed. In all of them the node waits, and reports
 * the reason. docs/operating/OPERATIONS.md, "A disk is damaged", says what an operator can do
 * then.
 */
#ifndef DAEMON_LOST_LOG_H
#define DAEMON_LOST_LOG_H

#include "node/daemon/node_file.h"
#include "node/daemon/probes.h"

enum lost_log_end {
    LOST_LOG_FREE,    /* a new log may be made, and the file `seat` says so durably */
    LOST_LOG_STOPPED, /* a signal has stopped the node */
    LOST_LOG_FAILED   /* `error` is set */
};

/* Waits as described above. `node_file` must say that the log is lost. Counts as a start of the
 * node. */
enum lost_log_end lost_log_wait(const struct config *config, const struct probes *probes,
                                struct node_file *node_file, struct settings_error *error) MUST_USE;

#endif
