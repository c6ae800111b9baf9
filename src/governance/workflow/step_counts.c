/* See step_counts.h. */
#include "governance/workflow/step_counts.h"

#include <stdio.h>

#include "common/base/mutant.h"
#include "governance/discussion/discussion.h"
#include "governance/proposal/standing.h"
#include "governance/run/concerns.h"
#include "governance/state/subject.h"
#include "governance/task/task.h"

/* Adds the tasks of the subject "KIND/ID". */
static enum conclave_code add_tasks(struct kv_transaction *transaction, const char *kind,
                                    struct slice id, struct step_counts *counts)
{
    char subject[SUBJECT_BYTES + 1];
    struct task_counts tasks;
    int size =
        snprintf(subject, sizeof subject, "%s/%.*s", kind, (int)id.size, (const char *)id.data);
    TRY(task_count(transaction, slice_of(subject, (size_t)size), &tasks));
    counts->tasks += tasks.planned;
    counts->unfinished += tasks.planned_unfinished;
    return CONCLAVE_OK;
}

static enum conclave_code count_all(struct kv_transaction *transaction,
                                    const struct proposal *proposal, const struct track_step *step,
                                    struct step_counts *counts)
{
    const struct subject subject = {.kind = SUBJECT_PROPOSAL, .id = proposal->id};
    struct discussion_counts discussion;
    struct standing standing;
    *counts = (struct step_counts){0};
    TRY(discussion_count(transaction, &subject, &discussion));
    counts->concerns = discussion.concerns;
    if (step != NULL && step->concerns.count > 0 && !MUTANT(outsiders_block)) {
        TRY(concerns_count(transaction, proposal->number, &step->concerns, &counts->concerns));
    }
    TRY(add_tasks(transaction, "proposal", proposal->id, counts));
    TRY(standing_load(transaction, proposal->id, &standing));
    return standing_has_decision(&standing)
               ? add_tasks(transaction, "decision", slice_of_text(standing.decision), counts)
               : CONCLAVE_OK;
}

enum conclave_code step_count(struct kv_transaction *transaction, const struct proposal *proposal,
                              const struct track_step *step, struct step_counts *counts)
{
    enum conclave_code code = count_all(transaction, proposal, step, counts);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

bool step_has_other_poll(const struct workflow_run *run, const struct proposal *proposal)
{
    bool lacks_poll = run->stuck == STUCK_NO_POLL || workflow_run_repeat_is_attempt(run) ||
                      run->stuck == STUCK_CANCELLED;
    return lacks_poll && proposal->stage == PROPOSAL_VOTING;
}
