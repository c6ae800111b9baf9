/* See flow.h. */
#include "client/words/flow.h"

#include <string.h>

#include "client/words/name.h"
#include "client/words/route.h"
#include "client/words/step.h"

/* --- Reading --- */

/* Returns the body of the track's fixed effect of this kind, or a missing value. */
static struct answer fixed_effect(struct answer track, const char *kind)
{
    answer_foreach (effect, track, "effects") {
        if (answer_field(effect, kind).json != NULL) {
            return answer_field(effect, kind);
        }
    }
    return answer_borrow(track.scope, NULL);
}

/* Returns the index after the last step of a kind, or 0. */
static size_t after_last(const struct flow *flow, const char *kind)
{
    size_t after = flow->count;
    while (after > 0 && !answer_is(flow->steps[after - 1], "kind", kind)) {
        after--;
    }
    return after;
}

/* Returns the step with the keys for which its `notice` stands. */
static struct answer with_times(struct answer step)
{
    json_t *notice = answer_at(step, "notice").json;
    if (notice == NULL) {
        return step;
    }
    struct answer whole = answer_own(step.scope, json_pack("{s:O, s:O, s:s}", "at_least", notice,
                                                           "at_most", notice, "late", "next"));
    (void)json_object_update(whole.json, step.json);
    return whole;
}

void flow_read(struct answer track, struct flow *flow)
{
    flow->count = 0;
    answer_foreach (step, track, "steps") {
        if (flow->count < LIMIT_STEPS) {
            flow->steps[flow->count++] = with_times(step);
        }
    }
    if (after_last(flow, "enact") > 0) {
        flow->enact = after_last(flow, "enact") - 1;
        return;
    }
    /* Insert the step `enact` where the cluster does: at the end of an option's track, otherwise
     * after the last vote or the last review. */
    flow->enact = fixed_effect(track, "option.add").json != NULL ? flow->count
                  : after_last(flow, "vote") > 0                 ? after_last(flow, "vote")
                                                                 : after_last(flow, "review");
    for (size_t i = flow->count++; i > flow->enact; i--) {
        flow->steps[i] = flow->steps[i - 1];
    }
    flow->steps[flow->enact] =
        answer_own(track.scope, json_pack("{s:s, s:s}", "name", "enact", "kind", "enact"));
}

const char *flow_success(struct answer step)
{
    return answer_is(step, "kind", "vote") ? "passed" : "done";
}

static size_t find_step(const struct flow *flow, const char *name)
{
    for (size_t i = 0; i < flow->count; i++) {
        if (answer_is(flow->steps[i], "name", name)) {
            return i;
        }
    }
    return FLOW_NO_STEP;
}

static bool counts_objections(struct answer step)
{
    bool counts = !answer_has(step, "conditions");
    answer_foreach (condition, step, "conditions") {
        counts = counts || strstr(answer_text(condition, ""), "object") != NULL;
    }
    return counts && answer_is(step, "kind", "review") && !answer_has(step, "sponsors") &&
           !answer_is(step, "objections", "ignore");
}

/* Returns where the step leads if it ends with `end`: the name of a step, `author`, `reject` or
 * `postpone`. Returns "" if the proposal stays in the step, or its track ends. Of a vote's default
 * routes, only `passed` and `failed` are returned. */
static const char *target_of(const struct flow *flow, size_t index, const char *end)
{
    struct answer step = flow->steps[index];
    const char *written = answer_text(answer_field(answer_at(step, "routes"), end), "");
    const char *late = strcmp(end, "late") == 0 ? answer_text(step, "late") : "";
    if (written[0] != '\0') {
        return written;
    }
    if (strcmp(end, flow_success(step)) == 0 || strcmp(late, "next") == 0) {
        return index + 1 < flow->count ? answer_text(flow->steps[index + 1], "name") : "";
    }
    if (strcmp(late, "return") == 0 ||
        (strcmp(end, "objected") == 0 && counts_objections(step) && index < flow->enact)) {
        return "author";
    }
    bool fails = strcmp(end, "failed") == 0 && answer_is(step, "kind", "vote");
    return fails || strcmp(late, "reject") == 0 ? "reject" : "";
}

size_t flow_next(const struct flow *flow, size_t index, const char *end)
{
    return find_step(flow, target_of(flow, index, end));
}

size_t flow_moved_to(const struct flow *flow, struct answer attached)
{
    return find_step(flow, answer_text(fixed_effect(attached, "proposal.move"), "to"));
}

struct answer flow_vote_of(const struct flow *flow, size_t index)
{
    struct answer vote = answer_borrow(flow->steps[index].scope, NULL);
    for (size_t i = 0; i < flow->count; i++) {
        if (answer_is(flow->steps[i], "kind", "vote")) {
            vote = flow->steps[i];
            if (i >= index) {
                break;
            }
        }
    }
    return vote;
}

/* --- Words --- */

static const char *const ends[] = {
    "done",       "passed",           "unopposed",   "runoff",          "tied",
    "failed",     "rejected_by_veto", "to_revision", "experts_missing", "no_quorum",
    "not_opened", "objected",         "late",        "no_meeting"};

#define END_COUNT (sizeof ends / sizeof ends[0])

/* `step_id` is the message for a target that is a step. */
static const char *route_text(struct scope *scope, const char *cause, const char *target,
                              const char *step_id)
{
    const char *id = words_id(scope, "track.to.", target);
    /* Pages show the names of steps in words, and the command line shows them as in the file. */
    const char *step = words_have_names() ? words_of_name(scope, words_label(target))
                                          : words_label(target);
    return words_say(scope, "track.route", "cause", cause, "result",
                     id != NULL ? words_say(scope, id) : words_say(scope, step_id, "step", step));
}

/* Describes the route that a step has for an end. */
static const char *end_text(struct answer step, const char *end, const char *target)
{
    return route_text(step.scope, words_step_end(step, end), target,
                      strcmp(end, "runoff") == 0 ? "track.to_runoff" : "track.to_step");
}

const char *words_routes_of(struct answer step)
{
    struct answer sentences = words_list(step.scope);
    for (size_t i = 0; i < END_COUNT; i++) {
        struct answer target = answer_field(answer_at(step, "routes"), ends[i]);
        if (target.json != NULL) {
            words_add(sentences,
                      words_sentence(step.scope, end_text(step, ends[i], answer_text(target, ""))));
        }
    }
    return words_list_join(sentences, " ");
}

static void add_exit(struct answer exits, const char *target, const char *text)
{
    (void)json_array_append_new(exits.json, json_pack("{s:s, s:s}", "to", target, "text", text));
}

/* Returns the routes that leave a step, except the usual one to the next step. A motion that can be
 * attached during the step counts as a route. */
static struct answer exits_of(const struct flow *flow, size_t index, struct answer tracks)
{
    struct answer step = flow->steps[index];
    struct answer exits = words_list(step.scope);
    bool goes_on = flow_next(flow, index, flow_success(step)) == index + 1;
    for (size_t i = 0; i < END_COUNT; i++) {
        const char *target = target_of(flow, index, ends[i]);
        bool is_plain =
            goes_on && find_step(flow, target) == index + 1 &&
            (strcmp(ends[i], flow_success(step)) == 0 || answer_is(step, "kind", "discussion"));
        if (target[0] != '\0' && !is_plain) {
            add_exit(exits, target, end_text(step, ends[i], target));
        }
    }
    answer_foreach (id, step, "takes") {
        const char *name = answer_text(id, "");
        struct answer move = fixed_effect(answer_field(tracks, name), "proposal.move");
        if (move.json != NULL) {
            const char *to = answer_text(move, "to");
            const char *cause = words_say(step.scope, "track.moved", "track",
                                          words_name(step.scope, WORDS_TRACK, name));
            add_exit(exits, to, route_text(step.scope, cause, to, "track.to_step"));
        }
    }
    return exits;
}

struct answer words_flow(struct answer track, struct answer tracks)
{
    struct flow flow;
    struct answer steps = words_list(track.scope);
    flow_read(track, &flow);
    for (size_t i = 0; i < flow.count; i++) {
        struct answer step = flow.steps[i];
        const char *text =
            i == flow.enact && fixed_effect(track, "option.add").json != NULL
                ? words_sentence(track.scope, words_say(track.scope, "track.enact_option"))
                : words_step_rule(step);
        (void)json_array_append_new(
            steps.json, json_pack("{s:s, s:s, s:s, s:b, s:O}", "name", answer_text(step, "name"),
                                  "text", text, "terms", words_step_terms(step), "goes_on",
                                  flow_next(&flow, i, flow_success(step)) == i + 1, "exits",
                                  exits_of(&flow, i, tracks).json));
    }
    return steps;
}
