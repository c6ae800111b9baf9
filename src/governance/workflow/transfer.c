/* Updates the workflow run of a proposal that gets another author. */
#include "common/base/state_version.h"
#include "governance/run/authors.h"
#include "governance/workflow/placement.h"
#include "governance/workflow/review/review.h"
#include "governance/workflow/workflow.h"
#include "governance/workflow/workflow_step.h"

enum conclave_code workflow_check_transfer(struct machine_context *context,
                                           const struct proposal *proposal)
{
    struct workflow_run run;
    enum conclave_code code = workflow_run_load(context->transaction, proposal->number, NULL, &run);
    if (code == CONCLAVE_OK && run.admits != 0) {
        return refuse(context, REFUSAL_APPLICATION_TRANSFER, .proposal = proposal->id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code check_new_author(const struct workflow *workflow,
                                           const struct proposal *proposal,
                                           const struct member *author)
{
    struct machine_context *context = workflow->context;
    const struct track *track = &workflow->version.track;
    bool has_reviewed = false;
    TRY(review_given(context->transaction, proposal->number, author->number, &has_reviewed));
    TRY(placement_check_owner(context, proposal->id, workflow->run.track, track, author));
    if (has_reviewed) {
        return refuse(context, REFUSAL_TRANSFER_REVIEWER, .proposal = proposal->id,
                      .member = author->id);
    }
    return CONCLAVE_OK;
}

enum conclave_code workflow_check_new_author(struct machine_context *context,
                                             const struct proposal *proposal,
                                             const struct member *author)
{
    struct workflow workflow;
    if (context->head.state_version < STATE_VERSION_5) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_open(&workflow, context, proposal->number);
    if (code == CONCLAVE_OK) {
        code = check_new_author(&workflow, proposal, author);
    }
    workflow_close(&workflow);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Checks again whether the review step can end. Before STATE_VERSION_5 the new author may have a
 * review, which is removed. */
static enum conclave_code count_again(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    TRY(review_drop(workflow, run->author));
    return run->state == RUN_RETURNED ? workflow_run_save(workflow->context, run)
                                      : review_recount(workflow);
}

enum conclave_code workflow_transferred(struct machine_context *context, uint32_t proposal,
                                        uint32_t author)
{
    struct workflow workflow;
    struct workflow_run *run = &workflow.run;
    enum conclave_code code = workflow_open(&workflow, context, proposal);
    if (code == CONCLAVE_OK && run->author != author) {
        code = former_author_add(context, proposal, run->author);
        if (code == CONCLAVE_OK) {
            code = workflow_run_transfer(context, run, author);
        }
        bool waits = run->state == RUN_ACTIVE || run->state == RUN_RETURNED;
        if (code == CONCLAVE_OK && waits && run->kind == STEP_REVIEW) {
            code = count_again(&workflow);
        }
    }
    workflow_close(&workflow);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
