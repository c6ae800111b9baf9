/* Handles the timers of steps: the time of a step is over, or a report on the work is due. */
#include "common/base/mutant.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"
#include "governance/track/travel_step.h"
#include "common/schema/track.h"

/* Does what the track says for a late step. Sets `moved` if the step has ended. */
static enum conclave_code handle_late(struct travel *travel, bool *moved)
{
    struct journey *journey = &travel->journey;
    const struct track_step *step = &travel->version.track.steps[journey->step];
    const struct proposal_late_event event = {.proposal = journey->id,
                                              .step = journey->name,
                                              .kind = slice_of_text(step_kind_name(step->kind)),
                                              .due = journey->due_ms,
                                              .late = slice_of_text(step_late_name(step->late))};
    journey->late = 1;
    enum conclave_code code = event_emit(travel->context, "proposal.late", &event);
    if (code != CONCLAVE_OK) {
        return code;
    }
    switch (step->late) {
    case LATE_REMIND:
        return CONCLAVE_OK;
    case LATE_ESCALATE:
        return travel_stuck(travel, STUCK_LATE);
    case LATE_RETURN:
        code = travel_return(travel, STUCK_LATE);
        *moved = journey->state != JOURNEY_ACTIVE;
        return code;
    case LATE_NEXT:
        *moved = !MUTANT(105);
        return *moved ? travel_next(travel, END_LATE) : CONCLAVE_OK;
    }
    UNREACHABLE("late");
}

/* Asks for a report on the work, and sets the time of the next one. Asks only once if several
 * reports became due while the cluster was down. */
static enum conclave_code ask_for_report(struct travel *travel)
{
    struct journey *journey = &travel->journey;
    uint64_t every_ms = travel->version.track.steps[journey->step].report_ms;
    uint64_t passed_ms = travel->context->head.time_ms - journey->report_ms;
    journey->asked_ms = journey->asked_ms == 0 ? journey->report_ms : journey->asked_ms;
    journey->report_ms += every_ms * (passed_ms / every_ms + 1);
    const struct proposal_report_due_event event = {
        .proposal = journey->id, .step = journey->name, .next = journey->report_ms};
    return event_emit(travel->context, "proposal.report_due", &event);
}

static enum conclave_code handle(struct travel *travel)
{
    struct journey *journey = &travel->journey;
    uint64_t now_ms = travel->context->head.time_ms;
    bool moved = false;
    enum conclave_code code = CONCLAVE_OK;
    journey->timer_ms = 0; /* the timer was removed before this call */
    if (journey->kind == STEP_DISCUSSION) {
        code = travel_try(travel, &moved);
    }
    if (code == CONCLAVE_OK && !moved && journey->report_ms != 0 && now_ms > journey->report_ms) {
        code = ask_for_report(travel);
    }
    if (code == CONCLAVE_OK && !moved && journey->late == 0 && now_ms > journey->due_ms) {
        code = handle_late(travel, &moved);
    }
    if (code == CONCLAVE_OK && !moved) {
        code = travel_set_timer(travel);
    }
    return code == CONCLAVE_OK && !moved ? journey_save(travel->context, journey) : code;
}

enum conclave_code track_timer_step(struct machine_context *context, uint32_t number)
{
    struct travel travel;
    enum conclave_code code = travel_open(&travel, context, number);
    if (code == CONCLAVE_OK) {
        code = handle(&travel);
    }
    travel_close(&travel);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* no proposal has this number */
}
