/* Checks and sets the ownership of all files in a data directory. Ignores files that do not belong
 * to a node (`lost+found`, notes of the operator). */
#ifndef DAEMON_DATA_DIR_FILES_H
#define DAEMON_DATA_DIR_FILES_H

#include "node/daemon/settings.h"

/* Checks that this process may open each file that the node has in the directory. Returns IO with
 * `error` set, which names the first file that it may not open, its owner, and what to do. */
enum conclave_code data_dir_files_check(const char *path, struct settings_error *error) MUST_USE;

/* Gives files that belong to root to the owner of the directory, so that the service's user can use
 * them. Only does so in a process of root. Reports failures on standard error. */
void data_dir_files_chown(const char *path);

#endif
