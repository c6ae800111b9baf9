/* See hidden.h. */
#include "client/words/hidden.h"

#include "client/words/count.h"
#include "client/words/name.h"
#include "client/words/outcome.h"
#include "client/words/time.h"

const char *words_hidden_kind(struct answer poll)
{
    struct answer hidden = answer_at(poll, "hidden");
    const char *mode = answer_text(hidden, "mode");
    return answer_has(hidden, "second_for_ms") || answer_has(hidden, "first")
               ? words_say(poll.scope, "hidden.with_revision")
               : words_lookup(poll.scope, "hidden.kind.", mode, mode);
}

static bool has_ranking(struct answer poll)
{
    answer_foreach (question, poll, "questions") {
        if (result_is(question, "ranked") || result_is(question, "stv")) {
            return true;
        }
    }
    return false;
}

static bool is_second_round(struct answer poll)
{
    return answer_u64(poll, "hidden.round") > 1;
}

/* Only the trustees of the nodes can be fewer than three, so a sole trustee runs on a server. */
static bool has_sole_trustee(struct answer poll)
{
    return answer_count(poll, "hidden.trustees") == 1;
}

const char *words_hidden_who(struct answer poll)
{
    struct scope *scope = poll.scope;
    if (!answer_is(poll, "hidden.phase", "preparing") && !answer_is(poll, "hidden.phase", "open")) {
        return "";
    }
    bool is_first = answer_has(poll, "hidden.second_for_ms") && !is_second_round(poll);
    const char *kind = answer_is(poll, "hidden.mode", "secret")
                           ? (has_ranking(poll) ? "ranked" : "secret")
                           : (is_first ? "first" : "sealed");
    const char *id = words_id(scope, has_sole_trustee(poll) ? "hidden.sole." : "hidden.who.", kind);
    const char *who = words_say(scope, id, "need", words_number(poll, "hidden.need"), "trustees",
                                words_figure(scope, answer_count(poll, "hidden.trustees")));
    const char *warning = answer_has(poll, "restored") ? words_say(scope, "restore.sealed") : "";
    if (!answer_has(poll, "hidden.one_operator")) {
        return words_sentences(scope, who, warning);
    }
    const char *name = words_name(scope, WORDS_MEMBER, answer_text(poll, "hidden.one_operator"));
    return words_sentences(scope, who, words_say(scope, "hidden.one_operator", "member", name),
                           warning);
}

const char *words_not_yet_secret(struct answer poll)
{
    return answer_is(poll, "questions.0.rule.hidden", "secret-if-possible")
               ? words_sentence(poll.scope, words_say(poll.scope, "hidden.not_yet"))
               : "";
}

/* Names the trustees whose next command is missing. */
static const char *awaited(struct answer poll)
{
    struct answer ids = words_list(poll.scope);
    answer_foreach (trustee, poll, "hidden.trustees") {
        if (answer_has(trustee, "seated") && !answer_has(trustee, "answered")) {
            words_add(ids, words_label(answer_text(trustee, "id")));
        }
    }
    if (answer_count(ids, "") == 0) {
        return "";
    }
    return has_sole_trustee(poll)
               ? words_say(poll.scope, "hidden.sole.awaited", "trustees", words_and(ids))
               : words_say(poll.scope, "hidden.awaited", "trustees", words_and(ids), "need",
                           words_number(poll, "hidden.need"));
}

/* Says what happens if too few trustees answer. */
static const char *time_limit(struct answer poll)
{
    bool has_limit = answer_has(poll, "hidden.open_by");
    if (!has_limit && is_second_round(poll)) {
        return "";
    }
    uint64_t limit_ms = answer_u64(poll, has_limit ? "hidden.open_by" : "closes_at");
    return words_say(poll.scope, is_second_round(poll) ? "hidden.first_decides" : "hidden.gives_up",
                     "time", words_date(poll.scope, limit_ms));
}

static const char *void_ballots(struct answer object)
{
    return answer_u64(object, "hidden.void") == 0
               ? ""
               : words_say(object.scope, "hidden.void", "ballots",
                           words_number(object, "hidden.void"));
}

struct answer words_hidden_progress(struct answer poll)
{
    struct scope *scope = poll.scope;
    struct answer lines = words_list(scope);
    struct answer phase = answer_at(poll, "hidden.phase");
    words_add(lines, words_lookup(scope, is_second_round(poll) ? "hidden.second." : "hidden.phase.",
                                  answer_text(phase, ""), ""));
    if (answer_is(phase, "", "preparing") || answer_is(phase, "", "opening")) {
        const char *trustees = awaited(poll);
        words_add(lines, trustees);
        words_add(lines, trustees[0] == '\0' ? "" : time_limit(poll));
    }
    if (answer_is(phase, "", "open") && answer_is(poll, "hidden.mode", "secret")) {
        words_add(lines,
                  words_say(scope, "hidden.least", "least", words_number(poll, "hidden.least")));
    }
    words_add(lines, void_ballots(poll));
    return lines;
}

struct answer words_hidden_faults(struct answer decision)
{
    struct answer lines = words_list(decision.scope);
    words_add(lines, void_ballots(decision));
    if (answer_u64(decision, "hidden.illegal") > 0) {
        words_add(lines, words_say(decision.scope, "hidden.illegal", "ballots",
                                   words_number(decision, "hidden.illegal")));
    }
    return lines;
}

const char *words_hidden_first(struct answer decision, enum words_names names)
{
    const struct words_question first = {answer_at(decision, "hidden.first"), true, names};
    if (!answer_has(first.tally, "")) {
        return "";
    }
    const char *outcome =
        words_outcome(decision.scope, answer_text(first.tally, "verdict.outcome"));
    return words_note(decision.scope, outcome, words_reason(first));
}

struct answer words_hidden_decision(struct answer decision, enum words_names names)
{
    struct answer lines = words_hidden_faults(decision);
    if (answer_has(decision, "hidden.first")) {
        words_add(lines, words_say(decision.scope, "hidden.first_count", "result",
                                   words_hidden_first(decision, names)));
        words_add(lines, words_say(decision.scope, "hidden.changed", "voters",
                                   words_number(decision, "hidden.changed")));
    }
    return lines;
}

const char *words_uncounted(struct answer tally)
{
    const char *outcome = answer_text(tally, "verdict.outcome");
    const char *otherwise = !answer_has(tally, "uncounted") ? ""
                            : answer_is(tally, "verdict.outcome", "no_quorum")
                                ? words_say(tally.scope, "hidden.uncounted.no_quorum")
                                : words_say(tally.scope, "hidden.never_opened");
    return words_lookup(tally.scope, "hidden.reason.", outcome, otherwise);
}
