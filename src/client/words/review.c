/* See review.h. */
#include "client/words/review.h"

#include "client/words/condition.h"
#include "client/words/time.h"

static bool meets_conditions(struct answer step)
{
    return !answer_has(words_first_unmet(answer_at(step, "conditions")), "");
}

struct answer words_review_conditions(struct answer step, bool unmet)
{
    struct answer phrases = words_list(step.scope);
    answer_foreach (condition, step, "conditions") {
        if (!unmet || !answer_has(condition, "met")) {
            words_add(phrases, words_condition(condition));
        }
    }
    /* Even if its conditions are met, a review needs one approval unless it has `at_least`. */
    if (answer_has(step, "conditions") && !answer_has(step, "earliest") &&
        answer_u64(step, "approvals") == 0 && meets_conditions(step)) {
        words_add(phrases, words_say(step.scope, "step.needs_approval"));
    }
    return phrases;
}

bool words_passes_by_silence(struct answer step)
{
    return answer_is(step, "kind", "review") && answer_has(step, "earliest") &&
           !answer_has(step, "sponsors") &&
           answer_u64(step, "approvals") >= answer_u64(step, "needed") && meets_conditions(step);
}

const char *words_step_earliest(struct answer step, uint64_t now_ms)
{
    struct scope *scope = step.scope;
    uint64_t earliest_ms = answer_u64(step, "earliest");
    if (earliest_ms <= now_ms) {
        return "";
    }
    return words_say(
        scope, words_passes_by_silence(step) ? "step.by_silence" : "step.earliest", "time",
        now_ms == 0 ? words_date(scope, earliest_ms) : words_deadline(scope, earliest_ms, now_ms));
}
