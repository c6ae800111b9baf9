/* Prints where proposals are on their tracks, in `proposal show` and `proposal list`. */
#ifndef CONCLAVE_TRACK_PRINT_H
#define CONCLAVE_TRACK_PRINT_H

#include "frame/cli.h"

/* Prints the proposal's track and a sentence about its step. Prints nothing if its track has no
 * steps. */
void track_print_field(struct cli *cli, const json_t *proposal);

/* Adds a cell with a sentence about the proposal's step, or an empty one. */
void track_print_cell(struct cli *cli, struct output_table *table, const json_t *proposal);

#endif
