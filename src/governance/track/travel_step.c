/* See travel_step.h. */
#include "governance/track/travel_step.h"

#include "common/base/mutant.h"
#include "governance/poll/poll_request.h"
#include "governance/state/events.h"
#include "governance/state/share.h"
#include "governance/state/timer.h"
#include "governance/track/step_counts.h"
#include "common/schema/track.h"

enum conclave_code travel_open(struct travel *travel, struct machine_context *context,
                               uint32_t proposal)
{
    *travel = (struct travel){.context = context};
    buffer_init(&travel->journey_bytes, KV_VALUE_BYTES);
    buffer_init(&travel->track_bytes, KV_VALUE_BYTES);
    struct journey *journey = &travel->journey;
    enum conclave_code code =
        journey_load(context->transaction, proposal, &travel->journey_bytes, journey);
    if (code != CONCLAVE_OK) {
        return code;
    }
    code = track_load(context->transaction, journey->track, journey->version, &travel->track_bytes,
                      &travel->version);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

void travel_close(struct travel *travel)
{
    buffer_close(&travel->journey_bytes);
    buffer_close(&travel->track_bytes);
}

enum conclave_code travel_proposal(const struct travel *travel, struct proposal *proposal)
{
    enum conclave_code code =
        proposal_load(travel->context->transaction, travel->journey.id, proposal);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* --- Timers --- */

static void take_sooner(uint64_t *soonest_ms, uint64_t time_ms)
{
    if (*soonest_ms == 0 || time_ms < *soonest_ms) {
        *soonest_ms = time_ms;
    }
}

static enum conclave_code clear_timer(struct travel *travel)
{
    struct journey *journey = &travel->journey;
    uint64_t due_ms = journey->timer_ms;
    journey->timer_ms = 0;
    return due_ms == 0 ? CONCLAVE_OK
                       : timer_clear(travel->context, due_ms, TIMER_STEP, journey->number);
}

enum conclave_code travel_set_timer(struct travel *travel)
{
    struct journey *journey = &travel->journey;
    const struct track_step *step = &travel->version.track.steps[journey->step];
    uint64_t soonest_ms = 0;
    enum conclave_code code = clear_timer(travel);
    if (code != CONCLAVE_OK || step->kind == STEP_VOTE) { /* the poll has its own deadline */
        return code;
    }
    /* A discussion never ends in the command that begins it, so it needs a timer even if at_least
     * is 0. */
    if (step->kind == STEP_DISCUSSION &&
        travel->context->head.time_ms <= journey->since_ms + step->at_least_ms) {
        take_sooner(&soonest_ms, journey->since_ms + step->at_least_ms);
    }
    if (journey->late == 0) {
        take_sooner(&soonest_ms, journey->due_ms);
    }
    if (journey->report_ms != 0) {
        take_sooner(&soonest_ms, journey->report_ms);
    }
    if (soonest_ms == 0) {
        return CONCLAVE_OK;
    }
    journey->timer_ms = soonest_ms;
    return timer_set(travel->context, soonest_ms, TIMER_STEP, journey->number);
}

/* --- Ending a step --- */

/* Writes the present step into the history, if it has not ended before. */
static enum conclave_code end_step(struct travel *travel, const struct departure *departure)
{
    struct machine_context *context = travel->context;
    struct journey *journey = &travel->journey;
    bool moved = departure->end == END_MOVED;
    bool active = journey->state == JOURNEY_ACTIVE;
    if (!active && !moved) {
        return CONCLAVE_OK;
    }
    /* If a chair moves the proposal after its step has ended, the history gets another item with
     * the chair's reason. */
    journey->steps += active ? 0 : 1;
    const struct past_step past = {.step = journey->step,
                                   .end = (uint8_t)departure->end,
                                   .since_ms = active ? journey->since_ms : context->head.time_ms,
                                   .until_ms = context->head.time_ms,
                                   .by = moved ? departure->by : slice_of("", 0),
                                   .why_index = moved ? context->index : 0,
                                   .why_position = moved ? context->position : 0};
    enum conclave_code code = past_step_save(context, journey->number, journey->steps, &past);
    return code == CONCLAVE_OK ? clear_timer(travel) : code;
}

/* Sends the event that a step ended, began or both. */
static enum conclave_code tell_step(const struct travel *travel, struct slice from,
                                    enum step_end end)
{
    const struct journey *journey = &travel->journey;
    bool active = journey->state == JOURNEY_ACTIVE;
    struct slice none = slice_of("", 0);
    const struct proposal_step_event event = {
        .proposal = journey->id,
        .track = journey->track,
        .from = from,
        .end = slice_of_text(step_end_name((uint8_t)end)),
        .step = active ? journey->name : none,
        .kind = active ? slice_of_text(step_kind_name(journey->kind)) : none,
        .by = active ? journey->by : none,
        .due = active ? journey->due_ms : 0};
    return event_emit(travel->context, "proposal.step", &event);
}

enum conclave_code travel_stop(struct travel *travel, const struct departure *departure,
                               enum journey_state state)
{
    struct journey *journey = &travel->journey;
    enum conclave_code code = end_step(travel, departure);
    if (code == CONCLAVE_OK && state != JOURNEY_RETURNED) {
        const struct share_item item = {.kind = SHARE_PROPOSALS, .number = journey->number};
        code = share_release(travel->context, &item);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    journey->state = (uint8_t)state;
    journey->stuck = STUCK_NOT;
    journey->due_ms = 0;
    journey->report_ms = 0;
    journey->asked_ms = 0;
    code = journey_save(travel->context, journey);
    return code == CONCLAVE_OK ? tell_step(travel, journey->name, departure->end) : code;
}

/* Sends the event that the proposal waits for a chair, if it does. */
static enum conclave_code tell_stuck(const struct travel *travel)
{
    const struct journey *journey = &travel->journey;
    if (journey->stuck == STUCK_NOT) {
        return CONCLAVE_OK;
    }
    const struct proposal_stuck_event event = {
        .proposal = journey->id,
        .step = journey->name,
        .why = slice_of_text(journey_stuck_name(journey->stuck))};
    return event_emit(travel->context, "proposal.stuck", &event);
}

enum conclave_code travel_stuck(struct travel *travel, enum journey_stuck stuck)
{
    bool is_new = travel->journey.stuck != stuck;
    travel->journey.stuck = (uint8_t)stuck;
    enum conclave_code code = journey_save(travel->context, &travel->journey);
    return code == CONCLAVE_OK && is_new ? tell_stuck(travel) : code;
}

enum conclave_code travel_return(struct travel *travel, enum journey_stuck stuck)
{
    struct proposal proposal;
    enum conclave_code code = travel_proposal(travel, &proposal);
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (proposal.stage != PROPOSAL_SUBMITTED) {
        return travel_stuck(travel, stuck);
    }
    code = proposal_put_stage(travel->context, travel->journey.id, PROPOSAL_REVISION);
    return code == CONCLAVE_OK
               ? travel_stop(travel, &(struct departure){.end = END_RETURNED}, JOURNEY_RETURNED)
               : code;
}

/* --- Beginning a step --- */

/* Opens the poll of a vote, or finds the one that a chair has opened. If the poll is refused,
 * returns the refusal and writes nothing. */
static enum conclave_code open_vote(struct travel *travel, const struct track_step *step,
                                    bool by_chair)
{
    struct travel_vote *vote = &travel->vote;
    struct proposal proposal;
    enum conclave_code code = travel_proposal(travel, &proposal);
    if (code != CONCLAVE_OK) {
        return code;
    }
    if (proposal.stage == PROPOSAL_VOTING) {
        memcpy(vote->id, proposal.poll.data, proposal.poll.size);
        vote->id_size = proposal.poll.size;
        return CONCLAVE_OK;
    }
    const struct poll_request request = {
        .proposal = travel->journey.id,
        .policy = MUTANT(225) ? step->policy : track_policy_for(step, proposal.category),
        .open_for_ms = step->within_ms + (MUTANT(107) ? 1 : 0),
        .classes = &step->classes,
        .category = MUTANT(226) ? slice_of("", 0) : proposal.category,
        .delegation_steps = step->delegation_steps,
        .delegation_quorum = step->delegation_quorum,
        .by_chair = by_chair};
    size_t id_size;
    code = poll_open_requested(travel->context, &request, vote->id, &id_size);
    if (code == CONCLAVE_OK) {
        vote->id_size = id_size;
        vote->closes_ms = travel->context->head.time_ms + step->within_ms;
    }
    return code;
}

/* Starts a new count of reviews. After a revision, continues the old count if the step keeps
 * reviews. */
static enum conclave_code begin_review(struct travel *travel, const struct track_step *step,
                                       bool again)
{
    struct journey *journey = &travel->journey;
    struct reviewers reviewers = {0};
    bool enough = false;
    if (!again || !step->keep_reviews) {
        journey->round = journey->steps;
        journey->approvals = 0;
        journey->objections = 0;
    }
    journey->by = MUTANT(224) && step->keep_reviews ? step[1].by : step->by;
    journey->needed = step->approvals;
    journey->allowed = step->objections;
    enum conclave_code code =
        reviewers_enough(travel->context->transaction, &reviewers, journey, &enough);
    journey->stuck = enough ? STUCK_NOT : STUCK_NO_REVIEWERS;
    return code;
}

/* Begins a step. `again` is true if a revision begins the same step anew. */
static enum conclave_code begin_step(struct travel *travel, uint32_t to, bool again)
{
    struct journey *journey = &travel->journey;
    const struct track_step *step = &travel->version.track.steps[to];
    uint64_t now_ms = travel->context->head.time_ms;
    enum conclave_code code = CONCLAVE_OK;
    journey->state = JOURNEY_ACTIVE;
    journey->stuck = STUCK_NOT;
    journey->step = (uint8_t)to;
    journey->kind = (uint8_t)step->kind;
    journey->late = 0;
    journey->name = step->name;
    journey->steps++;
    journey->since_ms = now_ms;
    journey->due_ms = now_ms + step->within_ms;
    journey->report_ms = step->report_ms == 0 ? 0 : now_ms + step->report_ms;
    journey->asked_ms = 0;
    journey->by = slice_of("", 0);
    journey->poll = slice_of(travel->vote.id, travel->vote.id_size);
    if (step->kind == STEP_REVIEW) {
        code = begin_review(travel, step, again);
    } else {
        journey->approvals = journey->needed = 0;
        journey->objections = journey->allowed = 0;
    }
    if (step->kind == STEP_VOTE) {
        journey->due_ms = travel->vote.closes_ms;
        journey->stuck = travel->vote.id_size == 0 ? STUCK_NO_POLL : STUCK_NOT;
    }
    return code == CONCLAVE_OK ? travel_set_timer(travel) : code;
}

enum conclave_code travel_resubmit(struct travel *travel)
{
    struct proposal proposal;
    enum conclave_code code = travel_proposal(travel, &proposal);
    return code == CONCLAVE_OK && proposal.stage == PROPOSAL_REVISION
               ? proposal_put_stage(travel->context, travel->journey.id, PROPOSAL_SUBMITTED)
               : code;
}

enum conclave_code travel_to(struct travel *travel, uint32_t to, const struct departure *departure)
{
    const struct track *track = &travel->version.track;
    struct journey *journey = &travel->journey;
    if (to >= track->step_count) {
        return travel_stop(travel, departure, JOURNEY_DONE);
    }
    travel->vote = (struct travel_vote){.id_size = 0};
    if (track->steps[to].kind == STEP_VOTE) {
        enum conclave_code refusal =
            open_vote(travel, &track->steps[to], departure->end == END_MOVED);
        if (store_failed(refusal) || (refusal != CONCLAVE_OK && departure->end == END_MOVED)) {
            return refusal;
        }
    }
    bool was_active = journey->state == JOURNEY_ACTIVE;
    bool revised = departure->end == END_REVISED || departure->end == END_NONE;
    bool again = revised && to == journey->step && journey->steps > 0;
    struct slice from = was_active || departure->end == END_MOVED ? journey->name : slice_of("", 0);
    enum conclave_code code = end_step(travel, departure);
    if (code == CONCLAVE_OK) {
        code = travel_resubmit(travel);
    }
    if (code == CONCLAVE_OK) {
        code = begin_step(travel, to, again);
    }
    if (code == CONCLAVE_OK) {
        code = journey_save(travel->context, journey);
    }
    if (code == CONCLAVE_OK) {
        code = tell_step(travel, from, departure->end);
    }
    return code == CONCLAVE_OK ? tell_stuck(travel) : code;
}

enum conclave_code travel_next(struct travel *travel, enum step_end end)
{
    return travel_to(travel, travel->journey.step + 1u, &(struct departure){.end = end});
}

enum conclave_code travel_try(struct travel *travel, bool *moved)
{
    const struct journey *journey = &travel->journey;
    struct step_counts counts;
    struct proposal proposal;
    *moved = false;
    if (journey->state != JOURNEY_ACTIVE) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = travel_proposal(travel, &proposal);
    if (code == CONCLAVE_OK) {
        code = step_count(travel->context->transaction, &proposal, &counts);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    uint64_t at_least_ms = MUTANT(102) ? 0 : travel->version.track.steps[journey->step].at_least_ms;
    bool discussed = journey->kind == STEP_DISCUSSION && (counts.concerns == 0 || MUTANT(101)) &&
                     travel->context->head.time_ms >= journey->since_ms + at_least_ms;
    bool worked = journey->kind == STEP_WORK && counts.tasks > 0 &&
                  (counts.unfinished == 0 || MUTANT(103)) && !MUTANT(104);
    *moved = discussed || worked;
    return *moved ? travel_next(travel, END_DONE) : CONCLAVE_OK;
}
