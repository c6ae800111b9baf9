/* Finds how, and how soon, the members who still take part can fill a seat, recover a member,
 * remove one and amend the file. See planning.h. */

#include "client/constitution/planning.h"
#include "client/words/flow.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "common/base/numbers.h"

#define OPENING_MS   (7ull * 24u * 3600u * 1000u) /* of a hidden vote without `open_within` */
#define PAUSE_MS     (24ull * 3600u * 1000u)      /* between two elections, after an amendment */
#define TIME_UNKNOWN UINT64_MAX

static const char *const kind_names[] = {[REMEDY_ELECT] = "elect",
                                         [REMEDY_RECOVER] = "recover",
                                         [REMEDY_REMOVE] = "remove",
                                         [REMEDY_AMEND] = "amend"};

/* --- Times --- */

/* Returns the time until `enact` if every step runs to its deadline once, and each vote has this
 * many further calls. The time is unknown if a step waits for a meeting. An election for a vacant
 * seat passes over its steps with the route `no_meeting`. */
static uint64_t full_time(const struct planning *planning, const struct route *route,
                          unsigned calls)
{
    struct answer policies = answer_at(planning->census.file, "policies");
    struct flow flow;
    uint64_t time_ms = 0;
    flow_read(route->question.track, &flow);
    for (const struct answer *step = flow.steps; step <= flow.steps + flow.enact; step++) {
        struct answer policy =
            answer_field(policies, routes_policy_for(*step, route->question.category));
        uint64_t opening_ms = answer_has(*step, "open_within") ? answer_u64(*step, "open_within")
                                                               : OPENING_MS;
        if (answer_has(*step, "routes.no_meeting")) {
            continue;
        }
        if (answer_has(*step, "meeting")) {
            return TIME_UNKNOWN;
        }
        time_ms += max_u64(answer_u64(*step, "at_least"),
                           answer_u64(*step, "at_most") + answer_u64(*step, "within"));
        time_ms += answer_u64(*step, "open_for") + answer_u64(*step, "after");
        time_ms += policy.json != NULL ? calls * powers_call_ms(planning) : 0;
        if (census_is_hidden(&planning->census, *step, policy)) {
            time_ms += (calls + 1) * (opening_ms + answer_u64(*step, "second"));
        }
    }
    return time_ms;
}

/* Returns how many further calls halve the absent weight and the vacant seats to nothing. A silent
 * group takes two calls in any case, because all members vote only after it has ignored one. */
static unsigned calls_needed(const struct census *census, const struct route *amendment)
{
    uint64_t weight = 0;
    uint64_t seats = 0;
    for (uint32_t rank = 0; rank < census->count; rank++) {
        weight += census->members[rank].weight;
    }
    answer_foreach (step, amendment->question.track, "steps") {
        seats = max_u64(seats, census_seats(census, coalition_step_groups(step)));
    }
    unsigned calls = 2;
    while (max_u64(weight, seats) > UINT64_C(1) << calls) {
        calls++;
    }
    return calls;
}

/* Returns the time in which an amendment helps, however many are silent. It can only clear the way
 * for a group's election, and another one may still be running then. */
static uint64_t longest_time(const struct planning *planning, const char *group, uint64_t amend_ms)
{
    const struct route *election = group[0] == '\0' ? NULL : routes_election(planning, group);
    if (election == NULL) {
        return amend_ms;
    }
    uint64_t time_ms = full_time(planning, election, 0);
    if (time_ms == TIME_UNKNOWN) {
        return TIME_UNKNOWN;
    }
    struct answer track = election->question.track;
    uint64_t wait_ms = 0; /* of that other election, for its meeting */
    answer_foreach (step, track, "steps") {
        if (answer_has(step, "routes.no_meeting")) {
            wait_ms = 2 * answer_u64(track, "elects.before");
        }
    }
    return amend_ms + wait_ms + 2 * time_ms + PAUSE_MS;
}

/* --- Ways --- */

/* Returns whether a route serves a remedy. An election does only if a single vacancy begins it. */
static bool serves(const struct census *census, struct answer track, enum remedy_kind kind,
                   const char *group)
{
    if (kind == REMEDY_AMEND || answer_contains(track, "may", "rules")) {
        return kind == REMEDY_AMEND && answer_contains(track, "may", "rules");
    }
    if (kind == REMEDY_RECOVER) {
        return routes_recovers(track);
    }
    if (kind == REMEDY_REMOVE) {
        return (routes_changes(track, "members") & ROUTES_REMOVE) != 0;
    }
    uint64_t seats = answer_u64(answer_field(answer_at(census->file, "groups"), group), "seats");
    unsigned changes = routes_changes(track, group);
    return answer_is(track, "elects.group", group)
               ? answer_has(track, "elects.vacancy") || seats <= 2 ||
                     !census_can_vote(census, group)
               : (changes & ROUTES_ADD) != 0 || changes == ROUTES_CALL;
}

static struct remedy on_route(const struct planning *planning, const struct route *route)
{
    return (struct remedy){.route = route,
                           .needs = route == NULL ? COVER_NONE
                                                  : (uint32_t)max_u64(route->figures.enough, 1),
                           .time_ms = route == NULL ? TIME_UNKNOWN : full_time(planning, route, 0)};
}

struct remedy remedies_find(const struct planning *planning, enum remedy_kind kind,
                            const char *group)
{
    const char *const powers[][2] = {
        [REMEDY_ELECT] = {scope_format(planning->scope, "group:%s", group)},
        [REMEDY_RECOVER] = {"recover"},
        [REMEDY_REMOVE] = {"membership", "depart"},
        [REMEDY_AMEND] = {NULL}};
    for (size_t i = 0; i < 2 && powers[kind][i] != NULL; i++) {
        const char *power = powers[kind][i];
        uint64_t *holders = powers_holders(planning, power);
        census_remove_invitees(&planning->census, holders);
        if (census_count(&planning->census, holders) >= powers_officers(planning, power)) {
            return (struct remedy){.power = power,
                                   .needs = powers_officers(planning, power),
                                   .time_ms = powers_wait_ms(planning, power)};
        }
    }
    struct remedy best = on_route(planning, NULL);
    planning_foreach_route (route, planning) {
        if (!serves(&planning->census, route->question.track, kind, group)) {
            continue;
        }
        struct remedy way = on_route(planning, route);
        if (kind == REMEDY_ELECT &&
            (routes_changes(route->question.track, group) & ROUTES_ADD) == 0) {
            struct remedy called = on_route(planning, routes_election(planning, group));
            way.needs = (uint32_t)max_u64(way.needs, called.needs);
            way.time_ms = max_u64(way.time_ms, called.time_ms) == TIME_UNKNOWN
                              ? TIME_UNKNOWN
                              : way.time_ms + called.time_ms;
        }
        best = way.needs < best.needs ? way : best;
    }
    return best;
}

/* --- Rows --- */

static const char *number_or_null(struct scope *scope, uint64_t number, uint64_t none)
{
    return number == none ? NULL : scope_number(scope, number);
}

static const char *way_text(struct scope *scope, struct remedy way)
{
    if (way.needs == COVER_NONE) {
        return words_say(scope, "plan.remedy.calls");
    }
    const char *id = way.time_ms == TIME_UNKNOWN ? "plan.remedy.meeting"
                     : way.time_ms == 0          ? "plan.remedy.at_once"
                                                 : "plan.remedy.within";
    return words_say(scope, id, "time", words_length(scope, way.time_ms), "members",
                     words_count(scope, "plan.members", way.needs), "way",
                     way.route != NULL
                         ? words_say(scope, "plan.way.track", "track", way.route->label)
                         : words_say(scope, "plan.way.officers"));
}

/* Adds a row, and returns its way in words. The amending track serves if nothing else does. */
static const char *add_row(const struct planning *planning, struct answer rows,
                           enum remedy_kind kind, const char *group, uint64_t longest_ms)
{
    struct scope *scope = planning->scope;
    struct remedy way = remedies_find(planning, kind, group);
    way = way.needs == COVER_NONE ? remedies_find(planning, REMEDY_AMEND, "") : way;
    (void)json_array_append_new(
        rows.json,
        json_pack("{s:s, s:s?, s:s?, s:s?, s:s?, s:s?, s:s?}", "what", kind_names[kind], "group",
                  kind == REMEDY_ELECT ? group : NULL, "track",
                  way.route == NULL ? NULL : way.route->name, "power", way.power, "needs",
                  number_or_null(scope, way.needs, COVER_NONE), "time_ms",
                  number_or_null(scope, way.time_ms, TIME_UNKNOWN), "longest_ms",
                  number_or_null(scope, longest_time(planning, group, longest_ms), TIME_UNKNOWN)));
    return way_text(scope, way);
}

struct answer remedies_rows(const struct planning *planning, struct answer sentences)
{
    struct scope *scope = planning->scope;
    const struct route *amendment = planning->amendment;
    struct answer rows = words_list(scope);
    struct answer groups = answer_own(scope, json_object()); /* their names, by way */
    if (amendment == NULL) {
        return rows;
    }
    uint64_t longest_ms =
        full_time(planning, amendment, calls_needed(&planning->census, amendment));
    answer_foreach_field (name, group, planning->census.file, "groups") {
        if (json_object_get(planning->offices, name) != NULL) {
            words_add(
                answer_field_array(groups, add_row(planning, rows, REMEDY_ELECT, name, longest_ms)),
                words_name(scope, WORDS_GROUP, name));
        }
    }
    answer_foreach_field (way, names, groups, "") {
        words_add(sentences,
                  words_say(scope, "plan.remedy.elect", "names", words_and(names), "way", way));
    }
    for (enum remedy_kind kind = REMEDY_RECOVER; kind <= REMEDY_AMEND; kind++) {
        const char *id = words_id(scope, "plan.remedy.", kind_names[kind]);
        words_add(sentences,
                  words_say(scope, id, "way", add_row(planning, rows, kind, "", longest_ms)));
    }
    words_add(sentences, words_say(scope, "plan.remedy.longest", "track", amendment->title, "time",
                                   words_length(scope, longest_ms)));
    return rows;
}
