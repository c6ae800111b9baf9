/* Sends the queries of src/client/report to the cluster, through the session of the command line.
 */
#ifndef CONCLAVE_REPORT_ASKING_H
#define CONCLAVE_REPORT_ASKING_H

#include "frame/cli.h"
#include "client/report/report.h"

struct asking {
    struct cli *cli;
    uint64_t index;   /* log index of the first answer; later answers are at least as new */
    int status;       /* exit status for the last query that failed, or 0 */
    bool is_archived; /* the last query failed because an archive file cannot be read */
};

/* Returns the source for report_make and insight_make. `asking` must outlive it. */
struct report_source asking_source(struct asking *asking);

#endif
