/* Warns if two options of a question have one title, because voters cannot tell them apart. */
#ifndef CONCLAVE_OPTION_TITLES_H
#define CONCLAVE_OPTION_TITLES_H

#include "client/answer/answer.h"

/* Adds a warning for each option whose title an earlier option of its question has too. Letter
 * case and spaces do not count. `poll` is the answer of poll.get. */
void option_titles_check(struct answer poll, json_t **warnings);

#endif
