/* See route.h. */
#include "proof/audit/route.h"

#include "proof/audit/value.h"

#define USUAL_ATTEMPTS 3u

/* The ways in which a step can end, with their default targets. `next` is the following step, and
 * an empty target keeps the proposal in its step. */
static const struct {
    const char *end, *usual;
} ends[] = {
    {"done", "next"},
    {"passed", "next"},
    {"failed", "reject"},
    {"objected", "author"},
    {"to_revision", "author"},
    {"experts_missing", "author"},
    {"rejected_by_veto", "reject"},
    {"no_quorum", ""},
    {"not_opened", ""},
    {"tied", ""},
    {"unopposed", ""},
    {"runoff", ""},
    {"no_meeting", ""},
    {"late", ""},
};
#define ENDS (sizeof ends / sizeof ends[0])

uint32_t audit_route_named(const struct audit_track_steps *track, struct slice name)
{
    uint32_t place = 0;
    while (place < track->count && !slice_is_text(name, track->all[place].name)) {
        place++;
    }
    return slice_is_text(name, "author")     ? AUDIT_TO_AUTHOR
           : slice_is_text(name, "reject")   ? AUDIT_TO_REJECT
           : slice_is_text(name, "postpone") ? AUDIT_TO_POSTPONE
           : place < track->count            ? place
                                             : AUDIT_TO_NOWHERE;
}

static const char *usual_target(const struct audit_step *step, const char *end)
{
    static const char *const after_late[] = {[AUDIT_LATE_STAYS] = "",
                                             [AUDIT_LATE_RETURNS] = "author",
                                             [AUDIT_LATE_GOES_ON] = "next",
                                             [AUDIT_LATE_REJECTS] = "reject"};
    if (strcmp(end, "late") == 0) {
        return after_late[step->late];
    }
    for (size_t i = 0; i < ENDS; i++) {
        if (strcmp(end, ends[i].end) == 0) {
            return ends[i].usual;
        }
    }
    return "";
}

uint32_t audit_route(const struct audit_track_steps *track, uint32_t place, const char *end)
{
    const struct audit_step *step = &track->all[place];
    const msgpack_object *written = value_get(value_get(step->map, "routes"), end);
    if (written != NULL) {
        return audit_route_named(track, value_bytes(written));
    }
    const char *usual = usual_target(step, end);
    return strcmp(usual, "next") == 0 ? place + 1 : audit_route_named(track, slice_of_text(usual));
}

uint32_t audit_route_onward(const struct audit_track_steps *track, uint32_t place)
{
    return audit_route(track, place, track->all[place].kind == AUDIT_STEP_VOTE ? "passed" : "done");
}

uint64_t audit_route_attempts(const struct audit_step *step)
{
    return value_u64(value_get(step->map, "attempts"), USUAL_ATTEMPTS);
}

bool audit_routes_equal(const struct audit_track_steps *one, const struct audit_track_steps *other,
                        uint32_t place)
{
    bool same = audit_route_attempts(&one->all[place]) == audit_route_attempts(&other->all[place]);
    for (size_t i = 0; same && i < ENDS; i++) {
        same = audit_route(one, place, ends[i].end) == audit_route(other, place, ends[i].end);
    }
    return same;
}

/* `seen` has a bit for each step that the search has visited. */
static bool meets_vote(const struct audit_track_steps *track, uint32_t place, uint32_t *seen)
{
    ASSERT(track->count <= LIMIT_STEPS + 1);
    if (place >= track->count || (*seen >> place & 1) != 0 ||
        track->all[place].kind == AUDIT_STEP_ENACT) {
        return false;
    }
    const struct audit_step *step = &track->all[place];
    bool meets = step->kind == AUDIT_STEP_VOTE || value_names(value_get(step->map, "takes")) > 0;
    *seen |= 1u << place;
    for (size_t i = 0; !meets && i < ENDS; i++) {
        bool can_happen = strcmp(ends[i].end, "passed") != 0;
        meets = can_happen && meets_vote(track, audit_route(track, place, ends[i].end), seen);
    }
    return meets;
}

bool audit_route_meets_vote(const struct audit_track_steps *track, uint32_t place)
{
    uint32_t seen = 0;
    return meets_vote(track, place, &seen);
}
