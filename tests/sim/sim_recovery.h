/* Recoveries and open links: random commands, and a model of the rules that was written from
 * docs/guides/RECOVERY.md and OPEN_LINKS.md.
 *
 *   I7  only a device key or spare key in force, or one that the chair has removed, stops a
 *       recovery. A link takes no request once it is closed, full or expired.
 *
 * One seed in six has recoveries, and another open links, unless it adopts a constitution. So the
 * one chair confirms alone. A run is shorter than any wait, so the generator of histories tests
 * what follows the wait. */
#ifndef TESTS_SIM_RECOVERY_H
#define TESTS_SIM_RECOVERY_H

#include "sim/sim_model.h"

/* Decides such a command, or returns NULL for other kinds. */
const char *sim_recovery_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body);

/* Sometimes replaces `body` with such a command by this member, and returns its kind. Otherwise
 * returns NULL. */
const char *sim_recovery_command(struct sim *sim, struct buffer *body, unsigned member);

#endif
