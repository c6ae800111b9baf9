/* Shows a ballot at the terminal before it is sent. */
#ifndef VOTING_VOTE_SUMMARY_H
#define VOTING_VOTE_SUMMARY_H

#include "shared/ballots/ballot_draft.h"

/* Prints all answers of the draft. `poll` is the answer to poll.get. */
void vote_summary(const struct output *output, const struct draft *draft, struct answer poll);

#endif
