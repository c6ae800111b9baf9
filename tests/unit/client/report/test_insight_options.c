/* Tests how `conclave insight` compares answers that choose between options. All expected numbers
 * were counted by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/json/convert.h"
#include "client/report/insight/agreement.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

#define ANIMALS "'options': [{'id': 'fox'}, {'id': 'owl'}, {'id': 'cat'}]"

/* Questions with the options fox, owl and cat. */
static const char *const approval = "{'question': 'q', 'none': 'None', 'rule': {'method': "
                                    "'approval'}, " ANIMALS "}";
static const char *const score = "{'question': 'q', 'none': null, 'rule': {'method': 'score', "
                                 "'min': '0', 'max': '9'}, " ANIMALS "}";
static const char *const ranked = "{'question': 'q', 'none': 'None', 'rule': {'method': 'ranked', "
                                  "'unranked': 'last'}, " ANIMALS "}";
static const char *const skipped = "{'question': 'q', 'none': 'None', 'rule': {'method': 'ranked', "
                                   "'unranked': 'skip'}, " ANIMALS "}";
static const char *const stv = "{'question': 'q', 'none': null, 'rule': {'method': 'stv'}, " ANIMALS
                               "}";

static struct scope table; /* owns the votes of a test */

static void close_table(void)
{
    assert_false(table.failed);
    scope_clear(&table);
}

static void add_ballots(struct votes *votes, json_t *tally, const json_t *array)
{
    struct poll_ballots ballots = report_add_ballots(poll_ballots_new(&table), array);
    votes_add(votes, "p", scope_json(&table, json_pack("[O]", tally)), &ballots);
}

/* Adds a question with the answers of the members m0, m1 and so on: a JSON array. */
static void add(struct votes *votes, const char *question, const char *answers)
{
    json_t *tally = machine_json("%s", question);
    json_t *given = machine_json("%s", answers);
    json_t *ballots = json_array();
    for (size_t i = 0; i < json_array_size(given); i++) {
        char member[24];
        (void)snprintf(member, sizeof member, "m%zu", i);
        json_t *ballot = json_pack("{s:s, s:[{s:s, s:O}]}", "member", member, "answers", "q", "q",
                                   "a", json_array_get(given, i));
        assert_int_equal(json_array_append_new(ballots, ballot), 0);
    }
    add_ballots(votes, tally, ballots);
    json_decref(tally);
    json_decref(given);
    json_decref(ballots);
}

/* Each case has two answers to a question, and how the first one is written. */
static void what_the_same_answer_is(void **state)
{
    (void)state;
    static const struct {
        const char *question;
        const char *answers;
        const char *first;
        bool is_same;
    } cases[] = {
        {approval, "[['owl', 'fox'], ['fox', 'owl']]", "fox,owl", true},
        {approval, "[['fox'], ['fox', 'owl']]", "fox", false},
        {approval, "[[], []]", "none", true},
        {approval, "['abstain', []]", "abstain", false},
        {score, "[{'owl': '3', 'fox': '7', 'cat': '0'}, {'fox': 7, 'cat': 0, 'owl': 3}]",
         "fox:7,owl:3,cat:0", true},
        {score, "[{'owl': 3, 'fox': 7, 'cat': 0}, {'fox': 3, 'owl': 7, 'cat': 0}]",
         "fox:7,owl:3,cat:0", false},
        {ranked, "[['owl', 'fox'], ['fox', 'owl']]", "owl,fox", false},
        {ranked, "[[['cat', 'fox'], 'owl'], [['fox', 'cat'], 'owl']]", "fox=cat,owl", true},
        {ranked, "[[['fox'], 'owl'], ['fox', 'owl']]", "fox,owl", true},
        /* Unranked options count as last, so a ballot that ranks them last has the same answer. */
        {ranked, "[['owl', 'fox', ['cat', 'none']], ['owl', 'fox']]", "owl,fox", true},
        {ranked, "[['owl', 'fox', 'cat', 'none'], ['owl', 'fox', 'cat']]", "owl,fox,cat", true},
        {ranked, "[['owl', 'fox', 'cat', 'none'], ['owl', 'fox']]", "owl,fox,cat", false},
        {skipped, "[['owl', 'fox', 'cat', 'none'], ['owl', 'fox', 'cat']]", "owl,fox,cat,none",
         false},
        {stv, "[['owl', 'fox', 'cat'], ['owl', 'fox']]", "owl,fox,cat", false},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct votes votes;
        struct scope scope = {0};
        votes = votes_open(&table);
        add(&votes, cases[i].question, cases[i].answers);
        const struct votes_question *question = &votes.questions[0];
        assert_string_equal(answer_codes_text(&question->codes, votes_get(question, 0), &scope),
                            cases[i].first);
        scope_clear(&scope);
        assert_int_equal(question->voters, 2);
        assert_int_equal(question->same, cases[i].is_same);
        close_table();
    }
}

/* On each of 12 questions, m0, m1 and m2 rank the owl first, m3 the fox, and m4 the cat. So 3 of 10
 * pairs agree, and two voters agree on 12 * 3/10 = 3.6 questions on average. 3 of 5 voters give the
 * most frequent answer, which is 12 * 3/5 = 7.2 questions. */
static void rankings_are_compared(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    for (size_t i = 0; i < 12; i++) {
        add(&votes, ranked, "[['owl', 'fox'], ['owl', 'fox'], ['owl', 'fox'], ['fox'], ['cat']]");
    }
    json_t *pairs = agreement_pairs(&votes, 5);
    json_t *majority = agreement_majority(&votes, 5);
    machine_expect_at(pairs, "stand_out", "3");
    machine_expect_at(pairs, "groups",
                      "[{'members': ['m0', 'm1', 'm2'], 'of': 12, 'average_tenths': 36}]");
    machine_expect_at(majority, "questions", "12");
    machine_expect_at(majority, "items.0", "{'member': 'm0', 'of': 12, 'average_tenths': 72}");
    json_decref(pairs);
    json_decref(majority);
    close_table();
}

/* The questions have different options, so answers to different questions are not compared. */
static void independence_needs_common_answers(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    for (size_t i = 0; i < 12; i++) {
        add(&votes, approval, "[['owl'], ['fox']]");
    }
    json_t *independence = agreement_independence(&votes, "p");
    machine_expect(independence, "{'voters': 0, 'questions': 0, 'effective_tenths': null, "
                                 "'agreement_permille': null, 'why': 'few_questions'}");
    json_decref(independence);
    /* Ten questions with one yes and one no: r = 1 - 1 / (1/2) = -1. */
    for (size_t i = 0; i < 10; i++) {
        add(&votes, "{'question': 'q', 'rule': {'method': 'yesno'}}", "['yes', 'no']");
    }
    independence = agreement_independence(&votes, "p");
    machine_expect(independence, "{'voters': 2, 'questions': 10, 'effective_tenths': 20, "
                                 "'agreement_permille': -1000, 'why': null}");
    json_decref(independence);
    close_table();
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(what_the_same_answer_is),
                                       cmocka_unit_test(rankings_are_compared),
                                       cmocka_unit_test(independence_needs_common_answers)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
