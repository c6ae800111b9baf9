/* The concerns of a discussion, and the time before which it cannot end. */
#include "common/base/mutant.h"
#include "governance/track/concerns.h"
#include "governance/track/workflow.h"
#include "governance/track/workflow_step.h"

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

/* Keeps the discussion open for this long from now, but not beyond its deadline. */
static enum conclave_code keep_open(struct workflow *workflow, uint64_t for_ms)
{
    struct workflow_run *run = &workflow->run;
    uint64_t until_ms = workflow->context->head.time_ms + for_ms;
    until_ms = until_ms < run->due_ms ? until_ms : run->due_ms;
    run->least_ms = until_ms > run->least_ms ? until_ms : run->least_ms;
    return workflow_set_timer(workflow);
}

enum conclave_code workflow_discussion_stirred(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    enum conclave_code code = CONCLAVE_OK;
    if (workflow_discussion_has_quiet(workflow) && !MUTANT(quiet_time_skipped)) {
        code = keep_open(workflow, workflow->version.track.steps[run->step].quiet_ms);
    }
    return code == CONCLAVE_OK ? workflow_run_save(workflow->context, run) : code;
}

enum conclave_code workflow_discussion_amended(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    enum conclave_code code = CONCLAVE_OK;
    if (workflow->context->head.time_ms <= run->due_ms) {
        code = keep_open(workflow, step->quiet_ms > 0 ? step->quiet_ms : step->at_least_ms);
    }
    return code == CONCLAVE_OK ? workflow_run_save(workflow->context, run) : code;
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

/* Counts the open concerns of the groups that the present step names. */
static enum conclave_code count_named(const struct workflow *workflow, uint64_t *count)
{
    const struct labels *groups = &workflow->version.track.steps[workflow->run.step].concerns;
    *count = 0;
    return groups->count == 0 ? CONCLAVE_OK
                              : concerns_count(workflow->context->transaction, workflow->run.number,
                                               groups, count);
}

/* Removes a concern from its counter. Only a concern that counts keeps the discussion open, or
 * outsiders could prolong it. */
static enum conclave_code resolve(struct workflow *workflow, uint64_t comment)
{
    bool all_count = workflow->version.track.steps[workflow->run.step].concerns.count == 0;
    uint64_t before = 0;
    uint64_t after = 0;
    enum conclave_code code = count_named(workflow, &before);
    if (code == CONCLAVE_OK) {
        code = concerns_remove(workflow->context, workflow->run.number, comment);
    }
    if (code == CONCLAVE_OK) {
        code = count_named(workflow, &after);
    }
    return code == CONCLAVE_OK && (all_count || after < before) &&
                   workflow_discussion_has_quiet(workflow)
               ? workflow_discussion_stirred(workflow)
               : code;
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
    if (code == CONCLAVE_OK) {
        code = resolve(&workflow, comment);
    } else if (code == CONCLAVE_NOT_FOUND) {
        code = concerns_remove(context, proposal.number, comment);
    }
    workflow_close(&workflow);
    return code;
}
