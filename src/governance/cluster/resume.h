/* Gives the open polls and elections of a restored cluster their time back
 * (docs/reference/RECORD.md, "Restoring").
 *
 * The entry of cluster.restore cannot do that, because it is made before any node runs, perhaps
 * days before. So it only begins an outage (state/outage.h). The next entry has the leader's time,
 * and ends the outage before it closes any poll. That changes at most LIMIT_OPEN_POLLS polls and
 * one election for each group, and reads no ballots. */
#ifndef GOVERNANCE_RESUME_H
#define GOVERNANCE_RESUME_H

#include "governance/state/context.h"

/* Begins the outage. Call it right after the notice of the restore was added. */
enum conclave_code resume_prepare(struct machine_context *context) MUST_USE;

/* Ends the outage if the previous entry has begun one. Call it first in every entry. */
enum conclave_code resume_if_restored(struct machine_context *context) MUST_USE;

#endif
