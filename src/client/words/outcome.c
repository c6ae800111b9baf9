/* See outcome.h. */
#include "client/words/outcome.h"

#include "client/words/attached.h"
#include "client/words/condition.h"
#include "client/words/count.h"
#include "client/words/figures.h"
#include "client/words/hidden.h"
#include "client/words/name.h"
#include "client/words/result.h"
#include "client/words/step.h"
#include "client/words/time.h"

const char *words_outcome(struct scope *scope, const char *outcome)
{
    return words_lookup(scope, "outcome.final.", outcome, outcome);
}

const char *words_verdict(struct answer tally, const char *outcome)
{
    if (answer_has(tally, "to_runoff")) {
        return words_say(tally.scope, "outcome.to_runoff");
    }
    if (answer_is(tally, "policy", "yes-or-no") && strcmp(outcome, "failed") == 0 &&
        result_answered(tally, "yes").weight == result_answered(tally, "no").weight) {
        outcome = "tied";
    }
    const char *id = answer_has(tally, "unenacted.waits") ? "outcome.waits" : "outcome.void";
    return answer_has(tally, "unenacted") ? words_say(tally.scope, id)
                                          : words_outcome(tally.scope, outcome);
}

const char *words_unenacted(struct words_question question)
{
    struct answer state = answer_at(question.tally, "unenacted");
    if (answer_has(question.tally, "to_runoff") && answer_has(state, "waits")) {
        return "";
    }
    if (state.json == NULL || answer_has(state, "waits")) {
        return state.json == NULL ? "" : words_say(state.scope, "step.awaits_enactment");
    }
    /* The reason can have a member's text, which agents get only as a quote, with the proposal. */
    return words_note(state.scope, words_say(state.scope, "outcome.void_reason"),
                      question.names == WORDS_IDS ? "" : words_step_why(state));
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
    if (words_uncounted(tally)[0] != '\0') {
        return words_uncounted(tally);
    }
    if (result_has_options(tally)) {
        return words_winners(question);
    }
    if (answer_has(tally, "unenacted")) {
        return scope_join(tally.scope, "; ", words_support(tally), words_unenacted(question));
    }
    if (words_conditions_reason(tally)[0] != '\0') {
        return words_conditions_reason(tally);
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
    return words_say(
        object.scope, is_cancelled ? "outcome.cancelled_early" : "outcome.closed_early", "member",
        words_name(object.scope, WORDS_MEMBER, answer_text(object, "closed_early.by")), "duration",
        words_duration(object.scope, answer_u64(object, "closed_early.before_end")));
}

static const char *straw_or_call(struct answer poll)
{
    uint64_t call = answer_u64(poll, "call");
    if (answer_has(poll, "straw") || call <= 1) {
        return answer_has(poll, "straw") ? words_say(poll.scope, "outcome.straw") : "";
    }
    if (answer_has(poll, "overruled")) {
        return words_say(poll.scope, "outcome.overruled", "call", words_number(poll, "call"));
    }
    /* Each further call halves the absent members who count. */
    unsigned long long share = 1ull << (call < 64 ? call - 1 : 63);
    return words_say(poll.scope, "outcome.call", "call", words_number(poll, "call"), "share",
                     scope_format(poll.scope, "%llu", share));
}

const char *words_poll_kind(struct answer poll)
{
    return scope_join(poll.scope, "; ",
                      answer_has(poll, "casting") ? words_say(poll.scope, "outcome.casting") : "",
                      answer_has(poll, "runoff") ? words_say(poll.scope, "outcome.runoff") : "",
                      straw_or_call(poll));
}

static const char *size_of(struct answer roll)
{
    uint64_t heads = answer_u64(roll, "heads");
    return words_count(roll.scope,
                       heads == answer_u64(roll, "weight") ? "outcome.heads" : "outcome.weighted",
                       heads, "weight", words_number(roll, "weight"));
}

struct answer words_voters(struct answer decision)
{
    struct scope *scope = decision.scope;
    struct answer lines = words_list(scope);
    words_add(lines, size_of(answer_at(decision, "tally.roll")));
    answer_foreach (group, decision, "roll_groups") {
        words_add(lines, words_say(scope, "outcome.in_group", "size", size_of(group), "group",
                                   words_name(scope, WORDS_GROUP, answer_text(group, "group"))));
    }
    if (!answer_is(decision, "recused", "")) {
        words_add(lines,
                  words_say(scope, "outcome.recused", "member",
                            words_name(scope, WORDS_MEMBER, answer_text(decision, "recused"))));
    }
    return lines;
}

const char *words_force(struct answer decision)
{
    if (answer_has(decision, "tally.to_runoff") && !answer_has(decision, "in_force")) {
        return ""; /* the last round seats the winners of all rounds */
    }
    if (answer_at(decision, "in_force").json == NULL || answer_has(decision, "straw") ||
        !answer_is(decision, "outcome", "passed") ||
        words_effects_attach(answer_at(decision, "tally.effects"))) {
        return ""; /* an amendment or a motion only acts on its main proposal */
    }
    return words_say(decision.scope, answer_has(decision, "in_force") ? "outcome.in_force"
                                     : answer_is(decision, "superseded_by", "") &&
                                             answer_is(decision, "replaced_by", "")
                                         ? "outcome.not_enacted"
                                         : "outcome.superseded");
}
