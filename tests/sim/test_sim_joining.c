/* Simulates nodes that join by tokens. These runs are long, so only as many seeds run as are needed
 * to reach all marks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "sim/sim_seeds.h"

static void test_nodes_that_join(void **state)
{
    (void)state;
    static const enum sim_count marks[] = {
        SIM_joined_by_token,         SIM_joined_never_started, SIM_two_joins_at_once,
        SIM_grown_from_one_to_five,  SIM_successor_by_token,   SIM_successor_by_old_key,
        SIM_successor_of_leader,     SIM_successor_lost_too,   SIM_successor_at_taken_address,
        SIM_replaced_voter_returned, SIM_addresses_swapped};
    struct sim_report sum = {.counts = {0}};
    sim_seeds_expect(&sum, (struct sim_options){.node_count = 1, .tokens = true}, marks,
                     sizeof marks / sizeof marks[0]);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_nodes_that_join),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
