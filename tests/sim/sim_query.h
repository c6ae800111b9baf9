/* Checks answers to queries against the model. */
#ifndef TESTS_SIM_QUERY_H
#define TESTS_SIM_QUERY_H

#include <msgpack.h>

#include "sim/sim.h"

/* Queries a node's current tallies of a poll and compares them with the model (I9). Returns the
 * index of the answer. */
uint64_t sim_query_tally(struct sim *sim, unsigned node, const char *poll);

/* Queries the counts of cluster.get and compares them, if the node has applied all known
 * entries. */
void sim_query_counts(struct sim *sim, unsigned node);

/* Queries a member's ballot in the poll and compares only the ballot's number, under the same
 * condition. */
void sim_query_ballots(struct sim *sim, unsigned node, const char *poll);

/* Compares how a poll was opened, and its delegated votes. The node has applied all entries. */
void sim_query_poll(struct sim *sim, unsigned node, const char *id);

/* --- For files that compare answers to other methods --- */

/* Queries a node. The parameters are `pair_count` names and texts. */
enum conclave_code sim_query_ask(struct sim *sim, unsigned node, const char *method,
                                 const char *const pairs[][2], uint32_t pair_count,
                                 struct buffer *reply) MUST_USE;

/* An answer, and the bytes into which it points. */
struct sim_answered {
    struct buffer bytes;
    msgpack_unpacked unpacked;
};

/* Sends a query with one parameter, which the node must be able to answer. If it returns true, call
 * sim_query_close. Otherwise the node's disk is damaged, or the run is broken. */
bool sim_query_open(struct sim *sim, unsigned node, const char *method, const char *name,
                    const char *value, struct sim_answered *answer) MUST_USE;
void sim_query_close(struct sim_answered *answer);

/* Compares a node's answer to `tally` with the figures of the poll at the node's index. */
struct sim_poll;
void sim_query_compare_tally(struct sim *sim, unsigned node, const struct sim_poll *poll,
                             const msgpack_object *tally);

/* Returns the index that the node has applied, for which it answers. */
uint64_t sim_query_applied(struct sim *sim, unsigned node);

/* Returns true if the error is that of a damaged state. */
bool sim_query_excused(struct sim *sim, unsigned node, enum conclave_code code);

/* Returns true if the error is that of a damaged log, from which texts are read. */
bool sim_query_log_rotten(const struct sim *sim, unsigned node, enum conclave_code code);

#endif
