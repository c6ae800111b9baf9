/* Handles the timer of a main proposal. It opens the votes on the attached proposals one at a time,
 * and withdraws those that are left when the discussion ends. See attached.h. */
#include "common/base/mutant.h"
#include "governance/state/timer.h"
#include "governance/workflow/attached/attached.h"
#include "governance/workflow/workflow_step.h"

#define MOVES_MAX 64u /* the most proposals that one timer withdraws or returns */

/* --- An attached proposal --- */

static enum conclave_code load_main(const struct workflow *workflow, struct proposal *proposal)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run run;
    enum conclave_code code = workflow_run_load(transaction, workflow->run.main, NULL, &run);
    code = code == CONCLAVE_OK ? proposal_load(transaction, run.id, proposal) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static bool has_ended(const struct proposal *proposal)
{
    return proposal_stage_decided(proposal->stage) || proposal->stage == PROPOSAL_WITHDRAWN;
}

enum conclave_code attached_follow_main(struct workflow *workflow, bool *moved)
{
    const struct workflow_run *run = &workflow->run;
    struct proposal proposal;
    bool closed = false;
    *moved = false;
    if (run->attaches == ATTACHES_NONE ||
        (!attached_is_in(run, ATTACHED_OPEN) && !attached_is_in(run, ATTACHED_OPTIONS))) {
        return CONCLAVE_OK;
    }
    TRY(attached_is_closed(workflow->context->transaction, run, &closed));
    TRY(load_main(workflow, &proposal));
    *moved = attached_is_in(run, ATTACHED_OPTIONS) ? has_ended(&proposal) : closed;
    if (*moved) {
        return workflow_halt_for(workflow, RUN_WITHDRAWN, REFUSAL_ATTACHED_TOO_LATE,
                                 .proposal = proposal.id);
    }
    *moved = attached_is_in(run, ATTACHED_AMENDMENTS) && run->main_revision != proposal.revision &&
             !MUTANT(outdated_amendment_goes_on);
    return *moved ? workflow_halt_for(workflow, RUN_RETURNED, REFUSAL_ATTACHED_OUTDATED,
                                      .proposal = proposal.id, .expected = run->main_revision)
                  : CONCLAVE_OK;
}

/* Calls attached_follow_main for the proposals of a list, and adds to `moves`. The proposals that
 * must move come first in each list, except for at most one that attached_close has spared. So the
 * scan can stop at the second proposal that stays. */
static enum conclave_code follow_list(struct machine_context *context, uint32_t main_number,
                                      enum attached_list list, uint32_t *moves)
{
    struct scan scan;
    enum conclave_code code = CONCLAVE_OK;
    attached_scan(&scan, main_number, list);
    for (uint32_t stayed = 0; code == CONCLAVE_OK && stayed < 2 && *moves < MOVES_MAX;) {
        struct workflow_run run;
        struct workflow workflow;
        bool moved = false;
        code = workflow_run_next(context->transaction, &scan, &run);
        if (code != CONCLAVE_OK) {
            break;
        }
        code = workflow_open(&workflow, context, run.number);
        code = code == CONCLAVE_OK ? attached_follow_main(&workflow, &moved) : code;
        workflow_close(&workflow);
        *(moved ? moves : &stayed) += 1;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- The discussion --- */

/* Finds the attached proposal whose vote has opened, and which is not yet enacted or rejected. Sets
 * `number` to 0 if there is none. */
static enum conclave_code find_under_vote(const struct workflow *workflow, uint32_t *number)
{
    struct kv_transaction *transaction = workflow->context->transaction;
    struct workflow_run run;
    bool closed = false;
    *number = 0;
    enum conclave_code code =
        attached_first(transaction, workflow->run.number, ATTACHED_TURN, &run);
    code = code == CONCLAVE_OK ? attached_is_closed(transaction, &run, &closed) : code;
    if (code == CONCLAVE_OK && !closed && (run.poll.size > 0 || run.kind == STEP_ENACT)) {
        *number = run.number;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code attached_hold_discussion(struct workflow *workflow, bool is_late, bool *holds)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    uint32_t under_vote = 0;
    *holds = false;
    if (workflow->version.track.steps[run->step].takes.count == 0 ||
        MUTANT(discussion_ignores_attached)) {
        return CONCLAVE_OK;
    }
    if (!is_late) {
        return attached_any(context->transaction, run->number, ATTACHED_PENDING, holds);
    }
    enum conclave_code code = find_under_vote(workflow, &under_vote);
    *holds = under_vote != 0;
    return *holds ? attached_close(context, run->number, under_vote) : code;
}

static enum conclave_code take_turn(struct workflow *workflow)
{
    workflow->run.has_turn = 1;
    return workflow_vote_enqueue(workflow);
}

/* Sets `next` to the proposal whose vote comes next, or to 0. The queue has motions first, and then
 * the oldest. On the floor, a motion that is seconded after the first quarter of the debate waits
 * in line. Otherwise two members could use up the time of the amendments with motions. */
static enum conclave_code find_next(const struct workflow *workflow, uint32_t *next)
{
    const struct workflow_run *run = &workflow->run;
    uint64_t quarter_ms = run->since_ms + workflow->version.track.steps[run->step].within_ms / 4;
    struct workflow_run each;
    struct scan scan;
    enum conclave_code code;
    *next = 0;
    attached_scan(&scan, run->number, ATTACHED_QUEUE);
    while ((code = workflow_run_next(workflow->context->transaction, &scan, &each)) ==
           CONCLAVE_OK) {
        bool moves = each.attaches == ATTACHES_MOVE;
        bool overtakes = moves && (run->floor == FLOOR_NONE || each.since_ms <= quarter_ms);
        *next = overtakes || *next == 0 || each.number < *next ? each.number : *next;
        if (overtakes || !moves) {
            break;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Lets the next vote of the queue open, unless another proposal still has its turn. */
static enum conclave_code give_turn(const struct workflow *workflow)
{
    struct machine_context *context = workflow->context;
    uint32_t next;
    bool is_taken = false;
    TRY(attached_any(context->transaction, workflow->run.number, ATTACHED_TURN, &is_taken));
    if (is_taken && !MUTANT(attached_votes_overlap)) {
        return CONCLAVE_OK;
    }
    TRY(find_next(workflow, &next));
    return next == 0 ? CONCLAVE_OK : workflow_with_run(context, next, take_turn);
}

/* Lets the next attached vote open, or ends the discussion if nothing holds it any more. */
static enum conclave_code go_on(struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    bool moved = false;
    if (run->state != RUN_ACTIVE || run->kind != STEP_DISCUSSION) {
        return CONCLAVE_OK;
    }
    if (attached_are_taken(run, &workflow->version.track, workflow->context->head.time_ms)) {
        TRY(give_turn(workflow));
        return workflow_try(workflow, &moved);
    }
    if (run->late == 0 || workflow_target(workflow, ROUTE_LATE) == ROUTE_DEFAULT) {
        return CONCLAVE_OK; /* the timer of the step ends it */
    }
    uint32_t under_vote;
    TRY(find_under_vote(workflow, &under_vote));
    return under_vote == 0 ? workflow_leave(workflow, ROUTE_LATE) : CONCLAVE_OK;
}

enum conclave_code track_timer_attached(struct machine_context *context, uint32_t number)
{
    static const enum attached_list lists[] = {ATTACHED_OPEN, ATTACHED_OPTIONS,
                                               ATTACHED_AMENDMENTS};
    uint32_t moves = 0;
    enum conclave_code code = CONCLAVE_OK;
    for (size_t i = 0; code == CONCLAVE_OK && i < sizeof lists / sizeof lists[0]; i++) {
        code = follow_list(context, number, lists[i], &moves);
    }
    timer_add_load(context, moves);
    /* Each move has set this timer again. */
    return code == CONCLAVE_OK && moves == 0 ? workflow_with_run(context, number, go_on) : code;
}
