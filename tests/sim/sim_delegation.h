/* Delegations: random commands, and an independent implementation of docs/reference/SEMANTICS.md,
 * "Delegation".
 *
 * Members delegate for all polls, for a category or for one poll, often until the very end of a
 * poll. The chair revokes the keys of a few delegates. When a poll closes, the model copies each
 * delegate's answers to the absent voters, and sim_recount.c counts them like all others. Every
 * node must show the same carried and lost votes (I9). */
#ifndef TESTS_SIM_DELEGATION_H
#define TESTS_SIM_DELEGATION_H

#include <msgpack.h>

#include "sim/sim_model.h"

#define SIM_DELEGATION_FROM 4u /* the first state machine version with delegations */

/* --- Random commands (sim_delegation_commands.c) --- */

/* Writes a delegation.set or delegation.end of a member (by the model's number). Returns its
 * kind. */
const char *sim_delegation_command(struct sim *sim, struct buffer *body, unsigned member);

/* Sometimes writes a member.revoke for a member whose ballot would carry votes. Returns its kind,
 * or NULL. */
const char *sim_delegation_revoke(struct sim *sim, struct buffer *body);

/* Writes the pair `delegation` of a poll or a vote step. */
void sim_delegation_write(struct sim *sim, struct buffer *body);

/* Returns one of the few categories that polls, proposals and delegations share. */
const char *sim_delegation_category(struct sim *sim);

/* --- The model (sim_delegation.c) --- */

/* Reads the field `delegation` of a poll or a vote step. `map` may be NULL. */
struct sim_carrying sim_delegation_read(const msgpack_object *map);

/* Decides a delegation.set or delegation.end by an active member. Returns "ok", "?" for any
 * refusal, or NULL for other kinds. */
const char *sim_delegation_decide(struct sim *sim, unsigned author, const msgpack_object *kind,
                                  const msgpack_object *body);

/* Ends all delegations of a member whose keys are revoked. */
void sim_delegation_end_all(struct sim_model *model, unsigned member);

/* Carries the votes of a poll that has just been closed. `settled`: it closed early, so the carried
 * votes must not change an outcome. */
void sim_delegation_carry(struct sim *sim, struct sim_poll *poll, bool settled);

/* Compares the map `delegation` in a node's answer to poll.get with the model. */
void sim_delegation_compare_poll(struct sim *sim, unsigned node, const struct sim_poll *poll,
                                 const msgpack_object *map);

/* Compares the delegations that a node lists. The node has applied all entries. */
void sim_delegation_compare_lists(struct sim *sim, unsigned node);

#endif
