/* Later deadlines, withdrawals and statements in the simulator, written from
 * docs/reference/SEMANTICS.md, "Changing an open poll". */
#ifndef TESTS_SIM_CHANGES_H
#define TESTS_SIM_CHANGES_H

#include "sim/sim_model.h"

#define SIM_CHANGES_FROM 5u /* the first state machine version with these commands */

/* Sometimes replaces `body` with such a command by this member, and returns its kind. Otherwise
 * returns NULL. */
const char *sim_changes_command(struct sim *sim, struct buffer *body, unsigned member);

/* Decides such a command, or returns NULL for other kinds. */
const char *sim_changes_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                               const msgpack_object *body);

/* Marks the candidates of a closing poll whose seats stay empty. */
void sim_changes_mark_removed(const struct sim_model *model, struct sim_poll *poll);

/* Reads who stands for the options of a new poll's question. Returns false if one cannot. */
bool sim_changes_candidates(const struct sim_model *model, struct sim_poll *poll, unsigned question,
                            const msgpack_object *map);

#endif
