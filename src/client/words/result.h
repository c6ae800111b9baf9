/* Explains the result of a question with several options to people who do not know its method:
 * "fox beats every other option one to one". */
#ifndef WORDS_RESULT_H
#define WORDS_RESULT_H

#include "client/words/question.h"

/* Returns a list of texts: who won and why, which ties occurred in the count, and what to do about
 * a tie that no rule resolved. */
struct answer words_result(struct words_question question);

/* Returns the main text of words_result: who won, or why nobody did. */
const char *words_winners(struct words_question question);

/* Returns the status of an option, in a word or two: "won", "leads", "tied". Returns "" for options
 * that lost. */
const char *words_mark(struct words_question question, const char *id);

/* Returns a note such as "tie broken by the listed order" if a tie-breaking rule affected the
 * outcome of a question. Otherwise returns "". */
const char *words_tie_note(struct answer tally);

/* Describes a stage of an stv count. `index` counts from 0. */
const char *words_stage(struct words_question question, size_t index);

/* Returns a list with all stages, each with its number. */
struct answer words_stages(struct words_question question);

#endif
