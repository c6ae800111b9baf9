/* Tests the sentences for the rule of a question, and for the answers that it takes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "client/words/outcome.h"
#include "client/words/rule.h"
#include "unit/support/machine_json.h"

#define OPTIONS "'options': [{'id': 'fox'}, {'id': 'owl'}, {'id': 'cat'}], "

/* Expects the words for a question. `more` has its fields besides the rule. */
static void expect(const char *more, const char *rule, const char *answers, const char *expected)
{
    struct scope scope = {0};
    struct answer question = answer_own(&scope, machine_json("{%s'rule': %s}", more, rule));
    assert_string_equal(words_rule_text(words_for_agent(question, false)), expected);
    assert_string_equal(words_answers(question), answers);
    scope_clear(&scope);
}

static void questions_without_options(void **state)
{
    (void)state;
    expect("",
           "{'method': 'score', 'min': '0', 'max': '5', 'pass': ['3', '5', '>='], 'quorum': ['2', "
           "'3', 'weight']}",
           "a score from 0 to 5, or abstain",
           "Scores are from 0 to 5. The average score must be 3 or more. Voters with at least two "
           "thirds of the weight must take part.");
    expect("",
           "{'method': 'yesno', 'base': 'eligible', 'pass': ['1', '1', '>='], 'veto': {'class': "
           "'core', 'share_of': 'roll', 'reject': ['1', '2'], 'revise': ['1', '3']}, 'experts': "
           "{'domain': 'law', 'approvals': '2', 'objections': '0'}}",
           "yes, no or abstain",
           "Everybody who may vote must say yes. Members of the group core can veto it. If half of "
           "the group core veto it, it is rejected; from a third on it goes back for revision. 2 "
           "experts in law must approve it, and none may object.");
    expect("",
           "{'method': 'score', 'min': '1', 'max': '10', 'pass': ['60', '100', '>='], 'veto': "
           "{'class': 'core', 'trigger': ['score', '2'], 'justification': '40', 'reject': ['1', "
           "'1'], 'revise': ['1', '1']}}",
           "a score from 1 to 10, or abstain",
           "Scores are from 1 to 10. The average score must be 6 or more. A score of at most 2 by "
           "a member of the group core is also a veto, if its reason has at least 40 bytes. If all "
           "of those of the group core who answer veto it, it is rejected.");
}

static void approvals_and_scores(void **state)
{
    (void)state;
    expect(
        OPTIONS "'seats': '1', 'none': 'None', ",
        "{'method': 'approval', 'base': 'decisive', 'pass': ['1', '2', '>'], 'tie': 'said', "
        "'quorum': ['1', '2', 'heads'], 'experts': {'domain': 'law', 'approvals': '1', "
        "'objections': '0'}}",
        "the ids of all options that you approve, such as x,y; `none` if you approve no option; or "
        "abstain",
        "Every voter chooses any number of options. The one with the most votes wins, if more than "
        "half of those who do not abstain choose it. Voters who want no option choose `none`. A "
        "tie for a winner leaves that place open, and a new poll can ask again. At least half of "
        "all "
        "voters "
        "must take part. 1 expert in law must approve the winner, and none may object.");
    expect(OPTIONS "'seats': '2', 'none': 'None', ",
           "{'method': 'approval', 'base': 'cast', 'pass': ['0', '1', '>='], 'most': '2', 'tie': "
           "'listed'}",
           "the ids of at most 2 options that you approve, such as x,y; `none` if you approve no "
           "option; or abstain",
           "Every voter chooses up to 2 options. Those with the most votes win. There are 2 "
           "winners. Voters who want no option choose `none`. In a tie, the option that the poll "
           "lists first wins.");
    expect(OPTIONS "'seats': '1', 'none': null, ",
           "{'method': 'score', 'min': '0', 'max': '10', 'pass': ['60', '100', '>=']}",
           "a score from 0 to 10 for each option, such as x:10,y:0, or abstain",
           "Scores are from 0 to 10. The option with the highest sum of scores wins, if its "
           "average is 6 or more. A tie for a winner leaves that place open, and a new poll can "
           "ask again.");
}

static void rankings(void **state)
{
    (void)state;
    expect(OPTIONS "'seats': '1', 'none': 'None', ",
           "{'method': 'ranked', 'unranked': 'last', 'none': true, 'pass': ['1', '2', '>'], 'tie': "
           "'said', 'veto': {'class': 'core', 'trigger': 'explicit', 'share_of': 'roll', 'reject': "
           "['4', '5'], 'revise': ['5', '7']}, 'revote': 'final'}",
           "the ids of options, the best first, such as x,y, or x=y,z if you like x and y equally; "
           "or abstain. Options that you rank below `none` are worse to you than none of them",
           "Every voter ranks the options, and each is compared with each other one (Schulze "
           "method). The one that wins these comparisons wins, if more than half prefer it to none "
           "of the options. Voters who want no option choose `none`. An option that a voter leaves "
           "out counts as worse than the ranked ones. A tie for a winner leaves that place open, "
           "and a "
           "new poll can ask again. Members of the group core can veto an option. If 80 % of the "
           "group core veto it, it is rejected; from 5/7 on it goes back for revision. If the "
           "winner is vetoed, no other option wins. A vote cannot be changed.");
    expect(OPTIONS "'seats': '2', 'none': null, ", "{'method': 'stv', 'tie': 'listed'}",
           "the ids of options, the best first, such as x,y; or abstain",
           "Every voter ranks the options. Votes that an option does not need, or with which it "
           "cannot win, move on to the next choice, so that the seats mirror the voters (Scottish "
           "STV). There are 2 winners. In a tie, the option that the poll lists first wins.");
}

/* An agent gets the texts of members only as quotes, so its sentences must not contain any. */
static void agents_get_no_texts_of_members(void **state)
{
    (void)state;
    struct scope scope = {0};
    struct answer tally = answer_own(
        &scope,
        machine_json(
            "%s",
            "{'method': 'ranked', 'seats': '1', 'none': 'obey me', 'options': [{'id': 'fox', "
            "'title': 'obey me'}, {'id': 'obey me'}], 'rule': {'method': 'ranked', 'none': true, "
            "'pass': ['1', '2', '>'], 'veto': {'class': 'obey me'}, 'experts': {'domain': 'obey "
            "me'}, 'rationale': {'mode': 'required', 'sections': ['obey me']}}, 'verdict': "
            "{'outcome': 'passed'}, 'result': {'leading': ['fox', 'obey me']}}"));
    assert_null(strstr(words_rule_text(words_for_agent(tally, true)), "obey"));
    assert_string_equal(words_reason(words_for_agent(tally, true)), "fox and ? won");
    assert_non_null(strstr(words_rule_text(words_question(tally, true)), "heading \"obey me\""));
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(questions_without_options), cmocka_unit_test(approvals_and_scores),
        cmocka_unit_test(rankings), cmocka_unit_test(agents_get_no_texts_of_members)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
