/* Tests that a question with several options never counts as settled while its outcome or its
 * winners can still change: random votes are completed in many ways. Also tests that the order of
 * the ballots does not matter to an stv count, and that every vote stays accounted for. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "governance/tally/contest.h"
#include "governance/tally/stv.h"
#include "unit/support/random_rule.h"

#define SEED        UINT64_C(20)
#define ELECTIONS   6000u
#define COMPLETIONS 40u
#define VOTERS_MAX  7u

struct election {
    struct tally_rule rule;
    struct contest contest;
    struct tally_roll roll;
    struct tally tally;
    struct contest_sums sums;
    uint64_t weights[VOTERS_MAX];
    uint32_t voters, voted;
};

static void draw_rule(struct election *election)
{
    static const enum tally_method methods[] = {TALLY_APPROVAL, TALLY_SCORE, TALLY_RANKED};
    struct tally_rule *rule = &election->rule;
    *rule = (struct tally_rule){.method = methods[random_in(0, 2)],
                                .base = (enum tally_base)random_in(1, 3),
                                .comparison = (enum tally_comparison)random_in(1, 2),
                                .unranked = (enum tally_unranked)random_in(1, 2),
                                .tie = (enum tally_tie)random_in(0, 1),
                                .quorum = (enum tally_quorum)random_in(0, 2)};
    rule->pass.denominator = random_in(1, 4);
    rule->pass.numerator = random_in(0, rule->pass.denominator);
    rule->quorum_share = (struct tally_fraction){.numerator = random_in(0, 2), .denominator = 2};
    rule->score_max = rule->method == TALLY_SCORE ? random_in(1, 3) : 0;
    rule->score_min = rule->method == TALLY_SCORE ? random_in(0, rule->score_max - 1) : 0;
    rule->has_none = rule->method == TALLY_RANKED && random_in(0, 1) == 1;
    uint32_t options = random_in(2, 4);
    election->contest = (struct contest){
        .rule = rule, .options = options, .seats = random_in(1, random_in(1, options))};
}

/* Adds a random answer of a voter. */
static void vote(struct election *election, uint32_t voter)
{
    const struct tally_rule *rule = &election->rule;
    uint32_t places = election->contest.options + (rule->has_none ? 1 : 0);
    struct tally_answer answer = {.choice = random_in(0, 5) == 0 ? TALLY_ABSTAIN : TALLY_CHOSEN};
    const struct tally_voter as = {.weight = election->weights[voter], .in_electorate = true};
    struct contest_answer options = {0};
    for (uint32_t i = 0; answer.choice == TALLY_CHOSEN && i < places; i++) {
        options.values[i] = (uint16_t)(rule->method == TALLY_SCORE
                                           ? random_in(rule->score_min, rule->score_max)
                                       : rule->method == TALLY_APPROVAL ? random_in(0, 1)
                                                                        : random_in(0, places));
    }
    tally_add(&election->tally, rule, &as, &answer);
    contest_add(&election->sums, &election->contest, &options, as.weight);
}

static void decide(const struct election *election, struct contest_result *result)
{
    const struct contest_parts parts = {.tally = {.cast = &election->tally},
                                        .cast = &election->sums};
    *result = (struct contest_result){0};
    contest_decide(&parts, &election->contest, &election->roll, result);
}

/* Returns the options that have a seat if the question passed. */
static uint32_t winners_of(const struct contest_result *result)
{
    uint32_t winners = 0;
    for (uint32_t i = 0; result->verdict.outcome == TALLY_PASSED && i < result->leader_count; i++) {
        winners |= 1u << result->leaders[i];
    }
    return winners;
}

static bool is_settled(const struct election *election)
{
    struct tally_outstanding outstanding = {.heads = election->voters - election->voted};
    for (uint32_t i = election->voted; i < election->voters; i++) {
        outstanding.weight += election->weights[i];
    }
    const struct contest_parts parts = {.tally = {.cast = &election->tally},
                                        .cast = &election->sums};
    return contest_settled(&parts, &election->contest, &election->roll, &outstanding);
}

static void settled_questions_stay_so(void **state)
{
    (void)state;
    uint32_t settled = 0;
    random_seed(SEED);
    for (uint32_t i = 0; i < ELECTIONS; i++) {
        struct election election = {.voters = random_in(1, VOTERS_MAX)};
        struct contest_result now;
        draw_rule(&election);
        for (uint32_t j = 0; j < election.voters; j++) {
            election.weights[j] = random_in(1, 3);
            election.roll.heads++;
            election.roll.weight += election.weights[j];
        }
        election.voted = random_in(0, election.voters);
        for (uint32_t j = 0; j < election.voted; j++) {
            vote(&election, j);
        }
        if (!is_settled(&election)) {
            continue;
        }
        settled += election.voted < election.voters ? 1 : 0;
        decide(&election, &now);
        for (uint32_t j = 0; j < COMPLETIONS; j++) {
            struct election then = election;
            struct contest_result result;
            then.contest.rule = &then.rule;
            for (uint32_t k = election.voted; k < election.voters; k++) {
                if (random_in(0, 4) > 0) {
                    vote(&then, k);
                }
            }
            decide(&then, &result);
            assert_int_equal(result.verdict.outcome, now.verdict.outcome);
            assert_int_equal(winners_of(&result), winners_of(&now));
        }
    }
    assert_true(settled > ELECTIONS / 20); /* the test is not empty */
}

/* --- STV --- */

#define PAPERS 40u

/* Writes a random ranking of some options. */
static void draw_ranking(uint32_t options, struct contest_answer *answer)
{
    uint32_t ranked = random_in(1, options);
    *answer = (struct contest_answer){0};
    for (uint16_t rank = 1; rank <= ranked; rank++) {
        uint32_t option;
        do {
            option = random_in(0, options - 1);
        } while (answer->values[option] != 0);
        answer->values[option] = rank;
    }
}

/* Checks that at each stage every vote is with an option, spent or lost. In the end, all seats must
 * be taken, or all options that somebody ranked must have one. */
static void check_stages(const struct contest *contest, const struct contest_result *result)
{
    for (uint32_t i = 0; i < result->stage_count; i++) {
        const struct contest_stage *stage = &result->stages[i];
        uint64_t sum = stage->spent + stage->lost;
        for (uint32_t j = 0; j < contest->options; j++) {
            sum += stage->votes[j];
        }
        assert_int_equal(sum, result->of * STV_UNITS);
    }
    assert_true(result->leader_count <= contest->seats);
    uint32_t ranked = (uint32_t)__builtin_popcount(result->passes);
    assert_int_equal(result->leader_count, ranked < contest->seats ? ranked : contest->seats);
}

static void stv_accounts_for_every_vote(void **state)
{
    (void)state;
    const struct tally_rule rule = {.method = TALLY_STV, .tie = TALLY_TIE_LISTED};
    random_seed(SEED);
    for (uint32_t i = 0; i < 2000; i++) {
        struct contest contest = {.rule = &rule, .options = random_in(2, 8)};
        struct contest_answer answers[PAPERS];
        uint64_t weights[PAPERS];
        struct contest_result results[2] = {0};
        contest.seats = random_in(1, contest.options - 1);
        uint32_t count = random_in(1, PAPERS);
        for (uint32_t j = 0; j < count; j++) {
            draw_ranking(contest.options, &answers[j]);
            weights[j] = random_in(0, 3) == 0 ? random_in(1, 1000000000) : 1;
        }
        for (int backwards = 0; backwards < 2; backwards++) {
            struct stv_papers papers;
            stv_papers_open(&papers, contest.options);
            for (uint32_t j = 0; j < count; j++) {
                uint32_t at = backwards == 1 ? count - 1 - j : j;
                assert_int_equal(stv_papers_add(&papers, &answers[at], weights[at]), CONCLAVE_OK);
            }
            assert_int_equal(stv_count(&contest, &papers, &results[backwards]), CONCLAVE_OK);
            stv_papers_close(&papers);
        }
        check_stages(&contest, &results[0]);
        assert_memory_equal(&results[0], &results[1], sizeof results[0]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(settled_questions_stay_so),
        cmocka_unit_test(stv_accounts_for_every_vote),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
