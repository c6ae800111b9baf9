/* Describes the options of a track's vote: what each would do, and where it stands. */
#ifndef WORDS_OPTION_H
#define WORDS_OPTION_H

#include "client/words/words.h"

/* Returns the options of a question that have effects or replace proposals. Returns an empty list
 * once an option has won, because the question then shows the winner's effects. */
struct answer words_acting_options(struct answer question);

/* Returns a line for each effect of an option, and for the proposals that it replaces. */
struct answer words_option_effects(struct answer option);

/* Returns the heading for words_option_effects: "If the option bold wins, it". */
const char *words_option_heading(struct answer option);

/* Says whether a qualified option is on the ballot, or which tie a casting vote decides. Returns ""
 * for the step of any other proposal. */
const char *words_option_step(struct answer step);

#endif
