/* Queries about polls, ballots, tallies and decisions, and the functions that they share. */
#ifndef GOVERNANCE_QUERY_POLL_H
#define GOVERNANCE_QUERY_POLL_H

#include "governance/poll/poll.h"
#include "governance/state/query.h"

/* Writes the map "tally" of one question with its verdict. The verdict is provisional while the
 * poll is open. */
enum conclave_code query_write_tally(const struct query *query, struct buffer *buffer,
                                     const struct poll *poll, uint32_t question) MUST_USE;

/* Writes the map "tally" for the first round of a sealed poll that has reached its second. */
enum conclave_code query_write_first_tally(const struct query *query, struct buffer *buffer,
                                           const struct poll *poll, uint32_t question) MUST_USE;

/* Writes a ranking as a ballot has it. `ranks` are those of struct contest_answer. */
void query_write_ranking(struct buffer *buffer, const struct poll *poll,
                         const struct poll_question *question, const uint16_t *ranks);

/* Writes the pair "closed_early": the chair who ended the poll and the remaining time, or nil. */
void query_write_early(struct buffer *buffer, const struct poll *poll);

/* Writes `constitution`, `straw` and `call`, which only a poll under a constitution has. */
void query_write_binding(struct buffer *buffer, const struct poll *poll);

/* Writes the pair "recused" if the poll has a recused member. */
enum conclave_code query_write_recused(const struct query *query, struct buffer *buffer,
                                       const struct poll *poll) MUST_USE;

/* Finds and loads the poll with this id. Refuses an unknown id with UNKNOWN_POLL. */
enum conclave_code query_load_poll(const struct query *query, struct slice id, struct poll *poll)
    MUST_USE;

/* Finds the number of the poll with this id. Refuses an unknown id with UNKNOWN_POLL. */
enum conclave_code query_poll_number(const struct query *query, struct slice id, uint32_t *number)
    MUST_USE;

#endif
