/* See route.h. */
#include "client/words/route.h"

#include <string.h>

#include "client/words/name.h"

#define AT_ONCE_MS 60000u

static const char *step_name(struct answer past, const char *path)
{
    return words_of_name(past.scope, words_label(answer_text(past, path)));
}

static const char *result_of(struct answer past)
{
    struct scope *scope = past.scope;
    if (!answer_is(past, "next", "")) {
        return words_say(scope, "route.to_step", "step", step_name(past, "next"));
    }
    if (answer_has(past, "exhausted")) {
        return words_say(scope, "route.exhausted");
    }
    const char *end = words_lookup(scope, "route.to.", answer_text(past, "end"), "");
    return end[0] != '\0' ? end : words_say(scope, "route.to_end");
}

const char *words_step_end(struct answer step, const char *end)
{
    return strcmp(end, "done") == 0
               ? words_lookup(step.scope, "route.done.", answer_text(step, "kind"), "")
               : words_lookup(step.scope, "route.end.", end, "");
}

static const char *cause_of(struct answer past)
{
    /* If neither a route nor a member has moved or postponed the proposal, a motion has. */
    if (answer_is(past, "outcome", "") && answer_is(past, "by", "") &&
        (answer_is(past, "end", "moved") || answer_is(past, "end", "postponed"))) {
        return words_say(past.scope, "route.motion");
    }
    return words_step_end(past, answer_text(past, "outcome"));
}

const char *words_route(struct answer past)
{
    const char *cause = cause_of(past);
    if (answer_is(past, "end", "restarted") && answer_is(past, "by", "")) {
        return words_say(past.scope, "route.restarted");
    }
    return cause[0] == '\0'
               ? ""
               : words_say(past.scope, "route.so", "cause", cause, "result", result_of(past));
}

/* Returns whether an election has left a step at once, because it is not held at a meeting. */
static bool was_passed_over(struct answer past)
{
    return answer_is(past, "outcome", "no_meeting") &&
           answer_u64(past, "until") - answer_u64(past, "since") < AT_ONCE_MS;
}

struct answer words_way(struct answer items)
{
    struct scope *scope = items.scope;
    struct answer lines = words_list(scope);
    bool is_straight = true;
    answer_foreach (past, items, "") {
        if (was_passed_over(past)) {
            continue;
        }
        const char *route = words_route(past);
        const char *end = answer_text(past, "end");
        is_straight = is_straight && (route[0] == '\0' || answer_is(past, "end", "done"));
        if (end[0] != '\0') {
            words_add(lines, words_say(scope, "route.line", "step", step_name(past, "step"), "text",
                                       route[0] != '\0' ? route
                                                        : words_lookup(scope, "route.to.", end,
                                                                       words_label(end))));
        }
    }
    return is_straight ? words_list(scope) : lines;
}
