/* The parts of words_result that have files of their own. */
#ifndef WORDS_RESULT_PARTS_H
#define WORDS_RESULT_PARTS_H

#include "client/words/result.h"

/* Adds sentences on why an option won a ranked count, and on which options could not win. */
void words_add_ranked(struct answer list, struct words_question question);

/* Adds the ties that occurred in the count, and how they were resolved. */
void words_add_ties(struct answer list, struct words_question question);

/* Says which options are tied for seats. Returns "" if a rule resolved all ties. */
const char *words_open_tie(struct words_question question);

#endif
