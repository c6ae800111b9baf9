/* The file `checked` of the data directory says which entries of the log need no check of their
 * signatures in a rebuild of the state (struct replica_checked).
 *
 * The file only saves time, so it is ignored if it is damaged. It names the cluster and the disk,
 * so it is also ignored when the log was lost, restored or recovered. */
#ifndef DAEMON_CHECKED_FILE_H
#define DAEMON_CHECKED_FILE_H

#include <uv.h>

#include "node/consensus/replica.h"
#include "common/service/settings.h"

struct checked_file {
    char path[SETTINGS_VALUE_BYTES + 16];
    uint8_t cluster_id[16], disk_id[16];
    struct replica_checked saved; /* the contents of the file; zeros if it has none for this log */
    /* The write in progress. */
    bool busy;
    uv_work_t work;
    struct replica_checked next;
    int why; /* errno of the write, or 0 if it has succeeded */
};

/* Reads the file into `saved`. */
void checked_file_open(struct checked_file *file, const char *data_dir,
                       const struct replica_identity *identity);

/* Writes `checked` to the file if it covers more entries than the file does, unless a write is in
 * progress. Uses a worker thread of `loop`, or the caller's thread if `loop` is NULL. Logs a
 * failure. */
void checked_file_save(struct checked_file *file, uv_loop_t *loop,
                       const struct replica_checked *checked);

#endif
