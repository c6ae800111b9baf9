/* Tests how AI agents are told the voting rules of a question, and the answers that it takes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tools/conclave/agents/rule_words.h"
#include "unit/support/machine_json.h"

#define OPTIONS "'options': [{'id': 'fox'}, {'id': 'owl'}, {'id': 'cat'}], "

/* Expects the words for a question. `more` has its fields besides the rule. */
static void expect(const char *more, const char *rule, const char *answers, const char *expected)
{
    char words[RULE_WORDS_BYTES];
    json_t *question = machine_json("{%s'rule': %s}", more, rule);
    rule_words(question, words);
    assert_string_equal(words, expected);
    rule_words_answers(question, words);
    assert_string_equal(words, answers);
    json_decref(question);
}

static void questions_without_options(void **state)
{
    (void)state;
    expect("",
           "{'method': 'score', 'min': '0', 'max': '5', 'pass': ['3', '5', '>='], 'quorum': ['2', "
           "'3', 'weight']}",
           "a score from 0 to 5, or abstain",
           "Scores are from 0 to 5. Passes if the average is at least 3/5 of 5. Members with at "
           "least 2/3 of the weight must answer.");
    expect("",
           "{'method': 'yesno', 'base': 'eligible', 'pass': ['1', '1', '>='], 'veto': {'class': "
           "'core'}, 'experts': {'domain': 'law', 'approvals': '2', 'objections': '0'}}",
           "yes, no or abstain",
           "Passes if yes has at least 1/1 of all members who may vote. Members of the class core "
           "can veto it. Needs 2 approvals of experts in law, and at most 0 objections.");
    expect("",
           "{'method': 'score', 'min': '1', 'max': '10', 'pass': ['60', '100', '>='], 'veto': "
           "{'class': 'core', 'trigger': ['score', '2'], 'justification': '40'}}",
           "a score from 1 to 10, or abstain",
           "Scores are from 1 to 10. Passes if the average is at least 60/100 of 10. A score of at "
           "most 2 by a member of the class core is also a veto, if its reason has at least 40 "
           "bytes.");
}

static void approvals_and_scores(void **state)
{
    (void)state;
    expect(OPTIONS "'seats': '1', 'none': 'None', ",
           "{'method': 'approval', 'base': 'decisive', 'pass': ['1', '2', '>'], 'tie': 'said', "
           "'quorum': ['1', '2', 'heads'], 'experts': {'domain': 'law', 'approvals': '1', "
           "'objections': '0'}}",
           "the ids of all options that you approve, such as x,y; `none` if you approve no option; "
           "or abstain",
           "An option can win only if more than 1/2 of those who do not abstain approve it. Most "
           "approvals win. A tie for a winner decides nothing. At least 1/2 of the members must "
           "answer. The winner needs 1 approvals of experts in law, and at most 0 objections.");
    expect(OPTIONS "'seats': '2', 'none': 'None', ",
           "{'method': 'approval', 'base': 'cast', 'pass': ['0', '1', '>='], 'most': '2', 'tie': "
           "'listed'}",
           "the ids of at most 2 options that you approve, such as x,y; `none` if you approve no "
           "option; or abstain",
           "There are 2 winners. Most approvals win. In a tie, the option wins that the author of "
           "the poll listed first.");
    expect(OPTIONS "'seats': '1', 'none': null, ",
           "{'method': 'score', 'min': '0', 'max': '10', 'pass': ['60', '100', '>=']}",
           "a score from 0 to 10 for each option, such as x:10,y:0, or abstain",
           "An option can win only if its average is at least 60/100 of 10. The highest sum of "
           "scores wins. A tie for a winner decides nothing.");
}

static void rankings(void **state)
{
    (void)state;
    expect(
        OPTIONS "'seats': '1', 'none': 'None', ",
        "{'method': 'ranked', 'unranked': 'last', 'none': true, 'pass': ['1', '2', '>'], 'tie': "
        "'said', 'veto': {'class': 'core', 'trigger': 'explicit'}, 'revote': 'final'}",
        "the ids of options, the best first, such as x,y, or x=y,z if you like x and y equally; "
        "or abstain. Options that you rank below `none` are worse to you than none of them",
        "An option can win only if more than 1/2 of those who rank it above or below `none` rank "
        "it above. Options are compared in pairs: the one that more ballots rank higher beats "
        "the other (Schulze method). An option that you leave out counts as worse than those "
        "that you rank. A tie for a winner decides nothing. Members of the class core can veto "
        "an option. If the winner is vetoed, no other option wins. An answer cannot be changed "
        "later.");
    expect(
        OPTIONS "'seats': '2', 'none': null, ", "{'method': 'stv', 'tie': 'listed'}",
        "the ids of options, the best first, such as x,y; or abstain",
        "There are 2 winners. Your vote counts for your first option. If that one cannot win, or "
        "has more votes than it needs, your vote or a part of it goes to your next one (Scottish "
        "STV). In a tie, the option wins that the author of the poll listed first.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(questions_without_options),
                                       cmocka_unit_test(approvals_and_scores),
                                       cmocka_unit_test(rankings)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
