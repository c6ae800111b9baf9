/* Drives the Raft core: performs a raft_step and turns its update into effects, in the order that
 * Raft needs for safety: term and vote are durable before any message is sent.
 *
 * M1 to M8 and the letters in comments refer to faults of the library: docs/internals/CONSENSUS.md
 * lists them.
 */
#ifndef CONSENSUS_DRIVER_H
#define CONSENSUS_DRIVER_H

#include <raft.h>

#include "common/base/assert.h"
#include "node/consensus/core.h"

/* Performs one step and its effects: saves term and vote, adds new entries to the cache, sends
 * messages, records commit index and state, and sets the timer. Sets the event's time and capacity
 * itself. Returns the library's error; the caller decides whether it is fatal. If a save fails, the
 * replica fails and the function returns 0. */
int driver_step(struct replica *replica, struct raft_event *event) MUST_USE;

/* Makes the core's term and vote durable. If the disk is full, disk_space.c tries again; any other
 * error ends the replica. */
void driver_save_vote(struct replica *replica);

/* Performs a step that must succeed. If it does not, the replica fails with `what`. */
void driver_must_step(struct replica *replica, struct raft_event *event, const char *what);

/* Converts an error of the library to our code. */
enum conclave_code driver_code(int error);

/* Learns from the leader of `term` that `index` is committed, without waiting for its next append.
 * Like the commit index of an append, this holds only as far as this log is known to match the
 * leader's. */
void driver_learn_commit(struct replica *replica, uint64_t index, uint64_t term);

/* Gives RAFT_TIMEOUT to the core now, as if the election timeout had expired. This node must not
 * lead. */
void driver_time_out(struct replica *replica);

/* Sets the start of the election timer back to `started_ms`, to undo a restart by the last step. */
void driver_set_timer(struct replica *replica, raft_time started_ms);

/* Makes a follower forget its leader until it receives an append. */
void driver_forget_leader(struct replica *replica);

/* Gives RAFT_TIMEOUT to the core when it is due. */
void driver_tick(struct replica *replica);

#endif
