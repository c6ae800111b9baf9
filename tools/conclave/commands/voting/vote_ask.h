/* Asks for a ballot at the terminal, question by question. */
#ifndef CONCLAVE_VOTE_ASK_H
#define CONCLAVE_VOTE_ASK_H

#include <stdio.h>

#include "shared/ballots/ballot_draft.h"
#include "shared/ballots/reasons.h"

enum vote_ask_result {
    VOTE_ASK_SEND,
    VOTE_ASK_STOP,  /* the input ended or the voter declined: do not send the ballot */
    VOTE_ASK_FAILED /* `draft->problem` has the reason */
};

/* Returns whether the answer to a question is final, so that a later ballot cannot change it. If
 * `question` is NULL, returns whether the poll has any such question. */
bool vote_ask_has_final(struct answer poll, const char *question);

/* Asks about every question of `poll` (poll.get) that has no answer yet. Then prints a
 * summary and, unless `confirmed`, asks for confirmation. `voter` (an item of poll.roll)
 * says whether the voter has voted, and may answer, veto or review. Questions with options also
 * have `shown`: the options in this voter's order (option_order.h). If the result is not
 * VOTE_ASK_SEND, `draft` has the answers so far, including rationales that the policy does not
 * accept. Sets `signal_number` to the signal that ended the input (prompt_close), or to 0.
 * `reasons` gives hints on rationales, which the voter can then change. NULL: no hints. */
enum vote_ask_result vote_ask(const struct output *output, FILE *input, struct answer cluster,
                              struct answer poll, struct answer voter, bool confirmed,
                              struct reasons *reasons, struct draft *draft, int *signal_number);

#endif
