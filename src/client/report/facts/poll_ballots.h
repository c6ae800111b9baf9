/* Reads the valid ballots of a poll, and keeps only what reports need.
 *
 * A ballot is {member, ballot, index, time, answers, place}, and an answer is {q, a, why}. Ballots
 * share their equal answers, so memory grows with the voters and their rationales, and hardly with
 * the number of questions. Callers must not change an answer.
 *
 * A ballot that is still sealed, or secret, has no answers and the flag `hidden`. One that was
 * revised in a second round has the earlier ballot as `first`: {answers}. */
#ifndef REPORT_POLL_BALLOTS_H
#define REPORT_POLL_BALLOTS_H

#include "client/report/report.h"

/* Returns the ballots in the order of their log entries, and within one entry by member. Returns a
 * missing answer if a query failed. If they are archived, the source does not report that, and its
 * code is CONCLAVE_ARCHIVED. */
struct answer poll_ballots_read(struct source *source, struct scope *scope, const char *poll)
    MUST_USE;

/* Returns true if anybody can read answers in the ballots of the poll: it is an ordinary one, or a
 * sealed one whose first round was opened. */
bool poll_ballots_are_public(struct answer poll);

/* Returns true if the poll is open for members who have not voted yet, or will be when its trustees
 * have made its key. */
bool poll_ballots_can_grow(struct answer poll);

/* Returns a ballot with the member, number, index and time of `from`, or NULL if memory runs out.
 * `position` is the position of its command in the log entry. Sorting by `place` gives the order of
 * the commands. */
json_t *poll_ballots_pack(const json_t *from, uint64_t position, json_t *answers) MUST_USE;

#endif
