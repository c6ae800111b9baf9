/* Judges a host's backup by the metrics that `conclave backup save` and `verify` write. */
#ifndef TROUBLE_BACKUP_H
#define TROUBLE_BACKUP_H

#include <conclave/client.h>

#include "common/auth/node_author.h"

/* Begins the comment among the metrics that says why the off-site copy has failed. */
#define TROUBLE_COPY_PROBLEM "# The copy has failed: "
/* Begins the comment that lists the off-site folders that are not encrypted. */
#define TROUBLE_PLAIN_COPIES "# Not encrypted: "

struct trouble_backup {
    bool has_failed;
    uint64_t saved_ms;  /* of the last backup that was verified; 0: none */
    bool lacks_private; /* the private part is missing or outdated */
    bool is_copied;
    char copy_problem[LIMIT_HOST_DETAIL_BYTES + 1]; /* "": none */
    char plain_copies[LIMIT_HOST_DETAIL_BYTES + 1]; /* likewise */
};

/* Reads the file of metrics, which may be anything. Returns false if it cannot be
 * read. A missing file means that no backup was tried yet. */
bool trouble_backup_read(const char *path, struct trouble_backup *backup);

/* Reports the backup that is made every `hours` (report.h). It is old if it is half a day overdue.
 * Before the first backup, the age of the file `key_path` counts, which is that of the host. */
bool trouble_backup_report(struct conclave_client *client, const char *path, const char *key_path,
                           uint64_t hours);

#endif
