/* The commands with which chairs, managers and authors move proposals by hand. */
#include "common/base/mutant.h"
#include "common/schema/track.h"
#include "governance/notice/notice.h"
#include "governance/run/manager.h"
#include "governance/state/body.h"
#include "governance/voting/poll_close.h"
#include "governance/workflow/attached/option.h"
#include "governance/workflow/review/reviewers.h"
#include "governance/workflow/workflow_step.h"

/* Refuses the command unless its author manages the proposal. */
static enum conclave_code check_manager(const struct workflow *workflow,
                                        const struct command *command)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    struct member member;
    enum manager_relation relation = MANAGER_NOT;
    TRY(member_load(context->transaction, command->author, &member));
    TRY(manager_relation(context->transaction, run->id, &member, context->head.time_ms, &relation));
    if (relation == MANAGER_IS) {
        return CONCLAVE_OK;
    }
    if (relation == MANAGER_CONCERNED) {
        return refuse(context, REFUSAL_MANAGER_CONCERNED, .proposal = run->id);
    }
    const struct labels *managers = &workflow->version.track.managers;
    return managers->count == 0 && run->constitution != 0
               ? refuse(context, REFUSAL_TRACK_WITHOUT_MANAGERS, .proposal = run->id,
                        .track = run->track)
               : refuse(context, REFUSAL_NOT_MANAGER, .proposal = run->id, .track = run->track);
}

/* Opens the proposal of a command that exists only under a constitution. */
static enum conclave_code open_bound(struct workflow *workflow, struct machine_context *context,
                                     const struct command *command, struct slice id,
                                     struct proposal *proposal)
{
    if (!has_constitution(context)) {
        *workflow = (struct workflow){.context = context};
        return refuse(context, REFUSAL_MANAGERS_NEED_CONSTITUTION, .kind = command->envelope->kind);
    }
    return workflow_open_named(workflow, context, id, proposal);
}

static enum conclave_code is_stuck(const struct workflow *workflow, bool *stuck)
{
    const struct machine_context *context = workflow->context;
    *stuck = false;
    return workflow->run.state != RUN_ACTIVE
               ? CONCLAVE_OK
               : reviewers_confirm_stuck(context->transaction, context->head.time_ms,
                                         context->head.state_version, &workflow->run, NULL, stuck);
}

/* --- proposal.move --- */

static enum conclave_code check_chairs_move(struct machine_context *context,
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

/* Refuses a manager's move unless it repeats a stuck step or ends a work step. */
static enum conclave_code check_managers_move(const struct workflow *workflow,
                                              const struct proposal *proposal, uint32_t to)
{
    const struct workflow_run *run = &workflow->run;
    bool ends_work = run->state == RUN_ACTIVE && run->kind == STEP_WORK && to != run->step &&
                     to == workflow_onward(workflow, run->step);
    bool stuck;
    TRY(is_stuck(workflow, &stuck));
    if (!ends_work && !(stuck && to == run->step)) {
        return refuse(workflow->context, REFUSAL_MOVE_SKIPS, .proposal = run->id,
                      .step = run->name);
    }
    return run->constitution == 0 ? check_chairs_move(workflow->context, proposal) : CONCLAVE_OK;
}

static enum conclave_code move(struct workflow *workflow, const struct command *command,
                               const struct proposal *proposal,
                               const struct proposal_move_body *body)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    const struct track *track = &workflow->version.track;
    uint32_t to = track_find_step(track, body->to);
    bool bound = has_constitution(context);
    TRY(bound ? check_manager(workflow, command) : check_chairs_move(context, proposal));
    if (to == track->step_count && !slice_is_text(body->to, TRACK_DONE)) {
        return refuse(context, REFUSAL_MOVE_STEP_UNKNOWN, .track = run->track, .step = body->to);
    }
    if (to == track->step_count && bound && workflow_onward(workflow, run->step) > to) {
        /* `done` also stands for a route to `author`, `reject` or `postpone`. */
        to = workflow_onward(workflow, run->step);
    }
    if (bound) {
        TRY(check_managers_move(workflow, proposal, to));
    } else { /* after a chair's move, every review begins anew */
        run->done = 0;
        run->kept_round = 0;
    }
    const struct departure departure = {.end = END_MOVED, .by = command->envelope->author};
    TRY(bound && to == run->step ? workflow_repeat(workflow, &departure)
                                 : workflow_route(workflow, to, &departure));
    return manager_acted(context, command, body->id, body->why);
}

enum conclave_code proposal_apply_move(struct machine_context *context,
                                       const struct command *command)
{
    struct proposal_move_body body = {0};
    struct workflow workflow;
    struct proposal proposal;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = workflow_open_named(&workflow, context, body.id, &proposal);
    if (code == CONCLAVE_OK) {
        code = move(&workflow, command, &proposal, &body);
    }
    workflow_close(&workflow);
    return code;
}

/* --- proposal.reject --- */

/* Sets `closed` if the proposal's vote is hidden, and past its first close. Log time cannot tell,
 * because it may have been set back. */
static enum conclave_code has_closed_hidden(const struct workflow *workflow, bool *closed)
{
    struct poll_hidden hidden;
    enum conclave_code code =
        poll_hidden_load(workflow->context->transaction, workflow->run.poll, &hidden);
    *closed = code == CONCLAVE_OK && (hidden.round > 1 || hidden.phase == PHASE_OPENING);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code check_rejection(const struct workflow *workflow,
                                          const struct proposal *proposal)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    bool under_vote = proposal->stage == PROPOSAL_VOTING;
    if (proposal_stage_decided(proposal->stage) || proposal->stage == PROPOSAL_WITHDRAWN) {
        return refuse(context, REFUSAL_REJECT_DECIDED, .proposal = run->id,
                      .state = slice_of_text(proposal_stage_name(proposal->stage)));
    }
    if (under_vote && run->constitution == 0) {
        return refuse(context, REFUSAL_REJECT_EARLIER_POLL, .proposal = run->id,
                      .poll = proposal->poll);
    }
    /* A late timer gives a manager no more time. */
    bool is_over = false;
    TRY(option_check_unfixed(context, run));
    if (under_vote && run->kind == STEP_VOTE) {
        TRY(has_closed_hidden(workflow, &is_over));
        is_over = is_over || context->head.time_ms > run->due_ms;
    }
    return is_over ? refuse(context, REFUSAL_STEP_OVER, .proposal = run->id, .step = run->name,
                            .time = run->due_ms)
                   : CONCLAVE_OK;
}

static enum conclave_code reject(struct workflow *workflow, const struct command *command,
                                 bool under_vote, struct slice reason)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    const struct departure departure = {.end = END_REJECTED, .by = command->envelope->author};
    /* The run ends first, so that the cancelled poll does not make it stuck. */
    TRY(workflow_stop(workflow, &departure, RUN_REJECTED));
    if (under_vote && run->kind == STEP_VOTE) {
        TRY(poll_cancel_requested(context, run->poll, departure.by, reason));
    }
    TRY(proposal_put_stage(context, run->id, PROPOSAL_REJECTED));
    return manager_acted(context, command, run->id, reason);
}

enum conclave_code proposal_apply_reject(struct machine_context *context,
                                         const struct command *command)
{
    struct proposal_reject_body body = {0};
    struct workflow workflow;
    struct proposal proposal = {0};
    TRY(body_decode(context, command, &body));
    enum conclave_code code = open_bound(&workflow, context, command, body.id, &proposal);
    if (code == CONCLAVE_OK) {
        code = check_manager(&workflow, command);
    }
    if (code == CONCLAVE_OK) {
        code = check_rejection(&workflow, &proposal);
    }
    if (code == CONCLAVE_OK) {
        code = reject(&workflow, command, proposal.stage == PROPOSAL_VOTING, body.reason);
    }
    workflow_close(&workflow);
    return code;
}

/* --- proposal.repeat --- */

static enum conclave_code repeat_as_author(struct workflow *workflow,
                                           const struct departure *departure, struct slice reason)
{
    struct workflow_run *run = &workflow->run;
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (moved) {
        return CONCLAVE_OK;
    }
    if (workflow_run_repeat_is_attempt(run)) {
        run->begun[run->step]++;
    }
    if (run->stuck == STUCK_ABSENT) {
        run->call = run->call == 0 ? 2 : (uint8_t)(run->call + (run->call < CALLS_COUNTED ? 1 : 0));
    }
    if (run->call != 0 && !MUTANT(further_call_unnoticed)) {
        TRY(notice_add(workflow->context, &(struct notice){.kind = NOTICE_CALL,
                                                           .by = departure->by,
                                                           .proposal = run->id,
                                                           .version = run->call,
                                                           .reason = reason}));
    }
    return workflow_repeat(workflow, departure);
}

/* Starts the track of a postponed proposal again, for its author or a manager. */
static enum conclave_code resume(struct workflow *workflow, const struct command *command,
                                 struct slice reason)
{
    bool is_author = workflow_run_is_owner(&workflow->run, command->author);
    if (!is_author) {
        TRY(check_manager(workflow, command));
    }
    TRY(workflow_resume(workflow, command));
    return is_author ? CONCLAVE_OK
                     : manager_acted(workflow->context, command, workflow->run.id, reason);
}

static enum conclave_code repeat(struct workflow *workflow, const struct command *command,
                                 const struct proposal *proposal, struct slice reason)
{
    struct machine_context *context = workflow->context;
    const struct workflow_run *run = &workflow->run;
    const struct departure departure = {.end = END_REPEATED, .by = command->envelope->author};
    bool is_author = workflow_run_is_owner(run, command->author);
    bool stuck;
    TRY(is_stuck(workflow, &stuck));
    if (!stuck) {
        return refuse(context, REFUSAL_REPEAT_NOT_STUCK, .proposal = run->id);
    }
    if (is_author && workflow_run_author_repeats(run)) {
        return repeat_as_author(workflow, &departure, reason);
    }
    enum conclave_code code = check_manager(workflow, command);
    if (code == CONCLAVE_NOT_CHAIR && is_author && workflow_run_repeat_is_attempt(run)) {
        return refuse(context, REFUSAL_REPEATS_USED, .proposal = run->id,
                      .limit = run->attempts - 1u);
    }
    TRY(code);
    TRY(check_managers_move(workflow, proposal, run->step));
    TRY(workflow_repeat(workflow, &departure));
    return manager_acted(context, command, run->id, reason);
}

enum conclave_code proposal_apply_repeat(struct machine_context *context,
                                         const struct command *command)
{
    struct proposal_repeat_body body = {0};
    struct workflow workflow;
    struct proposal proposal;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = open_bound(&workflow, context, command, body.id, &proposal);
    if (code == CONCLAVE_OK) {
        code = workflow.run.state == RUN_POSTPONED
                   ? resume(&workflow, command, body.reason)
                   : repeat(&workflow, command, &proposal, body.reason);
    }
    workflow_close(&workflow);
    return code;
}
