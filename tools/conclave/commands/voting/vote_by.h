/* Adds `by` to a ballot: which model voted, and the hashes of its prompt and of the questions
 * (`vote --prompt FILE`). */
#ifndef VOTING_VOTE_BY_H
#define VOTING_VOTE_BY_H

#include "commands/voting/vote_words.h"

/* Sets `by` of the draft from --prompt and --model-version, the member's record and the poll. Does
 * nothing without these options. Returns 0, or the exit status. */
int vote_by_read(struct vote_words *words) MUST_USE;

/* Fails if the voter is a model, a question requires `by`, and the draft has none. So a model
 * learns of the requirement before it answers. The poll must have been read. Returns 0, or the exit
 * status. */
int vote_by_check(const struct vote_words *words) MUST_USE;

#endif
