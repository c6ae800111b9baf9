/* Compares the auditor's count of ranked and stv questions with that of src/governance/tally on
 * random elections with many options and voters, where paths are long, and values are rounded
 * often. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/contest.h"
#include "governance/tally/contest.h"
#include "governance/tally/stv.h"
#include "unit/support/random_rule.h"

#define VOTERS    400u
#define ELECTIONS 300u

/* One electorate, in the form of both. */
static struct audit_voter voters[VOTERS];
static struct audit_answer answers[VOTERS];
static struct audit_marks marks[VOTERS];
static struct contest_answer ballots[VOTERS];
static struct audit_result counted;
static struct contest_result decided;

/* Ranks a random number of options. Popular options come first more often, and voters agree in
 * groups, so that some options are far ahead. */
static void vote(unsigned voter, uint32_t options, bool equal)
{
    uint32_t order[LIMIT_OPTIONS] = {0};
    uint32_t ranked = random_in(1, options);
    uint32_t favourite = random_in(0, 3) * random_in(0, 3) % options;
    for (uint32_t i = 0; i < options; i++) {
        order[i] = (i + favourite) % options;
    }
    for (uint32_t i = 1; i < options; i++) {
        uint32_t with = random_one_in(3) ? i : random_in(1, i);
        uint32_t kept = order[i];
        order[i] = order[with];
        order[with] = kept;
    }
    memset(&marks[voter], 0, sizeof marks[voter]);
    for (uint32_t i = 0; i < ranked; i++) {
        marks[voter].values[order[i]] = (uint16_t)(equal ? i / 2 + 1 : i + 1);
    }
    answers[voter] = (struct audit_answer){.choice = AUDIT_CHOSEN};
    voters[voter] = (struct audit_voter){.member = voter,
                                         .elector = true,
                                         .weight = random_in(1, 5),
                                         .answers = &answers[voter],
                                         .marks = &marks[voter]};
    memset(&ballots[voter], 0, sizeof ballots[voter]);
    memcpy(ballots[voter].values, marks[voter].values, sizeof ballots[voter].values);
}

static void count(enum audit_method method, uint32_t options, uint32_t seats)
{
    const struct audit_rule rule = {
        .method = method, .listed = true, .skips_unranked = random_one_in(2)};
    const struct audit_contest contest = {.options = options, .seats = seats};
    const struct audit_roll roll = {.voters = voters, .count = VOTERS};
    struct tally_rule tally_rule = {.tie = TALLY_TIE_LISTED};
    const struct contest asked = {.rule = &tally_rule, .options = options, .seats = seats};
    for (unsigned i = 0; i < VOTERS; i++) {
        vote(i, options, method == AUDIT_METHOD_RANKED);
    }
    audit_contest_count(&roll, &rule, &contest, 0, false, &counted);
    memset(&decided, 0, sizeof decided);
    if (method == AUDIT_METHOD_STV) {
        struct stv_papers papers;
        tally_rule.method = TALLY_STV;
        stv_papers_open(&papers, options);
        for (unsigned i = 0; i < VOTERS; i++) {
            assert_int_equal(stv_papers_add(&papers, &ballots[i], voters[i].weight), CONCLAVE_OK);
        }
        assert_int_equal(stv_count(&asked, &papers, &decided), CONCLAVE_OK);
        stv_papers_close(&papers);
        return;
    }
    static struct contest_sums sums;
    struct tally tally = {.scored_heads = VOTERS};
    tally_rule.method = TALLY_RANKED;
    tally_rule.unranked = rule.skips_unranked ? TALLY_UNRANKED_SKIP : TALLY_UNRANKED_LAST;
    memset(&sums, 0, sizeof sums);
    for (unsigned i = 0; i < VOTERS; i++) {
        tally.scored_weight += voters[i].weight;
        contest_add(&sums, &asked, &ballots[i], voters[i].weight);
    }
    const struct tally_roll electorate = {.heads = VOTERS, .weight = tally.scored_weight};
    const struct contest_parts parts = {.tally = {.cast = &tally}, .cast = &sums};
    contest_decide(&parts, &asked, &electorate, &decided);
}

static void expect_same_leaders(void)
{
    assert_int_equal(counted.leader_count, decided.leader_count);
    for (uint32_t i = 0; i < counted.leader_count; i++) {
        assert_int_equal(counted.leaders[i], decided.leaders[i]);
    }
    assert_int_equal(counted.passes, decided.passes);
    assert_int_equal(counted.tie_count, decided.tie_count);
}

static void stages_agree(void **state)
{
    (void)state;
    unsigned stages = 0, ties = 0;
    for (uint64_t seed = 1; seed <= ELECTIONS; seed++) {
        random_seed(seed);
        uint32_t options = random_in(2, LIMIT_OPTIONS);
        count(AUDIT_METHOD_STV, options, random_in(1, options - 1));
        expect_same_leaders();
        assert_int_equal(counted.quota, decided.quota);
        assert_int_equal(counted.stage_count, decided.stage_count);
        for (uint32_t i = 0; i < counted.stage_count; i++) {
            const struct audit_stage *stage = &counted.stages[i];
            const struct contest_stage *other = &decided.stages[i];
            assert_memory_equal(stage->votes, other->votes, sizeof stage->votes);
            assert_int_equal(stage->spent, other->spent);
            assert_int_equal(stage->lost, other->lost);
            assert_int_equal(stage->elected_count, __builtin_popcount(other->elected));
        }
        stages += counted.stage_count;
        ties += counted.tie_count;
    }
    print_message("%u stages, %u ties\n", stages, ties);
    assert_true(stages > 10 * ELECTIONS && ties > 0);
}

static void paths_agree(void **state)
{
    (void)state;
    unsigned longer = 0;
    for (uint64_t seed = 1; seed <= ELECTIONS; seed++) {
        random_seed(seed);
        uint32_t options = random_in(2, LIMIT_OPTIONS);
        count(AUDIT_METHOD_RANKED, options, random_in(1, options));
        expect_same_leaders();
        for (uint32_t x = 0; x < options; x++) {
            assert_int_equal(counted.place[x], decided.order[x]);
            for (uint32_t y = 0; y < options; y++) {
                assert_int_equal(counted.paths[x][y], decided.paths[x][y]);
                longer += counted.paths[x][y] > counted.pairs[x][y];
            }
        }
    }
    print_message("%u paths are stronger than their direct link\n", longer);
    assert_true(longer > 100);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(stages_agree),
                                       cmocka_unit_test(paths_agree)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
