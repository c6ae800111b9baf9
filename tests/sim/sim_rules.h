/* In some runs, the nodes' programs support different state machine versions
 * (common/base/state_version.h). Each start may use an older or a newer program. The chair upgrades
 * the cluster when that is allowed, or the leader raises the version when every node has consented.
 * A node that meets a version unknown to its program stops, and returns with a newer program. All
 * invariants hold as in other runs. Above all, all nodes must decide alike (I3), by the version
 * that the model computes. */
#ifndef TESTS_SIM_RULES_H
#define TESTS_SIM_RULES_H

#include "sim/sim.h"

#define SIM_LATEST 8u /* the latest state machine version that the model knows */

#include <msgpack.h>

void sim_rules_open(struct sim *sim);

/* Chooses the program with which the node is started. */
void sim_rules_start(struct sim_node *node);

/* Called after each step. Now and then, connected nodes tell each other which versions they
 * support. */
void sim_rules_run(struct sim *sim);

/* Returns true if the node failed with `code` because its program does not support the current
 * version. */
bool sim_rules_explain(const struct sim_node *node, enum conclave_code code);

/* Writes a cluster.upgrade if the chair wants one now. Returns its kind, or NULL. */
const char *sim_rules_command(struct sim *sim, struct buffer *body);

/* Applies an internal command if it is a raise, and checks that every node has consented. */
void sim_rules_internal_command(struct sim *sim, struct slice bytes);

/* The first function notes the version of a batch. The others return whether a command's kind is
 * known under this version, and decide a cluster.upgrade or cluster.archive. */
void sim_rules_batch(struct sim *sim, uint64_t version, const msgpack_object *commands);
bool sim_rules_known(const struct sim *sim, const msgpack_object *kind);
const char *sim_rules_decide(struct sim *sim, const msgpack_object *kind,
                             const msgpack_object *body);

/* Called when all faults have ended: gives every node the newer program. */
void sim_rules_end(struct sim *sim);
bool sim_rules_done(struct sim *sim);

#endif
