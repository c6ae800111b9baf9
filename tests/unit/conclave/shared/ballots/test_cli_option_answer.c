/* Tests how answers about options are typed, and how they are shown. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "common/base/numbers.h"
#include "tools/conclave/shared/ballots/option_answer.h"

static struct scope scope; /* owns the drafts and texts of a test */

#define OPTIONS                                                             \
    "'options':[{'id':'fox','title':'Red fox'},{'id':'owl','title':'Owl'}," \
    "{'id':'may-3','title':'Mon, 3 May'},{'id':'cat-1','title':'The cat'}," \
    "{'id':'cat-2','title':'the cat'}]"
#define NONE "'none':'None of these',"

static const char *const approval = "{'method':'approval'," NONE OPTIONS ",'rule':{'most':'2'}}";
static const char *const ranked = "{'method':'ranked'," NONE OPTIONS ",'rule':{'unranked':'last'}}";
static const char *const skips = "{'method':'ranked','none':null," OPTIONS
                                 ",'rule':{'unranked':'skip'}}";
static const char *const stv = "{'method':'stv','none':null," OPTIONS ",'rule':{}}";
static const char *const score =
    "{'method':'score'," NONE "'options':[{'id':'fox','title':'Fox'},{'id':'owl','title':'Owl'}],"
    "'rule':{'min':'0','max':'10'}}";
/* The voter sees the options in this order. */
static const char *const shown = "[{'id':'owl'},{'id':'cat-1'},{'id':'fox'},{'id':'none'}]";

/* Reads JSON with single quotes. */
static json_t *json_of(const char *text)
{
    char *copy = strdup(text);
    assert_non_null(copy);
    for (char *at = strchr(copy, '\''); at != NULL; at = strchr(at, '\'')) {
        *at = '"';
    }
    json_t *json = json_loads(copy, JSON_DECODE_ANY, NULL);
    assert_non_null(json);
    free(copy);
    return json;
}

struct typed {
    const char *question;
    const char *text;
    const char *expected; /* the JSON of the answer, or the problem */
};

static void expect_answer(const struct typed *typed, const char *order, const char *again)
{
    const char *problem;
    const char *text;
    json_t *question = json_of(typed->question);
    json_t *options = order == NULL ? NULL : json_of(order);
    json_t *expected = json_of(typed->expected);
    json_t *answer =
        option_answer_parse(answer_borrow(&scope, question), options, typed->text, &problem);
    if (answer == NULL) {
        fail_msg("%s: %s", typed->text, problem);
    }
    assert_string_equal(problem, "");
    assert_true(json_equal(answer, expected));
    text = option_answer_text(answer_borrow(&scope, answer));
    if (again != NULL) {
        assert_string_equal(text, again);
    }
    answer = option_answer_parse(answer_borrow(&scope, question), NULL, text, &problem);
    assert_true(json_equal(answer, expected));
    json_decref(question);
    scope_clear(&scope);
    json_decref(options);
    json_decref(expected);
}

static void typed_answers_become_json(void **state)
{
    (void)state;
    static const struct {
        struct typed typed;
        const char *again;
    } cases[] = {
        {{approval, "fox,owl", "['fox','owl']"}, "fox,owl"},
        {{approval, " Fox , OWL ", "['fox','owl']"}, "fox,owl"},
        {{approval, "none", "[]"}, "none"},
        {{approval, "None of these", "[]"}, "none"},
        {{approval, "Abstain", "'abstain'"}, "abstain"},
        {{approval, "mon, 3 may,red fox", "['may-3','fox']"}, "may-3,fox"},
        {{ranked, "fox=owl,cat-2,none", "[['fox','owl'],'cat-2','none']"}, "fox=owl,cat-2,none"},
        {{ranked, "cat-1,fox=owl=none", "['cat-1',['fox','owl','none']]"}, "cat-1,fox=owl=none"},
        {{ranked, "fox > owl", "['fox','owl']"}, "fox,owl"},
        {{skips, "fox=owl", "[['fox','owl']]"}, "fox=owl"},
        {{stv, "owl", "['owl']"}, "owl"},
        {{score, "fox:7,owl:0", "{'fox':7,'owl':0}"}, "fox:7,owl:0"},
        {{score, "owl = 3, Fox: 10", "{'fox':10,'owl':3}"}, "owl:3,fox:10"},
        {{score, "abstain", "'abstain'"}, "abstain"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        expect_answer(&cases[i].typed, NULL, cases[i].again);
    }
}

static void numbers_name_what_is_shown(void **state)
{
    (void)state;
    static const struct typed cases[] = {
        {ranked, "3 1 2", "['fox','owl','cat-1']"},
        {ranked, "3 1=2", "['fox',['owl','cat-1']]"},
        {ranked, "3 = 1, 4", "[['fox','owl'],'none']"},
        {ranked, "owl red fox 2", "['owl','fox','cat-1']"},
        {approval, "1 3", "['owl','fox']"},
        {approval, "none of these", "[]"},
        {ranked, "none of these owl", "['none','owl']"},
        {approval, "4", "[]"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        expect_answer(&cases[i], shown, NULL);
    }
    json_t *years = json_of("{'method':'stv','none':null,'options':[{'id':'2','title':'a'},"
                            "{'id':'1','title':'b'}]}");
    json_t *order = json_of("[{'id':'2'},{'id':'1'}]");
    const char *problem;
    assert_false(option_numbered(answer_borrow(&scope, years)));
    json_t *answer = option_answer_parse(answer_borrow(&scope, years), order, "1 2", &problem);
    assert_string_equal(json_string_value(json_array_get(answer, 0)), "1");
    json_decref(order);
    json_decref(years);
    scope_clear(&scope);
}

/* A title may begin with the number or the id of another option. Then the longest match counts. */
static void whole_titles_come_before_their_beginnings(void **state)
{
    (void)state;
    static const char *const dates = "{'method':'ranked','none':null,'options':["
                                     "{'id':'early','title':'3 May'},{'id':'late','title':'9 May'},"
                                     "{'id':'a','title':'A later day'}],"
                                     "'rule':{'unranked':'last'}}";
    static const char *const order = "[{'id':'a'},{'id':'late'},{'id':'early'}]";
    static const struct typed cases[] = {
        {dates, "3 may", "['early']"},
        {dates, "9 May 3 May", "['late','early']"},
        {dates, "2 a later day 3", "['late','a','early']"},
        {dates, "a 2 3", "['a','late','early']"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        expect_answer(&cases[i], order, NULL);
    }
}

/* Expects that the text is refused for a voter who sees numbered options. */
static void expect_problem(const char *text, bool vetoes, const char *expected)
{
    const char *problem = NULL;
    json_t *question = json_of(ranked);
    json_t *order = json_of("[{'id':'owl'},{'id':'cat-1'},{'id':'fox'},{'id':'may-3'},"
                            "{'id':'cat-2'},{'id':'none'}]");
    assert_null((vetoes ? option_vetoes_parse : option_answer_parse)(
        answer_borrow(&scope, question), order, text, &problem));
    assert_string_equal(problem, expected);
    json_decref(order);
    json_decref(question);
    scope_clear(&scope);
}

static void wrong_numbers_are_explained(void **state)
{
    (void)state;
    expect_problem("1-3", false, "there is no option \"1-3\": type single numbers from 1 to 6");
    expect_problem("7", false, "there is no option \"7\": type single numbers from 1 to 6");
    /* 6 is "none", which cannot be vetoed. */
    expect_problem("6", true, "there is no option \"6\": type single numbers from 1 to 5");
}

static void wrong_answers_are_explained(void **state)
{
    (void)state;
    static const struct typed cases[] = {
        {ranked, "fxo,owl", "there is no option \"fxo\": did you mean fox?"},
        {ranked, "yes",
         "there is no option \"yes\"; the options are fox, owl, may-3, cat-1, cat-2, none"},
        {stv, "fox,none",
         "there is no option \"none\"; the options are fox, owl, may-3, cat-1, cat-2"},
        {ranked, "The cat", "several options are called \"The cat\": write the id, such as cat-1"},
        {ranked, "fox,owl,FOX", "fox is there twice: name it once"},
        {ranked, "fox,,owl", "an option is missing before ,owl"},
        {ranked, "fox,", "an option is missing at the end"},
        {ranked, "", "an option is missing at the end"},
        {ranked, "3,1",
         "there is no option \"3\"; the options are fox, owl, may-3, cat-1, cat-2, "
         "none"},
        {skips, "fox",
         "rank at least two options, because options that you leave out are not compared"},
        {stv, "fox=owl",
         "two options cannot have the same rank here: name them one after the other, best first"},
        {approval, "fox=owl", "separate the options that you approve by commas"},
        {approval, "fox,owl,cat-1", "you can approve at most 2 options here, not 3"},
        {approval, "fox,none", "none means that you approve no option, so it stands alone"},
        {score, "fox:7", "owl has no score: give every option one, or answer abstain"},
        {score, "fox:11,owl:1",
         "the score of fox must be a whole number from 0 to 10, as in fox:10"},
        {score, "fox,owl", "the score of fox must be a whole number from 0 to 10, as in fox:10"},
        {score, "fox:1,fox:2", "fox is there twice: name it once"},
        {score, "fix:1,owl:2", "there is no option \"fix\": did you mean fox?"},
        {score, "fox:1,", "an option is missing at the end"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const char *problem;
        json_t *question = json_of(cases[i].question);
        assert_null(
            option_answer_parse(answer_borrow(&scope, question), NULL, cases[i].text, &problem));
        assert_string_equal(problem, cases[i].expected);
        json_decref(question);
        scope_clear(&scope);
    }
}

static void vetoes_and_reviews_name_options(void **state)
{
    (void)state;
    const char *problem;
    const char *text;
    json_t *question = json_of(ranked);
    json_t *vetoes =
        option_vetoes_parse(answer_borrow(&scope, question), NULL, "owl,Red Fox", &problem);
    text = option_answer_text(answer_borrow(&scope, vetoes));
    assert_string_equal(text, "owl,fox");
    json_t *reviews = option_reviews_parse(answer_borrow(&scope, question), NULL,
                                           "fox:Approve,owl:object", &problem);
    text = option_answer_text(answer_borrow(&scope, reviews));
    assert_string_equal(text, "fox:approve,owl:object");
    vetoes = option_vetoes_parse(answer_borrow(&scope, question), NULL, "none", &problem);
    assert_true(json_is_array(vetoes) && json_array_size(vetoes) == 0);
    assert_null(option_reviews_parse(answer_borrow(&scope, question), NULL, "fox:maybe", &problem));
    assert_string_equal(problem, "the review of fox is approve or object, as in fox:approve");
    json_t *order = json_of(shown);
    vetoes = option_vetoes_parse(answer_borrow(&scope, question), order, "3 1", &problem);
    text = option_answer_text(answer_borrow(&scope, vetoes));
    assert_string_equal(text, "fox,owl");
    reviews = option_reviews_parse(answer_borrow(&scope, question), order, "2:object", &problem);
    text = option_answer_text(answer_borrow(&scope, reviews));
    assert_string_equal(text, "cat-1:object");
    json_decref(order);
    json_decref(question);
    scope_clear(&scope);
}

/* The cluster's answers have integers as strings, and other questions have plain answers. */
static void answers_of_the_cluster_are_shown(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"{'fox':'7','owl':'3'}", "fox:7,owl:3"}, {"'yes'", "yes"}, {"'7'", "7"}, {"null", ""}};
    const char *text;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        json_t *value = json_of(cases[i][0]);
        text = option_answer_text(answer_borrow(&scope, value));
        assert_string_equal(text, cases[i][1]);
        json_decref(value);
        scope_clear(&scope);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(typed_answers_become_json),
        cmocka_unit_test(numbers_name_what_is_shown),
        cmocka_unit_test(whole_titles_come_before_their_beginnings),
        cmocka_unit_test(wrong_numbers_are_explained),
        cmocka_unit_test(wrong_answers_are_explained),
        cmocka_unit_test(vetoes_and_reviews_name_options),
        cmocka_unit_test(answers_of_the_cluster_are_shown),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
