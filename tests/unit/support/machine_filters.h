/* Checks that queries which read only a part of the state give the same as reading all of it. */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_FILTERS_H
#define TESTS_UNIT_SUPPORT_MACHINE_FILTERS_H

#include "unit/support/machine_fixture.h"

/* Compares the proposals that are underway, and the applicants, with the lists of all. */
void machine_check_filters(struct machine_fixture *fixture);

/* Expects short to-do lists of the member to be the first votes and items of the long one. */
void machine_check_short_todo(struct machine_fixture *fixture, const char *member);

/* Compares the report of a period that ended `ago_ms` before now with one that is made from all
 * proposals, and from everything that happened later. Returns the number of earlier proposals that
 * the report had to ask for. */
unsigned machine_check_report(struct machine_fixture *fixture, uint64_t ago_ms, uint64_t length_ms);

#endif
