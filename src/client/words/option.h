/* Describes the options of a track's vote: what each would do, and where it stands. */
#ifndef WORDS_OPTION_H
#define WORDS_OPTION_H

#include "client/words/words.h"

/* Returns the options of a question that have effects or replace proposals. Once one has won, the
 * question itself has its effects, and the list is empty. */
struct answer words_acting_options(struct answer question);

/* Returns a line for each effect of an option, and for the proposals that it replaces. */
struct answer words_option_effects(struct answer option);

/* Returns the heading of these lines: "If the option bold wins, it". */
const char *words_option_heading(struct answer option);

/* Returns a phrase about the step of an option that has qualified, or of a casting vote. Returns ""
 * for other steps. */
const char *words_option_step(struct answer step);

#endif
