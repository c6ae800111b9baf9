/* See formula.h. */
#include "client/words/formula.h"

#include "client/words/condition.h"
#include "client/words/count.h"
#include "client/words/share.h"

const char *words_by_base(struct answer policy, const char *decisive, const char *cast,
                          const char *eligible)
{
    return answer_is(policy, "base", "cast")       ? cast
           : answer_is(policy, "base", "eligible") ? eligible
                                                   : decisive;
}

/* Returns the formula by which a policy measures support: "yes / (yes + no)". */
static const char *measure(struct answer policy)
{
    const char *id =
        words_by_base(policy, "formula.yes.decisive", "formula.yes.cast", "formula.yes.eligible");
    if (answer_is(policy, "method", "approval")) {
        id = words_by_base(policy, "formula.approvals.decisive", "formula.approvals.cast",
                           "formula.approvals.eligible");
    } else if (answer_is(policy, "method", "score")) {
        id = "formula.score";
    } else if (answer_is(policy, "method", "ranked")) {
        id = "formula.ranked";
    }
    return words_say(policy.scope, id);
}

/* Appends the unit of the quorum to `text`: "1/2 of heads". `text` ends with the share of the
 * quorum. */
static const char *of_quorum(struct answer quorum, const char *text)
{
    return words_say(quorum.scope,
                     answer_is(quorum, "2", "weight") ? "formula.of_weight" : "formula.of_heads",
                     "share", text);
}

/* --- Policies --- */

/* Describes the method by which options are compared. */
static const char *method(struct answer policy)
{
    if (answer_is(policy, "method", "stv")) {
        return words_say(policy.scope, "formula.stv");
    }
    if (answer_is(policy, "method", "ranked")) {
        return words_say(policy.scope, answer_is(policy, "unranked", "skip")
                                           ? "formula.ranked_skip"
                                           : "formula.ranked_last");
    }
    return answer_has(policy, "most")
               ? words_say(policy.scope, "formula.most", "most", answer_text(policy, "most"))
               : "";
}

/* Returns the share that a question or an option must reach, or "" if there is none. */
static const char *threshold(struct answer policy)
{
    struct scope *scope = policy.scope;
    if (!answer_has(policy, "pass")) {
        return "";
    }
    if (answer_is(policy, "method", "approval") && answer_u64(policy, "pass.0") == 0) {
        return words_say(scope, "formula.most_approvals"); /* every option reaches a share of 0 */
    }
    const char *scale = answer_is(policy, "method", "score")
                            ? words_say(scope, "formula.scale", "min", answer_text(policy, "min"),
                                        "max", answer_text(policy, "max"))
                            : "";
    return words_commas(scope, scale,
                        scope_join(scope, " ", measure(policy),
                                   answer_format(policy, "{pass.2} {pass.0}/{pass.1}")));
}

/* Returns the message `id` if the policy has `value` at `path`, else "". */
static const char *setting(struct answer policy, const char *path, const char *value,
                           const char *id)
{
    return answer_is(policy, path, value) ? words_say(policy.scope, id) : "";
}

const char *words_formula(struct answer policy)
{
    struct scope *scope = policy.scope;
    struct answer parts = words_list(scope);
    struct answer quorum = answer_at(policy, "quorum");
    words_add(parts, method(policy));
    words_add(parts, setting(policy, "tie", "listed", "formula.tie_listed"));
    words_add(parts, threshold(policy));
    answer_foreach (condition, policy, "conditions") {
        words_add(parts, answer_text(condition, answer_has(condition, "text") ? "text" : ""));
    }
    if (answer_has(quorum, "")) {
        words_add(parts, words_say(scope, "formula.quorum", "share",
                                   of_quorum(quorum, words_fraction(quorum))));
    }
    if (answer_has(policy, "veto")) {
        words_add(parts,
                  words_say(scope, "formula.veto", "class", answer_text(policy, "veto.class")));
    }
    if (answer_has(policy, "experts")) {
        words_add(parts, words_say(scope, "formula.experts", "domain",
                                   answer_text(policy, "experts.domain")));
    }
    words_add(parts, setting(policy, "rationale.mode", "required", "formula.reason_required"));
    words_add(parts, setting(policy, "revote", "final", "formula.final"));
    words_add(parts, setting(policy, "by", "required", "formula.models"));
    words_add(parts, setting(policy, "hidden", "sealed", "hidden.kind.sealed"));
    words_add(parts, setting(policy, "hidden", "secret", "hidden.kind.secret"));
    words_add(parts, setting(policy, "hidden", "secret-if-possible", "hidden.kind.if_possible"));
    return words_list_join(parts, words_comma());
}

/* --- Conditions --- */

/* Returns "57/100 >= 60/100". The arguments are the paths of two shares. */
static const char *comparison(struct answer tally, const char *have, const char *needed)
{
    struct answer share = answer_at(tally, needed);
    return scope_join(tally.scope, " ", words_fraction(answer_at(tally, have)),
                      answer_is(share, "2", ">") ? ">" : ">=", words_fraction(share));
}

static struct formula_test simple_condition(const char *name, const char *text, bool holds,
                                            const char *note)
{
    return (struct formula_test){name, {{text, holds, holds}}, 1, note};
}

static struct formula_test veto_condition(struct answer tally)
{
    struct scope *scope = tally.scope;
    bool rejects = answer_has(tally, "verdict.veto_rejects");
    bool revises = rejects || answer_has(tally, "verdict.veto_revises");
    const char *reject = comparison(tally, "verdict.veto", "rule.veto.reject");
    const char *revise = comparison(tally, "verdict.veto", "rule.veto.revise");
    return (struct formula_test){
        .name = "veto",
        .parts = {{words_say(scope, "formula.rejects", "share", reject), rejects, !rejects},
                  {words_say(scope, "formula.revises", "share", revise), revises, !revises}},
        .part_count = 2,
        .note = words_say(scope, "formula.class", "class", answer_text(tally, "rule.veto.class"))};
}

static struct formula_test experts_condition(struct answer tally)
{
    const char *text = words_say(tally.scope, "formula.reviews", "approvals",
                                 words_number(tally, "verdict.approvals"), "needed",
                                 words_number(tally, "rule.experts.approvals"), "objections",
                                 words_number(tally, "verdict.objections"), "allowed",
                                 words_number(tally, "rule.experts.objections"));
    return simple_condition("experts", text, answer_has(tally, "verdict.experts_met"),
                            words_say(tally.scope, "formula.experts", "domain",
                                      answer_text(tally, "rule.experts.domain")));
}

size_t words_conditions(struct answer tally, struct formula_test conditions[FORMULA_TESTS])
{
    ASSERT(conditions != NULL);
    size_t count = 0;
    if (answer_has(tally, "rule.quorum")) {
        const char *text = of_quorum(answer_at(tally, "rule.quorum"),
                                     comparison(tally, "verdict.quorum", "rule.quorum"));
        conditions[count++] =
            simple_condition("quorum", text, answer_has(tally, "verdict.quorum_met"), "");
    }
    if (answer_has(tally, "rule.veto.reject")) {
        conditions[count++] = veto_condition(tally);
    }
    answer_foreach (condition, tally, "conditions") {
        if (answer_has(condition, "have") && count + 2 < FORMULA_TESTS) {
            conditions[count++] = simple_condition("condition", answer_text(condition, "text"),
                                                   answer_has(condition, "met"),
                                                   words_condition(condition));
        }
    }
    if (!result_has_options(tally) && answer_has(tally, "rule.pass")) {
        conditions[count++] = simple_condition(
            "support", comparison(tally, "verdict.support", "rule.pass"),
            answer_has(tally, "verdict.passes"), measure(answer_at(tally, "rule")));
    }
    if (answer_has(tally, "rule.experts")) {
        conditions[count++] = experts_condition(tally);
    }
    return count;
}
