/* Asks at the terminal for the answer to a question with options. The options are numbered in the
 * voter's own order: the field `shown` of the question (option_order.h). */
#ifndef VOTING_VOTE_ASK_OPTIONS_H
#define VOTING_VOTE_ASK_OPTIONS_H

#include "shell/terminal/prompt.h"
#include "shared/ballots/ballot_draft.h"

/* Shows the options, and asks for the voter's answer until it is valid. Then says in words what it
 * means. An empty answer leaves the question out. Returns false at the end of input. */
bool vote_ask_options(struct prompt *prompt, struct answer question, struct draft_answer *answer)
    MUST_USE;

/* Ask for the options to veto, and for an expert's reviews. An empty answer means none. Return
 * false at the end of input. */
bool vote_ask_vetoes(struct prompt *prompt, struct answer question, struct draft_answer *answer)
    MUST_USE;
bool vote_ask_reviews(struct prompt *prompt, struct answer question, struct draft_answer *answer)
    MUST_USE;

#endif
