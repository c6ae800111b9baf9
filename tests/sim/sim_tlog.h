/* The transparency log in the simulator: what nodes sign and store, and its invariants.
 *
 * Each node has a key and a small file (replica_host's `save`). The checks are written
 * independently from docs/reference/RECORD.md and share no code with src/proof/tlog. They compute
 * the number of leaves, the roots and the required signers.
 *
 * - All signatures for one size are for the same root.
 * - Only committed leaves are signed or final.
 * - A node sends a signature only after the signature is durable.
 * - A majority of the signers has signed every final checkpoint.
 * - At the end, all leaves agree with the decisions.
 */
#ifndef TESTS_SIM_TLOG_H
#define TESTS_SIM_TLOG_H

#include "sim/sim.h"

void sim_tlog_open(struct sim *sim);
void sim_tlog_close(struct sim *sim);

/* Returns the signer for a replica's configuration, or NULL if the node has lost its key. */
const struct replica_signer *sim_tlog_signer(struct sim_node *node);
struct slice sim_tlog_kept(const struct sim_node *node);

/* The first function implements the host's `save`. The second one completes a write, and the third
 * one ends a write that a crash has interrupted. */
void sim_tlog_keep(struct sim_node *node, struct slice bytes);
enum conclave_code sim_tlog_finish(struct sim_node *node);
void sim_tlog_interrupt(struct sim_node *node);

/* Deletes the file with the roots that a stopped node has signed. */
void sim_tlog_forget(struct sim_node *node);

/* Returns true if the node alone is a majority of the signers. */
bool sim_tlog_signs_alone(const struct sim *sim, unsigned node);

/* Called for each committed entry, with its number of leaves. */
void sim_tlog_entry(struct sim *sim, uint64_t index, unsigned leads, uint32_t commands);

/* Called for each internal command of a batch, which may put another signer set in force. */
void sim_tlog_internal_command(struct sim *sim, struct slice bytes);

/* Called for each message that a node sends. */
void sim_tlog_sent(struct sim_node *node, struct slice message);

/* Called after a node has started, and after each event once its entries were noted. */
void sim_tlog_started(struct sim_node *node);
void sim_tlog_check(struct sim_node *node, const struct replica_status *status);

/* The first function returns true if all leaves are final on all nodes. Both are called at the end
 * of a run. */
bool sim_tlog_final(struct sim *sim);
void sim_tlog_check_end(struct sim *sim);

/* Gives a node that has not started yet the key that its node.join has named. */
void sim_tlog_set_key(struct sim_node *node, const struct auth_key *key);

/* Returns the signer set in force, as bits: 1 << id. */
unsigned sim_tlog_signers(const struct sim *sim);

#endif
