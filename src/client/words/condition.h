/* Describes a condition of a vote or a review. A `condition` is the map of an answer
 * (docs/reference/PROTOCOL.md, "condition"), or the plain text from a constitution's file, which is
 * returned as it is. */
#ifndef WORDS_CONDITION_H
#define WORDS_CONDITION_H

#include "client/words/words.h"

/* Returns what the condition demands: "yes must be at least two thirds of yes and no". */
const char *words_condition_rule(struct answer condition);

/* Returns how the condition stands: "needs 3 yes, has 2". Without figures, returns its rule. */
const char *words_condition(struct answer condition);

/* Returns the first condition of a list whose figures do not meet it, or a missing value. */
struct answer words_first_unmet(struct answer conditions);

#endif
