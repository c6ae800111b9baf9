/* See ways.h. A set of steps has one bit for each. */
#include "proof/audit/constitution/ways.h"

#include "proof/audit/constitution/attached.h"
#include "proof/audit/route.h"

/* Whether an end of a step shows that the members support the proposal. */
enum meaning {
    SAYS_NOTHING = 1,
    AGREES = 2,
    DISAGREES = 4,
    ANY_MEANING = 7
};

struct graph {
    const struct audit_file *file;
    const struct audit_track_steps *steps;
    bool is_election;
    bool with_moves;
};

static bool is_attached(const msgpack_object *track)
{
    return audit_attached_kind(track) != AUDIT_ATTACHES_NOTHING;
}

uint32_t audit_ways_move(const msgpack_object *taken, const struct audit_track_steps *steps)
{
    const msgpack_object *to = value_get(audit_file_fixed(taken, "proposal.move"), "to");
    return to == NULL ? AUDIT_TO_NOWHERE : audit_route_named(steps, value_bytes(to));
}

static uint32_t bit(const struct audit_track_steps *steps, uint32_t target)
{
    return target < steps->count ? 1u << target : 0;
}

/* --- The graph --- */

/* Returns true if the end `done` of the review counts as approval. Silence approves only in a
 * review with `at_least` that accepts objections. */
static bool can_approve(const struct audit_step *review)
{
    bool is_lazy = value_get(review->map, "at_least") != NULL && !review->sponsors;
    return !review->keeps_reviews &&
           (review->approvals > 0 || value_get(review->map, "conditions") != NULL || is_lazy);
}

/* Returns the set of steps that follow this step. Only ends with one of the `meanings` count. */
static uint32_t follow(const struct graph *graph, uint32_t place, unsigned meanings)
{
    const struct audit_step *step = &graph->steps->all[place];
    const bool votes = step->kind == AUDIT_STEP_VOTE;
    const bool reviews = step->kind == AUDIT_STEP_REVIEW;
    const struct {
        const char *name;
        bool is_possible;
        enum meaning meaning;
    } ends[] = {
        {"done", !votes, reviews && can_approve(step) ? AGREES : SAYS_NOTHING},
        {"late", !votes && step->kind != AUDIT_STEP_ENACT, SAYS_NOTHING},
        {"objected", reviews, DISAGREES},
        {"passed", votes, AGREES},
        {"unopposed", votes, graph->is_election ? AGREES : SAYS_NOTHING},
        {"no_quorum", votes, SAYS_NOTHING},
        {"not_opened", votes, SAYS_NOTHING},
        {"no_meeting", value_get(step->map, "meeting") != NULL, SAYS_NOTHING},
        {"runoff", votes, DISAGREES},
        {"failed", votes, DISAGREES},
        {"tied", votes, DISAGREES},
        {"rejected_by_veto", votes, DISAGREES},
        {"to_revision", votes, DISAGREES},
        {"experts_missing", votes, DISAGREES},
    };
    uint32_t found = 0;
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++) {
        if (ends[i].is_possible && (meanings & ends[i].meaning) != 0) {
            found |= bit(graph->steps, audit_route(graph->steps, place, ends[i].name));
        }
    }
    const msgpack_object *takes = value_get(step->map, "takes");
    for (uint32_t i = 0;
         graph->with_moves && (meanings & SAYS_NOTHING) != 0 && i < value_names(takes); i++) {
        const msgpack_object *taken = audit_file_track(graph->file, value_name(takes, i));
        found |= bit(graph->steps, audit_ways_move(taken, graph->steps));
    }
    return found;
}

/* Returns the steps that are reachable from the steps in `set`, including those. Follows only the
 * routes whose meaning is in the bit set `meanings`, and leaves no step that is in `closed`. */
static uint32_t spread(const struct graph *graph, uint32_t set, unsigned meanings, uint32_t closed)
{
    uint32_t followed = closed;
    for (uint32_t place = 0; place < graph->steps->count;) {
        if ((set & ~followed & 1u << place) != 0) {
            followed |= 1u << place;
            set |= follow(graph, place, meanings);
            place = 0;
        } else {
            place++;
        }
    }
    return set;
}

/* --- The rules --- */

static const char *object_to_routes(const struct graph *graph, uint32_t place, uint32_t enact)
{
    const struct audit_track_steps *steps = graph->steps;
    const msgpack_object *routes = value_get(steps->all[place].map, "routes");
    for (uint32_t i = 0; i < value_pairs(routes); i++) {
        uint32_t target = audit_route_named(steps, value_bytes(value_at(routes, i)));
        if (target == AUDIT_TO_NOWHERE) {
            return "a route leads to a step that does not exist";
        }
        if (place > enact ? target <= enact || target >= steps->count
                          : target > enact && target < steps->count) {
            return "a route crosses the step `enact`";
        }
    }
    uint32_t if_late = audit_route(steps, place, "late");
    return place > enact && (if_late == AUDIT_TO_AUTHOR || if_late == AUDIT_TO_REJECT)
               ? "a late step returns or rejects a proposal that is in force"
               : NULL;
}

/* Returns true if `enact` can be reached without the steps in `closed` from `to`, but not from
 * `from`. */
static bool gets_round(const struct graph *graph, uint32_t from, uint32_t to, uint32_t enact,
                       uint32_t closed)
{
    return (spread(graph, 1u << to, ANY_MEANING, closed) & 1u << enact) != 0 &&
           (spread(graph, 1u << from, ANY_MEANING, closed) & 1u << enact) == 0;
}

/* Returns true if a move avoids a review or a vote that no route avoids, or avoids all of them
 * together. */
static bool skips(const struct graph *graph, uint32_t from, uint32_t to, uint32_t enact)
{
    uint32_t all = 0;
    bool found = false;
    for (uint32_t place = 0; !found && place < enact; place++) {
        enum audit_step_kind kind = graph->steps->all[place].kind;
        if (kind == AUDIT_STEP_REVIEW || kind == AUDIT_STEP_VOTE) {
            all |= 1u << place;
            found = gets_round(graph, from, to, enact, 1u << place);
        }
    }
    return found || (all != 0 && gets_round(graph, from, to, enact, all));
}

static const char *object_to_takes(const struct graph *graph, uint32_t place, uint32_t enact)
{
    ASSERT(enact <= LIMIT_STEPS);
    const msgpack_object *takes = value_get(graph->steps->all[place].map, "takes");
    uint32_t checked = 0;
    for (uint32_t i = 0; i < value_names(takes); i++) {
        const msgpack_object *taken = audit_file_track(graph->file, value_name(takes, i));
        uint32_t target = audit_ways_move(taken, graph->steps);
        if (!is_attached(taken) || place > enact) {
            return "a step takes proposals that cannot be attached to it";
        }
        if (audit_file_fixed(taken, "proposal.move") == NULL || target == AUDIT_TO_REJECT ||
            target == AUDIT_TO_POSTPONE || (checked & bit(graph->steps, target)) != 0) {
            continue;
        }
        if (target > enact || skips(graph, place, target, enact)) {
            return "a move skips a review, a vote or the step `enact`";
        }
        checked |= 1u << target;
    }
    return NULL;
}

static const char *object_to_purpose(const msgpack_object *track)
{
    bool has_own_use = value_get(track, "categories") != NULL || value_get(track, "may") != NULL ||
                       value_true(value_get(track, "admits"));
    if (is_attached(track) && (has_own_use || value_count(value_get(track, "effects")) > 1)) {
        return "a track of attached proposals serves something else too";
    }
    return value_get(track, "elects") != NULL &&
                   (has_own_use || value_get(track, "effects") != NULL ||
                    value_get(track, "from") != NULL || value_get(track, "managers") != NULL)
               ? "an election has authors, managers or other effects"
               : NULL;
}

const char *audit_ways_object(const struct audit_file *file, const msgpack_object *track,
                              const struct audit_track_steps *steps)
{
    struct graph graph = {file, steps, value_get(track, "elects") != NULL, false};
    const uint32_t enact = audit_steps_find(steps, AUDIT_STEP_ENACT);
    const char *objection = object_to_purpose(track);
    for (uint32_t place = 0; objection == NULL && place < steps->count; place++) {
        objection = object_to_routes(&graph, place, enact);
        objection = objection != NULL ? objection : object_to_takes(&graph, place, enact);
    }
    if (objection != NULL) {
        return objection;
    }
    graph.with_moves = true;
    if (spread(&graph, 1, ANY_MEANING, 0) != (1u << steps->count) - 1) {
        return "no proposal can reach one of the steps";
    }
    uint32_t unsupported = 1;
    for (uint32_t place = 0; place < enact; place++) {
        unsupported |= follow(&graph, place, DISAGREES);
    }
    return (spread(&graph, unsupported, SAYS_NOTHING, 0) & 1u << enact) != 0 &&
                   audit_file_fixed(track, "option.add") == NULL
               ? "a track enacts proposals without a passed vote or an approved review"
               : NULL;
}
