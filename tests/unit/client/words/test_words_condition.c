/* Tests the words for conditions, and for the votes that they decide. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/words/condition.h"
#include "client/words/outcome.h"
#include "client/words/result.h"
#include "client/words/rule.h"
#include "unit/support/machine_json.h"

#define TERM(measure_) "{'measure':'" measure_ "'}"
#define FIGURES(have_, of_, needs_, met_) \
    ",'have':'" #have_ "','of':'" #of_ "','needs':'" #needs_ "','met':" #met_ "}"
#define THREE_YES "{'left':[" TERM("yes") "],'comparison':'>=','number':'3','else':'failed'"
#define TWO_THIRDS                                                                     \
    "{'left':[" TERM("yes") "],'comparison':'>=','fraction':['2','3'],'right':[" TERM( \
        "yes") "," TERM("no") "],'else':'failed'"
#define NO_VETO "{'left':[" TERM("veto") "],'comparison':'<','number':'1','else':'rejected_by_veto'"

static struct scope scope;

static struct answer parse(const char *json)
{
    return answer_own(&scope, machine_json("%s", json));
}

static int clear(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

static void a_condition_says_what_it_needs_and_has(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {THREE_YES FIGURES(2, 3, 3, false), "needs 3 yes, has 2"},
        {THREE_YES "}", "yes must be at least 3"},
        {THREE_YES FIGURES(2, 3, 3, true),
         "needs 3 yes, has 2; that is enough in a further call, "
         "because all counted votes are in favour, or all outside one group"},
        {TWO_THIRDS FIGURES(4, 7, 5, false),
         "needs 5 yes (at least two thirds of 7 yes and no), has 4"},
        {TWO_THIRDS FIGURES(0, 0, 0, false),
         "yes must be at least two thirds of yes and no, but there is nothing to count"},
        {NO_VETO FIGURES(1, 1, 0, false), "allows 0 vetoes, has 1"},
        {"{'left':[{'measure':'approve','group':'core'}],'comparison':'>','number':'0','by':"
         "'weight'" FIGURES(0, 0, 1, false),
         "needs 1 approval in core by weight, has 0"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_string_equal(words_condition(parse(cases[i][0])), cases[i][1]);
    }
}

static void a_rule_has_a_sentence_for_each_condition(void **state)
{
    (void)state;
    struct answer question =
        parse("{'rule':{'method':'yesno','veto':{'class':'pmc'},'conditions':[" NO_VETO
              "}," THREE_YES "}],'close_when':" THREE_YES "}}}");
    assert_string_equal(words_rule_text(words_for_agent(question, false)),
                        "Vetoes must be less than 1, or it is rejected by veto. Yes must be at "
                        "least 3. Members of the group pmc can veto it. It ends early on this "
                        "condition: yes must be at least 3. It passes early only if it would still "
                        "pass with a no from everybody who has not voted.");
}

static void expect_reason(const char *outcome, const char *conditions, const char *expected)
{
    struct answer tally =
        answer_own(&scope, machine_json("{'method':'yesno','rule':{},'verdict':{'outcome':'%s'},"
                                        "'conditions':[%s]}",
                                        outcome, conditions));
    assert_string_equal(words_reason(words_for_agent(tally, true)), expected);
}

static void the_reason_is_the_condition_that_decided(void **state)
{
    (void)state;
    expect_reason("failed", NO_VETO FIGURES(0, 1, 0, true) "," THREE_YES FIGURES(2, 3, 3, false),
                  "needs 3 yes, has 2");
    expect_reason("rejected_by_veto",
                  NO_VETO FIGURES(1, 1, 0, false) "," THREE_YES FIGURES(2, 3, 3, false),
                  "allows 0 vetoes, has 1");
    expect_reason("passed", NO_VETO FIGURES(0, 1, 0, true) "," THREE_YES FIGURES(4, 3, 3, true),
                  "allows 0 vetoes, has 0; needs 3 yes, has 4");
    expect_reason("failed", NO_VETO FIGURES(0, 1, 0, true), "nobody is in favour");
}

static void dropped_options_are_named_with_their_condition(void **state)
{
    (void)state;
    struct answer tally = parse(
        "{'method':'approval','rule':{},'verdict':{'outcome':'failed'},'options':[{'id':'a'},{'id':"
        "'b'},{'id':'c'}],'dropped':{'a':" THREE_YES FIGURES(2, 3, 3, false) ",'b':" NO_VETO
            FIGURES(1, 1, 0, false) ",'c':" THREE_YES FIGURES(2, 3, 3, false) "}}");
    assert_string_equal(words_list_join(words_result(words_for_agent(tally, true)), "|"),
                        "no option meets the conditions|a and c cannot win: needs 3 yes, has 2|b "
                        "cannot win: allows 0 vetoes, has 1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(a_condition_says_what_it_needs_and_has, clear),
        cmocka_unit_test_teardown(a_rule_has_a_sentence_for_each_condition, clear),
        cmocka_unit_test_teardown(the_reason_is_the_condition_that_decided, clear),
        cmocka_unit_test_teardown(dropped_options_are_named_with_their_condition, clear),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
