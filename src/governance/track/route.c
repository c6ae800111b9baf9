/* Finds where a proposal goes when a step ends. See track_route in track.h, and ways.h. */
#include "governance/policy/condition_map.h"
#include "governance/track/ways.h"

const char *route_end_name(enum route_end end)
{
    static const char *const names[ROUTE_ENDS] = {
        [ROUTE_DONE] = "done",     [ROUTE_OBJECTED] = "objected",
        [ROUTE_LATE] = "late",     [ROUTE_UNOPPOSED] = "unopposed",
        [ROUTE_RUNOFF] = "runoff", [ROUTE_NO_MEETING] = "no_meeting"};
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

/* --- The graph --- */

static bool counts_objections(const struct track_step *step)
{
    bool counts = !step->sponsors && step->condition_count == 0;
    for (uint32_t i = 0; !step->sponsors && i < step->condition_count; i++) {
        const struct condition condition = condition_of(step->conditions[i], CONDITION_OF_REVIEW);
        counts |= condition_counts(&condition, MEASURE_OBJECT);
    }
    return counts;
}

bool ways_has_end(const struct track_step *step, enum route_end end)
{
    switch (end) {
    case ROUTE_DONE:
        return step->kind != STEP_VOTE;
    case ROUTE_LATE:
        return step->kind != STEP_VOTE && step->kind != STEP_ENACT;
    case ROUTE_OBJECTED:
        return step->kind == STEP_REVIEW && counts_objections(step);
    case ROUTE_NO_MEETING:
        return step->at_meeting;
    case ROUTE_CANCELLED: /* a manager who cancels a poll must not choose the next step */
        return false;
    default:
        return step->kind == STEP_VOTE;
    }
}

uint32_t ways_next(const struct track *track, uint32_t step, enum route_end end)
{
    uint32_t target = track_route(track, step, end);
    return target < track->step_count && ways_has_end(&track->steps[step], end) ? target
                                                                                : track->step_count;
}

void ways_init(struct ways *ways, const struct track *track)
{
    *ways = (struct ways){.track = track, .enact = track_find_enact(track)};
    for (uint32_t i = 0; i < track->step_count; i++) {
        for (enum route_end end = 0; end < ROUTE_ENDS; end++) {
            uint32_t next = ways_next(track, i, end);
            ways->routed[i] |= next < track->step_count ? WAYS_STEP(next) : 0;
        }
    }
}

uint32_t ways_reach(const struct ways *ways, uint32_t from, uint32_t avoided)
{
    uint32_t reached = 0;
    for (uint32_t found = from & ~avoided; found != reached;) {
        uint32_t step = (uint32_t)__builtin_ctz(found & ~reached);
        reached |= WAYS_STEP(step);
        found |= ways->routed[step] & ~avoided;
    }
    return reached;
}
