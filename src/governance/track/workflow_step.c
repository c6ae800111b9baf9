/* See workflow_step.h. */
#include "governance/track/workflow_step.h"

#include "common/base/mutant.h"
#include "governance/poll/poll_request.h"
#include "governance/state/events.h"
#include "governance/state/share.h"
#include "governance/state/timer.h"
#include "governance/track/review.h"
#include "governance/track/step_counts.h"
#include "common/schema/track.h"

enum conclave_code workflow_open(struct workflow *workflow, struct machine_context *context,
                                 uint32_t proposal)
{
    *workflow = (struct workflow){.context = context};
    buffer_init(&workflow->workflow_run_bytes, KV_VALUE_BYTES);
    buffer_init(&workflow->track_bytes, KV_VALUE_BYTES);
    struct workflow_run *run = &workflow->run;
    enum conclave_code code =
        workflow_run_load(context->transaction, proposal, &workflow->workflow_run_bytes, run);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = track_load(context->transaction, run->track, run->version, &workflow->track_bytes,
                      &workflow->version);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code workflow_open_named(struct workflow *workflow, struct machine_context *context,
                                       struct slice id, struct proposal *proposal)
{
    enum conclave_code code = proposal_load(context->transaction, id, proposal);
    if (code != CONCLAVE_OK) {
        /* Initialise it first, so that workflow_close is safe after an error. */
        *workflow = (struct workflow){.context = context};
        return code == CONCLAVE_NOT_FOUND
                   ? refuse(context, REFUSAL_PROPOSAL_UNKNOWN, .proposal = id)
                   : code;
    }
    code = workflow_open(workflow, context, proposal->number);
    return code == CONCLAVE_NOT_FOUND
               ? refuse(context, REFUSAL_PROPOSAL_WITHOUT_STEPS, .proposal = id)
               : code;
}

void workflow_close(struct workflow *workflow)
{
    buffer_close(&workflow->workflow_run_bytes);
    buffer_close(&workflow->track_bytes);
}

enum conclave_code workflow_proposal(const struct workflow *workflow, struct proposal *proposal)
{
    enum conclave_code code =
        proposal_load(workflow->context->transaction, workflow->run.id, proposal);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- Timers --- */

static void keep_sooner(uint64_t *soonest_ms, uint64_t time_ms)
{
    if (*soonest_ms == 0 || time_ms < *soonest_ms) {
        *soonest_ms = time_ms;
    }
}

static enum conclave_code clear_timer(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    uint64_t due_ms = run->timer_ms;
    run->timer_ms = 0;
    return due_ms == 0 ? CONCLAVE_OK
                       : timer_clear(workflow->context, due_ms, TIMER_STEP, run->number);
}

enum conclave_code workflow_set_timer(struct workflow *workflow)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[run->step];
    uint64_t soonest_ms = 0;
    enum conclave_code code = clear_timer(workflow);
    if (code != CONCLAVE_OK || step->kind == STEP_VOTE) { /* a vote uses its poll's deadline */
        return code;
    }
    /* A discussion never ends in the command that begins it, so it needs a timer even if at_least
     * is 0. */
    if (step->kind == STEP_DISCUSSION &&
        workflow->context->head.time_ms <= run->since_ms + step->at_least_ms) {
        keep_sooner(&soonest_ms, run->since_ms + step->at_least_ms);
    }
    if (run->late == 0) {
        keep_sooner(&soonest_ms, run->due_ms);
    }
    if (run->report_ms != 0) {
        keep_sooner(&soonest_ms, run->report_ms);
    }
    if (soonest_ms == 0) {
        return CONCLAVE_OK;
    }
    run->timer_ms = soonest_ms;
    return timer_set(workflow->context, soonest_ms, TIMER_STEP, run->number);
}

/* --- Ending a step --- */

/* Writes the present step into the history, if it has not ended before. */
static enum conclave_code end_step(struct workflow *workflow, const struct departure *departure)
{
    struct machine_context *context = workflow->context;
    struct workflow_run *run = &workflow->run;
    bool moved = departure->end == END_MOVED;
    bool active = run->state == RUN_ACTIVE;
    if (!active && !moved) {
        return CONCLAVE_OK;
    }
    /* If a chair moves the proposal after its step has ended, the history gets another item with
     * the chair's reason. */
    run->steps += active ? 0 : 1;
    const struct past_step past = {.step = run->step,
                                   .end = (uint8_t)departure->end,
                                   .since_ms = active ? run->since_ms : context->head.time_ms,
                                   .until_ms = context->head.time_ms,
                                   .by = moved ? departure->by : slice_of("", 0),
                                   .why_index = moved ? context->index : 0,
                                   .why_position = moved ? context->position : 0};
    enum conclave_code code = past_step_save(context, run->number, run->steps, &past);
    return code == CONCLAVE_OK ? clear_timer(workflow) : code;
}

/* Sends the event that a step ended, began or both. */
static enum conclave_code emit_step(const struct workflow *workflow, struct slice from,
                                    enum step_end end)
{
    const struct workflow_run *run = &workflow->run;
    bool active = run->state == RUN_ACTIVE;
    struct slice none = slice_of("", 0);
    const struct proposal_step_event event = {
        .proposal = run->id,
        .track = run->track,
        .from = from,
        .end = slice_of_text(step_end_name((uint8_t)end)),
        .step = active ? run->name : none,
        .kind = active ? slice_of_text(step_kind_name(run->kind)) : none,
        .by = active ? run->by : none,
        .due = active ? run->due_ms : 0};
    return event_emit(workflow->context, "proposal.step", &event);
}

enum conclave_code workflow_stop(struct workflow *workflow, const struct departure *departure,
                                 enum workflow_run_state state)
{
    struct workflow_run *run = &workflow->run;
    enum conclave_code code = end_step(workflow, departure);
    if (code == CONCLAVE_OK && state != RUN_RETURNED) {
        const struct share_item item = {.kind = SHARE_PROPOSALS, .number = run->number};
        code = share_release(workflow->context, &item);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    run->state = (uint8_t)state;
    run->stuck = STUCK_NOT;
    run->due_ms = 0;
    run->report_ms = 0;
    run->asked_ms = 0;
    code = workflow_run_save(workflow->context, run);
    return code == CONCLAVE_OK ? emit_step(workflow, run->name, departure->end) : code;
}

/* Sends the event that the proposal waits for a chair, if it does. */
static enum conclave_code emit_stuck(const struct workflow *workflow)
{
    const struct workflow_run *run = &workflow->run;
    if (run->stuck == STUCK_NOT) {
        return CONCLAVE_OK;
    }
    const struct proposal_stuck_event event = {
        .proposal = run->id,
        .step = run->name,
        .why = slice_of_text(workflow_run_stuck_name(run->stuck))};
    return event_emit(workflow->context, "proposal.stuck", &event);
}

enum conclave_code workflow_stuck(struct workflow *workflow, enum workflow_run_stuck stuck)
{
    bool is_new = workflow->run.stuck != stuck;
    workflow->run.stuck = (uint8_t)stuck;
    enum conclave_code code = workflow_run_save(workflow->context, &workflow->run);
    return code == CONCLAVE_OK && is_new ? emit_stuck(workflow) : code;
}

enum conclave_code workflow_return(struct workflow *workflow, enum workflow_run_stuck stuck)
{
    struct proposal proposal;
    enum conclave_code code = workflow_proposal(workflow, &proposal);
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (proposal.stage != PROPOSAL_SUBMITTED) {
        return workflow_stuck(workflow, stuck);
    }
    code = proposal_put_stage(workflow->context, workflow->run.id, PROPOSAL_REVISION);
    return code == CONCLAVE_OK
               ? workflow_stop(workflow, &(struct departure){.end = END_RETURNED}, RUN_RETURNED)
               : code;
}

/* --- Beginning a step --- */

/* Opens the poll of a vote step, or finds the one that a chair has opened. If the poll is refused,
 * returns the refusal and writes nothing. */
static enum conclave_code open_vote(struct workflow *workflow, const struct track_step *step,
                                    bool by_chair)
{
    struct workflow_vote *vote = &workflow->vote;
    struct proposal proposal;
    enum conclave_code code = workflow_proposal(workflow, &proposal);
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (proposal.stage == PROPOSAL_VOTING) {
        memcpy(vote->id, proposal.poll.data, proposal.poll.size);
        vote->id_size = proposal.poll.size;
        return CONCLAVE_OK;
    }
    const struct poll_request request = {
        .proposal = workflow->run.id,
        .policy = MUTANT(category_policy_ignored) ? step->policy
                                                  : track_policy_for(step, proposal.category),
        .open_for_ms = step->within_ms + (MUTANT(track_poll_closes_late) ? 1 : 0),
        .classes = &step->classes,
        .category = MUTANT(track_poll_without_category) ? slice_of("", 0) : proposal.category,
        .delegation_steps = step->delegation_steps,
        .delegation_quorum = step->delegation_quorum,
        .by_chair = by_chair};
    size_t id_size;
    code = poll_open_requested(workflow->context, &request, vote->id, &id_size);
    if (code == CONCLAVE_OK) {
        vote->id_size = id_size;
        vote->closes_ms = workflow->context->head.time_ms + step->within_ms;
    }
    return code;
}

/* Begins a step. `again` is true if a revision restarts the same step. */
static enum conclave_code begin_step(struct workflow *workflow, uint32_t to, bool again)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[to];
    uint64_t now_ms = workflow->context->head.time_ms;
    enum conclave_code code = CONCLAVE_OK;
    run->state = RUN_ACTIVE;
    run->stuck = STUCK_NOT;
    run->step = (uint8_t)to;
    run->kind = (uint8_t)step->kind;
    run->late = 0;
    run->name = step->name;
    run->steps++;
    run->since_ms = now_ms;
    run->due_ms = now_ms + step->within_ms;
    run->report_ms = step->report_ms == 0 ? 0 : now_ms + step->report_ms;
    run->asked_ms = 0;
    run->by = slice_of("", 0);
    run->poll = slice_of(workflow->vote.id, workflow->vote.id_size);
    if (step->kind == STEP_REVIEW) {
        code = review_begin(workflow, again && step->keep_reviews ? run->round : 0);
    } else {
        run->approvals = run->needed = 0;
        run->objections = run->allowed = 0;
    }
    if (step->kind == STEP_VOTE) {
        run->due_ms = workflow->vote.closes_ms;
        run->stuck = workflow->vote.id_size == 0 ? STUCK_NO_POLL : STUCK_NOT;
    }
    return code == CONCLAVE_OK ? workflow_set_timer(workflow) : code;
}

enum conclave_code workflow_resubmit(struct workflow *workflow)
{
    struct proposal proposal;
    enum conclave_code code = workflow_proposal(workflow, &proposal);
    return code == CONCLAVE_OK && proposal.stage == PROPOSAL_REVISION
               ? proposal_put_stage(workflow->context, workflow->run.id, PROPOSAL_SUBMITTED)
               : code;
}

enum conclave_code workflow_to(struct workflow *workflow, uint32_t to,
                               const struct departure *departure)
{
    const struct track *track = &workflow->version.track;
    struct workflow_run *run = &workflow->run;
    if (to >= track->step_count) {
        return workflow_stop(workflow, departure, RUN_DONE);
    }
    workflow->vote = (struct workflow_vote){.id_size = 0};
    if (track->steps[to].kind == STEP_VOTE) {
        enum conclave_code refusal =
            open_vote(workflow, &track->steps[to], departure->end == END_MOVED);
        if (store_failed(refusal) || (refusal != CONCLAVE_OK && departure->end == END_MOVED)) {
            return refusal;
        }
    }
    bool was_active = run->state == RUN_ACTIVE;
    bool revised = departure->end == END_REVISED || departure->end == END_NONE;
    bool again = revised && to == run->step && run->steps > 0;
    struct slice from = was_active || departure->end == END_MOVED ? run->name : slice_of("", 0);
    enum conclave_code code = end_step(workflow, departure);
    if (code == CONCLAVE_OK) {
        code = workflow_resubmit(workflow);
    }
    if (code == CONCLAVE_OK) {
        code = begin_step(workflow, to, again);
    }
    if (code == CONCLAVE_OK) {
        code = workflow_run_save(workflow->context, run);
    }
    if (code == CONCLAVE_OK) {
        code = emit_step(workflow, from, departure->end);
    }
    return code == CONCLAVE_OK ? emit_stuck(workflow) : code;
}

enum conclave_code workflow_next(struct workflow *workflow, enum step_end end)
{
    return workflow_to(workflow, workflow->run.step + 1u, &(struct departure){.end = end});
}

enum conclave_code workflow_try(struct workflow *workflow, bool *moved)
{
    const struct workflow_run *run = &workflow->run;
    struct step_counts counts;
    struct proposal proposal;
    *moved = false;
    if (run->state != RUN_ACTIVE) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = workflow_proposal(workflow, &proposal);
    if (code == CONCLAVE_OK) {
        code = step_count(workflow->context->transaction, &proposal, &counts);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    uint64_t at_least_ms =
        MUTANT(discussion_too_short) ? 0 : workflow->version.track.steps[run->step].at_least_ms;
    bool discussed = run->kind == STEP_DISCUSSION &&
                     (counts.concerns == 0 || MUTANT(open_concern_ignored)) &&
                     workflow->context->head.time_ms >= run->since_ms + at_least_ms;
    bool worked = run->kind == STEP_WORK && counts.tasks > 0 &&
                  (counts.unfinished == 0 || MUTANT(unfinished_task_ignored)) &&
                  !MUTANT(work_never_ends);
    *moved = discussed || worked;
    return *moved ? workflow_next(workflow, END_DONE) : CONCLAVE_OK;
}
