/* Judges the steps that wait for meetings. See planning.h. */
#include <string.h>

#include "client/constitution/planner.h"
#include "client/constitution/planning.h"
#include "client/words/flow.h"
#include "client/words/group.h"
#include "client/words/meeting.h"
#include "client/words/name.h"
#include "client/words/time.h"
#include "governance/tally/condition.h"

/* Returns the group of a meeting, or of a step's key `meeting`. */
static const char *group_of(struct answer meeting)
{
    return answer_has(meeting, "group") ? answer_text(meeting, "group") : "members";
}

/* Returns the group that must meet for a step, which may be `members`. */
static const char *body_of(const struct flow *flow, size_t index)
{
    struct answer meeting = answer_at(flow->steps[index], "meeting");
    struct answer voters = coalition_step_groups(flow_vote_of(flow, index));
    if (!answer_has(meeting, "group") && answer_count(voters, "") == 1) {
        return answer_text(voters, "0");
    }
    return group_of(meeting);
}

/* --- Warnings --- */

static bool is_planned(struct answer file, const char *body)
{
    answer_foreach_field (name, meeting, file, "meetings") {
        if (strcmp(group_of(meeting), body) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns whether anybody can call a meeting of a body. The amending track does not count, although
 * it has all powers. */
static bool can_be_called(const struct planning *planning, const char *body)
{
    const struct census *census = &planning->census;
    const char *power = scope_format(planning->scope, "meetings:%s", body);
    bool can = census_count(census, powers_holders(planning, "meetings")) > 0 ||
               census_count(census, powers_holders(planning, power)) > 0;
    answer_foreach_field (name, track, census->file, "tracks") {
        can = can || answer_contains(track, "may", "meetings") ||
              answer_contains(track, "may", power) || answer_contains(track, "may", "meeting.call");
        answer_foreach (effect, track, "effects") {
            can = can || answer_field(effect, "meeting.call").json != NULL;
        }
    }
    return can;
}

/* Returns the id of a warning about the meeting for which a step waits, or NULL. */
static const char *find_warning(const struct planning *planning, const struct flow *flow,
                                size_t index)
{
    struct answer file = planning->census.file;
    struct answer step = flow->steps[index];
    struct answer voters = coalition_step_groups(flow_vote_of(flow, index));
    const char *body = body_of(flow, index);
    if (!is_planned(file, body) && !can_be_called(planning, body)) {
        return "plan.warn.meeting";
    }
    if (answer_count(voters, "") > 1 && !answer_contains(voters, "", "members") &&
        !answer_has(step, "meeting.group") && !answer_has(step, "meeting.name")) {
        return "plan.warn.joint_meeting";
    }
    if (!is_planned(file, body) && answer_count(file, "meetings") > 0) {
        return "plan.warn.no_such_meeting";
    }
    return NULL;
}

static bool has_unequal_voters(const struct census *census, struct answer vote)
{
    const uint64_t *voters = census_groups(census, coalition_step_groups(vote), CENSUS_VOTING);
    uint64_t weight = 0;
    for (uint32_t rank = 0; rank < census->count; rank++) {
        if (!census_has(voters, rank)) {
            continue;
        }
        if (weight != 0 && census->members[rank].weight != weight) {
            return true;
        }
        weight = census->members[rank].weight;
    }
    return false;
}

/* Returns whether a policy compares yes and no only by heads. */
static bool counts_heads(struct answer policy)
{
    bool counts = false;
    answer_foreach (text, policy, "conditions") {
        struct condition condition;
        struct condition_fault fault;
        if (condition_parse(slice_of_text(answer_text(text, "")), CONDITION_OF_VOTE, &condition,
                            &fault) &&
            condition_counts(&condition, MEASURE_YES) && condition_counts(&condition, MEASURE_NO)) {
            if (condition.unit == CONDITION_WEIGHT) {
                return false;
            }
            counts = true;
        }
    }
    return counts && !answer_has(policy, "pass");
}

static void warn_of_heads(const struct planning *planning, struct answer list)
{
    struct answer policies = answer_at(planning->census.file, "policies");
    struct answer names = words_list(list.scope);
    planning_foreach_route (route, planning) {
        answer_foreach (step, route->question.track, "steps") {
            const char *id = routes_policy_for(step, route->question.category);
            if (!answer_has(step, "meeting") || !counts_heads(answer_field(policies, id))) {
                continue;
            }
            const char *name = words_name(list.scope, WORDS_POLICY, id);
            if (!answer_contains(names, "", name) && has_unequal_voters(&planning->census, step)) {
                words_add(names, name);
            }
        }
    }
    if (answer_count(names, "") > 0) {
        words_add(list, words_say(list.scope, "plan.warn.heads", "names", words_and(names)));
    }
}

void meetings_warn(const struct planning *planning, struct answer list)
{
    answer_foreach_field (name, track, planning->census.file, "tracks") {
        struct flow flow;
        flow_read(track, &flow);
        for (size_t i = 0; i < flow.count; i++) {
            if (!answer_has(flow.steps[i], "meeting")) {
                continue;
            }
            const char *id = find_warning(planning, &flow, i);
            if (id != NULL) {
                words_add(list, words_say(list.scope, id, "track",
                                          words_name(list.scope, WORDS_TRACK, name), "step",
                                          answer_text(flow.steps[i], "name"), "meeting",
                                          words_meeting_of(list.scope, body_of(&flow, i)), "group",
                                          "{group: NAME}"));
                break; /* the track's later steps would mostly repeat it */
            }
        }
    }
    warn_of_heads(planning, list);
}

/* --- What to amend --- */

static bool has_step_with(struct answer track, const char *path)
{
    answer_foreach (step, track, "steps") {
        if (answer_has(step, path)) {
            return true;
        }
    }
    return false;
}

/* Returns whether a proposal can come before any meeting of all members without a discussion first.
 */
static bool lacks_notice(struct answer track)
{
    struct flow flow;
    flow_read(track, &flow);
    for (size_t i = 0; i < flow.count; i++) {
        struct answer step = flow.steps[i];
        if (answer_has(step, "meeting")) {
            return !answer_has(step, "meeting.name") && strcmp(body_of(&flow, i), "members") == 0;
        }
        if (answer_has(step, "at_least") && answer_u64(step, "at_least") > 0) {
            break;
        }
    }
    return false;
}

static bool lacks_runoff(struct answer file, struct answer track)
{
    struct answer policy = answer_field(answer_at(file, "policies"),
                                        answer_text(coalition_vote_step(track), "policy"));
    return answer_is(policy, "method", "approval") && answer_u64(policy, "pass.0") > 0 &&
           !has_step_with(track, "routes.runoff");
}

static bool lacks_cap(struct answer track)
{
    answer_foreach (step, track, "steps") {
        if (answer_has(step, "delegation") && !answer_has(step, "delegation.most")) {
            return true;
        }
    }
    return false;
}

struct answer meetings_advice(struct answer file)
{
    struct scope *scope = file.scope;
    struct answer list = words_list(scope);
    struct answer tracks = answer_own(scope, json_object()); /* their names, by what they lack */
    bool meets = false;
    bool all_elect = false;
    answer_foreach_field (name, track, file, "tracks") {
        meets = meets || has_step_with(track, "meeting");
        bool elects = answer_has(track, "elects");
        if (elects &&
            answer_contains(coalition_step_groups(coalition_vote_step(track)), "", "members")) {
            all_elect = true;
        }
        if (answer_count(track, "categories") > 0 && lacks_notice(track)) {
            words_add(answer_field_array(tracks, "notice"), name);
        }
        if (elects && !has_step_with(track, "meeting")) {
            words_add(answer_field_array(tracks, "election"), name);
        }
        if (elects && lacks_runoff(file, track)) {
            words_add(answer_field_array(tracks, "runoff"), name);
        }
        if (lacks_cap(track)) {
            words_add(answer_field_array(tracks, "proxies"), name);
        }
    }
    /* The first `club` decided nothing at its meetings, but could have elected there. */
    bool is_private = answer_is(file, "reads", "members");
    bool is_club = is_private && all_elect && answer_count(file, "powers.meetings") > 0;
    if (!meets && !is_club) {
        return list;
    }
    if (meets && !answer_has(file, "room")) {
        words_add(list, words_say(scope, "plan.advice.room"));
    }
    answer_foreach_field (lack, names, tracks, "") {
        const char *id = words_id(scope, "plan.advice.", lack);
        words_add(list, words_say(scope, id, "names", words_and(names)));
    }
    return list;
}

/* --- A meeting by petition --- */

/* Returns the longest notice that a step needs of a body's meeting. */
static uint64_t notice_needed(struct answer file, const char *body)
{
    uint64_t longest_ms = 0;
    answer_foreach_field (name, track, file, "tracks") {
        struct flow flow;
        flow_read(track, &flow);
        for (size_t i = 0; i < flow.count; i++) {
            uint64_t notice_ms = answer_u64(flow.steps[i], "meeting.notice");
            if (notice_ms > longest_ms && strcmp(body_of(&flow, i), body) == 0) {
                longest_ms = notice_ms;
            }
        }
    }
    return longest_ms;
}

const char *planner_call_deadline(struct answer file, struct answer effects)
{
    struct scope *scope = effects.scope;
    answer_foreach (effect, effects, "") {
        struct answer call = answer_field(effect, "meeting.call");
        if (call.json == NULL) {
            continue;
        }
        uint64_t at_ms = answer_u64(call, "at");
        uint64_t notice_ms = notice_needed(file, group_of(call));
        if (notice_ms > 0 && at_ms > notice_ms) {
            return words_say(scope, "meeting.last_signature", "length",
                             words_length(scope, notice_ms), "time",
                             words_date(scope, at_ms - notice_ms));
        }
    }
    return "";
}
