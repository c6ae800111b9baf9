/* Reads the ticket of a joining node (common/auth/join.h) from the operator's file, and stores a
 * copy in the data directory. */
#ifndef DAEMON_JOIN_FILE_H
#define DAEMON_JOIN_FILE_H

#include "common/auth/join.h"
#include "node/daemon/settings.h"

/* Reads the operator's file. Returns CONFIG with `error` set ("FILE:LINE: what"), also if users
 * other than the owner may read the file. */
enum conclave_code join_file_read(const char *path, struct join_ticket *ticket,
                                  struct settings_error *error) MUST_USE;

/* Stores the ticket in the data directory, synced, and replaces an earlier one. Errors, with
 * `error` set: IO, DISK_FULL, NO_MEMORY. */
enum conclave_code join_file_save(const char *data_dir, const struct join_ticket *ticket,
                                  struct settings_error *error) MUST_USE;

/* Reads the stored ticket. Errors: NOT_FOUND; CONFIG with `error` set. */
enum conclave_code join_file_load(const char *data_dir, struct join_ticket *ticket,
                                  struct settings_error *error) MUST_USE;

#endif
