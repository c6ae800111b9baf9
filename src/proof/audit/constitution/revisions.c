/* Finds where a proposal goes on after its text has changed. See constitution.h. */
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/run.h"

void audit_steps_forget_votes(const struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_workflow_run *run = &proposal->run;
    audit_slate_release(audit, proposal);
    run->passed = NULL;
    run->voted = false;
    run->had_poll = false;
    memset(run->begun, 0, sizeof run->begun);
    run->call = 1;
    run->everybody = false;
    run->open_ballots = false;
}

enum conclave_code audit_steps_revised(struct audit *audit, struct audit_authorship *proposal,
                                       bool starts)
{
    struct audit_track_steps track;
    audit_steps_forget_votes(audit, proposal);
    audit_touch_proposal(audit, proposal);
    if (starts || proposal->run.state == AUDIT_RUN_POSTPONED) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_START);
        return CONCLAVE_OK;
    }
    bool goes_back = false;
    enum conclave_code code = audit_steps_read_track(audit, proposal, &track);
    code = code == CONCLAVE_OK ? audit_run_revise(audit, proposal, &track, &goes_back) : code;
    /* The cluster may also go back if the auditor sees no need, because that shortens nothing. */
    if (goes_back || audit_part_find(audit, AUDIT_EVENT_STEP, proposal->id) != NULL) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_GO_BACK);
    } else {
        proposal->run.begun[proposal->run.place] = 1;
    }
    return code;
}

enum conclave_code audit_steps_amended(struct audit *audit, struct audit_authorship *proposal,
                                       bool starts)
{
    struct audit_workflow_run *run = &proposal->run;
    proposal->revised_index = audit->summary.last_index;
    struct audit_track_steps track;
    TRY(audit_steps_read_track(audit, proposal, &track));
    if (starts || !audit_run_stays_if_amended(run, &track)) {
        return audit_steps_revised(audit, proposal, starts);
    }
    audit_steps_forget_votes(audit, proposal);
    run->begun[run->place] = 1;
    audit_touch_proposal(audit, proposal);
    audit_discussion_amended(audit, proposal);
    return CONCLAVE_OK;
}
