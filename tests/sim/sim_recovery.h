/* Recoveries and open links: random commands, and a model of the rules that was written from
 * docs/reference/MEMBERSHIP.md.
 *
 *   I7  only a device key or spare key in force, or one that the chair has removed, stops a
 *       recovery. A link takes no request once it is closed, full or expired.
 *
 * Without a constitution, one seed in six has recoveries, and another open links. The one chair
 * confirms alone, and no wait ends.
 *
 * Under a constitution, one seed in three has each. The auditor then checks the officers, the wait
 * and the stops. The clocks leap to the end of a wait, and the model checks which keys sign and
 * stay afterwards. One seed in nine has departures and members who leave. */
#ifndef TESTS_SIM_RECOVERY_H
#define TESTS_SIM_RECOVERY_H

#include "sim/sim_model.h"

/* Decides such a command, or returns NULL for other kinds. */
const char *sim_recovery_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                const msgpack_object *body);

/* Follow the events recovery.changed and departure.changed under a constitution. */
void sim_recovery_follow(struct sim *sim, const msgpack_object *event);
void sim_recovery_follow_departure(struct sim *sim, const msgpack_object *event);

/* Writes a command of an officer under a constitution. Returns its kind or NULL. */
const char *sim_recovery_command_of_officer(struct sim *sim, struct buffer *body, unsigned member);

/* Sometimes replaces `body` with such a command by this member, and returns its kind. Otherwise
 * returns NULL. */
const char *sim_recovery_command(struct sim *sim, struct buffer *body, unsigned member);

#endif
