/* Runs the simulator with the seeds of every build, and checks that a seed always gives the same
 * run. CONCLAVE_SIM_SEEDS sets the number of seeds for three and for five nodes each (default 25,
 * and 60 in the long tier). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "sim/sim.h"
#include "support/tier.h"

#define SEEDS tier_count(12, 60)

/* If one run in 25 reaches a mark, the chance that all these runs miss it is 5 in a million. */
#define FURTHER_SEEDS 300u

/* The counts of both cluster sizes. Those of one size vary too much to be compared with a limit
 * near the average. */
static struct sim_report all;

static void run_seed(const struct sim_options *options, struct sim_report *sum)
{
    struct sim_result result;
    sim_run(options, &result);
    if (!result.passed) {
        fail_msg("%s; replay: conclave-sim --seed %llu --nodes %u%s%s%s --verbose", result.broken,
                 (unsigned long long)options->seed, options->node_count,
                 options->constitution ? " --constitution" : "", options->hidden ? " --hidden" : "",
                 options->tokens ? " --tokens" : "");
    }
    sim_report_add(sum, &result.report);
}

static struct sim_report run_seeds(struct sim_options options)
{
    const char *text = getenv("CONCLAVE_SIM_SEEDS");
    uint64_t seeds = text == NULL ? SEEDS : strtoull(text, NULL, 10);
    struct sim_report sum = {.counts = {0}};
    for (options.seed = 1; options.seed <= seeds; options.seed++) {
        run_seed(&options, &sum);
    }
    /* A simulator that does nothing must fail this test. */
    assert_true(sum.counts[SIM_reads_checked] > 20 * seeds);
    assert_true(sum.counts[SIM_crash] > seeds);
    assert_true(sum.counts[SIM_leader_changed] > seeds);
    print_message("%llu seeds: %llu ballots, %llu crashes, %llu leaders\n",
                  (unsigned long long)seeds, (unsigned long long)sum.counts[SIM_ballots_accepted],
                  (unsigned long long)sum.counts[SIM_crash],
                  (unsigned long long)sum.counts[SIM_leader_changed]);
    return sum;
}

/* Expects that runs reach each mark, because a checker proves nothing about a rule that no run
 * reaches. Any change of the simulator gives each seed another run, so a rare mark may be missing
 * from `report` by chance. Further seeds then run until they reach it. */
static void expect_reached(struct sim_report *report, struct sim_options options,
                           const enum sim_count *marks, size_t count)
{
    options.seed = report->counts[SIM_seeds];
    const uint64_t last_seed = options.seed + FURTHER_SEEDS;
    for (size_t i = 0; i < count; i++) {
        while (report->counts[marks[i]] == 0 && options.seed < last_seed) {
            options.seed++;
            run_seed(&options, report);
        }
        if (report->counts[marks[i]] == 0) {
            fail_msg("no run has reached %s", sim_report_name(marks[i]));
        }
    }
}

static void test_three_nodes(void **state)
{
    (void)state;
    struct sim_report sum = run_seeds((struct sim_options){.node_count = 3});
    sim_report_add(&all, &sum);
}

static void test_five_nodes(void **state)
{
    (void)state;
    struct sim_report sum = run_seeds((struct sim_options){.node_count = 5});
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
                                           SIM_began_under_6,
                                           SIM_went_over_to_latest,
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
    expect_reached(&all, (struct sim_options){.node_count = 3}, marks,
                   sizeof marks / sizeof marks[0]);
}

/* Few of the seeds above adopt a constitution, so these all do. */
static void test_constitutions(void **state)
{
    (void)state;
    static const enum sim_count marks[] = {
        SIM_amended_by_vote,    SIM_further_call,       SIM_clocks_leapt,
        SIM_track_restarted,    SIM_member_recused,     SIM_enactment_failed,
        SIM_aimed_at_enactment, SIM_all_effects_found,  SIM_no_effect_found,
        SIM_holder_added,       SIM_holder_resigned,    SIM_term_began,
        SIM_term_ended,         SIM_power_used,         SIM_power_refused,
        SIM_manager_acted,      SIM_straw_poll_opened,  SIM_notices_read,
        SIM_join_confirmed,     SIM_recovery_granted,   SIM_keys_replaced_by_vote,
        SIM_stranger_admitted,  SIM_conditions_met,     SIM_closed_by_condition,
        SIM_lazy_consensus,     SIM_objection_routed,   SIM_rival_enacted,
        SIM_winner_seated,      SIM_winner_skipped,     SIM_discussion_convened,
        SIM_vote_at_meeting,    SIM_text_amended,       SIM_motion_carried,
        SIM_vote_routed,        SIM_second_vote_passed, SIM_proposal_postponed,
        SIM_item_called};
    const struct sim_options options = {.node_count = 3, .constitution = true};
    struct sim_report sum = run_seeds(options);
    expect_reached(&sum, options, marks, sizeof marks / sizeof marks[0]);
}

/* Few of the seeds above have sealed and secret polls, so these all do. */
static void test_hidden_polls(void **state)
{
    (void)state;
    static const enum sim_count marks[] = {
        SIM_hidden_count_compared,  SIM_hidden_ballot_replaced, SIM_hidden_poll_cancelled,
        SIM_sealed_ballot_void,     SIM_secret_ballot_void,     SIM_secret_ranking_counted,
        SIM_secret_too_few,         SIM_revision_counted,       SIM_revision_void,
        SIM_poll_not_opened,        SIM_trustee_left_out,       SIM_false_deal_proven,
        SIM_false_complaint_judged, SIM_false_share_sent,       SIM_false_mix_stored,
        SIM_false_part_stored,      SIM_false_result_stored,    SIM_early_share_refused,
        SIM_ballot_kept_from_log,   SIM_share_kept_from_log};
    const struct sim_options options = {.node_count = 3, .hidden = true};
    struct sim_report sum = run_seeds(options);
    expect_reached(&sum, options, marks, sizeof marks / sizeof marks[0]);
}

/* These runs are long, so only as many seeds run as are needed to reach all marks. */
static void test_nodes_that_join(void **state)
{
    (void)state;
    static const enum sim_count marks[] = {
        SIM_joined_by_token,         SIM_joined_never_started, SIM_two_joins_at_once,
        SIM_grown_from_one_to_five,  SIM_successor_by_token,   SIM_successor_by_old_key,
        SIM_successor_of_leader,     SIM_successor_lost_too,   SIM_successor_at_taken_address,
        SIM_replaced_voter_returned, SIM_addresses_swapped};
    struct sim_report sum = {.counts = {0}};
    expect_reached(&sum, (struct sim_options){.node_count = 1, .tokens = true}, marks,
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
        cmocka_unit_test(test_constitutions),
        cmocka_unit_test(test_hidden_polls),
        cmocka_unit_test(test_nodes_that_join),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
