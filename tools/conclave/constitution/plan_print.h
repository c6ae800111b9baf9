/* Prints the plan of a constitution (client/constitution/planner.h) on the terminal. */
#ifndef CONCLAVE_PLAN_PRINT_H
#define CONCLAVE_PLAN_PRINT_H

#include "client/answer/answer.h"
#include "terminal/output.h"

/* Unless `is_whole`, shortens the long parts of the analysis. Never omits a change. */
void plan_print(const struct output *output, struct answer plan, bool is_whole);

#endif
