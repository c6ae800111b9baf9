/* Warns if two options of a question have one title, because voters cannot tell them apart. */
#ifndef CONCLAVE_OPTION_TITLES_H
#define CONCLAVE_OPTION_TITLES_H

#include <jansson.h>

/* Adds a warning for each option whose title an earlier option of its question has too. Letter
 * case and spaces do not count. `questions` are those of poll.get. */
void option_titles_check(const json_t *questions, json_t **warnings);

#endif
