/* Where a proposal goes when a step ends (docs/reference/STEPS.md).
 *
 * Routes can form loops, which always end, because each step has a limited number of attempts. No
 * loop runs within one log entry: the command or timer that begins a step never ends it (except
 * finished work after its plan), and a vote that follows another one waits in the queue. */
#include "common/base/mutant.h"
#include "governance/track/ways.h"
#include "governance/workflow/election/election.h"
#include "governance/workflow/workflow_step.h"

uint32_t workflow_target(const struct workflow *workflow, enum route_end end)
{
    return track_route(&workflow->version.track, workflow->run.step, end);
}

uint32_t workflow_onward(const struct workflow *workflow, uint32_t step)
{
    const struct track *track = &workflow->version.track;
    return track_route(track, step,
                       track->steps[step].kind == STEP_VOTE ? ROUTE_PASSED : ROUTE_DONE);
}

bool workflow_is_kept(const struct workflow *workflow, uint32_t step)
{
    const struct track *track = &workflow->version.track;
    return step < track->step_count && track->steps[step].kind == STEP_REVIEW &&
           track->steps[step].keep_reviews && (workflow->run.done & 1u << step) != 0;
}

/* Returns the first step from `to` on that is not a finished review with `keep_reviews`. */
static uint32_t skip_kept_reviews(const struct workflow *workflow, uint32_t to)
{
    for (uint32_t hops = 0; hops < LIMIT_STEPS && workflow_is_kept(workflow, to); hops++) {
        to = workflow_onward(workflow, to);
    }
    return to;
}

/* --- The stage of the proposal --- */

/* Returns whether a way from this step leads through a vote, or through a discussion that takes
 * attached proposals, before `enact`. */
static bool can_reach_vote(const struct track *track, uint32_t from)
{
    struct ways ways;
    ways_init(&ways, track);
    uint32_t reached = ways_reach(&ways, WAYS_STEP(from), WAYS_STEP(ways.enact));
    for (uint32_t i = 0; i < ways.enact; i++) {
        const struct track_step *step = &track->steps[i];
        if ((reached & WAYS_STEP(i)) != 0 && (step->kind == STEP_VOTE || step->takes.count > 0)) {
            return true;
        }
    }
    return false;
}

/* Sets the stage of a proposal that goes to the step `to` while its poll closes. The stage stays
 * `voting` only if the proposal has passed a vote and no other vote can follow. Otherwise it
 * becomes `submitted`, so the author can revise the proposal, and a change of its track restarts
 * it. */
static enum conclave_code stage_after_vote(struct workflow *workflow, uint32_t to)
{
    const struct track *track = &workflow->version.track;
    if (track->steps[to].kind == STEP_ENACT && track->steps[to].at_least_ms == 0) {
        workflow->context->enactment_due = true;
    }
    if (workflow->run.passed.size > 0 && !can_reach_vote(track, to)) {
        return CONCLAVE_OK;
    }
    return proposal_put_stage(workflow->context, workflow->run.id, PROPOSAL_SUBMITTED);
}

/* --- Leaving the track --- */

/* Returns the proposal to its author, rejects it, or postpones it. If the proposal is decided, or a
 * chair has opened a poll about it, the proposal is stuck instead. */
static enum conclave_code stop_at(struct workflow *workflow, uint32_t target,
                                  const struct departure *departure)
{
    struct proposal proposal;
    ASSERT(target == ROUTE_AUTHOR || target == ROUTE_REJECT || target == ROUTE_POSTPONE);
    TRY(workflow_proposal(workflow, &proposal));
    if (proposal.stage != PROPOSAL_SUBMITTED &&
        (proposal.stage != PROPOSAL_VOTING || workflow->run.constitution == 0)) {
        bool objected = departure->cause == ROUTE_OBJECTED + 1;
        return workflow_stuck(workflow, objected ? STUCK_OBJECTIONS : STUCK_LATE);
    }
    enum workflow_run_state state = target == ROUTE_AUTHOR   ? RUN_RETURNED
                                    : target == ROUTE_REJECT ? RUN_REJECTED
                                                             : RUN_POSTPONED;
    return workflow_halt(workflow, state, departure);
}

/* --- Going to a step --- */

/* Goes to a step on the track of a constitution, if it has an attempt left. */
static enum conclave_code attempt(struct workflow *workflow, uint32_t to,
                                  struct departure departure)
{
    struct workflow_run *run = &workflow->run;
    const struct track_step *step = &workflow->version.track.steps[to];
    if (run->begun[to] >= step->attempts + (MUTANT(extra_attempt) ? 1u : 0u)) {
        departure.exhausted = true;
        refusal_pack(&run->why, REFUSAL_ATTEMPTS_USED,
                     &(struct refusal_details){.step = step->name, .limit = step->attempts});
        return stop_at(workflow, ROUTE_REJECT, &departure);
    }
    bool goes_on = false;
    if (step->takes.count > 0) {
        TRY(election_keep_winners(workflow, &goes_on));
    }
    if (goes_on) {
        return CONCLAVE_OK;
    }
    run->begun[to]++;
    run->attempts = (uint8_t)step->attempts;
    run->came_by = departure.cause;
    run->call = run->everybody = run->open_ballots = 0; /* each vote has its own calls */
    if (workflow->poll_closes) {
        TRY(stage_after_vote(workflow, to));
    }
    return workflow_enter(workflow, to, &departure);
}

enum conclave_code workflow_to(struct workflow *workflow, uint32_t to,
                               const struct departure *departure)
{
    struct workflow_run *run = &workflow->run;
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    if (moved) {
        return CONCLAVE_OK;
    }
    /* A motion, or the route of a step that did not succeed, repeats even a kept review. */
    bool is_detour = departure->end == END_ROUTED ||
                     (departure->end == END_MOVED && departure->by.size == 0);
    bool finishes = departure->end == END_DONE || departure->end == END_LATE ||
                    departure->end == END_MOVED;
    if (run->constitution != 0 && ((finishes && to == workflow_onward(workflow, run->step)) ||
                                   (MUTANT(objected_review_kept) && is_detour))) {
        run->done |= 1u << run->step;
    }
    to = is_detour ? to : skip_kept_reviews(workflow, to);
    if (to >= workflow->version.track.step_count) {
        return workflow_stop(workflow, departure, RUN_DONE);
    }
    return run->constitution != 0 ? attempt(workflow, to, *departure)
                                  : workflow_enter(workflow, to, departure);
}

enum conclave_code workflow_repeat(struct workflow *workflow, const struct departure *departure)
{
    bool moved = false;
    TRY(workflow_follow_constitution(workflow, &moved));
    return moved ? CONCLAVE_OK : workflow_enter(workflow, workflow->run.step, departure);
}

enum conclave_code workflow_route(struct workflow *workflow, uint32_t target,
                                  const struct departure *departure)
{
    bool moved = false;
    if (target <= workflow->version.track.step_count) {
        return workflow_to(workflow, target, departure);
    }
    TRY(workflow_follow_constitution(workflow, &moved));
    return moved ? CONCLAVE_OK : stop_at(workflow, target, departure);
}

enum conclave_code workflow_leave(struct workflow *workflow, enum route_end end)
{
    struct workflow_run *run = &workflow->run;
    bool succeeds = end == ROUTE_DONE || end == ROUTE_PASSED;
    enum step_end failure = end == ROUTE_LATE ? END_LATE : END_ROUTED;
    const struct departure departure = {.end = succeeds ? END_DONE : failure,
                                        .cause = (uint8_t)(end + 1)};
    if (workflow->poll_closes) {
        run->last_poll = run->poll;
        run->passed = end == ROUTE_PASSED ? run->poll : run->passed;
    }
    uint32_t target = MUTANT(failed_vote_goes_onward) && end == ROUTE_FAILED
                          ? workflow_onward(workflow, run->step)
                          : workflow_target(workflow, end);
    return workflow_route(workflow, target, &departure);
}
