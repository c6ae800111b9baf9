/* Gives members the weights that a list of people states. Functions that return int return 0 or
 * the exit status. */
#ifndef CONCLAVE_WEIGHTS_H
#define CONCLAVE_WEIGHTS_H

#include "shell/frame/cli.h"

/* Adds {id, weight} to `changes` and tells the user, unless `weight` is 0 or the member has it. */
void weights_add(struct answer changes, struct answer member, uint32_t weight, json_t **warnings);

/* Refuses the changes if the user may not make them. */
[[nodiscard]] int weights_check(struct cli *cli, struct answer changes);

/* Makes the changes, and empties `changes`. */
[[nodiscard]] int weights_change(struct cli *cli, struct answer changes);

#endif
