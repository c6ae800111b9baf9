/* Simulates clusters that adopt a constitution, which few seeds of test_sim.c do. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "sim/sim_seeds.h"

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
        SIM_item_called,        SIM_vote_got_time_back};
    const struct sim_options options = {.node_count = 3, .constitution = true};
    struct sim_report sum = sim_seeds_run(options);
    sim_seeds_expect(&sum, options, marks, sizeof marks / sizeof marks[0]);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_constitutions),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
