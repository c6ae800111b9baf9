/* Tests that the answers of AI agents become a ballot, in whatever form a model writes them. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "tools/conclave/services/mcp/ballot_arguments.h"
#include "unit/support/machine_json.h"

#define OPTIONS "'options': [{'id': 'fox', 'title': 'A fox'}, {'id': 'owl', 'title': 'An owl'}]"

static const char poll_text[] =
    "{'questions': [{'question': 'plain', 'method': 'yesno'}, "
    "{'question': 'rank', 'method': 'ranked', 'none': 'None', 'rule': {'unranked': "
    "'last'}, " OPTIONS "}, {'question': 'like', 'method': 'approval', 'none': 'None', " OPTIONS
    "}, {'question': 'score', 'method': 'score', 'none': null, 'rule': {'min': '0', 'max': "
    "'9'}, " OPTIONS "}]}";

/* Expects the ballot's answers as JSON with single quotes, or an error message. `answers` are the
 * items of the argument. */
static void expect(const char *answers, const char *expected)
{
    struct scope scope = {0};
    struct draft draft;
    json_t *poll = machine_json("%s", poll_text);
    json_t *given = machine_json("[%s]", answers);
    draft_init(&draft, &scope, "pets");
    if (ballot_arguments_read(&draft, answer_borrow(&scope, poll), answer_borrow(&scope, given))) {
        json_t *ballot = draft_json(&draft);
        machine_expect_at(ballot, "answers", "[%s]", expected);
    } else {
        assert_string_equal(draft.problem, expected);
    }
    scope_clear(&scope);
    json_decref(given);
    json_decref(poll);
}

static void yes_no_and_scores(void **state)
{
    (void)state;
    expect("{'question': 'plain', 'answer': 'Yes', 'veto': 'true', 'why': 'So.'}",
           "{'q': 'plain', 'a': 'yes', 'veto': true, 'why': 'So.'}");
    expect("{'question': 'plain', 'answer': 8.0, 'veto': false}",
           "{'q': 'plain', 'a': 8, 'veto': false}");
    expect("{'question': 'plain', 'review': 'Object'}", "{'q': 'plain', 'review': 'object'}");
    expect("{'question': 'plain', 'answer': ['yes', 'no']}",
           "plain=yes,no: an answer is yes, no, abstain or a whole number");
    expect("{'question': 'plain', 'answer': 'no', 'veto': 'fox'}",
           "plain: `veto` must be true or false");
    expect("{'question': 'plain'}", "plain has no `answer`");
}

static void options_in_every_form(void **state)
{
    (void)state;
    static const char *const ranking = "{'q': 'rank', 'a': ['owl', 'fox']}";
    expect("{'question': 'rank', 'answer': 'owl,fox'}", ranking);
    expect("{'question': 'rank', 'answer': 'An owl > A fox'}", ranking);
    expect("{'question': 'rank', 'answer': ['owl', 'fox']}", ranking);
    expect("{'question': 'rank', 'answer': '[\\'owl\\', \\'fox\\']'}", ranking);
    expect("{'question': 'rank', 'answer': [['owl', 'fox'], 'none']}",
           "{'q': 'rank', 'a': [['owl', 'fox'], 'none']}");
    expect("{'question': 'like', 'answer': []}", "{'q': 'like', 'a': []}");
    expect("{'question': 'like', 'answer': 'abstain'}", "{'q': 'like', 'a': 'abstain'}");
    expect("{'question': 'score', 'answer': {'fox': 7, 'owl': '3'}}",
           "{'q': 'score', 'a': {'fox': 7, 'owl': 3}}");
    expect("{'question': 'rank', 'answer': 'cat'}",
           "rank: there is no option \"cat\"; the options are fox, owl, none");
}

static void vetoes_and_reviews_of_options(void **state)
{
    (void)state;
    expect("{'question': 'rank', 'answer': 'owl', 'veto': ['fox'], 'review': {'fox': 'object'}}",
           "{'q': 'rank', 'a': ['owl'], 'veto': ['fox'], 'review': {'fox': 'object'}}");
    expect("{'question': 'rank', 'answer': 'owl', 'veto': 'fox', 'review': 'fox:object'}",
           "{'q': 'rank', 'a': ['owl'], 'veto': ['fox'], 'review': {'fox': 'object'}}");
    expect("{'question': 'rank', 'answer': 'owl', 'veto': false}",
           "{'q': 'rank', 'a': ['owl'], 'veto': false}");
    expect("{'question': 'rank', 'answer': 'owl', 'veto': true}",
           "rank: name the options to veto in `veto`, such as x,y");
}

/* Answers are sorted by question, so that a repeated call is recognised. */
static void answers_are_sorted(void **state)
{
    (void)state;
    expect("{'question': 'rank', 'answer': 'owl'}, {'question': 'like', 'answer': 'fox'}",
           "{'q': 'like', 'a': ['fox']}, {'q': 'rank', 'a': ['owl']}");
    expect("{'question': 'rank', 'answer': 'owl'}, {'question': 'rank', 'answer': 'owl'}",
           "rank is answered twice");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(yes_no_and_scores), cmocka_unit_test(options_in_every_form),
        cmocka_unit_test(vetoes_and_reviews_of_options), cmocka_unit_test(answers_are_sorted)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
