/* See outcome.h. */
#include "client/words/outcome.h"

#include "client/answer/phrase.h"
#include "client/words/count.h"
#include "client/words/figures.h"
#include "client/words/result.h"

const char *words_outcome(struct scope *scope, const char *outcome)
{
    return words_lookup(scope, "outcome.final.", outcome, outcome);
}

const char *words_outcome_so_far(struct scope *scope, const char *outcome)
{
    return words_lookup(scope, "outcome.open.", outcome, words_outcome(scope, outcome));
}

const char *words_vote_ended(const char *title, const char *outcome, struct answer winners)
{
    struct scope *scope = winners.scope;
    const char *id = answer_count(winners, "") > 0 ? "outcome.decided_for"
                                                   : words_id(scope, "outcome.vote.", outcome);
    return id == NULL ? words_note(scope, title, outcome)
                      : words_say(scope, id, "title", title, "options", words_and(winners));
}

const char *words_reason(struct words_question question)
{
    struct answer tally = question.tally;
    struct answer outcome = answer_at(tally, "verdict.outcome");
    if (answer_is(outcome, "", "cancelled")) {
        return words_say(tally.scope, "outcome.cancelled");
    }
    if (result_has_options(tally)) {
        return words_winners(question);
    }
    if (answer_is(outcome, "", "no_quorum")) {
        return words_turnout(tally);
    }
    if (answer_is(outcome, "", "rejected_by_veto") || answer_is(outcome, "", "to_revision")) {
        return words_vetoes(tally);
    }
    return answer_is(outcome, "", "experts_missing") ? words_experts(tally) : words_support(tally);
}

const char *words_closed_early(struct answer object)
{
    bool is_cancelled = answer_is(object, "state", "cancelled") ||
                        answer_is(object, "outcome", "cancelled");
    if (!answer_has(object, "closed_early")) {
        return "";
    }
    return words_say(object.scope,
                     is_cancelled ? "outcome.cancelled_early" : "outcome.closed_early", "member",
                     words_label(answer_text(object, "closed_early.by")), "duration",
                     phrase_duration(object.scope, answer_u64(object, "closed_early.before_end")));
}
