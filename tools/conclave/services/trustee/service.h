/* A running trustee: follows the log (follower.h), and takes its turn in each hidden poll
 * (proof/trustee/turn.h).
 *
 * Polls take turns, and long calculations are cut into pieces, so a large poll delays no other. A
 * poll whose step fails or is refused pauses alone, longer each time. Only a signal or a fork ends
 * the trustee. It may be killed at any moment, because its notes are synced before each command. */
#ifndef CONCLAVE_TRUSTEE_SERVICE_H
#define CONCLAVE_TRUSTEE_SERVICE_H

#include "services/trustee/home.h"

/* Runs the trustee of an opened directory. Returns the exit status. */
int trustee_serve(struct cli *cli, const struct home *home);

#endif
