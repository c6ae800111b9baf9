/* The state machine of a file whose tests need only one, with its setup and teardown for cmocka. */
#ifndef TEST_ONE_MACHINE_H
#define TEST_ONE_MACHINE_H

#include "unit/support/machine_fixture.h"

static struct machine_fixture fixture;

static inline int open_default_machine(void **state)
{
    (void)state;
    machine_open(&fixture, NULL);
    return 0;
}

static inline int close_machine(void **state)
{
    (void)state;
    machine_close(&fixture);
    return 0;
}

#endif
