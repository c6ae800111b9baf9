/* A node's data directory: log/, state/, and the file LOCK. Locks keep a second process out. */
#ifndef DAEMON_DATA_DIR_H
#define DAEMON_DATA_DIR_H

#include "node/daemon/settings.h"

#define DATA_DIR_PATH_BYTES (SETTINGS_VALUE_BYTES + 16u)

struct data_dir {
    char path[SETTINGS_VALUE_BYTES];
    char log[DATA_DIR_PATH_BYTES];
    char state[DATA_DIR_PATH_BYTES];
    int lock;   /* the open LOCK file */
    int folder; /* the open directory, locked if possible; -1: not open */
};

/* Creates the directory with mode 0750 if it does not exist, and locks it. Sets `error` on failure.
 * BUSY: another process uses the directory, and `error` has its pid. IO: other failures, also if
 * this user may not open a file in it. If the process runs as root, data_dir_close gives all files
 * to the directory's owner. */
enum conclave_code data_dir_open(const char *path, struct data_dir *data_dir,
                                 struct settings_error *error) MUST_USE;
void data_dir_close(struct data_dir *data_dir);

#endif
