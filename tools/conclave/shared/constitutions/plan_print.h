/* Prints the plan of a constitution (client/constitution/planner.h) on the terminal. */
#ifndef CONCLAVE_PLAN_PRINT_H
#define CONCLAVE_PLAN_PRINT_H

#include "client/answer/answer.h"
#include "shell/terminal/output.h"

/* Unless `is_whole`, prints about one screen. Never omits a danger, or what an amendment changes.
 */
void plan_print(const struct output *output, struct answer plan, bool is_whole);

/* Draw the steps of a track. plan_print_track first prints the track's name and its description.
 * `use` is the result of words_track, and `flow` that of words_flow. */
void plan_print_steps(const struct output *output, struct answer flow);
void plan_print_track(const struct output *output, const char *name, struct answer use,
                      struct answer flow);

#endif
