/* Reads the valid ballots of a poll, and keeps only what reports need.
 *
 * A ballot is {member, ballot, index, time, answers, place}, and an answer is {q, a, why}. Ballots
 * share their equal answers, so memory grows with the voters and their rationales, and hardly with
 * the number of questions. Callers must not change an answer. */
#ifndef REPORT_POLL_BALLOTS_H
#define REPORT_POLL_BALLOTS_H

#include "client/report/report.h"

/* Returns the ballots in the order of their log entries, and within one entry by member. Returns a
 * missing answer if a query failed. If they are archived, the source does not report that, and its
 * code is CONCLAVE_ARCHIVED. */
struct answer poll_ballots_read(struct source *source, struct scope *scope, const char *poll)
    MUST_USE;

/* Returns a ballot with the member, number, index and time of `from`, or NULL if memory runs out.
 * `position` is the position of its command in the log entry. Sorting by `place` gives the order of
 * the commands. */
json_t *poll_ballots_pack(const json_t *from, uint64_t position, json_t *answers) MUST_USE;

#endif
