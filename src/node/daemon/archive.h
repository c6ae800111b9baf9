/* conclaved archive: moves the data of old log entries into a file of their own. */
#ifndef DAEMON_ARCHIVE_H
#define DAEMON_ARCHIVE_H

#include "common/base/assert.h"

/* Runs `conclaved archive` with the arguments after `archive`. Returns the exit status: 0; 1 for
 * damage, or a disk that failed or is full; 2 for wrong usage, a missing data directory or one in
 * use, or entries that may not be archived yet. */
int archive_run(int argc, char **argv) MUST_USE;

#endif
