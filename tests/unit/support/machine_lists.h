/* Checks the answers that the state machine reads from an index: coming meetings, overdue
 * decisions, tasks whose owner cannot work on them, and open comments. Each answer must agree with
 * the records themselves, after any order of commands. */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_LISTS_H
#define TESTS_UNIT_SUPPORT_MACHINE_LISTS_H

#include "unit/support/machine_fixture.h"

/* Fails the test if the list of meetings, decisions or tasks is wrong.
 * The state may have at most 1,000 meetings and 1,000 unfinished tasks. */
void machine_check_lists(struct machine_fixture *fixture);

/* Fails the test if the list of subjects with open comments is wrong. `comments` is the number of
 * the last comment. */
void machine_check_threads(struct machine_fixture *fixture, unsigned comments);

/* Expects event.list with `since` to include all stored events of that log time or later. */
void machine_check_events(struct machine_fixture *fixture, uint64_t since_ms);

#endif
