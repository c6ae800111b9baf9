/* Runs seeds of the simulator within a cmocka test. */
#include "sim/sim_seeds.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "support/tier.h"

#define SEEDS tier_count(12, 60)

/* If one run in 25 reaches a mark, the chance that all these runs miss it is 5 in a million. */
#define FURTHER_SEEDS 300u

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

struct sim_report sim_seeds_run(struct sim_options options)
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

void sim_seeds_expect(struct sim_report *report, struct sim_options options,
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
