/* Finds the figures of each track and policy. See planning.h. */
#include <string.h>
#include <strings.h>

#include "client/constitution/planning.h"
#include "client/words/effect.h"
#include "client/words/flow.h"
#include "client/words/name.h"

/* The budget of all searches together, and the least of one (struct cover). With these a plan takes
 * a few seconds at the limits of a file. */
#define BUDGET     400000u
#define BUDGET_MIN 200u

const char *routes_policy_for(struct answer vote, const char *category)
{
    answer_foreach_field (key, policy, vote, "policies") {
        if (strcasecmp(key, category) == 0 && json_is_string(policy.json)) {
            return answer_text(policy, "");
        }
    }
    return answer_text(vote, "policy");
}

/* Returns the shortest time until `enact`, if every step succeeds. If `is_opposed`, some voters
 * delay it by staying silent. */
static uint64_t least_time(const struct census *census, struct answer track, const char *category,
                           bool is_opposed)
{
    struct flow flow;
    uint64_t time_ms = 0;
    flow_read(track, &flow);
    for (size_t i = 0, count = 0; i <= flow.enact && count < flow.count; count++) {
        struct answer step = flow.steps[i];
        struct answer policy =
            answer_field(answer_at(census->file, "policies"), routes_policy_for(step, category));
        uint64_t open_ms = answer_u64(step, "open_for");
        uint64_t early_ms = answer_u64(
            policy, answer_has(policy, "close_when") ? "min_open_ms" : "early_close.min_open_ms");
        bool is_early = (answer_has(policy, "early_close") || answer_has(policy, "close_when")) &&
                        !census_is_hidden(census, step, policy);
        bool is_delayed = is_opposed &&
                          strstr(answer_text(policy, "close_when"), "missing") != NULL;
        time_ms += is_early && !is_delayed && early_ms < open_ms ? early_ms : open_ms;
        time_ms += answer_u64(step, "after") + answer_u64(step, "second") +
                   (answer_has(step, "ready") && !is_opposed ? 0 : answer_u64(step, "at_least"));
        i = flow_next(&flow, i, flow_success(step));
    }
    return time_ms;
}

/* Returns whether two categories have the same policy in every vote of a track. */
static bool share_policies(struct answer track, const char *one, const char *other)
{
    answer_foreach (step, track, "steps") {
        if (strcmp(routes_policy_for(step, one), routes_policy_for(step, other)) != 0) {
            return false;
        }
    }
    return true;
}

/* Returns the route for a category among those from `first` on. Adds it if it is new. */
static struct route *route_of(struct planning *planning, size_t first, const char *name,
                              const char *category)
{
    struct answer file = planning->census.file;
    struct answer track = answer_field(answer_at(file, "tracks"), name);
    for (size_t i = first; i < planning->route_count; i++) {
        if (share_policies(track, planning->routes[i].question.category, category)) {
            return &planning->routes[i];
        }
    }
    const char *policy_name = routes_policy_for(coalition_vote_step(track), category);
    struct route *route = &planning->routes[planning->route_count++];
    *route = (struct route){
        .name = name,
        .policy_name = policy_name,
        .question = {.track = track,
                     .policy = answer_field(answer_at(file, "policies"), policy_name),
                     .category = category},
        .categories = words_list(planning->scope),
        .title = words_name(planning->scope, WORDS_TRACK, name),
        .label = words_name(planning->scope, WORDS_TRACK, name),
        .least_ms = least_time(&planning->census, track, category, false),
        .opposed_ms = least_time(&planning->census, track, category, true)};
    return route;
}

static void add_track(struct planning *planning, const char *name, struct answer track)
{
    size_t first = planning->route_count;
    answer_foreach (item, track, "categories") {
        const char *category = answer_text(item, "");
        words_add(route_of(planning, first, name, category)->categories, category);
    }
    /* A track without any vote or review, such as a nomination, has no figures. */
    if (planning->route_count == first && coalition_vote_step(track).json != NULL) {
        (void)route_of(planning, first, name, "");
    }
    for (size_t i = first; i < planning->route_count && planning->route_count > first + 1; i++) {
        struct route *route = &planning->routes[i];
        struct answer labels = words_list(planning->scope);
        answer_foreach (item, route->categories, "") {
            const char *text = answer_text(item, "");
            words_add(labels, words_label(text) == text
                                  ? text
                                  : words_member_text(answer_borrow(item.scope, NULL), text));
        }
        route->label =
            words_note(planning->scope, route->title, words_list_join(labels, words_comma()));
    }
}

static void count_routes(struct planning *planning)
{
    struct route *easiest = NULL;
    for (size_t i = 0; i < planning->route_count; i++) {
        struct route *route = &planning->routes[i];
        route->question.budget = BUDGET_MIN + BUDGET / planning->route_count;
        route->alone = census_nobody(&planning->census, planning->scope);
        route->figures = coalition_count(&planning->census, &route->question, route->alone);
        if (easiest == NULL || easiest->name != route->name) {
            easiest = route;
        } else if (route->figures.pass < easiest->figures.pass) {
            easiest->is_easiest = false;
            easiest = route;
        }
        easiest->is_easiest = true;
        if (answer_contains(route->question.track, "may", "rules")) {
            planning->amendment = easiest;
        }
    }
}

bool planning_find_routes(struct planning *planning)
{
    size_t most = 1;
    answer_foreach_field (name, track, planning->census.file, "tracks") {
        most += 1 + answer_count(track, "categories");
    }
    planning->routes = scope_allocate(planning->scope, most, sizeof *planning->routes);
    if (planning->routes == NULL) {
        return false;
    }
    answer_foreach_field (name, track, planning->census.file, "tracks") {
        add_track(planning, name, track);
    }
    count_routes(planning);
    return !planning->scope->failed;
}

const struct route *routes_election(const struct planning *planning, const char *group)
{
    planning_foreach_route (route, planning) {
        if (answer_is(route->question.track, "elects.group", group)) {
            return route;
        }
    }
    return NULL;
}

/* --- What effects can do --- */

bool routes_can_name(struct answer track)
{
    bool can_name = false;
    answer_foreach (allowed, track, "may") {
        const char *name = answer_text(allowed, "");
        can_name = can_name || strncmp(name, "member", 6) == 0 ||
                   (strncmp(name, "group", 5) == 0 && strcmp(name, "group.call-election") != 0);
    }
    return can_name;
}

bool routes_names_member(struct answer track)
{
    bool names = false;
    answer_foreach (effect, track, "effects") {
        answer_foreach_field (command, body, effect, "") {
            names = names || answer_is(body, "id", "$member") ||
                    answer_contains(body, "members", "$member");
        }
    }
    return names;
}

bool routes_recovers(struct answer track)
{
    return answer_contains(track, "may", "recover") ||
           answer_contains(track, "may", "member.replace-keys");
}

static unsigned changes_members(struct answer track)
{
    bool has_all = answer_contains(track, "may", "membership");
    bool updates = has_all || answer_contains(track, "may", "member.update");
    bool revokes = has_all || answer_contains(track, "may", "member.revoke");
    unsigned changes = updates ? ROUTES_ADD | ROUTES_REMOVE | ROUTES_WEIGH : 0;
    changes |= answer_has(track, "admits") || answer_contains(track, "may", "member.admit")
                   ? ROUTES_ADD
                   : 0;
    answer_foreach (effect, track, "effects") {
        struct answer update = answer_field(effect, "member.update");
        struct answer revoke = answer_field(effect, "member.revoke");
        revokes = revokes || (revoke.json != NULL && !answer_is(revoke, "id", "$author"));
        changes |= answer_has(update, "weight") ? ROUTES_WEIGH : 0;
        if (answer_is(update, "status", "active")) {
            changes |= ROUTES_ADD;
        } else if (answer_has(update, "status") && !answer_is(update, "id", "$author")) {
            changes |= ROUTES_REMOVE;
        }
    }
    return changes | (revokes ? ROUTES_REMOVE : 0);
}

unsigned routes_changes(struct answer track, const char *group)
{
    static const char prefix[] = "group:";
    if (strcmp(group, "members") == 0) {
        return changes_members(track);
    }
    unsigned changes = answer_is(track, "elects.group", group) ? ROUTES_ADD : 0;
    answer_foreach (item, track, "may") {
        const char *right = answer_text(item, "");
        bool is_power = strncmp(right, prefix, sizeof prefix - 1) == 0 &&
                        strcmp(right + sizeof prefix - 1, group) == 0;
        bool does_both = is_power || strcmp(right, "member.update") == 0;
        changes |= does_both || strcmp(right, "group.add") == 0 ? ROUTES_ADD : 0;
        changes |= does_both || strcmp(right, "group.remove") == 0 ? ROUTES_REMOVE : 0;
        changes |= strcmp(right, "group.call-election") == 0 ? ROUTES_CALL : 0;
    }
    answer_foreach (effect, track, "effects") {
        struct answer update = answer_field(effect, "member.update");
        bool adds = answer_is(answer_field(effect, "group.add"), "group", group) ||
                    answer_is(answer_field(effect, "group.elect"), "group", group) ||
                    answer_contains(update, "add_classes", group) ||
                    answer_contains(update, "add_roles", group);
        bool removes = answer_is(answer_field(effect, "group.remove"), "group", group) ||
                       answer_contains(update, "remove_classes", group) ||
                       answer_contains(update, "remove_roles", group);
        changes |= (adds ? ROUTES_ADD : 0) | (removes ? ROUTES_REMOVE : 0);
        changes |= answer_is(answer_field(effect, "group.call-election"), "group", group)
                       ? ROUTES_CALL
                       : 0;
    }
    return changes;
}

/* --- Rows --- */

/* An unknown figure stays in the JSON as an upper bound, because null means "impossible" there. */
static void put_figure(struct answer row, const char *key, uint32_t figure, bool is_known)
{
    struct scope *scope = row.scope;
    (void)json_object_set_new(row.json, key,
                              figure == COVER_NONE ? json_null()
                                                   : json_string(scope_number(scope, figure)));
    const char *text = !is_known              ? "?"
                       : figure == COVER_NONE ? words_say(scope, "plan.figure.none")
                                              : words_number(row, key);
    (void)json_object_set_new(json_object_get(row.json, "words"), key, json_string(text));
}

void routes_write_figures(struct answer row, const struct coalition *figures)
{
    bool is_exact = figures->is_exact && !figures->is_pass_open;
    put_figure(row, "pass", figures->pass, is_exact);
    put_figure(row, "block", figures->block, figures->is_exact || figures->block == 1);
    (void)json_object_set_new(row.json, "exact", json_boolean(is_exact));
}

static const char *ways_text(struct scope *scope, unsigned ways)
{
    static const struct {
        enum coalition_way way;
        const char *id;
    } names[] = {{COALITION_MANAGER, "plan.block.manager"}, {COALITION_REVIEW, "plan.block.review"},
                 {COALITION_CONCERN, "plan.block.concern"}, {COALITION_VOTE, "plan.block.vote"},
                 {COALITION_QUORUM, "plan.block.quorum"},   {COALITION_VETO, "plan.block.veto"},
                 {COALITION_EXPERTS, "plan.block.experts"}};
    struct builder text = builder_begin(scope);
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        if ((ways & (unsigned)names[i].way) != 0) {
            builder_add_item(&text, words_comma(), words_say(scope, names[i].id));
        }
    }
    return text.text;
}

uint32_t routes_at_quorum(const struct coalition *figures)
{
    /* If abstentions count against a proposal, they can fill only about half of its quorum. */
    uint32_t majority = figures->counts_abstentions ? figures->unopposed / 2 + 1 : 0;
    return majority > figures->least ? majority : figures->least;
}

struct answer routes_rows(const struct planning *planning)
{
    struct scope *scope = planning->scope;
    struct answer rows = words_list(scope);
    for (size_t i = 0; i < planning->route_count; i++) {
        const struct route *route = &planning->routes[i];
        const struct coalition *figures = &route->figures;
        struct answer row = answer_own(
            scope, json_pack("{s:s, s:O, s:s, s:{s:s, s:s}}", "track", route->name, "categories",
                             route->categories.json, "policy", route->policy_name, "words", "track",
                             route->label, "blocked_by", ways_text(scope, figures->ways)));
        put_figure(row, "voters", figures->voters, true);
        put_figure(row, "unopposed", figures->unopposed, figures->is_exact);
        bool has_least = figures->is_exact && !figures->is_least_open;
        put_figure(row, "least", has_least ? figures->least : COVER_NONE, has_least);
        put_figure(row, "at_quorum",
                   figures->unopposed == COVER_NONE ? COVER_NONE : routes_at_quorum(figures),
                   figures->is_exact);
        routes_write_figures(row, figures);
        (void)json_array_append(rows.json, row.json);
    }
    return rows;
}
