/* The concerns of a discussion, and the time before which it cannot end. */
#include "common/base/mutant.h"
#include "governance/run/concerns.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

uint64_t workflow_discussion_least_ms(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    uint64_t least_ms = run->since_ms + workflow->version.track.steps[run->step].at_least_ms;
    return run->least_ms > least_ms ? run->least_ms : least_ms;
}

bool workflow_discussion_has_quiet(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    return run->state == RUN_ACTIVE && run->kind == STEP_DISCUSSION &&
           workflow->version.track.steps[run->step].quiet_ms > 0 &&
           workflow->context->head.time_ms <= run->due_ms;
}

enum conclave_code workflow_discussion_keep_open(struct workflow *workflow, uint64_t for_ms)
{
    struct workflow_run *run = &workflow->run;
    uint64_t now_ms = workflow->context->head.time_ms;
    if (now_ms <= run->due_ms) {
        uint64_t until_ms = now_ms + for_ms < run->due_ms ? now_ms + for_ms : run->due_ms;
        run->least_ms = until_ms > run->least_ms ? until_ms : run->least_ms;
        TRY(workflow_set_timer(workflow));
    }
    return workflow_run_save(workflow->context, run);
}

enum conclave_code workflow_discussion_restart_quiet(struct workflow *workflow)
{
    uint64_t quiet_ms = workflow->version.track.steps[workflow->run.step].quiet_ms;
    return workflow_discussion_has_quiet(workflow) && !MUTANT(quiet_time_skipped)
               ? workflow_discussion_keep_open(workflow, quiet_ms)
               : workflow_run_save(workflow->context, &workflow->run);
}

enum conclave_code workflow_concern_raised(struct machine_context *context, struct slice id,
                                           uint64_t comment, uint32_t author)
{
    struct proposal proposal;
    if (!has_constitution(context)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return concerns_add(context, proposal.number, comment, author);
}

enum conclave_code workflow_concern_resolved(struct machine_context *context, struct slice id,
                                             uint64_t comment)
{
    struct proposal proposal;
    struct workflow workflow;
    if (!has_constitution(context)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = workflow_open(&workflow, context, proposal.number);
    const struct labels *groups = &workflow.version.track.steps[workflow.run.step].concerns;
    bool counted = false;
    if (!store_failed(code)) { /* a proposal without a workflow run has an empty track */
        code = concerns_remove(context, proposal.number, comment, groups, &counted);
    }
    /* Only a concern that counts restarts the quiet time, or outsiders could prolong the step. */
    if (code == CONCLAVE_OK && (counted || groups->count == 0) &&
        workflow_discussion_has_quiet(&workflow)) {
        code = workflow_discussion_restart_quiet(&workflow);
    }
    workflow_close(&workflow);
    return code;
}
