/* Updates the workflow run of a proposal that gets another author. */
#include "governance/track/authors.h"
#include "governance/track/review.h"
#include "governance/track/step_counts.h"
#include "governance/track/workflow.h"
#include "governance/track/workflow_step.h"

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

/* Removes the new author's review, and checks again whether the review step ends. If too few
 * members may still review the proposal, it waits for a chair. */
static enum conclave_code count_again(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    struct reviewers reviewers = {0};
    uint32_t step = run->steps;
    bool enough = true;
    enum conclave_code code = review_drop(workflow, run->author);
    if (code != CONCLAVE_OK || run->state == RUN_RETURNED) {
        return code == CONCLAVE_OK ? workflow_run_save(workflow->context, run) : code;
    }
    code = review_evaluate(workflow, REVIEW_APPROVE);
    if (code == CONCLAVE_OK && run->steps == step && run->state == RUN_ACTIVE &&
        run->stuck == STUCK_NOT) {
        code = reviewers_enough(workflow->context->transaction, &reviewers, run, &enough);
    }
    return code == CONCLAVE_OK && !enough ? workflow_stuck(workflow, STUCK_NO_REVIEWERS) : code;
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
