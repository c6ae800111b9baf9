/* Changes of the Raft configuration, and leadership transfers. */
#ifndef CONSENSUS_MEMBERSHIP_H
#define CONSENSUS_MEMBERSHIP_H

#include <conclave/codes.h>
#include <stdint.h>

#include "common/base/assert.h"
#include "node/consensus/raft/configuration.h"

struct replica;

/* Proposes a new role for a node: 0 standby, 1 voter, 2 spare, -1 remove. Call it inside an event
 * of a running replica. Only one change is made at a time, and only after all voters have the last
 * one (M3, mitigation.h). Returns NOT_LEADER, BUSY, BAD_VALUE (a new server must start as a standby
 * or spare; the last voter must stay) or NO_MEMORY. */
enum conclave_code membership_change(struct replica *replica, uint64_t node_id, const char *address,
                                     int role) MUST_USE;

/* Transfers leadership to `node_id`, or to the voter with the most complete log if it is 0. */
void membership_transfer(struct replica *replica, uint64_t node_id);

/* Returns the next reachable voter after `last_id`, in the order of the configuration, or 0.
 * Callers try the voters in turn, because the one with the most complete log may never accept: it
 * refuses if it has entries that the leader lacks (Ongaro, section 3.10: the logs must match). */
uint64_t membership_transfer_target(const struct replica *replica, uint64_t last_id);

/* Returns true if the configuration would have only one voter without this server's vote. That must
 * never happen. The core makes a server that finds itself the only voter leader at once, in its
 * present term, and the previous leader may still lead in that same term. So a cluster that had two
 * voters keeps two. */
bool membership_leaves_one_voter(const struct raft_configuration *configuration,
                                 const struct raft_server *server);

/* Returns the id of a voter that may not have received the configuration which made it a voter, or
 * 0. `except_id` is skipped. Until that voter has the configuration, or loses its vote, the leader
 * begins no other configuration change (mitigation M3, docs/internals/CONSENSUS.md). */
uint64_t membership_unaware(const struct replica *replica, uint64_t except_id);

/* Returns true if the server has all committed entries. Without them it must not get a vote,
 * because the cluster might have to wait for it. */
bool membership_may_vote(struct replica *replica, uint64_t node_id);

#endif
