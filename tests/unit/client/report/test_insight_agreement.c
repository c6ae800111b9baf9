/* Tests how `conclave insight` compares the answers of voters. The expected values come from a
 * published example, or from the calculations in the comments. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/json/convert.h"
#include "client/report/insight/agreement.h"
#include "client/report/insight/chance.h"
#include "unit/support/machine_json.h"
#include "unit/support/report_source.h"

#define POLL "p"

static struct scope table; /* owns the votes of a test */

static void close_table(void)
{
    assert_false(table.failed);
    scope_clear(&table);
}

static void add_ballots(struct votes *votes, json_t *tally, const json_t *array)
{
    struct poll_ballots ballots = report_add_ballots(poll_ballots_new(&table), array);
    votes_add(votes, POLL, scope_json(&table, json_pack("[O]", tally)), &ballots);
}

/* Adds a question. `answers` has the answer of each member: a digit, "y", "n", "a" (abstain) or "-"
 * (none). The members are m0, m1 and so on. */
static void add(struct votes *votes, const char *method, const char *answers)
{
    json_t *ballots = json_array();
    json_t *tally = machine_json(
        "{'question': 'q%zu', 'rule': {'method': '%s', 'min': 0, 'max': 9}}", votes->count, method);
    for (size_t i = 0; answers[i] != '\0'; i++) {
        const char *word = answers[i] == 'y'   ? "yes"
                           : answers[i] == 'n' ? "no"
                           : answers[i] == 'a' ? "abstain"
                                               : (const char[]){answers[i], '\0'};
        json_t *ballot = machine_json("{'member': 'm%zu', 'answers': [{'q': 'q%zu', 'a': '%s'}]}",
                                      i, votes->count, word);
        assert_int_equal(json_array_append_new(ballots, ballot), 0);
    }
    add_ballots(votes, tally, ballots);
    json_decref(ballots);
    json_decref(tally);
}

/* Adds the same question `times` times. */
static void repeat(struct votes *votes, const char *method, const char *answers, size_t times)
{
    for (size_t i = 0; i < times; i++) {
        add(votes, method, answers);
    }
}

static void expect_independence(struct votes *votes, const char *expected)
{
    json_t *found = agreement_independence(votes, POLL);
    machine_expect(found, "%s", expected);
    json_decref(found);
    close_table();
}

/* --- Independent voters --- */

/* The example of Wikipedia's article "Fleiss' kappa": 14 raters assign 10 subjects to 5 categories,
 * and kappa is 0.210. So the effective number of voters is 14 / (1 + 13 * 0.210) = 3.75. */
static void published_kappa(void **state)
{
    (void)state;
    static const unsigned counts[10][5] = {
        {0, 0, 0, 0, 14}, {0, 2, 6, 4, 2}, {0, 0, 3, 5, 6}, {0, 3, 9, 2, 0}, {2, 2, 8, 1, 1},
        {7, 7, 0, 0, 0},  {3, 2, 6, 3, 0}, {2, 5, 3, 2, 2}, {6, 5, 2, 1, 0}, {0, 2, 2, 3, 7}};
    struct votes votes = votes_open(&table);
    for (size_t i = 0; i < 10; i++) {
        char answers[15] = "";
        size_t size = 0;
        for (unsigned category = 0; category < 5; category++) {
            for (unsigned j = 0; j < counts[i][category]; j++) {
                answers[size++] = (char)('1' + category);
            }
        }
        add(&votes, "yesno", answers);
    }
    expect_independence(&votes, "{'voters': 14, 'questions': 10, 'effective_tenths': 38, "
                                "'agreement_permille': 210, 'why': null}");
}

/* Two voters give the scores 0 and 0 to five questions, and 4 and 2 to five others. The squared
 * difference between the two answers is 0 or 4, so `within` is 2. The mean squared difference
 * between any two answers is twice their variance: `overall` is 2 * (100/20 - (30/20)^2) = 5.5. So
 * r is 1 - 2/5.5 = 0.636, and the effective number is 2 / 1.636 = 1.22. */
static void scores_differ_by_distance(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "score", "00", 5);
    repeat(&votes, "score", "42", 5);
    add(&votes, "yesno", "yn"); /* ignored, because most questions have scores */
    expect_independence(&votes, "{'voters': 2, 'questions': 10, 'effective_tenths': 12, "
                                "'agreement_permille': 636, 'why': null}");
}

/* If members agree less than by chance, the effective number is the number of voters, and not more.
 * Each question has one yes and one no, so r = 1 - 1 / (1/2) = -1. */
static void voters_may_disagree(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "yesno", "yn", 10);
    expect_independence(&votes, "{'voters': 2, 'questions': 10, 'effective_tenths': 20, "
                                "'agreement_permille': -1000, 'why': null}");
}

static void independence_may_be_unknown(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "yesno", "yyy", 10);
    expect_independence(&votes, "{'voters': 3, 'questions': 10, 'effective_tenths': null, "
                                "'agreement_permille': null, 'why': 'all_equal'}");
    votes = votes_open(&table);
    repeat(&votes, "yesno", "yny", 9);
    expect_independence(&votes, "{'voters': 3, 'questions': 9, 'effective_tenths': null, "
                                "'agreement_permille': null, 'why': 'few_questions'}");
}

/* --- Pairs --- */

/* m0 and m1 always answer yes, and m2 and m3 always no. On each of the first 11 questions, 2 of 6
 * pairs agree. m4 answers only the last question, with yes. There, 4 of 10 pairs agree: 3 with yes
 * and 1 with no. So the average for m0 and m1 is 11 * 2/6 + 4/10 = 4.07 questions. */
static void pairs_counted_by_hand(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "yesno", "yynn-", 11);
    add(&votes, "yesno", "yynny");
    json_t *pairs = agreement_pairs(&votes, 5);
    machine_expect_at(pairs, "members", "5");
    machine_expect_at(pairs, "of", "5");
    machine_expect_at(pairs, "pairs", "10");
    machine_expect_at(pairs, "stand_out", "2");
    machine_expect_at(pairs, "items.0",
                      "{'members': ['m0', 'm1'], 'same': 12, 'of': 12, 'average_tenths': 41, "
                      "'stands_out': true}");
    machine_expect_at(pairs, "items.1",
                      "{'members': ['m2', 'm3'], 'same': 12, 'of': 12, 'average_tenths': 41, "
                      "'stands_out': true}");
    machine_expect_at(pairs, "items.2",
                      "{'members': ['m0', 'm4'], 'same': 1, 'of': 1, 'average_tenths': 4, "
                      "'stands_out': false}");
    json_decref(pairs);
    close_table();
}

/* m0, m2 and m4 always give the same answers. m1 and m3 do so too, but a group needs three members.
 * On each question, 3 + 1 of 10 pairs agree. So two voters agree on 12 * 4/10 = 4.8 questions on
 * average. */
static void groups_counted_by_hand(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "yesno", "ynyny", 6);
    repeat(&votes, "yesno", "nynyn", 6);
    json_t *pairs = agreement_pairs(&votes, 5);
    machine_expect_at(pairs, "stand_out", "4");
    machine_expect_at(pairs, "groups",
                      "[{'members': ['m0', 'm2', 'm4'], 'of': 12, 'average_tenths': 48}]");
    json_decref(pairs);
    close_table();
}

/* If all voters always agree, no pair and no member stands out. */
static void unanimity_says_nothing(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "yesno", "yyyy", 30);
    json_t *pairs = agreement_pairs(&votes, 4);
    json_t *majority = agreement_majority(&votes, 4);
    machine_expect(
        pairs, "{'members': 4, 'of': 4, 'pairs': 6, 'stand_out': 0, 'groups': [], 'items': []}");
    machine_expect(majority, "{'questions': 0, 'members': 4, 'items': []}");
    json_decref(pairs);
    json_decref(majority);
    close_table();
}

/* Ten tosses of a coin show heads at least 9 times with the probability 11/1024, and 10 times with
 * 1/1024. A pair that agrees on two questions with the probabilities 1/4 and 1/2 agrees on at least
 * one of them with the probability 1 - 3/4 * 1/2 = 5/8. */
static void known_probabilities(void **state)
{
    (void)state;
    uint64_t shares[10];
    uint64_t work[11];
    for (size_t i = 0; i < 10; i++) {
        shares[i] = chance_share(1, 2);
    }
    assert_true(chance_of(shares, 10, 9, work) == CHANCE_ONE / 1024 * 11);
    assert_true(chance_of(shares, 10, 10, work) == CHANCE_ONE / 1024);
    assert_true(chance_of(shares, 10, 0, work) == CHANCE_ONE);
    shares[0] = chance_share(1, 4);
    assert_true(chance_of(shares, 2, 1, work) == CHANCE_ONE / 8 * 5);
}

/* The probability 1/1024 is significant for up to 51 cases, because 1024 / 20 = 51.2. */
static void what_is_rare(void **state)
{
    (void)state;
    assert_true(chance_is_rare(CHANCE_ONE / 1024, 51));
    assert_false(chance_is_rare(CHANCE_ONE / 1024, 52));
}

/* Ten members give different scores to ten questions, except that m0 and m1 agree once. This is 6.6
 * standard deviations above the mean. But the pair does not stand out, because a single agreement
 * among 45 pairs is likely by chance. */
static void rare_answers_may_coincide(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "score", "0123456789", 9);
    add(&votes, "score", "0023456789");
    json_t *pairs = agreement_pairs(&votes, 10);
    machine_expect_at(pairs, "stand_out", "0");
    machine_expect_at(pairs, "items.0",
                      "{'members': ['m0', 'm1'], 'same': 1, 'of': 10, 'average_tenths': 0, "
                      "'stands_out': false}");
    json_decref(pairs);
    close_table();
}

/* Only one pair is compared, so the limit is 1/20. Of four voters, one always differs, so half of
 * the pairs agree on each question. The probability to agree on at least 10 of 13 is (286 + 78 + 13
 * + 1) / 8192, which is 4.6 %. To agree on 9 is not rare enough, with 1093 / 8192. */
static void a_single_pair(void **state)
{
    (void)state;
    static const struct {
        size_t same;
        unsigned stand_out;
    } cases[] = {{10, 1}, {9, 0}};
    for (size_t i = 0; i < 2; i++) {
        struct votes votes = votes_open(&table);
        repeat(&votes, "yesno", "yyyn", cases[i].same);
        repeat(&votes, "yesno", "ynyy", 13 - cases[i].same);
        json_t *pairs = agreement_pairs(&votes, 2);
        machine_expect_at(pairs, "stand_out", "%u", cases[i].stand_out);
        json_decref(pairs);
        close_table();
    }
}

/* In 200 assemblies, the members give random scores to 10 questions. A pair may stand out in 1 of
 * 20 assemblies, so 10 are expected at most. The test accepts 20, which is 3 standard deviations
 * more. */
static void independent_members_are_rarely_named(void **state)
{
    (void)state;
    uint64_t random = 1;
    unsigned named = 0;
    for (unsigned i = 0; i < 200; i++) {
        struct votes votes = votes_open(&table);
        for (unsigned question = 0; question < 10; question++) {
            char answers[13] = "";
            for (unsigned member = 0; member < 12; member++) {
                random = random * 6364136223846793005u + 1442695040888963407u;
                answers[member] = (char)('0' + (random >> 33) % 10);
            }
            add(&votes, "score", answers);
        }
        json_t *pairs = agreement_pairs(&votes, 12);
        named += convert_u64(pairs, "stand_out") > 0;
        json_decref(pairs);
        close_table();
    }
    assert_in_range(named, 1, 20);
}

/* --- The majority --- */

/* On 20 questions, 3 of 5 voters say yes. m0 says yes to all of them, and each other member to 10.
 * Six further questions do not count: on five of them all voters agree, and one has as many yes as
 * no. */
static void always_with_the_majority(void **state)
{
    (void)state;
    struct votes votes = votes_open(&table);
    repeat(&votes, "yesno", "yyynn", 10);
    repeat(&votes, "yesno", "ynnyy", 10);
    repeat(&votes, "yesno", "nnnnn", 5);
    add(&votes, "yesno", "nyny-");
    json_t *majority = agreement_majority(&votes, 5);
    machine_expect(majority, "{'questions': 20, 'members': 5, 'items': [{'member': 'm0', 'of': 20, "
                             "'average_tenths': 120}]}");
    json_decref(majority);
    close_table();
}

/* --- Ten times the usual size --- */

/* Adds a question that `count` members answer at random, except that member 700 copies member 5. */
static void add_random(struct votes *votes, size_t count, uint64_t *random)
{
    json_t *ballots = json_array();
    json_t *tally = machine_json("{'question': 'q', 'rule': {'method': 'yesno'}}");
    const char *fifth = NULL;
    for (size_t i = 0; i < count; i++) {
        *random = *random * 6364136223846793005u + 1442695040888963407u;
        const char *answer = *random >> 63 == 0 ? "yes" : "no";
        fifth = i == 5 ? answer : fifth;
        json_t *ballot = json_pack("{s:o, s:[{s:s, s:s}]}", "member", json_sprintf("m%zu", i),
                                   "answers", "q", "q", "a", i == 700 ? fifth : answer);
        assert_int_equal(json_array_append_new(ballots, ballot), 0);
    }
    add_ballots(votes, tally, ballots);
    json_decref(ballots);
    json_decref(tally);
}

/* 1,000 members vote in 40 polls. Of 499,500 pairs, only the one that always agrees stands out. */
static void a_thousand_voters(void **state)
{
    (void)state;
    struct votes votes;
    uint64_t random = 1;
    votes = votes_open(&table);
    for (size_t i = 0; i < 40; i++) {
        add_random(&votes, 1000, &random);
    }
    json_t *pairs = agreement_pairs(&votes, 1000);
    machine_expect_at(pairs, "pairs", "499500");
    machine_expect_at(pairs, "stand_out", "1");
    machine_expect_at(pairs, "items.0.members", "['m5', 'm700']");
    machine_expect_at(pairs, "items.0.same", "40");
    assert_int_equal(json_array_size(machine_at(pairs, "items")), AGREEMENT_PAIRS_SHOWN);
    json_decref(pairs);
    close_table();
}

/* If there are more than AGREEMENT_MEMBERS_MAX members, only so many are compared, and the object
 * has both numbers. */
static void too_many_voters(void **state)
{
    (void)state;
    struct votes votes;
    uint64_t random = 1;
    votes = votes_open(&table);
    add_random(&votes, 10000, &random);
    json_t *pairs = agreement_pairs(&votes, 10000);
    machine_expect_at(pairs, "members", "1000");
    machine_expect_at(pairs, "of", "10000");
    json_decref(pairs);
    close_table();
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(published_kappa),
                                       cmocka_unit_test(scores_differ_by_distance),
                                       cmocka_unit_test(voters_may_disagree),
                                       cmocka_unit_test(independence_may_be_unknown),
                                       cmocka_unit_test(pairs_counted_by_hand),
                                       cmocka_unit_test(groups_counted_by_hand),
                                       cmocka_unit_test(unanimity_says_nothing),
                                       cmocka_unit_test(known_probabilities),
                                       cmocka_unit_test(what_is_rare),
                                       cmocka_unit_test(rare_answers_may_coincide),
                                       cmocka_unit_test(a_single_pair),
                                       cmocka_unit_test(independent_members_are_rarely_named),
                                       cmocka_unit_test(always_with_the_majority),
                                       cmocka_unit_test(a_thousand_voters),
                                       cmocka_unit_test(too_many_voters)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
