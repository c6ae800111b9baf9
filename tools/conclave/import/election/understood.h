/* The report of how the files of an election were understood, which precedes every result. */
#ifndef CONCLAVE_ELECTION_UNDERSTOOD_H
#define CONCLAVE_ELECTION_UNDERSTOOD_H

#include "client/answer/answer.h"
#include "import/election/recount.h"

/* Returns the report, which is missing if memory runs out:
 *
 *     {format, candidates: [NAME], withdrawn: [NAME], ballots, different,
 *      examples: [{count, ranks: [[NAME]], words}], left_out: [{file, column, name, sample, why}],
 *      remarks: [TEXT]}
 *
 * `args` has the options of the command. */
struct answer understood_report(struct scope *scope, const struct election *election,
                                const struct recount *recount, const struct args *args);

void understood_print(const struct output *output, struct answer report);

/* Adds a problem and returns false if no ballot has a vote, which usually means a misreading. */
bool understood_has_votes(struct election *election, const struct recount *recount) MUST_USE;

#endif
