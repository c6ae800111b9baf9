/* A running node: its event loop and everything connected to it. */
#ifndef DAEMON_NODE_H
#define DAEMON_NODE_H

#include "node/daemon/config.h"

/* Exit statuses of conclaved. A service manager restarts it after NODE_FAILED only. */
enum node_status {
    NODE_STOPPED = 0, /* on request, cleanly */
    NODE_FAILED = 1,  /* a failure that a restart may cure: port in use, damaged log */
    /* A restart does not help: the configuration is wrong, or the data does not match it or needs a
     * newer release. */
    NODE_CONFIG = 2,
    /* A write or fsync failed while the node ran. Until the machine is rebooted, the kernel may
     * return data that is not on the disk. */
    NODE_DISK = 3
};

/* Runs until SIGTERM, SIGINT or a failure. An error at the start is reported as one line on
 * standard error, and in the log. */
enum node_status node_run(const struct config *config) MUST_USE;

#endif
