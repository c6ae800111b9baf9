/* Runs all attacks, or those whose names match a pattern. See attack.h. */
#include "attacks/attack.h"

#define ATTACKS_MAX 256u

static struct CMUnitTest tests[ATTACKS_MAX];
static size_t test_count;

static void is_answered(void **state)
{
    const struct scenario *scenario = *state;
    scenario->run();
    stage_finish();
}

void scenario_register(struct scenario *scenario)
{
    ASSERT(test_count < ATTACKS_MAX);
    tests[test_count++] =
        (struct CMUnitTest){scenario->id, is_answered, stage_open, stage_close, scenario};
}

int main(int argument_count, char **arguments)
{
    if (argument_count > 1) {
        cmocka_set_test_filter(arguments[1]);
    }
    return _cmocka_run_group_tests("attacks", tests, test_count, NULL, NULL) != 0;
}
