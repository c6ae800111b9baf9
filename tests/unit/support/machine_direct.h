/* Calls functions of the state machine that no command calls alone, for both stores of a fixture.
 */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_DIRECT_H
#define TESTS_UNIT_SUPPORT_MACHINE_DIRECT_H

#include "governance/state/context.h"
#include "unit/support/machine_fixture.h"

/* Runs `function` at fixture->time_ms in a transaction of each store, as a part of a batch, and
 * commits it. Both calls must return the same code. Returns that code. The events are then in
 * fixture->events. */
enum conclave_code machine_direct(struct machine_fixture *fixture,
                                  enum conclave_code (*function)(struct machine_context *, void *),
                                  void *argument);

#endif
