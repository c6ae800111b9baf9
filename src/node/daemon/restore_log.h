/* Makes the log of a node of a restored cluster from a backup, at its first start. */
#ifndef DAEMON_RESTORE_LOG_H
#define DAEMON_RESTORE_LOG_H

#include "node/consensus/restore.h"
#include "node/daemon/config.h"
#include "node/daemon/storage.h"

/* Fills the empty log in `storage` with all entries of the backup, then the command in `genesis`,
 * and last the identity. After an interruption it starts again from the beginning. Returns CONFIG
 * with `error` set if no backup or a wrong one is named, or the directory is not empty. Other
 * errors include NOT_PROVEN and IO. */
enum conclave_code restore_log(const struct config *config, struct storage *storage,
                               const struct genesis_file *genesis, struct settings_error *error)
    MUST_USE;

/* Does the part of restore_log that needs no data directory: writes the file `backup` into the
 * log. Returns the errors of node/consensus/restore.h and backup_read. */
enum conclave_code restore_log_fill(const struct replica_restore_config *config, const char *backup,
                                    struct codec_error *error) MUST_USE;

#endif
