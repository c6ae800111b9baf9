/* Tests the line that shows the calculation behind a decision on several options. The votes are
 * given as sums, and the outcomes follow from them by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "governance/tally/stv.h"

static const struct tally_roll roll = {.heads = 12, .weight = 12};

/* Expects the text for a contest of the options a, b and c in which `answered` members voted. */
static void expect(const struct tally_rule *rule, uint32_t seats, const struct contest_sums *sums,
                   uint64_t answered, const char *expected)
{
    const struct slice ids[] = {slice_of_text("a"), slice_of_text("b"), slice_of_text("c")};
    const struct contest contest = {.rule = rule, .options = 3, .seats = seats};
    const struct tally tally = {.scored_heads = answered, .scored_weight = answered};
    const struct contest_parts parts = {.tally = {.cast = &tally}, .cast = sums};
    struct contest_result result = {0};
    char text[CONTEST_TEXT_BYTES];
    contest_decide(&parts, &contest, &roll, &result);
    contest_explain(&result, &contest, sums, ids, CONTEST_WORDING_STORED, text);
    assert_string_equal(text, expected);
}

static void approvals(void **state)
{
    (void)state;
    const struct tally_rule rule = {.method = TALLY_APPROVAL,
                                    .base = TALLY_DECISIVE,
                                    .pass = {1, 2},
                                    .comparison = TALLY_GREATER};
    const struct contest_sums sums = {.votes = {5, 4, 3}};
    expect(&rule, 1, &sums, 8, "a 5, b 4, c 3 of 8, pass > 1/2: a");
    expect(&rule, 1, &sums, 12, "a 5, b 4, c 3 of 12, pass > 1/2: none of the options");
    const struct contest_sums equal = {.votes = {6, 5, 5}};
    expect(&rule, 2, &equal, 8, "a 6, b 5, c 5 of 8, pass > 1/2: b, c tied for 1 seat");
}

/* Nine voters rank b before `none`, and three rank it behind `none`. For a, both numbers are equal.
 * Nobody ranked c. */
static void ranks(void **state)
{
    (void)state;
    const struct tally_rule rule = {.method = TALLY_RANKED,
                                    .unranked = TALLY_UNRANKED_LAST,
                                    .has_none = true,
                                    .pass = {1, 2},
                                    .comparison = TALLY_GREATER};
    const struct contest_sums sums = {
        .votes = {12, 12, 0}, .pairs = {{0, 5, 12, 6}, {7, 0, 12, 9}, {0, 0, 0, 0}, {6, 3, 12, 0}}};
    expect(&rule, 1, &sums, 12, "b (out: a, c): b");
}

/* While an stv poll is open, its ballots are not counted. */
static void open_stv(void **state)
{
    (void)state;
    const struct tally_rule rule = {.method = TALLY_STV, .tie = TALLY_TIE_LISTED};
    const struct contest_sums sums = {.votes = {2, 1, 0}};
    expect(&rule, 2, &sums, 3, "counted when the poll closes");
}

/* --- Summaries --- */

static const struct slice letters[] = {{(const uint8_t *)"a", 1},
                                       {(const uint8_t *)"b", 1},
                                       {(const uint8_t *)"c", 1},
                                       {(const uint8_t *)"d", 1}};

static void expect_both(const struct contest *contest, const struct contest_sums *sums,
                        uint64_t answered, struct contest_result *result, const char *stored,
                        const char *summary)
{
    const struct tally tally = {.scored_heads = answered, .scored_weight = answered};
    const struct contest_parts parts = {.tally = {.cast = &tally}, .cast = sums};
    char text[CONTEST_TEXT_BYTES];
    contest_decide(&parts, contest, &roll, result);
    contest_explain(result, contest, sums, letters, CONTEST_WORDING_STORED, text);
    assert_string_equal(text, stored);
    contest_explain(result, contest, sums, letters, CONTEST_WORDING_TIES, text);
    assert_string_equal(text, summary);
}

/* Counts ballots such as "3ab 1c": three times a before b, and once c. */
static void expect_stv(uint32_t seats, const char *ballots, const char *stored, const char *summary)
{
    const struct tally_rule rule = {.method = TALLY_STV, .tie = TALLY_TIE_LISTED};
    const struct contest contest = {.rule = &rule, .options = 4, .seats = seats};
    const struct contest_sums sums = {0};
    struct contest_result result = {0};
    struct stv_papers papers;
    stv_papers_open(&papers, contest.options);
    for (const char *at = ballots; *at != '\0'; at += *at == ' ') {
        struct contest_answer answer = {0};
        uint64_t weight = (uint64_t)(*at++ - '0');
        for (uint16_t rank = 1; *at >= 'a'; at++) {
            answer.values[*at - 'a'] = rank++;
        }
        assert_int_equal(stv_papers_add(&papers, &answer, weight), CONCLAVE_OK);
    }
    assert_int_equal(stv_count(&contest, &papers, &result), CONCLAVE_OK);
    stv_papers_close(&papers);
    expect_both(&contest, &sums, result.of, &result, stored, summary);
}

static void a_summary_claims_no_missed_quota(void **state)
{
    (void)state;
    expect_stv(1, "2a 1b", "quota 2 of 3: a", "quota 2 of 3: a");
    expect_stv(1, "3a 2b 1c", "quota 4 of 6: a", "quota 4 of 6 not reached: a");
    expect_stv(2, "6a 2b 1c", "quota 4 of 9: a, b", "quota 4 of 9: a; without the quota: b");
}

static void a_summary_names_ties_that_matter(void **state)
{
    (void)state;
    expect_stv(1, "1a 1b", "quota 2 of 2: a",
               "quota 2 of 2 not reached: a; the listed order broke a tie of a, b");
    /* If b went out instead of c, c would have 4 votes and win. */
    expect_stv(1, "3a 2bc 2ca", "quota 4 of 7: a",
               "quota 4 of 7: a; the listed order broke a tie of b, c");
    /* The vote of d brings b level with a, which had more before. */
    expect_stv(1, "3a 2b 1db", "quota 4 of 6: a",
               "quota 4 of 6 not reached: a; an earlier stage broke a tie of a, b");
    /* c and d together have fewer votes than b, so both go out in any order. */
    expect_stv(1, "4a 3b 1ca 1da", "quota 5 of 9: a", "quota 5 of 9: a");
    /* With one seat left, the order of equal surpluses does not matter. */
    expect_stv(3, "4ac 4bc 1c 1d", "quota 3 of 10: a, b, c", "quota 3 of 10: a, b, c");
}

static void a_summary_names_ties_of_sums(void **state)
{
    (void)state;
    struct tally_rule rule = {.method = TALLY_APPROVAL,
                              .base = TALLY_DECISIVE,
                              .pass = {1, 2},
                              .comparison = TALLY_AT_LEAST,
                              .tie = TALLY_TIE_LISTED};
    const struct contest contest = {.rule = &rule, .options = 2, .seats = 1};
    const struct contest_sums sums = {.votes = {3, 3}, .pairs = {{0, 2}, {2, 0}}};
    expect_both(&contest, &sums, 4, &(struct contest_result){0}, "a 3, b 3 of 4, pass >= 1/2: a",
                "a 3, b 3 of 4, pass >= 1/2: a; the listed order broke a tie of a, b");
    expect_both(&contest, &sums, 6, &(struct contest_result){0},
                "a 3, b 3 of 6, pass >= 1/2: none of the options",
                "a 3, b 3 of 6, pass >= 1/2: none of the options; a tie does not pass: a, b");
    rule = (struct tally_rule){
        .method = TALLY_RANKED, .unranked = TALLY_UNRANKED_LAST, .tie = TALLY_TIE_LISTED};
    expect_both(&contest, &sums, 4, &(struct contest_result){0}, "a = b: a",
                "a = b: a; the listed order broke a tie of a, b");
}

/* The text of 32 options with the longest ids and the greatest figures says who won, and that
 * reviews are missing. */
static void the_longest_text(void **state)
{
    (void)state;
    const struct tally_rule rule = {.method = TALLY_SCORE,
                                    .score_max = LIMIT_SCORE,
                                    .pass = {LIMIT_FRACTION - 1, LIMIT_FRACTION},
                                    .comparison = TALLY_AT_LEAST,
                                    .tie = TALLY_TIE_LISTED,
                                    .has_experts = true,
                                    .expert_approvals = LIMIT_MEMBERS,
                                    .expert_objections = LIMIT_MEMBERS};
    const struct contest contest = {.rule = &rule, .options = LIMIT_OPTIONS, .seats = 1};
    const uint64_t weight = (uint64_t)LIMIT_MEMBERS * LIMIT_WEIGHT;
    const struct tally tally = {.scored_heads = LIMIT_MEMBERS, .scored_weight = weight};
    const struct tally_roll all = {
        .heads = LIMIT_MEMBERS, .weight = weight, .expert_heads = LIMIT_MEMBERS};
    struct contest_sums sums = {.approvals = {LIMIT_MEMBERS - 1}};
    const struct contest_parts parts = {.tally = {.cast = &tally}, .cast = &sums};
    char names[LIMIT_OPTIONS][LIMIT_ID_BYTES];
    struct slice ids[LIMIT_OPTIONS];
    for (uint32_t size = 1; size <= LIMIT_ID_BYTES; size++) {
        struct contest_result result = {0};
        char text[CONTEST_TEXT_BYTES];
        char end[LIMIT_ID_BYTES + 128];
        for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
            memset(names[i], (int)('A' + i), size);
            ids[i] = slice_of(names[i], size);
            sums.votes[i] = weight * LIMIT_SCORE - i;
        }
        contest_decide(&parts, &contest, &all, &result);
        contest_explain(&result, &contest, &sums, ids, CONTEST_WORDING_STORED, text);
        (void)snprintf(end, sizeof end,
                       ": %.*s, but experts: 999999 of 1000000 approvals, 0 objections of at most "
                       "1000000: no",
                       (int)size, names[0]);
        assert_true(strlen(text) > strlen(end));
        assert_string_equal(text + strlen(text) - strlen(end), end);
        for (uint32_t i = 0; i < LIMIT_OPTIONS; i++) {
            sums.votes[i] = weight * LIMIT_SCORE;
        }
        result = (struct contest_result){0};
        contest_decide(&parts, &contest, &all, &result);
        contest_explain(&result, &contest, &sums, ids, CONTEST_WORDING_TIES, text);
        assert_non_null(strstr(text, ": no; the listed order broke a tie of A"));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(approvals),
        cmocka_unit_test(ranks),
        cmocka_unit_test(open_stv),
        cmocka_unit_test(a_summary_claims_no_missed_quota),
        cmocka_unit_test(a_summary_names_ties_that_matter),
        cmocka_unit_test(a_summary_names_ties_of_sums),
        cmocka_unit_test(the_longest_text),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
