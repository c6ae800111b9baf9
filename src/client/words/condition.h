/* Describes a condition of a vote or a review. A `condition` is the map of an answer
 * (docs/reference/PROTOCOL.md, "condition"), or the text from a constitution's file. */
#ifndef WORDS_CONDITION_H
#define WORDS_CONDITION_H

#include "client/words/words.h"

/* Returns the rule of the condition: "yes must be at least two thirds of yes and no". */
const char *words_condition_rule(struct answer condition);

/* Returns the rules of a list of conditions, separated by semicolons. */
const char *words_condition_rules(struct answer conditions);

/* Describes the condition's figures: "needs 3 yes, has 2". Without figures, returns its rule. */
const char *words_condition(struct answer condition);

/* Returns the first condition of a list whose figures do not meet it, or a missing value. */
struct answer words_first_unmet(struct answer conditions);

/* Returns a sentence with the rule of a vote's condition, and the outcome if it is not met. */
const char *words_condition_sentence(struct answer condition);

/* Returns a list with words_condition for each condition of a tally. */
struct answer words_tally_conditions(struct answer tally);

/* Says how the conditions have led to the outcome of a question without options. Returns "" if
 * another key of its policy has decided. */
const char *words_conditions_reason(struct answer tally);

#endif
