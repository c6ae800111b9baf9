/* Simulates three and five nodes, and checks that a seed always gives the same run. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "sim/sim_seeds.h"

/* The counts of both cluster sizes. Those of one size vary too much to be compared with a limit
 * near the average. */
static struct sim_report all;

static void test_three_nodes(void **state)
{
    (void)state;
    struct sim_report sum = sim_seeds_run((struct sim_options){.node_count = 3});
    sim_report_add(&all, &sum);
}

static void test_five_nodes(void **state)
{
    (void)state;
    struct sim_report sum = sim_seeds_run((struct sim_options){.node_count = 5});
    sim_report_add(&all, &sum);
}

static void test_members_vote(void **state)
{
    (void)state;
    assert_true(all.counts[SIM_ballots_accepted] > 50 * all.counts[SIM_seeds]);
}

static void test_the_rules_are_reached(void **state)
{
    (void)state;
    static const enum sim_count marks[] = {SIM_began_under_2,
                                           SIM_subscribed,
                                           SIM_began_under_7,
                                           SIM_went_over_to_latest,
                                           SIM_raised_itself,
                                           SIM_member_joined,
                                           SIM_member_signed_in,
                                           SIM_access_key_ended,
                                           SIM_access_key_foreign,
                                           SIM_vote_carried,
                                           SIM_vote_lost_too_far,
                                           SIM_delegation_by_category,
                                           SIM_option_proposal_accepted,
                                           SIM_option_proposal_rejected,
                                           SIM_option_proposal_unchosen,
                                           SIM_track_poll_passed,
                                           SIM_track_poll_by_category,
                                           SIM_track_poll_carried};
    sim_seeds_expect(&all, (struct sim_options){.node_count = 3}, marks,
                     sizeof marks / sizeof marks[0]);
}

/* A seed gives the same run when repeated in this process, and in every build of the same commit. A
 * run of another seed in between shows that runs leave no state behind. */
static void test_a_seed_always_gives_the_same_run(void **state)
{
    (void)state;
    struct sim_result first[4];
    struct sim_result again[4];
    for (unsigned i = 0; i < 4; i++) {
        const struct sim_options options = {
            .seed = 70 + i, .constitution = i == 0, .hidden = i == 1};
        sim_run(&options, &first[i]);
    }
    for (unsigned i = 4; i > 0; i--) {
        const struct sim_options options = {
            .seed = 70 + i - 1, .constitution = i == 1, .hidden = i == 2};
        sim_run(&options, &again[i - 1]);
    }
    for (unsigned i = 0; i < 4; i++) {
        assert_true(first[i].trace == again[i].trace);
        assert_true(first[i].step == again[i].step);
        assert_true(i == 0 || first[i].trace != first[i - 1].trace);
    }
}

static void test_a_run_stops_at_the_given_step(void **state)
{
    (void)state;
    const struct sim_options options = {.seed = 3, .until_step = 1000};
    struct sim_result result;
    sim_run(&options, &result);
    assert_true(result.stopped);
    assert_int_equal(result.step, 1000);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_seed_always_gives_the_same_run),
        cmocka_unit_test(test_a_run_stops_at_the_given_step),
        cmocka_unit_test(test_three_nodes),
        cmocka_unit_test(test_five_nodes),
        cmocka_unit_test(test_members_vote),
        cmocka_unit_test(test_the_rules_are_reached),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
