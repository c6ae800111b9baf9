/* conclaved recover: makes a backup from a surviving node's log, after a majority of the nodes was
 * lost for good. */
#ifndef DAEMON_RECOVER_H
#define DAEMON_RECOVER_H

#include "common/base/assert.h"

/* Runs `conclaved recover` with the arguments after `recover`. Returns the exit status: 0; 1 for
 * damage, or a disk that failed; 2 for wrong usage, a data directory that is missing or in use, or
 * a loss that was not accepted. */
int recover_run(int argc, char **argv) MUST_USE;

#endif
