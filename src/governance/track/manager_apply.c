/* The commands with which chairs and managers move proposals by hand. */
#include "governance/state/body.h"
#include "governance/track/workflow_step.h"
#include "common/schema/track.h"

/* --- proposal.move --- */

static enum conclave_code check_move(struct machine_context *context,
                                     const struct proposal *proposal)
{
    if (proposal->stage == PROPOSAL_WITHDRAWN) {
        return refuse(context, REFUSAL_MOVE_WITHDRAWN, .proposal = proposal->id);
    }
    if (proposal->stage == PROPOSAL_VOTING) {
        return refuse(context, REFUSAL_MOVE_UNDER_VOTE, .poll = proposal->poll,
                      .proposal = proposal->id);
    }
    return CONCLAVE_OK;
}

enum conclave_code proposal_apply_move(struct machine_context *context,
                                       const struct command *command)
{
    struct proposal_move_body body = {0};
    struct workflow workflow;
    struct proposal proposal;
    enum conclave_code code = body_decode(context, command, &body);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = workflow_open_named(&workflow, context, body.id, &proposal);
    if (code == CONCLAVE_OK) {
        code = check_move(context, &proposal);
    }
    if (code == CONCLAVE_OK) {
        const struct track *track = &workflow.version.track;
        const struct departure departure = {.end = END_MOVED, .by = command->envelope->author};
        uint32_t to = track_find_step(track, body.to);
        if (to == track->step_count && !slice_is_text(body.to, TRACK_DONE)) {
            code = refuse(context, REFUSAL_MOVE_STEP_UNKNOWN, .track = workflow.run.track,
                          .step = body.to);
        } else {
            code = workflow_to(&workflow, to, &departure);
        }
    }
    workflow_close(&workflow);
    return code;
}
