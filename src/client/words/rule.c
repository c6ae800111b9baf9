/* See rule.h. */
#include "client/words/rule.h"

#include "client/words/condition.h"
#include "client/words/count.h"
#include "client/words/formula.h"
#include "client/words/share.h"
#include "client/words/time.h"

struct rule {
    struct scope *scope;
    struct answer policy;
    struct words_question question; /* its tally is missing if the policy has no question */
    bool has_options;
    bool is_complete; /* also state the defaults, such as that a vote can be changed */
};

static bool is_all(struct answer share)
{
    return answer_u64(share, "0") == answer_u64(share, "1");
}

/* --- Support --- */

/* Returns the id of the message that says which options win by approval. */
static const char *find_approval_message(const struct rule *rule)
{
    bool has_several = answer_u64(rule->question.tally, "seats") > 1;
    if (answer_u64(rule->policy, "pass.0") == 0) {
        return has_several ? "rule.best_win" : "rule.most_win";
    }
    if (has_several) {
        return words_by_base(rule->policy, "rule.best_win_if.decisive", "rule.best_win_if.cast",
                             "rule.best_win_if.eligible");
    }
    return words_by_base(rule->policy, "rule.most_win_if.decisive", "rule.most_win_if.cast",
                         "rule.most_win_if.eligible");
}

static const char *approval(const struct rule *rule)
{
    struct answer pass = answer_at(rule->policy, "pass");
    uint64_t most = answer_u64(rule->policy, "most");
    const char *wins = find_approval_message(rule);
    return words_sentences(rule->scope,
                           most == 0 ? words_say(rule->scope, "rule.choose_any")
                                     : words_count(rule->scope, "rule.choose", most),
                           words_say(rule->scope, wins, "least", words_least(pass)));
}

static const char *scores(const struct rule *rule)
{
    const char *scale = words_say(rule->scope, "rule.scale", "min",
                                  words_number(rule->policy, "min"), "max",
                                  words_number(rule->policy, "max"));
    if (!answer_has(rule->policy, "pass")) {
        return words_sentences(rule->scope, scale,
                               rule->has_options ? words_say(rule->scope, "rule.most_points") : "");
    }
    return words_sentences(rule->scope, scale,
                           words_say(rule->scope,
                                     rule->has_options ? "rule.scores_win" : "rule.average",
                                     "least", words_least_score(rule->policy)));
}

static const char *support(const struct rule *rule)
{
    struct scope *scope = rule->scope;
    struct answer policy = rule->policy;
    struct answer pass = answer_at(policy, "pass");
    if (answer_is(policy, "method", "approval")) {
        return approval(rule);
    }
    if (answer_is(policy, "method", "score")) {
        return scores(rule);
    }
    if (answer_is(policy, "method", "stv")) {
        return words_sentences(scope, words_say(scope, "rule.stv"),
                               words_say(scope, "rule.stv_moves"));
    }
    if (answer_is(policy, "method", "ranked")) {
        /* The file of a constitution can omit `none` and `pass`, which have defaults. */
        const char *wins = json_is_false(answer_at(policy, "none").json) ? "rule.ranked_wins"
                                                                         : "rule.ranked_wins_if";
        pass = pass.json != NULL ? pass : answer_own(scope, json_pack("[sss]", "1", "2", ">"));
        return words_sentences(scope, words_say(scope, "rule.ranked"),
                               words_say(scope, wins, "least", words_least(pass)));
    }
    if (pass.json == NULL) {
        return ""; /* the policy has conditions instead */
    }
    const char *id = is_all(pass) ? words_by_base(policy, "rule.all_yes.decisive",
                                                  "rule.all_yes.cast", "rule.all_yes.eligible")
                                  : words_by_base(policy, "rule.yes.decisive", "rule.yes.cast",
                                                  "rule.yes.eligible");
    return words_sentence(scope, words_say(scope, id, "least", words_least(pass)));
}

/* Returns the sentence of a message without values, or "" if `id` is NULL. */
static const char *sentence(const struct rule *rule, const char *id)
{
    return id == NULL ? "" : words_sentence(rule->scope, words_say(rule->scope, id));
}

static const char *weights(const struct rule *rule)
{
    struct answer roll = answer_at(rule->question.tally, "roll");
    bool is_weighted = answer_u64(roll, "heads") != answer_u64(roll, "weight");
    return sentence(rule, is_weighted ? "rule.weighted" : NULL);
}

/* --- Options --- */

static const char *seats(const struct rule *rule)
{
    uint64_t count = answer_u64(rule->question.tally, "seats");
    return count > 1 ? words_sentence(rule->scope, words_count(rule->scope, "rule.seats", count))
                     : "";
}

static const char *none_of_these(const struct rule *rule)
{
    if (answer_has(rule->question.tally, "none")) {
        return words_sentence(rule->scope, words_say(rule->scope, "rule.none_titled", "title",
                                                     words_option(rule->question, RESULT_NONE)));
    }
    if (!rule->is_complete || !json_is_boolean(answer_at(rule->policy, "none").json)) {
        return "";
    }
    return sentence(rule, answer_has(rule->policy, "none") ? "rule.none" : "rule.no_none");
}

static const char *unranked(const struct rule *rule)
{
    return sentence(rule, answer_is(rule->policy, "unranked", "skip") ? "rule.unranked_skip"
                          : answer_has(rule->policy, "unranked")      ? "rule.unranked_last"
                                                                      : NULL);
}

static const char *ties(const struct rule *rule)
{
    if (!rule->has_options && !(rule->is_complete && answer_has(rule->policy, "tie"))) {
        return "";
    }
    return sentence(rule,
                    answer_is(rule->policy, "tie", "listed") ? "rule.tie_listed" : "rule.tie_said");
}

/* --- Conditions --- */

static const char *conditions(const struct rule *rule)
{
    struct answer list = words_list(rule->scope);
    if (rule->has_options && answer_has(rule->policy, "conditions")) {
        words_add(list, sentence(rule, "rule.each_option"));
    }
    answer_foreach (condition, rule->policy, "conditions") {
        words_add(list, words_condition_sentence(condition));
    }
    answer_foreach (option, rule->question.tally, "options") {
        answer_foreach (condition, option, "conditions") {
            const char *text = words_say(rule->scope, "rule.of_option", "option",
                                         words_option(rule->question, answer_text(option, "id")),
                                         "rule", words_condition_rule(condition));
            words_add(list, words_sentence(rule->scope, text));
        }
    }
    return words_list_join(list, " ");
}

static const char *quorum(const struct rule *rule)
{
    struct answer share = answer_at(rule->policy, "quorum");
    if (!answer_has(share, "")) {
        return "";
    }
    const char *id = is_all(share)                     ? "rule.quorum_all"
                     : answer_is(share, "2", "weight") ? "rule.quorum_weight"
                                                       : "rule.quorum";
    return words_sentence(rule->scope, words_say(rule->scope, id, "share", words_share(share)));
}

/* Says how many vetoes reject the question, or send it back. */
static const char *veto_thresholds(struct answer veto, const char *class)
{
    const char *id = answer_is(veto, "share_of", "roll") ? "rule.veto_rejects_roll"
                                                         : "rule.veto_rejects_answered";
    struct answer reject = answer_at(veto, "reject");
    if (reject.json == NULL) {
        return "";
    }
    const char *share = is_all(reject) ? words_say(veto.scope, "share.all") : words_share(reject);
    const char *text = words_say(veto.scope, id, "share", share, "class", class);
    bool is_same = answer_u64(veto, "reject.0") * answer_u64(veto, "revise.1") ==
                   answer_u64(veto, "revise.0") * answer_u64(veto, "reject.1");
    return is_same ? text
                   : words_say(veto.scope, "rule.veto_revises", "text", text, "share",
                               words_share(answer_at(veto, "revise")));
}

/* Says who can veto, and how. Under some policies a low score is a veto. Voters who are not told
 * this can veto without intending it. */
static const char *vetoes(const struct rule *rule)
{
    struct scope *scope = rule->scope;
    struct answer veto = answer_at(rule->policy, "veto");
    const char *class = words_label(answer_text(veto, "class"));
    uint64_t bytes = answer_u64(veto, "justification");
    if (!answer_has(veto, "")) {
        return "";
    }
    if (answer_has(veto, "trigger.1")) {
        const char *score = words_number(veto, "trigger.1");
        return words_sentences(
            scope,
            bytes == 0 ? words_say(scope, "rule.veto_score", "score", score, "class", class)
                       : words_count(scope, "rule.veto_score_reason", bytes, "score", score,
                                     "class", class),
            veto_thresholds(veto, class));
    }
    return words_sentences(
        scope,
        words_say(scope, rule->has_options ? "rule.veto_option" : "rule.veto", "class", class),
        bytes == 0 ? "" : words_count(scope, "rule.veto_reason", bytes),
        veto_thresholds(veto, class),
        rule->has_options && answer_has(veto, "reject") ? words_say(scope, "rule.veto_winner")
                                                        : "");
}

static const char *experts(const struct rule *rule)
{
    struct scope *scope = rule->scope;
    struct answer gate = answer_at(rule->policy, "experts");
    uint64_t allowed = answer_u64(gate, "objections");
    if (!answer_has(gate, "")) {
        return "";
    }
    const char *objections = allowed == 0 ? words_say(scope, "rule.no_objection")
                                          : words_count(scope, "rule.objections", allowed);
    return words_sentence(
        scope, words_count(scope, rule->has_options ? "rule.experts_winner" : "rule.experts",
                           answer_u64(gate, "approvals"), "domain",
                           words_label(answer_text(gate, "domain")), "objections", objections));
}

/* --- Ballots --- */

/* Names the headings that a reason must have. Returns "" for AI agents, because a member wrote the
 * headings: agents get them, marked as quoted text, in another field. */
static const char *headings(const struct rule *rule)
{
    struct answer titles = words_list(rule->scope);
    if (rule->question.names != WORDS_IDS) {
        answer_foreach (section, rule->policy, "rationale.sections") {
            words_add(titles, words_title(rule->question, answer_text(section, "")));
        }
    }
    size_t count = answer_count(titles, "");
    return count == 0 ? ""
                      : words_count(rule->scope, "rule.reason_headings", count, "headings",
                                    words_list_join(titles, words_comma()));
}

static const char *reasons(const struct rule *rule)
{
    struct scope *scope = rule->scope;
    struct answer rationale = answer_at(rule->policy, "rationale");
    if (!answer_has(rationale, "") || answer_is(rationale, "mode", "none") ||
        answer_is(rule->policy, "hidden", "secret")) {
        return sentence(rule,
                        rule->is_complete && answer_has(rationale, "") ? "rule.reason_none" : NULL);
    }
    const char *need = answer_is(rationale, "mode", "required")
                           ? words_say(scope, "rule.reason_required")
                       : rule->is_complete ? words_say(scope, "rule.reason_optional")
                                           : "";
    const char *length = !rule->is_complete || !answer_has(rationale, "max")
                             ? ""
                             : words_say(scope, "rule.reason_length", "min",
                                         words_number(rationale, "min"), "max",
                                         words_number(rationale, "max"));
    return words_sentences(scope, need, length, headings(rule));
}

static const char *revotes(const struct rule *rule)
{
    return sentence(rule, answer_is(rule->policy, "revote", "final") ? "rule.final"
                          : rule->is_complete                        ? "rule.revote"
                                                                     : NULL);
}

static const char *models(const struct rule *rule)
{
    return sentence(rule, answer_is(rule->policy, "by", "required") ? "rule.models" : NULL);
}

static const char *early_close(const struct rule *rule)
{
    const char *length =
        words_length(rule->scope, answer_u64(rule->policy, "early_close.min_open_ms"));
    if (answer_has(rule->policy, "close_when") && !answer_has(rule->policy, "hidden")) {
        uint64_t least_ms = answer_u64(rule->policy, "min_open_ms");
        return words_sentences(
            rule->scope,
            words_say(rule->scope, least_ms > 0 ? "rule.close_when_after" : "rule.close_when",
                      "rule", words_condition_rule(answer_at(rule->policy, "close_when")), "length",
                      words_length(rule->scope, least_ms)),
            answer_has(rule->policy, "early_close")
                ? words_say(rule->scope, "rule.close_settled", "length", length)
                : words_say(rule->scope, "rule.close_safely"));
    }
    if (!answer_has(rule->policy, "early_close") || answer_has(rule->policy, "hidden")) {
        return "";
    }
    return words_sentence(rule->scope,
                          words_say(rule->scope, "rule.early_close", "length", length));
}

static const char *hidden(const struct rule *rule)
{
    return sentence(rule, answer_is(rule->policy, "hidden", "sealed")   ? "rule.sealed"
                          : answer_is(rule->policy, "hidden", "secret") ? "rule.secret"
                          : answer_is(rule->policy, "hidden", "secret-if-possible")
                              ? "rule.if_possible"
                              : NULL);
}

/* --- The whole rule --- */

static const struct {
    const char *name;
    const char *(*describe)(const struct rule *rule);
} topics[] = {
    {"count", support},
    {"conditions", conditions},
    {"weights", weights},
    {"seats", seats},
    {"none of these", none_of_these},
    {"not ranked", unranked},
    {"ties", ties},
    {"quorum", quorum},
    {"veto", vetoes},
    {"experts", experts},
    {"rationale", reasons},
    {"revote", revotes},
    {"models", models},
    {"early close", early_close},
    {"hidden", hidden},
};

static struct rule rule_of(struct answer policy, struct words_question question)
{
    bool has_options = result_has_options(question.tally) || answer_is(policy, "method", "stv") ||
                       answer_is(policy, "method", "ranked") ||
                       answer_is(policy, "method", "approval");
    return (struct rule){policy.scope, policy, question, has_options, false};
}

static struct answer list_topics(struct rule rule)
{
    struct answer list = words_list(rule.scope);
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        words_add(list, topics[i].describe(&rule));
    }
    return list;
}

struct answer words_rule(struct words_question question)
{
    return list_topics(rule_of(answer_at(question.tally, "rule"), question));
}

const char *words_rule_text(struct words_question question)
{
    return words_list_join(words_rule(question), " ");
}

struct answer words_policy(struct answer policy, enum words_names names)
{
    return list_topics(
        rule_of(policy, (struct words_question){.tally.scope = policy.scope, .names = names}));
}

struct answer words_policy_topics(struct answer policy)
{
    struct rule rule = rule_of(policy, (struct words_question){.tally.scope = policy.scope});
    struct answer texts = answer_own(policy.scope, json_object());
    rule.is_complete = true;
    for (size_t i = 0; i < sizeof topics / sizeof topics[0]; i++) {
        const char *text = topics[i].describe(&rule);
        if (text[0] != '\0' &&
            json_object_set_new(texts.json, topics[i].name, json_string(text)) != 0) {
            scope_fail(policy.scope);
        }
    }
    return texts;
}

/* --- Parts of the rule --- */

const char *words_veto_warning(struct answer policy)
{
    uint64_t bytes = answer_u64(policy, "veto.justification");
    if (!answer_has(policy, "veto.trigger.1")) {
        return answer_has(policy, "veto") ? words_say(policy.scope, "rule.veto_explicit") : "";
    }
    return bytes == 0 ? words_say(policy.scope, "rule.veto_warning")
                      : words_count(policy.scope, "rule.veto_warning_reason", bytes);
}

const char *words_needed(struct answer policy)
{
    struct scope *scope = policy.scope;
    struct answer pass = answer_at(policy, "pass");
    if (pass.json == NULL) {
        return "";
    }
    if (answer_is(policy, "method", "approval")) {
        const char *id = words_by_base(policy, "needed.approvals.decisive", "needed.approvals.cast",
                                       "needed.approvals.eligible");
        return answer_u64(pass, "0") == 0 ? "" : words_say(scope, id, "least", words_least(pass));
    }
    if (answer_is(policy, "method", "score")) {
        return words_say(scope, "needed.share", "least", words_least_score(policy));
    }
    if (!answer_is(policy, "method", "yesno")) {
        return "";
    }
    return words_say(scope, is_all(pass) ? "needed.all" : "needed.share", "least",
                     answer_is(pass, "2", ">") ? words_least(pass) : words_share(pass));
}

const char *words_answers(struct answer question)
{
    struct scope *scope = question.scope;
    struct answer policy = answer_at(question, "rule");
    bool has_options = result_has_options(question);
    uint64_t most = answer_u64(policy, "most");
    if (answer_is(policy, "method", "score")) {
        return words_say(scope, has_options ? "answers.scores" : "answers.score", "min",
                         scope_number(scope, answer_u64(policy, "min")), "max",
                         scope_number(scope, answer_u64(policy, "max")));
    }
    if (!has_options) {
        return words_say(scope, "answers.yesno");
    }
    if (answer_is(policy, "method", "approval")) {
        return most == 0 ? words_say(scope, "answers.approval_any")
                         : words_count(scope, "answers.approval", most);
    }
    const char *text =
        words_say(scope, answer_is(policy, "method", "stv") ? "answers.stv" : "answers.ranked");
    return answer_has(question, "none") ? words_say(scope, "answers.below_none", "text", text)
                                        : text;
}
