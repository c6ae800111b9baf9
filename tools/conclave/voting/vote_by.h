/* Adds `by` to a ballot: which model voted, and the hashes of its prompt and of the questions
 * (`vote --prompt FILE`). */
#ifndef VOTING_VOTE_BY_H
#define VOTING_VOTE_BY_H

#include "voting/vote_words.h"

/* Sets `by` of the draft from --prompt and --model-version, the member's record and the poll. Does
 * nothing without these options. Returns 0, or the exit status. */
int vote_by_read(struct vote_words *words) MUST_USE;

/* Returns an exit status after an error message if the voter is a model, the draft does not say
 * which one, and a question requires it. So a model learns of it before it answers. The poll must
 * have been read. */
int vote_by_check(const struct vote_words *words) MUST_USE;

#endif
