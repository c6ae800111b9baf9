/* Saves ballots that were not cast, so that nobody has to write a rationale twice. */
#ifndef CONCLAVE_BALLOT_KEEP_H
#define CONCLAVE_BALLOT_KEEP_H

#include "shared/ballots/ballot_draft.h"

/* Saves a draft if it has a rationale, and prints the path on standard error. The file is for `vote
 * --file`, and is in $XDG_DATA_HOME/conclave/ballots or ~/.local/share/conclave/ballots. Prints the
 * ballot itself if it cannot be saved. A private draft is never saved, and is printed only on a
 * terminal. */
void ballot_keep(struct cli *cli, const struct draft *draft);

/* Saves a draft before it is sent, if it has a rationale. From then until ballot_keep_end, a signal
 * that ends the program prints the path of the file. */
void ballot_keep_begin(const struct draft *draft);

/* Removes the file of ballot_keep_begin if the ballot was cast. Otherwise prints its path. */
void ballot_keep_end(struct cli *cli, const struct draft *draft, bool cast);

#endif
