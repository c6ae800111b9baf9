/* Checks the steps that proposals took on their tracks (docs/guides/TRACKS.md), with the auditor's
 * own record of moves by chairs. Each step must begin and end once, in the order of the track. */
#ifndef AUDIT_WORKFLOW_H
#define AUDIT_WORKFLOW_H

#include "proof/audit/rights.h"
#include "proof/audit/tracks.h"

/* The state of the check of one proposal's history of steps. */
struct audit_workflow {
    const struct audit_track_steps *track;
    bool was_set_back; /* log time was set back, so the times of steps may overlap */
    bool corrected;    /* revisions follow the rules of state machine version 5 */
    uint32_t place;    /* index of the latest step in the track */
    uint64_t steps, moves;
    uint64_t until_ms; /* when the latest step ended; 0: it is still running */
    char end[16];      /* why the latest step ended */
};

/* Adds the next item of the answer to proposal.steps. Returns the reason why it cannot follow the
 * steps before it, or NULL. */
const char *audit_workflow_add(struct audit_workflow *workflow, const msgpack_object *item)
    MUST_USE;

#endif
