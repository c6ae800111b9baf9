/* What a command does when it meets a cluster that was restored from the expected one.
 *
 * libconclave notices that, and words the node's claim (client/library/identity.h). A long-running
 * command moves to the new cluster by itself only if no id is pinned. With a context, it waits
 * until `conclave login --cluster` has changed that. With --cluster or CONCLAVE_CLUSTER, it fails.
 */
#ifndef CONCLAVE_RESTORED_H
#define CONCLAVE_RESTORED_H

#include "client/library/identity.h"
#include "shell/frame/cli.h"

/* Reports that the cluster of conclave_cluster_id is not `expected`. `hint` is for a cluster that
 * was never restored. Returns the exit status. */
int restored_refuse(struct cli *cli, const uint8_t *expected, const char *hint);

/* Refuses a restored cluster if CONCLAVE_CLUSTER names another. Returns 0 or the exit status. */
int restored_check_named(struct cli *cli) MUST_USE;

struct restored_news {
    FILE *file;                                 /* gets each new text; may be NULL */
    char text[2u * CLIENT_IDENTITY_TEXT_BYTES]; /* the last one, escaped */
};

enum restored_step {
    RESTORED_NO,    /* handle the failure as usual */
    RESTORED_WAITS, /* try again later */
    RESTORED_MOVED  /* cli->client is a new client: forget all about the former cluster */
};

/* Handles the last failure of cli->client, for a command that keeps running. */
enum restored_step restored_follow(struct cli *cli, struct restored_news *news) MUST_USE;

/* Returns the place in the client's cluster at which a follower of a former one goes on. */
struct conclave_place restored_place(const struct cli *cli, struct conclave_place former);

#endif
