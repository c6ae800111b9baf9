/* Simulates clusters with sealed and secret polls, which few seeds of test_sim.c have. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "sim/sim_seeds.h"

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
    struct sim_report sum = sim_seeds_run(options);
    sim_seeds_expect(&sum, options, marks, sizeof marks / sizeof marks[0]);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_hidden_polls),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
