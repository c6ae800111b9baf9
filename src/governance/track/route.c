/* Finds where a proposal goes when a step ends. See track_route in track.h. */
#include "governance/track/track.h"

const char *route_end_name(enum route_end end)
{
    static const char *const names[ROUTE_ENDS] = {[ROUTE_DONE] = "done",
                                                  [ROUTE_OBJECTED] = "objected",
                                                  [ROUTE_LATE] = "late",
                                                  [ROUTE_UNOPPOSED] = "unopposed"};
    ASSERT(end < ROUTE_ENDS);
    return names[end] != NULL ? names[end] : tally_outcome_name((enum tally_outcome)end);
}

struct slice route_target_name(const struct track *track, uint32_t target)
{
    switch (target) {
    case ROUTE_AUTHOR:
        return slice_of_text("author");
    case ROUTE_REJECT:
        return slice_of_text("reject");
    case ROUTE_POSTPONE:
        return slice_of_text("postpone");
    default:
        ASSERT(target <= track->step_count);
        return target < track->step_count ? track->steps[target].name : slice_of_text(TRACK_DONE);
    }
}

uint32_t route_find_target(const struct track *track, struct slice name)
{
    for (uint32_t target = ROUTE_AUTHOR; target <= ROUTE_POSTPONE; target++) {
        if (slice_equal(name, route_target_name(track, target))) {
            return target;
        }
    }
    uint32_t step = track_find_step(track, name);
    return step < track->step_count ? step : ROUTE_DEFAULT;
}

uint32_t step_route_written(const struct track_step *step, enum route_end end)
{
    ASSERT(end < ROUTE_ENDS);
    return step->routes[end] == 0 ? ROUTE_DEFAULT : step->routes[end] - 1u;
}

void step_route_set(struct track_step *step, enum route_end end, uint32_t target)
{
    ASSERT(end < ROUTE_ENDS && target < ROUTE_DEFAULT);
    step->routes[end] = (uint8_t)(target + 1);
}

static uint32_t late_target(enum step_late late, uint32_t next)
{
    switch (late) {
    case LATE_NEXT:
        return next;
    case LATE_RETURN:
        return ROUTE_AUTHOR;
    case LATE_REJECT:
        return ROUTE_REJECT;
    case LATE_REMIND:
    case LATE_ESCALATE:
        return ROUTE_DEFAULT;
    }
    UNREACHABLE("late");
}

uint32_t track_route(const struct track *track, uint32_t step, enum route_end end)
{
    ASSERT(step < track->step_count);
    uint32_t written = step_route_written(&track->steps[step], end);
    if (written != ROUTE_DEFAULT) {
        return written;
    }
    switch (end) {
    case ROUTE_DONE:
    case ROUTE_PASSED:
        return step + 1;
    case ROUTE_FAILED:
    case ROUTE_REJECTED_BY_VETO:
        return ROUTE_REJECT;
    case ROUTE_TO_REVISION:
    case ROUTE_EXPERTS_MISSING:
    case ROUTE_OBJECTED:
        return ROUTE_AUTHOR;
    case ROUTE_LATE:
        return late_target(track->steps[step].late, step + 1);
    default:
        return ROUTE_DEFAULT;
    }
}

uint32_t track_find_enact(const struct track *track)
{
    uint32_t i = 0;
    while (i < track->step_count && track->steps[i].kind != STEP_ENACT) {
        i++;
    }
    return i;
}
