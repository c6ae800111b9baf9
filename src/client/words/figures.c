/* See figures.h. */
#include "client/words/figures.h"

#include <conclave/limits.h>

#include "client/answer/phrase.h"
#include "client/words/condition.h"
#include "client/words/count.h"
#include "client/words/hidden.h"
#include "client/words/result.h"

#define FIGURES_SHOWN LIMIT_OPTIONS /* only a recount can have more */

/* Calls result_least with the values at the paths `share` and `of` of a tally. */
static uint64_t least(struct answer tally, const char *share, const char *of)
{
    return result_least(answer_at(tally, share), answer_u64(tally, of));
}

const char *words_voted(struct scope *scope, uint64_t voted, uint64_t roll)
{
    return words_count(scope, "count.voted", voted, "roll", words_figure(scope, roll));
}

const char *words_voted_share(struct scope *scope, uint64_t voted, uint64_t roll)
{
    return words_note(scope, words_voted(scope, voted, roll), phrase_share(scope, voted, roll));
}

/* Returns how many members were represented, unless they did not count towards the quorum. */
static uint64_t count_represented(struct answer tally)
{
    static const char *const answers[] = {"yes", "no", "abstain", "scored"};
    struct result_votes all = {0};
    for (size_t i = 0; i < sizeof answers / sizeof answers[0]; i++) {
        struct result_votes votes = result_answered(tally, answers[i]);
        all.heads += votes.heads;
        all.weight += votes.weight;
        all.carried += votes.carried;
    }
    uint64_t present = answer_is(tally, "rule.quorum.2", "weight") ? all.weight : all.heads;
    bool do_count = !answer_has(tally, "rule.quorum") ||
                    answer_u64(tally, "verdict.quorum.0") == present;
    return do_count ? all.carried : 0;
}

const char *words_turnout(struct answer tally)
{
    struct scope *scope = tally.scope;
    const char *text =
        words_voted_share(scope, result_voted(tally), answer_u64(tally, "roll.heads"));
    uint64_t represented = count_represented(tally);
    if (represented > 0) {
        text = words_say(scope, "figures.represented", "text", text, "number",
                         words_figure(scope, represented));
    }
    if (!answer_has(tally, "rule.quorum")) {
        return text;
    }
    if (answer_is(tally, "rule.quorum.2", "weight")) {
        text = words_say(scope, "figures.turnout_weight", "text", text, "have",
                         words_number(tally, "verdict.quorum.0"), "of",
                         words_number(tally, "verdict.quorum.1"));
    }
    bool is_met = answer_has(tally, "verdict.quorum_met");
    return words_say(scope, is_met ? "figures.quorum_met" : "figures.quorum_missed", "text", text,
                     "needed",
                     words_figure(scope, least(tally, "rule.quorum", "verdict.quorum.1")));
}

const char *words_electorate(struct answer tally, bool is_discreet)
{
    struct scope *scope = tally.scope;
    const uint64_t roll = answer_u64(tally, "roll.heads");
    const uint64_t voted = result_voted(tally);
    const uint64_t abstained = answer_u64(tally, "abstain.0");
    const uint64_t represented = result_voted(answer_at(tally, "carried"));
    if (abstained + represented == 0 || voted + represented > roll) {
        return "";
    }
    const char *members = words_figure(scope, roll);
    const char *absent = words_figure(scope, roll - voted - represented);
    if (represented == 0) {
        return words_say(scope, "figures.electorate", "roll", members, "answered",
                         words_figure(scope, voted - abstained), "abstained",
                         words_figure(scope, abstained), "absent", absent);
    }
    if (is_discreet) {
        return words_say(scope, "figures.electorate_discreet", "roll", members, "voted",
                         words_figure(scope, voted), "represented",
                         words_figure(scope, represented), "absent", absent);
    }
    return words_say(scope, "figures.electorate_proxies", "roll", members, "answered",
                     words_figure(scope, voted - abstained), "abstained",
                     words_figure(scope, abstained), "represented",
                     words_figure(scope, represented), "absent", absent);
}

const char *words_support(struct answer tally)
{
    struct scope *scope = tally.scope;
    uint64_t abstained = result_answered(tally, "abstain").heads;
    uint64_t needed = least(tally, "rule.pass", "verdict.support.1");
    bool is_weighted = result_is_weighted(tally);
    const char *id = result_is(tally, "score")
                         ? (is_weighted ? "figures.points_weight" : "figures.points")
                         : (is_weighted ? "figures.yes_weight" : "figures.yes");
    needed = needed == 0 ? 1 : needed; /* zero support never passes */
    const char *text = words_say(scope, id, "have", words_number(tally, "verdict.support.0"), "of",
                                 words_number(tally, "verdict.support.1"), "needed",
                                 words_figure(scope, needed));
    if (answer_u64(tally, "verdict.support.0") >= needed && !answer_has(tally, "verdict.passes")) {
        text = words_say(scope, "figures.tie", "text", text);
    }
    return abstained > 0 ? words_count(scope, "figures.abstained", abstained, "text", text) : text;
}

const char *words_vetoes(struct answer tally)
{
    struct scope *scope = tally.scope;
    const char *class = words_label(answer_text(tally, "rule.veto.class"));
    uint64_t reject = least(tally, "rule.veto.reject", "verdict.veto.1");
    uint64_t revise = least(tally, "rule.veto.revise", "verdict.veto.1");
    if (!answer_has(tally, "rule.veto") || words_uncounted(tally)[0] != '\0') {
        return "";
    }
    if (!answer_has(tally, "rule.veto.reject")) {
        return words_say(scope, "figures.vetoed", "number", words_number(tally, "verdict.veto.0"),
                         "of", words_number(tally, "verdict.veto.1"), "class", class);
    }
    if (answer_u64(tally, "verdict.veto.1") == 0) {
        bool of_answers = answer_is(tally, "rule.veto.share_of", "answered");
        return words_say(scope, of_answers ? "figures.no_vetoer_answered" : "figures.no_vetoers",
                         "class", class);
    }
    return words_count(scope, revise < reject ? "figures.vetoes_revise" : "figures.vetoes",
                       answer_u64(tally, "verdict.veto.0"), "of",
                       words_number(tally, "verdict.veto.1"), "class", class, "revise",
                       words_figure(scope, revise), "reject", words_figure(scope, reject));
}

const char *words_experts(struct answer tally)
{
    struct answer experts = answer_at(tally, "rule.experts");
    uint64_t objections = answer_u64(tally, "verdict.objections");
    if (!answer_has(experts, "") || words_uncounted(tally)[0] != '\0') {
        return "";
    }
    const char *text = words_count(
        tally.scope, "figures.experts", answer_u64(tally, "verdict.approvals"), "domain",
        words_label(answer_text(experts, "domain")), "needed", words_number(experts, "approvals"));
    return objections == 0 ? text
                           : words_count(tally.scope, "figures.objections", objections, "text",
                                         text, "allowed", words_number(experts, "objections"));
}

/* --- Options --- */

const char *words_none_votes(struct words_question question)
{
    struct scope *scope = question.tally.scope;
    const uint64_t votes = result_none(question.tally);
    return votes == 0
               ? ""
               : words_say(scope, "figures.option", "option", words_option(question, RESULT_NONE),
                           "votes", words_figure(scope, votes));
}

/* Returns how the options of a ranking fare against "none of these", if anybody prefers that. */
static const char *against_none(struct words_question question)
{
    struct answer tally = question.tally;
    struct scope *scope = tally.scope;
    struct answer duels = words_list(scope);
    bool is_preferred = false;
    answer_foreach (option, tally, "options") {
        const char *id = answer_text(option, "id");
        const uint64_t against = result_pair(tally, RESULT_NONE, id);
        is_preferred = is_preferred || against > 0;
        words_add(duels, words_say(scope, "figures.duel", "option", words_option(question, id),
                                   "for", words_figure(scope, result_pair(tally, id, RESULT_NONE)),
                                   "against", words_figure(scope, against)));
    }
    return is_preferred ? words_say(scope, "figures.against_none", "none",
                                    words_option(question, RESULT_NONE), "items",
                                    words_list_join(duels, words_comma()))
                        : "";
}

/* Returns "apple 5, banana 4". */
static const char *votes_by_option(struct words_question question)
{
    struct answer tally = question.tally;
    struct scope *scope = tally.scope;
    struct answer figures = words_list(scope);
    struct result_ids ids;
    result_order(tally, &ids);
    for (size_t i = 0; i < ids.count && i < FIGURES_SHOWN; i++) {
        words_add(figures,
                  words_say(scope, "figures.option", "option", words_option(question, ids.ids[i]),
                            "votes", words_figure(scope, result_votes(tally, ids.ids[i]))));
    }
    words_add(figures, words_none_votes(question));
    const char *items = words_list_join(figures, words_comma());
    if (ids.count > FIGURES_SHOWN) {
        items =
            words_count(scope, "figures.more_options", ids.count - FIGURES_SHOWN, "items", items);
    }
    return items;
}

static const char *sums(struct words_question question)
{
    struct answer tally = question.tally;
    struct scope *scope = tally.scope;
    const char *items = votes_by_option(question);
    if (!answer_has(tally, "rule.pass")) {
        return items;
    }
    return words_say(scope, result_is(tally, "score") ? "figures.sums" : "figures.approvals",
                     "items", items, "of", words_number(tally, "result.of"), "needed",
                     words_figure(scope, result_needed(tally)));
}

/* Returns "in this order: fox, owl = cat, bear". */
static const char *places(struct words_question question, struct answer order)
{
    struct scope *scope = order.scope;
    struct answer shown = words_list(scope);
    size_t count = answer_count(order, "");
    for (size_t i = 0; i < count && i < FIGURES_SHOWN; i++) {
        struct builder place = builder_begin(scope);
        answer_foreach (id, answer_item(order, i), "") {
            builder_add_item(&place, " = ", words_option(question, answer_text(id, "")));
        }
        words_add(shown, place.text);
    }
    const char *items = words_list_join(shown, words_comma());
    if (count > FIGURES_SHOWN) {
        items = words_count(scope, "figures.more_places", count - FIGURES_SHOWN, "items", items);
    }
    return words_say(scope, "figures.places", "items", items);
}

const char *words_quota(struct answer tally)
{
    uint64_t valid = answer_u64(tally, "result.valid");
    if (valid == 0) {
        return "";
    }
    return words_count(tally.scope, "figures.quota", answer_u64(tally, "seats"), "quota",
                       words_number(tally, "result.quota"), "votes",
                       words_count(tally.scope, "figures.votes", valid));
}

const char *words_figures(struct words_question question)
{
    struct answer tally = question.tally;
    struct answer order = answer_at(tally, "result.order");
    if (words_uncounted(tally)[0] != '\0') {
        return "";
    }
    if (result_is(tally, "ranked")) {
        return scope_join(tally.scope, "; ",
                          answer_count(order, "") > 1 ? places(question, order) : "",
                          against_none(question));
    }
    if (!result_is(tally, "stv")) {
        return answer_u64(tally, "result.of") > 0 ? sums(question) : "";
    }
    if (answer_u64(tally, "result.valid") == 0) {
        return "";
    }
    return scope_join(tally.scope, "; ", words_quota(tally),
                      words_say(tally.scope, "figures.first", "items", votes_by_option(question)));
}

struct answer words_arithmetic(struct words_question question)
{
    struct answer tally = question.tally;
    struct answer list = words_list(tally.scope);
    if (words_uncounted(tally)[0] != '\0') {
        words_add(list, words_uncounted(tally));
        return list;
    }
    words_add(list, words_turnout(tally));
    words_add(list, words_vetoes(tally));
    words_add_all(list, words_tally_conditions(tally));
    words_add(list, result_has_options(tally) || !answer_has(tally, "rule.pass")
                        ? ""
                        : words_support(tally));
    words_add(list, words_experts(tally));
    if (result_has_options(tally)) {
        words_add_all(list, words_result(question));
        words_add(list, words_figures(question));
    }
    return list;
}
